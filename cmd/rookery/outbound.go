package main

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/service"
	"github.com/rookery-chat/rookery/actors/service/gif"
	"github.com/rookery-chat/rookery/actors/service/outbound"
	"github.com/rookery-chat/rookery/actors/service/preview"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/protocol"
)

// outboundConfig has the settings for requests that users make the server send to other servers.
type outboundConfig struct {
	allow, deny  string // comma-separated networks
	linkPreviews string // on or off
	gifKey       string // empty: no GIF search
	gifURL       string
	gifFilter    string
}

func (c *outboundConfig) define(s *settings.Set) {
	s.OnOff(&c.linkPreviews, "link-previews", "ROOKERY_LINK_PREVIEWS", "on",
		"`on or off`: fetch the links in messages, including DMs, to show previews")
	s.Text(&c.allow, "outbound-allow", "ROOKERY_OUTBOUND_ALLOW", "",
		"comma-separated private `networks` that link previews, GIFs and push can reach; every user can then request their pages")
	s.Text(&c.deny, "outbound-deny", "ROOKERY_OUTBOUND_DENY", "",
		"comma-separated public `networks` that link previews, GIFs and push can't reach, unless --outbound-allow has them")
	s.Secret(&c.gifKey, "gif-api-key", "ROOKERY_GIF_API_KEY", "API `key` of the GIF provider (default: no GIF search)")
	s.Text(&c.gifURL, "gif-api-url", "ROOKERY_GIF_API_URL", gif.DefaultURL, "`URL` of a GIF provider with the API of Tenor v2")
	s.Text(&c.gifFilter, "gif-content-filter", "ROOKERY_GIF_CONTENT_FILTER", "medium",
		"`level` at which the GIF provider filters adult content: high, medium, low or off")
}

func (c *outboundConfig) check() error {
	for name, networks := range map[string]string{"--outbound-allow": c.allow, "--outbound-deny": c.deny} {
		if _, err := outbound.ParseNetworks(networks); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	switch {
	case c.gifKey == "":
		return nil
	case c.linkPreviews == "off":
		return errors.New("--gif-api-key needs --link-previews on, because a GIF is shown as the preview of its link")
	case !rules.IsFetchable(c.gifURL) || strings.ContainsAny(c.gifURL, "?#"):
		return errors.New("--gif-api-url must look like " + gif.DefaultURL)
	case !slices.Contains(gif.ContentFilters, c.gifFilter):
		return fmt.Errorf("--gif-content-filter is %q, must be high, medium, low or off", c.gifFilter)
	}
	return nil
}

func (c *outboundConfig) guard() outbound.Guard {
	allow, _ := outbound.ParseNetworks(c.allow) // check has parsed both
	deny, _ := outbound.ParseNetworks(c.deny)
	return outbound.Guard{Allow: allow, Deny: deny}
}

func (s *server) startPreviews() {
	if s.cfg.outbound.linkPreviews == "on" {
		guard := s.cfg.outbound.guard()
		guard.Contact = s.cfg.publicURL
		s.previews.Store(preview.Start(preview.Config{
			DB: s.db, Blobs: s.blobs, Cluster: s.node, Guard: guard, Log: s.log,
			RefusedTypes: filecheck.ParseTypes(s.cfg.refusedTypes),
		}))
	}
}

func (s *server) stopPreviews() {
	if p := s.previews.Load(); p != nil {
		p.Stop()
	}
}

// fetchPreviews queues the links of a message, unless previews are off. Conversations call it.
func (s *server) fetchPreviews(request protocol.PreviewRequest) {
	if p := s.previews.Load(); p != nil {
		p.Request(request)
	}
}

func (s *server) fetchAvatar(request protocol.AvatarRequest) (isQueued bool) {
	p := s.previews.Load()
	return p != nil && p.RequestAvatar(request)
}

// openGIFs returns the GIF search and the route of its images, or nil if the operator has configured no provider.
func (s *server) openGIFs(signingKey func() []byte) (service.GIFSearch, []httpapi.Route) {
	c := &s.cfg.outbound
	if c.gifKey == "" {
		return nil, nil
	}
	provider := gif.New(gif.Config{
		URL: c.gifURL, Key: c.gifKey, ContentFilter: c.gifFilter, Guard: c.guard(), SigningKey: signingKey,
		PublicURL: strings.TrimSuffix(s.cfg.publicURL, "/"), Log: s.log,
	})
	return provider.Search, []httpapi.Route{
		{Method: http.MethodGet, Path: gif.ImagePath, Handler: provider.ServeImage, Rate: protocol.RatePerItem},
	}
}
