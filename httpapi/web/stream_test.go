package web_test

import (
	_ "embed"
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/stream.js
var streamProbes string

// TestStream has a user share a screen, whose bytes reach another user only while he watches. Like TestCall, it isn't parallel.
func TestStream(t *testing.T) {
	const (
		isSmooth       = `sentQuality() === "motion maintain-framerate 720p60 5000000"`
		isSharp        = `sentQuality() === "detail maintain-resolution 1440p15 4000000"`
		voice          = "audio"
		voiceAndStream = "audio audio video"
	)
	server := webtest.StartWithCalls(t)
	bea := server.NewVisitor(t, webtest.Window{Width: 1100, Height: 600})
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Window{Width: 900, Height: 600}, "oskar", bea.Invite())
	for _, p := range []*webtest.Person{bea, oskar} {
		webtest.Eval[bool](p, fakeMicrophone)
		webtest.Eval[bool](p, streamProbes)
		p.Click("voice-chat")
	}
	oskarReceives := func(kinds string) {
		t.Helper()
		oskar.Until(fmt.Sprintf(`receiving().then((kinds) => kinds === %q)`, kinds))
	}
	oskarReceives(voice)
	bea.Go("/call")
	oskar.Go("/call")
	bea.Click("Share screen")
	bea.Until(isSmooth)
	bea.Until(`["echoCancellation", "noiseSuppression", "autoGainControl"].every((filter) => captured.getAudioTracks()[0].getSettings()[filter] === false)`)
	oskar.See("Watch stream")
	oskar.Screenshot("stream-unwatched")

	// The replay needs no viewer, and outlasts a change of quality.
	bea.Click("Start replay")
	bea.Click("Stream quality")
	bea.Screenshot("stream-quality")
	bea.Click("Sharp for text")
	bea.Until(isSharp + ` && JSON.parse(localStorage.call).streamQuality === "sharp"`)
	bea.See("Create clip")
	clip := webtest.Ask[struct{ DurationSeconds int }](bea, "POST", "/api/livekit/replay/capture", map[string]any{"durationMinutes": 1, "destination": "library"})
	if clip.DurationSeconds == 0 {
		t.Error("the clip is empty")
	}
	bea.Click("Stop replay")
	if got := webtest.Eval[string](oskar, `everReceived()`); got != voice {
		t.Errorf("without watching, oskar has received %q, want only a voice", got)
	}

	oskar.Resize(webtest.Phone)
	oskar.Click("Watch stream")
	oskarReceives(voiceAndStream)
	oskar.Until(`document.querySelector("video")?.getVideoPlaybackQuality().totalVideoFrames > 0`)
	oskar.Screenshot("stream-watched")

	server.Kill()
	oskarReceives("")
	server.Launch(t)
	oskarReceives(voiceAndStream)
	bea.Until(isSharp)

	oskar.Click("Stop watching")
	oskarReceives(voice)
}
