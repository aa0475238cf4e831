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
	afterActor(protocol.InstancePublic, (*Service).addGIFSetting)
}

func (s *Service) searchGIFs(ctx context.Context, req protocol.SearchGIFs) (protocol.GIFPage, error) {
	if s.cfg.SearchGIFs == nil {
		return protocol.GIFPage{}, errNoGIFProvider
	}
	return s.cfg.SearchGIFs(ctx, req)
}

// addGIFSetting adds what the instance actor can't know: the node that the client is connected to runs its searches.
func (s *Service) addGIFSetting(_ command[protocol.GetPublicSettings], stored *protocol.PublicSettings) (protocol.PublicSettings, error) {
	settings := *stored
	settings.DesktopBrowserLogin = s.cfg.HasWebClient
	settings.GIFSearchEnabled = s.cfg.SearchGIFs != nil
	settings.PasswordResetEnabled = s.cfg.Email.IsEnabled()
	return settings, nil
}
