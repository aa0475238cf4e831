package service

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// GIFSearch returns a page of GIFs, the featured ones if the query is empty.
type GIFSearch func(context.Context, protocol.SearchGIFs) (protocol.GIFPage, error)

var errNoGIFProvider = protocol.Unavailable(protocol.ReasonUnavailable, "GIF search is not configured on this instance")

func init() {
	atEdge(protocol.GIFSearch, func(s *Service, c command[protocol.SearchGIFs]) (protocol.GIFPage, error) {
		return s.searchGIFs(c, c.Req)
	})
	atEdge(protocol.GIFFeatured, func(s *Service, c command[protocol.ListFeaturedGIFs]) (protocol.GIFPage, error) {
		return s.searchGIFs(c, protocol.SearchGIFs{Limit: c.Req.Limit, Position: c.Req.Position})
	})
}

func (s *Service) searchGIFs(ctx context.Context, req protocol.SearchGIFs) (protocol.GIFPage, error) {
	if s.cfg.SearchGIFs == nil {
		return protocol.GIFPage{}, errNoGIFProvider
	}
	return s.cfg.SearchGIFs(ctx, req)
}
