package fmp4_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/actors/media/replay/fmp4"
	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// player is a page that plays a clip twice and remembers the widths of its frames.
const player = `<!doctype html><video muted src="/clip.mp4"></video><script>
const video = document.querySelector("video"), widths = []
let plays = 0, outcome = "" // then "played" or an error
const note = () => {
	if (widths.at(-1) !== video.videoWidth) widths.push(video.videoWidth)
	video.requestVideoFrameCallback(note)
}
video.requestVideoFrameCallback(note)
video.onerror = () => { outcome = video.error.message || "error " + video.error.code }
video.onended = () => { if (++plays === 2) outcome = "played"; else video.play() }
video.play().catch(e => { outcome = outcome || String(e) })
</script>`

// TestClipInBrowser plays a clip of a window that was made larger in a real browser.
func TestClipInBrowser(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	first, _ := writeRecording(t, readFrames(t, mediatest.Video(t, 2, 320, 180)), nil, 0, 0)
	second, _ := writeRecording(t, readFrames(t, mediatest.Video(t, 4, 640, 360)), nil, 0, 2*fmp4.VideoRate)
	path := writeClip(t, slices.Concat(first, second), 0, 4*fmp4.VideoRate)
	files := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/clip.mp4" {
			http.ServeFile(w, r, path)
			return
		}
		_, _ = w.Write([]byte(player))
	}))
	defer files.Close()
	options := append(slices.Clip(chromedp.DefaultExecAllocatorOptions[:]),
		chromedp.ExecPath(testenv.Chromium(t)), chromedp.NoSandbox, chromedp.WSURLReadTimeout(time.Minute))
	browser, closed := chromedp.NewExecAllocator(context.Background(), options...)
	defer closed()
	tab, cancel := chromedp.NewContext(browser)
	defer cancel()
	ctx, stop := context.WithTimeout(tab, 2*time.Minute)
	defer stop()
	type state struct {
		Outcome string
		Widths  []int
	}
	if err := chromedp.Do(ctx, chromedp.Navigate(files.URL)); err != nil {
		t.Fatal(err)
	}
	s, err := chromedp.Run(ctx, chromedp.Poll[state](`outcome && {Outcome: outcome, Widths: widths}`, chromedp.WithPollingTimeout(0)))
	if err != nil || s.Outcome != "played" || !slices.Equal(s.Widths, []int{320, 640, 320, 640}) {
		t.Errorf("the browser says %+v, %v", s, err)
	}
}
