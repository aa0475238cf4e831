package preview

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"path"
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/service/outbound"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/charsets"
)

const (
	requestTimeout = 10 * time.Second // for each of: the page, its oEmbed answer and its image
	maxRedirects   = 5
	maxRefreshes   = 2
	maxPageBytes   = 1 << 20 // the rest of a page is ignored
	maxOEmbedBytes = 128 << 10

	acceptPage = "text/html, application/xhtml+xml, " + acceptImage + ", */*;q=0.1"
)

var (
	errNothingToShow = errors.New("neither a page with a title nor a supported image")
	errHostLimit     = errors.New("too many links to this host")
)

// result is what a link leads to. A direct link to an image has no metadata.
type result struct {
	metadata
	image *image // may be nil
}

// embed returns the preview of a link. picture is the stored r.image, or nil.
func (r *result) embed(link string, picture *protocol.EmbedPicture) (embed protocol.Embed, showsAnything bool) {
	embed = protocol.Embed{Link: link, Title: r.title, Description: r.description, Author: r.author, Site: r.site}
	if picture != nil && r.title != "" && !r.image.isBanner() {
		embed.Thumbnail = picture
	} else {
		embed.Image = picture
	}
	return embed, r.title != "" || picture != nil
}

// fetcher turns links into results.
type fetcher struct {
	client       outbound.Client
	refusedTypes []string
	linksByHost  *budgets[string]
	scaling      sync.Mutex // scaling takes much memory, so only one image is scaled at a time
}

func newFetcher(guard outbound.Guard, refusedTypes []string) *fetcher {
	return &fetcher{
		client: guard.Client(requestTimeout, maxRedirects), refusedTypes: refusedTypes,
		linksByHost: newBudgets[string](linksPerHost, time.Minute),
	}
}

// visit is the requests for one link. They share cookies, without which some sites redirect forever.
type visit struct {
	*fetcher
	browser outbound.Client
}

func (f *fetcher) fetch(ctx context.Context, link string) (*result, error) {
	v := visit{f, f.client.WithCookies()}
	r, err := v.open(ctx, rules.EscapeURL(link))
	for refreshes := 0; err == nil && r.title == "" && r.refreshURL != ""; refreshes++ {
		if refreshes == maxRefreshes {
			return nil, errNothingToShow
		}
		next, errNext := v.open(ctx, r.refreshURL)
		if errNext != nil {
			break
		}
		r = next
	}
	if err != nil || r.image != nil {
		return r, err
	}
	r.fillFrom(v.askOEmbed(ctx, r.oEmbedURL))
	if r.fillFrom(metadata{title: r.pageTitle}); r.title == "" {
		return nil, errNothingToShow
	}
	if r.imageURL != "" {
		r.image, _ = v.fetchCardImage(ctx, r.imageURL) // a page can have a preview without it
	}
	return r, nil
}

// open returns either an image or the metadata of a page.
func (v visit) open(ctx context.Context, link string) (*result, error) {
	address, err := url.Parse(link)
	if err != nil {
		return nil, errNothingToShow
	}
	if !v.linksByHost.spend(strings.ToLower(address.Hostname()), 1, time.Now()) {
		return nil, errHostLimit
	}
	known := knownOEmbedURL(address)
	if answer := v.askOEmbed(ctx, known); answer.title != "" {
		return &result{metadata: answer}, nil
	}
	r, err := v.fetchLink(ctx, link, acceptFor(address))
	if err == nil && known != "" {
		r.pageTitle, r.oEmbedURL = "", "" // without Open Graph, the page is a consent form or an empty app
	}
	return r, err
}

// askOEmbed returns nothing for an empty address, and after an error.
func (v visit) askOEmbed(ctx context.Context, address string) metadata {
	if address == "" {
		return metadata{}
	}
	resp, err := v.browser.Fetch(ctx, address, "application/json")
	if err != nil {
		return metadata{}
	}
	defer resp.Body.Close()
	answer, _ := outbound.ReadBody(resp, maxOEmbedBytes) // a part of it is no JSON
	return parseOEmbed(charsets.Decode(answer, resp.Header.Get("Content-Type")))
}

// acceptFor doesn't name HTML for what looks like an image, because image hosts would answer with a viewer page.
func acceptFor(link *url.URL) string {
	switch strings.ToLower(path.Ext(link.Path)) {
	case ".jpg", ".jpeg", ".png", ".gif", ".webp":
		return acceptImage + ", */*;q=0.8"
	}
	return acceptPage
}

func (v visit) fetchLink(ctx context.Context, link, accept string) (*result, error) {
	resp, err := v.browser.Fetch(ctx, link, accept)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	contentType := strings.Join(resp.Header.Values("Content-Type"), ";")
	body := bufio.NewReader(resp.Body)
	resp.Body = io.NopCloser(body) // the deferred call closes the real one
	switch mediaType := mediaTypeOf(contentType, body); {
	case mediaType == "text/html", mediaType == "application/xhtml+xml":
		page, _ := io.ReadAll(io.LimitReader(resp.Body, maxPageBytes)) // the beginning of a page is enough
		found := parsePage(page, contentType, resp.Request.URL)
		found.oEmbedURL = cmp.Or(found.oEmbedURL, knownOEmbedURL(resp.Request.URL)) // after the redirect of a short link
		return &result{metadata: found}, nil
	case strings.HasPrefix(mediaType, "image/"):
		content, err := outbound.ReadBody(resp, protocol.MaxPreviewImage)
		if err != nil {
			return nil, err
		}
		img, err := cleanImage(content, v.refusedTypes)
		return &result{image: img}, err
	default:
		return nil, errNothingToShow
	}
}

// mediaTypeOf ignores the parameters of a Content-Type, which may be malformed. If it tells nothing, the body decides.
func mediaTypeOf(contentType string, body *bufio.Reader) string {
	declared, _, _ := strings.Cut(contentType, ";")
	declared = strings.ToLower(strings.TrimSpace(declared))
	if declared != "" && !strings.HasSuffix(declared, "/octet-stream") {
		return declared
	}
	const sniffedBytes = 512
	start, _ := body.Peek(sniffedBytes) // a shorter body is fine
	sniffed := http.DetectContentType(start)
	if declared == "" && strings.HasPrefix(sniffed, "text/") {
		return "text/html"
	}
	return sniffed
}
