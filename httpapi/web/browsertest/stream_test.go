package browsertest

import (
	_ "embed"
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/protocol"
)

//go:embed testdata/stream.js
var streamProbes string

// TestStream has a user share a screen, whose bytes reach another user only while he watches.
func TestStream(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	const (
		isSmooth       = `sentQuality() === "motion maintain-framerate 720p60 5000000"`
		isSharp        = `sentQuality() === "detail maintain-resolution 1440p15 4000000"`
		hasViewer      = `!!find("control", "1 viewer")`
		voice          = "audio"
		voiceAndStream = "audio audio video"
	)
	mediatest.RequireFFmpeg(t)
	server := webtest.StartWithCalls(t)
	bea := server.NewVisitor(t, webtest.Window{Width: 1100, Height: 600})
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Window{Width: 900, Height: 600}, "oskar", bea.Invite())
	community := webtest.Ask[[]struct{ ID string }](bea, "GET", "/api/community/mine", nil)[0].ID
	deafening := "/api/moderation/deafen/" + community + "/" + webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	webtest.Ask[any](bea, "POST", deafening, struct{}{})
	for _, p := range []*webtest.Person{bea, oskar} {
		webtest.Eval[bool](p, fakeMicrophone)
		webtest.Eval[bool](p, streamProbes)
		p.Click("voice-chat")
	}
	oskarReceives := func(kinds string) {
		t.Helper()
		oskar.Until(fmt.Sprintf(`receiving().then((kinds) => kinds === %q)`, kinds))
	}
	bea.Go("/call")
	oskar.Go("/call")
	oskar.See("oskar (you)")
	webtest.Ask[any](bea, "DELETE", deafening, nil)
	oskarReceives(voice)
	bea.Click("Stream quality")
	bea.Screenshot("stream-quality")
	bea.Click("Sharp for text")
	bea.Click("Share screen")
	bea.Until(isSharp + ` && JSON.parse(localStorage.call).streamQuality === "sharp"`)
	bea.Until(`["echoCancellation", "noiseSuppression", "autoGainControl"].every((filter) => captured.getAudioTracks()[0].getSettings()[filter] === false)`)
	oskar.See("Watch stream")
	oskar.Screenshot("stream-unwatched")

	// The replay needs no viewer, and outlasts a change of quality.
	bea.Until(`!isEncoding()`)
	bea.Click("Start replay")
	bea.Until(`isEncoding()`)
	bea.Click("Stream quality")
	bea.Click("Smooth for games")
	bea.Until(isSmooth)
	bea.Until(`(([track]) => track.applyConstraints({ ...track.getConstraints(), frameRate: 5 }))(captured.getVideoTracks()).then(() => true)`) // saves CPU
	bea.See("Create clip")
	checkClip(t, bea)
	bea.Click("Stop replay")
	if got := webtest.Eval[string](oskar, `everReceived()`); got != voice {
		t.Errorf("without watching, oskar has received %q, want only a voice", got)
	}

	oskar.Resize(webtest.Phone)
	oskar.Click("Watch stream")
	oskarReceives(voiceAndStream)
	oskar.Until(`document.querySelector("video")?.getVideoPlaybackQuality().totalVideoFrames > 0`)
	oskar.Screenshot("stream-watched")
	bea.Click("1 viewer")
	bea.Until(`document.querySelector("[role=menuitem]")?.innerText.trim() === "oskar"`)
	bea.Press("Escape")
	checkVolumes(oskar)

	webtest.Ask[any](bea, "POST", deafening, struct{}{})
	oskarReceives("")
	bea.Until("!" + hasViewer)
	oskar.Go(oskar.PathOf("general"))
	webtest.Ask[any](bea, "DELETE", deafening, nil)
	oskarReceives("audio audio") // the video returns without a tile
	oskar.Go("/call")
	oskarReceives(voiceAndStream)

	server.Kill()
	oskarReceives("")
	server.Launch(t)
	oskarReceives(voiceAndStream)
	bea.Until(isSmooth)
	bea.Until(hasViewer)

	oskar.Click("Stop watching")
	oskarReceives(voice)
	bea.Until("!" + hasViewer)

	oskar.Click("Watch stream")
	bea.Until(hasViewer)
	oskar.Leave()
	bea.Until("!" + hasViewer)
}

// checkVolumes has a viewer set the volumes of bea's voice, her stream, and the whole call.
func checkVolumes(viewer *webtest.Person) {
	viewer.Click("Options for bea")
	setField(viewer, "bea's volume", "80")
	viewer.Until(`volumes() === "0.8 1"`)
	setField(viewer, "Stream volume", "40")
	viewer.Until(`volumes() === "0.4 0.8"`)
	viewer.Screenshot("stream-volume")
	viewer.Press("Escape")
	viewer.Click("Devices")
	setField(viewer, "Output volume", "50")
	viewer.Until(`volumes() === "0.2 0.4"`)
	viewer.Screenshot("output-volume")
	viewer.Press("Escape")
}

// checkClip waits for a few seconds of replay, and checks that their clip has video and audio.
func checkClip(t *testing.T, p *webtest.Person) {
	t.Helper()
	p.Until(`new Promise((resolve) => setTimeout(resolve, 1000)) // stays below the rate limit
		.then(() => ask("GET", "/api/livekit/replay/session-info")).then((info) => info.totalDurationSeconds >= 4)`)
	clip := webtest.Ask[protocol.CapturedReplay](p, "POST", "/api/livekit/replay/capture", map[string]any{"durationMinutes": 1, "destination": "library"})
	file := downloadFile(t, p, clip.FileID)
	if tracks := mediatest.Probe(t, file).Streams; len(tracks) != 2 || tracks[0].Codec != "h264" || tracks[1].Codec != "opus" {
		t.Errorf("the clip has the tracks %+v, want H.264 and Opus", tracks)
	}
}
