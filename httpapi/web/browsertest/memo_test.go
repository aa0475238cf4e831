package browsertest

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math"
	"path"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/media/replay/mediatest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/protocol"
)

// hasRecordedTwoSeconds reads the time next to the button that ends a recording.
const hasRecordedTwoSeconds = `document.querySelector("[role=status] + time")?.textContent >= "0:02"`

// TestVoiceMessage records a voice message, and plays it and one from before voice messages had waveforms.
func TestVoiceMessage(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	mediatest.RequireFFmpeg(t)
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.RunOnLoad(`localStorage.call = '{"audioinput":"unplugged"}'`)
	bea.SetUp("bea", "Heron & Hull")
	bea.Click("Voice message")
	bea.See("Couldn't use the microphone you chose")
	bea.Click("Discard recording")
	bea.Click("Voice message")
	bea.Until(hasRecordedTwoSeconds)
	bea.Screenshot("memo-recording")
	bea.Press("Enter") // the button has kept the focus
	bea.Until(`document.querySelector("audio") && document.activeElement.matches("textarea")`)
	bea.Resize(webtest.Phone)
	bea.Until(`document.querySelector("audio").closest("li").offsetHeight < 80`)
	bea.Resize(webtest.Desktop)
	bea.Click("Send")
	file := checkRecording(t, bea)

	old := bea.Upload("Old 2026-03-14 08-05-30.webm", "audio/webm",
		mediatest.Run(t, "ffmpeg", "-v", "error", "-f", "lavfi", "-i", "sine=duration=12", "-c:a", "libopus", "-f", "webm", "-"))
	webtest.Ask[any](bea, "POST", "/api/messages", map[string]any{
		"channelId": path.Base(bea.PathOf("general")), "attachments": []string{old}, "spans": []any{map[string]any{"type": "PLAINTEXT", "text": "From March"}},
	})
	bea.Open("/")
	bea.Until(`([globalThis.memo, globalThis.old] = document.querySelectorAll("audio"), old)`)
	seconds := file.Memo.DurationMs / 1000
	bea.Until(fmt.Sprintf(`memo.parentNode.querySelector("time").textContent === "%d:%02d" && memo.parentNode.querySelector("rect[height='22']")
		&& memo.readyState === 0 && performance.getEntriesByName(memo.src).length === 0`, seconds/60, seconds%60))
	bea.Screenshot("memo")

	bea.ClickOn(`memo.parentNode.querySelector("input")`) // in the middle
	bea.Until(fmt.Sprintf(`Math.abs(1000 * memo.currentTime / %d - 0.5) < 0.05`, file.Memo.DurationMs))
	bea.Press("ArrowLeft")
	bea.Until(fmt.Sprintf(`1000 * memo.currentTime / %d < 0.45`, file.Memo.DurationMs))
	bea.ClickOn(`memo.parentNode.lastChild`)
	bea.Until(`memo.loop = old.loop = true`) // so that neither ends before the test looks
	bea.Click("Play Voice message")
	bea.Until(`memo.played.length > 0 && memo.playbackRate === 1.5`)
	bea.Click("Play Old")
	bea.Until(`old.played.length > 0 && memo.paused && old.parentNode.querySelector("rect[height='22']")`)
}

// checkRecording waits for a voice message in #general, and checks that it's an MP3 file of the stated length.
func checkRecording(t *testing.T, reader *webtest.Person) protocol.Attachment {
	t.Helper()
	mediatest.RequireFFmpeg(t)
	reader.Until(`document.querySelector("audio[src*='/api/']")`)
	page := webtest.Ask[struct{ Messages []protocol.Message }](reader, "GET", "/api/messages/channel/"+path.Base(reader.PathOf("general")), nil)
	files := page.Messages[0].Attachments
	if len(files) != 1 || files[0].Memo == nil || files[0].MimeType != "audio/mpeg" {
		t.Fatalf("got %+v, want one voice message", files)
	}
	file := files[0]
	var probed struct {
		Format struct {
			Name    string  `json:"format_name"`
			Seconds float64 `json:"duration,string"`
		}
		Streams []struct {
			Codec string `json:"codec_name"`
		}
	}
	// Not mediatest.Probe, which fails on the warning that the duration comes from the bitrate.
	output := mediatest.Run(t, "ffprobe", "-v", "error", "-of", "json", "-show_format", "-show_streams", "-count_frames", downloadFile(t, reader, file.ID))
	if err := json.Unmarshal(output, &probed); err != nil {
		t.Fatal(err)
	}
	t.Logf("%d bytes, stated as %d ms: %+v", file.Size, file.Memo.DurationMs, probed)
	if probed.Format.Name != "mp3" || probed.Streams[0].Codec != "mp3" || math.Abs(1000*probed.Format.Seconds-float64(file.Memo.DurationMs)) > 100 {
		t.Error("want an MP3 file of the stated length")
	}
	if levels, _ := base64.StdEncoding.DecodeString(file.Memo.Waveform); slices.Max(levels) != 255 {
		t.Errorf("the recording is silent: %v", levels)
	}
	return file
}

// downloadFile saves a file that a user may read, and returns its path.
func downloadFile(t *testing.T, reader *webtest.Person, id protocol.FileID) string {
	t.Helper()
	content := webtest.Eval[struct{ Bytes []byte }](reader, fmt.Sprintf(`fetch("/api/file/%s").then((r) => r.bytes()).then((b) => ({ Bytes: b.toBase64() }))`, id)).Bytes
	return mediatest.Write(t, "download", content)
}
