package preview

import (
	"bytes"
	"errors"
	"fmt"
	stdimage "image"
	"image/gif"
	"image/png"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rookery-chat/rookery/actors/service/outbound"
	"github.com/rookery-chat/rookery/protocol"
)

func pngOf(width, height int) string {
	pixels := stdimage.NewGray(stdimage.Rect(0, 0, width, height))
	var b bytes.Buffer
	(&png.Encoder{CompressionLevel: png.NoCompression}).Encode(&b, pixels)
	return b.String()
}

func gifOf(claimedSide int) string {
	var b bytes.Buffer
	gif.Encode(&b, stdimage.NewGray(stdimage.Rect(0, 0, 1, 1)), nil)
	content := b.Bytes()
	copy(content[6:], []byte{byte(claimedSide), byte(claimedSide >> 8), byte(claimedSide), byte(claimedSide >> 8)})
	return string(content)
}

func TestFetch(t *testing.T) {
	t.Parallel()
	card := func(image string) string {
		return `<meta property="og:title" content="T"><meta property="og:image" content="` + image + `">`
	}
	site := map[string][2]string{
		"/dir/banner":   {"text/html", card("wide.png")},
		"/dir/wide.png": {"application/octet-stream", pngOf(1920, 200)},
		"/logo":         {"text/html", card("/logo.png")},
		"/logo.png":     {"image/png", pngOf(64, 64)},
		"/broken-image": {"text/html", card("/missing.png")},
		"/video":        {"text/html", `<title>Site</title><link type="application/json+oembed" href="/oembed">`},
		"/oembed":       {"application/json", `{"title":"Video","author_name":"Ada"}`},
		"/plain":        {"text/html", "<title>Plain</title>" + strings.Repeat(" ", maxPageBytes) + card("")},
		"/untitled":     {"text/html", "<p>Hello"},
		"/cat.gif":      {"image/gif", gifOf(10)},
		"/huge.gif":     {"image/gif", gifOf(6000)},
		"/heavy.gif":    {"image/gif", gifOf(10) + strings.Repeat(" ", protocol.MaxPreviewImage)},
		"/fake.png":     {"image/png", "<html><script>"},
		"/drawing.svg":  {"image/svg+xml", `<svg xmlns="http://www.w3.org/2000/svg"/>`},
		"/malformed":    {"Text/HTML; charset=utf-8; charset=UTF-8;;x", card("")},
		"/untyped":      {"", card("")},
		"/100%":         {"text/html", card("")},
		"/archive":      {"application/zip", card("")},
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/moved" {
			http.Redirect(w, r, "/dir/banner", http.StatusFound)
			return
		}
		found, exists := site[r.URL.Path]
		if !exists {
			w.WriteHeader(http.StatusNotFound)
			found = site["/logo"]
		}
		w.Header().Set("Content-Type", found[0])
		w.Write([]byte(found[1]))
	}))
	t.Cleanup(server.Close)
	loopback, _ := outbound.ParseNetworks("127.0.0.1")
	guard := outbound.Guard{Allow: loopback, Deny: outbound.Everywhere}
	f := newFetcher(guard, nil)
	for path, want := range map[string]string{
		"/moved": "T image 960x100", "/logo": "T thumbnail 64x64", "/broken-image": "T", "/video": "Video Ada", "/plain": "Plain",
		"/cat.gif": "image 10x10", "/logo.png": "image 64x64", "/dir/wide.png": "image 1920x200",
		"/malformed": "T", "/untyped": "T", "/100%": "T",
		"/untitled": "", "/huge.gif": "", "/heavy.gif": "", "/fake.png": "", "/drawing.svg": "", "/archive": "", "/missing": "",
	} {
		r, err := f.fetch(t.Context(), server.URL+path)
		got := ""
		if err == nil {
			got = describe(r)
		}
		if got != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %q and error %v, want %q", path, got, err, want)
		}
	}
	if _, err := newFetcher(guard, []string{"image/gif"}).fetch(t.Context(), server.URL+"/cat.gif"); err == nil {
		t.Error("a type that the operator refuses gets a preview")
	}
}

func describe(r *result) string {
	var picture *protocol.EmbedPicture
	if r.image != nil {
		picture = &protocol.EmbedPicture{Width: r.image.width, Height: r.image.height}
	}
	embed, _ := r.embed("link", picture)
	text := embed.Title + " " + embed.Author
	for name, p := range map[string]*protocol.EmbedPicture{"image": embed.Image, "thumbnail": embed.Thumbnail} {
		if p != nil {
			text += fmt.Sprintf("%s %dx%d", name, p.Width, p.Height)
		}
	}
	return strings.TrimSpace(text)
}

func TestCache(t *testing.T) {
	t.Parallel()
	synctest.Test(t, testCache)
}

func testCache(t *testing.T) {
	c := newCache()
	large := &result{image: &image{content: make([]byte, maxCachedBytes/2)}}
	for i, step := range []struct {
		link    string
		after   time.Duration // the previous step
		fetches bool
	}{
		{"failing", 0, true}, {"failing", errorLifetime - 1, false}, {"failing", 2, true},
		{"a", 0, true}, {"a", resultLifetime - 1, false}, {"a", 2, true},
		{"b", 0, true}, {"a", 0, false}, {"c", 0, true}, {"a", 0, false}, {"b", 0, true},
	} {
		fetched := false
		time.Sleep(step.after)
		c.get(step.link, func() (*result, error) {
			if fetched = true; step.link == "failing" {
				return nil, errors.New("failed")
			}
			return large, nil
		})
		if fetched != step.fetches {
			t.Errorf("step %d: fetched = %t", i, fetched)
		}
	}
}

func TestRequestDropsWhatExceedsTheLimits(t *testing.T) {
	t.Parallel()
	const perAuthor, room = 3, 5
	s := Start(Config{})
	s.Stop() // so the links stay in the queue
	s.queue, s.linksByAuthor = make(chan job, room), newBudgets[protocol.UserID](perAuthor, 1000*time.Hour)
	for _, want := range []int{perAuthor, room} {
		author := protocol.NewID[protocol.UserID]()
		for i := range 10 {
			s.Request(protocol.PreviewRequest{Author: author, Links: []string{strconv.Itoa(i)}})
		}
		if len(s.queue) != want {
			t.Errorf("%d links are queued, want %d", len(s.queue), want)
		}
	}
}
