package gif

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/service/outbound"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/expiring"
)

// DefaultURL is the API of KLIPY.
const DefaultURL = "https://api.klipy.com/v2"

// ContentFilters are the values of Config.ContentFilter, from the strictest.
var ContentFilters = []string{"high", "medium", "low", "off"}

const (
	requestTimeout = 10 * time.Second
	maxAnswerBytes = 1 << 20
	maxPosition    = 512 // bytes
	maxCachedPages = 256
	pageLifetime   = 10 * time.Minute
	quotaPause     = time.Minute
)

var (
	errQuery    = protocol.BadRequest(protocol.ReasonBadRequest, "q or pos is too long")
	errProvider = protocol.Unavailable(protocol.ReasonUnavailable, "The GIF provider is not available")
	errQuota    = protocol.Unavailable(protocol.ReasonGIFQuotaExceeded, "This server has used up its quota at the GIF provider. Try again later")
)

// Config holds what a Provider needs.
type Config struct {
	URL, Key      string // of the provider's API
	ContentFilter string
	Guard         outbound.Guard
	SigningKey    func() []byte // for the URLs of images; the same on all nodes
	PublicURL     string        // of this server; empty: the URLs of images are paths
	Log           *slog.Logger  // nil: no logs
}

// Provider is a client of a GIF provider.
type Provider struct {
	cfg        Config
	name       string
	api        outbound.Client // follows no redirects, which could pass the key on
	images     outbound.Client
	imageSlots chan struct{}
	pages      expiring.Cache[search, protocol.GIFPage]
	warnings   rate.Sometimes

	pausedUntil atomic.Int64 // Unix time
}

type search struct {
	query, position string
	limit           int
}

// New returns a Provider. It sends no request.
func New(cfg Config) *Provider {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	cfg.URL = strings.TrimSuffix(cfg.URL, "/")
	name := "KLIPY"
	if u, err := url.Parse(cfg.URL); err == nil && cfg.URL != DefaultURL {
		name = u.Hostname()
	}
	return &Provider{
		cfg: cfg, name: name, api: cfg.Guard.Client(requestTimeout, 0), images: cfg.Guard.Client(requestTimeout, maxImageRedirects),
		imageSlots: make(chan struct{}, maxImageTransfers), warnings: rate.Sometimes{Interval: time.Minute},
		pages: expiring.New[search, protocol.GIFPage](maxCachedPages, pageLifetime),
	}
}

// Search returns a page of GIFs. Without a query it returns the featured ones.
func (p *Provider) Search(ctx context.Context, req protocol.SearchGIFs) (protocol.GIFPage, error) {
	s := search{query: strings.TrimSpace(req.Query), position: req.Position, limit: min(max(req.Limit, 1), protocol.MaxGIFsPerPage)}
	if protocol.CountCharacters(s.query) > protocol.MaxGIFQuery || len(s.position) > maxPosition {
		return protocol.GIFPage{}, errQuery
	}
	if page, isCached := p.pages.Get(s); isCached {
		return page, nil
	}
	if time.Now().Unix() < p.pausedUntil.Load() {
		return protocol.GIFPage{}, errQuota
	}
	page, err := p.request(ctx, s)
	if errors.Is(err, outbound.StatusError(http.StatusTooManyRequests)) {
		p.pausedUntil.Store(time.Now().Add(quotaPause).Unix())
		p.cfg.Log.Warn("the quota of --gif-api-key is used up; a test key of KLIPY allows about 100 requests an hour")
		return page, errQuota
	}
	if err != nil {
		if ctx.Err() == nil {
			p.warnings.Do(func() { p.cfg.Log.Warn("the GIF search fails; check --gif-api-key and --gif-api-url", "error", err) })
		}
		return page, errProvider
	}
	p.pages.Add(s, page)
	return page, nil
}

// answer is the provider's answer to a search.
type answer struct {
	Results []struct {
		ID          json.RawMessage      `json:"id"` // a string or a number
		Title       string               `json:"title"`
		Description string               `json:"content_description"`
		Formats     map[string]rendition `json:"media_formats"`
	} `json:"results"`
	Next string `json:"next"`
}

// rendition is one size of a GIF.
type rendition struct {
	URL        string `json:"url"`
	Dimensions [2]int `json:"dims"`
	Bytes      int    `json:"size"`
}

func (p *Provider) request(ctx context.Context, s search) (protocol.GIFPage, error) {
	endpoint, query := "/featured", url.Values{
		"key": {p.cfg.Key}, "limit": {strconv.Itoa(s.limit)}, "contentfilter": {p.cfg.ContentFilter},
		"media_filter": {"gif,mediumgif,tinygif,nanogif"},
	}
	if s.query != "" {
		endpoint, query["q"] = "/search", []string{s.query}
	}
	if s.position != "" {
		query.Set("pos", s.position)
	}
	body, err := p.api.Download(ctx, p.cfg.URL+endpoint+"?"+query.Encode(), "application/json", maxAnswerBytes)
	if err != nil {
		return protocol.GIFPage{}, err
	}
	var found answer
	if json.Unmarshal(body, &found) != nil {
		return protocol.GIFPage{}, errors.New("the answer is not in the format of Tenor's API")
	}
	return p.pageOf(&found, s.limit), nil
}

// pageOf leaves out results without a usable size, and anything in which the provider repeats the key.
func (p *Provider) pageOf(found *answer, limit int) protocol.GIFPage {
	hasKey := func(text string) bool { return strings.Contains(text, p.cfg.Key) }
	page := protocol.GIFPage{Results: []protocol.GIF{}, Provider: p.name}
	if len(found.Results) > 0 && len(found.Next) <= maxPosition && !hasKey(found.Next) {
		page.Next = found.Next
	}
	for _, r := range found.Results[:min(limit, len(found.Results))] {
		full := firstUsable(r.Formats, protocol.MaxPreviewImage, "mediumgif", "gif", "tinygif")
		small := firstUsable(r.Formats, maxImageBytes, "tinygif", "nanogif")
		id, title := rules.FitLine(strings.Trim(string(r.ID), `"`), protocol.MaxEmbedTitle), cmp.Or(r.Title, r.Description)
		if full.URL == "" || small.URL == "" || slices.ContainsFunc([]string{id, title, full.URL, small.URL}, hasKey) {
			continue
		}
		page.Results = append(page.Results, protocol.GIF{
			ID: id, Title: rules.FitLine(title, protocol.MaxEmbedTitle), URL: full.URL, PreviewURL: p.signedURL(small.URL, time.Now()),
			Width: full.Dimensions[0], Height: full.Dimensions[1],
		})
	}
	return page
}

func firstUsable(formats map[string]rendition, maxBytes int, names ...string) rendition {
	for _, name := range names {
		if r := formats[name]; r.Bytes <= maxBytes && rules.IsFetchable(r.URL) {
			return r
		}
	}
	return rendition{}
}
