package servertest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestReplayInBrowser plays the preview of a 20 s recording in a real browser with hls.js, which the stock
// client uses. The segments have the default length.
func TestReplayInBrowser(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	files := httptest.NewServer(http.FileServer(http.Dir("testdata/client")))
	defer files.Close()
	n := startNode(t, "--database-url", pgtest.URL(t), "--livekit-url", "", "--voice", "on", "--cors-origin", files.URL)
	s := newStudio(t, []*node{n}, screenVideo())
	s.start(t)
	s.awaitRecorded(t, 20)
	if n := playReplay(t, n, s.token); n < 2 {
		t.Errorf("the preview has %d segments, want at least 2", n)
	}
	ctx, cancel := chromedp.NewContext(startChromium(t))
	defer cancel()
	p := &page{t, ctx}
	p.run(chromedp.Navigate(files.URL + "/replay.html#" + url.Values{"api": {n.url()}, "token": {s.token}}.Encode()))
	p.until(`progress.length > 0 || video.currentTime > 1 && frames() > 0`)
	type state struct {
		Position float64 // seconds
		Frames   int
		Length   float64 // seconds
		Width    int
		Failures []string
	}
	playerState := func() (v state) {
		t.Helper()
		v, err := chromedp.Run(ctx, chromedp.Evaluate[state](`({Position: video.currentTime, Frames: frames(), Length: video.duration, Width: video.videoWidth, Failures: progress})`))
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	first := playerState()
	if len(first.Failures) > 0 || first.Width != 320 || first.Length < 20 {
		t.Fatalf("the player has %+v, want 20 s of 320 pixels width without failures", first)
	}
	p.until(fmt.Sprintf(`progress.length > 0 || video.currentTime > %f && frames() > %d`, first.Position+0.5, first.Frames))
	// The player can seek.
	p.until(`video.currentTime = 15, true`)
	p.until(fmt.Sprintf(`progress.length > 0 || !video.seeking && video.currentTime > 15.5 && frames() > %d`, first.Frames))
	if last := playerState(); len(last.Failures) > 0 {
		t.Errorf("after seeking the player has failures: %+v", last)
	}
}
