package preview

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/service/outbound"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	requestTimeout = 10 * time.Second // for each of: the page, its oEmbed answer and its image
	maxRedirects   = 5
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

func (f *fetcher) fetch(ctx context.Context, link string) (*result, error) {
	link = rules.EscapeURL(link)
	address, err := url.Parse(link)
	if err != nil {
		return nil, errNothingToShow
	}
	if !f.linksByHost.spend(strings.ToLower(address.Hostname()), 1, time.Now()) {
		return nil, errHostLimit
	}
	r := &result{metadata: metadata{oEmbedURL: knownOEmbedURL(address)}}
	if r.oEmbedURL == "" {
		if r, err = f.fetchLink(ctx, link); err != nil || r.image != nil {
			return r, err
		}
	}
	// A page can have a preview without these two, so their errors are ignored.
	if r.oEmbedURL != "" {
		if answer, err := f.client.Download(ctx, r.oEmbedURL, "application/json", maxOEmbedBytes); err == nil {
			r.fillFrom(parseOEmbed(answer))
		}
	}
	if r.fillFrom(metadata{title: r.pageTitle}); r.title == "" {
		return nil, errNothingToShow
	}
	if r.imageURL != "" {
		r.image, _ = f.fetchCardImage(ctx, r.imageURL)
	}
	return r, nil
}

// fetchLink returns either an image or the metadata of a page.
func (f *fetcher) fetchLink(ctx context.Context, link string) (*result, error) {
	resp, err := f.client.Fetch(ctx, link, acceptPage)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	contentType := resp.Header.Get("Content-Type")
	body := bufio.NewReader(resp.Body)
	resp.Body = io.NopCloser(body) // the deferred call closes the real one
	switch mediaType := mediaTypeOf(contentType, body); {
	case mediaType == "text/html", mediaType == "application/xhtml+xml":
		page, _ := io.ReadAll(io.LimitReader(resp.Body, maxPageBytes)) // the beginning of a page is enough
		return &result{metadata: parsePage(page, contentType, resp.Request.URL)}, nil
	case strings.HasPrefix(mediaType, "image/"):
		content, err := outbound.ReadBody(resp, protocol.MaxPreviewImage)
		if err != nil {
			return nil, err
		}
		img, err := cleanImage(content, f.refusedTypes)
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
