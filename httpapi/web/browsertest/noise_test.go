package browsertest

import (
	_ "embed"
	"encoding/base64"
	"fmt"
	"math"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/noise.js
var noiseLab string

// noiseFigures describes the effect of noise suppression. All but the delay are in dB.
type noiseFigures struct {
	InPauses     float64 `json:"inPauses"`     // how much quieter the noise is
	DuringSpeech float64 `json:"duringSpeech"` // how much the ratio of speech to noise and distortion improves
	SpeechLevel  float64 `json:"speechLevel"`  // the output compared to the clean speech
	DelayMs      float64 `json:"delayMs"`
}

// generateSpeech returns a sentence by a female and one by a male voice, with pauses, as a WAV file in base64.
func generateSpeech(t *testing.T) string {
	t.Helper()
	const voices = "flite=voice=slt:text='Two of them are behind the bridge so wait for my signal',adelay=1000,apad=pad_dur=1[a];" +
		"flite=voice=rms:text='I will take the left side and cover you from the tower',apad=pad_dur=1[b];[a][b]concat=v=0:a=1"
	wav, err := exec.CommandContext(t.Context(), "ffmpeg", "-filter_complex", voices, "-f", "wav", "-").Output()
	if err != nil {
		testenv.Missing(t, "an ffmpeg with the filter flite: "+err.Error())
	}
	return base64.StdEncoding.EncodeToString(wav)
}

// TestNoiseSuppression measures the suppressor that the server ships, in the client's page and under its security policy.
// With -v it prints the figures of the manual.
func TestNoiseSuppression(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	speech := generateSpeech(t)
	p := webtest.Start(t).NewVisitor(t, webtest.Phone)
	p.RunOnLoad(noiseLab)
	p.Open("/")
	for _, c := range []struct {
		noise                  string
		rate                   int
		inPauses, duringSpeech float64
	}{
		{"keyboard", 48000, 20, 6},
		{"fan", 48000, 20, 2},
		{"keyboard", 44100, 20, 6},
	} {
		seconds := webtest.Eval[float64](p, fmt.Sprintf(`globalThis.lab = noiseLab(%d), lab.mix(%q, %q)`, c.rate, speech, c.noise))
		before := p.CPUSeconds()
		webtest.Eval[bool](p, `lab.suppress("~call-suppressor").then(() => true)`)
		cores := (p.CPUSeconds() - before) / seconds
		got := webtest.Eval[noiseFigures](p, `lab.compare()`)
		t.Logf("%s at %d Hz: %.1f dB in pauses, %.1f dB during speech, speech level %+.1f dB, delay %.0f ms, %.0f%% of a core",
			c.noise, c.rate, got.InPauses, got.DuringSpeech, got.SpeechLevel, got.DelayMs, 100*cores)
		if got.InPauses < c.inPauses || got.DuringSpeech < c.duringSpeech || math.Abs(got.SpeechLevel) > 2 || got.DelayMs > 40 {
			t.Errorf("want %v dB in pauses, %v dB during speech, the level within 2 dB, and at most 40 ms", c.inPauses, c.duringSpeech)
		}
	}
}

// gateFigures holds the shares of the speech and of a pause that the gate transmits, and whether it finds muted speech.
type gateFigures struct {
	Speech  float64 `json:"speech"`
	Noise   float64 `json:"noise"`
	Reminds bool    `json:"reminds"`
}

// TestVoiceGate runs the gate with automatic sensitivity, and then muted.
func TestVoiceGate(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	worklets, _ := filepath.Glob("../dist/assets/gate.worklet-*.js.br") // the pattern is valid
	if len(worklets) != 1 {
		t.Fatalf("want one worklet of the gate, got %v", worklets)
	}
	url := "/assets/" + strings.TrimSuffix(filepath.Base(worklets[0]), ".br")
	p := webtest.Start(t).NewVisitor(t, webtest.Phone)
	p.RunOnLoad(noiseLab)
	p.Open("/")
	webtest.Eval[bool](p, fmt.Sprintf(`globalThis.lab = noiseLab(48000), globalThis.speech = %q, true`, generateSpeech(t)))
	for _, c := range []struct {
		name, noise       string
		speechDB, noiseDB int
		minSpeech         float64
		closes, reminds   bool
	}{
		{"a quiet room", "fan", -26, -65, 0.99, true, true},
		{"a loud fan", "fan", -26, -42, 0.97, true, true},
		{"a faint voice", "fan", -46, -70, 0.97, true, false},
		{"only a fan", "fan", -90, -42, 0, true, false},
		{"only typing", "keyboard", -90, -30, 0, false, false},
	} {
		webtest.Eval[float64](p, fmt.Sprintf(`lab.mix(speech, %q, %d, %d)`, c.noise, c.speechDB, c.noiseDB))
		got := webtest.Eval[gateFigures](p, fmt.Sprintf(`lab.gate(%q, 0)`, url))
		t.Logf("%s: transmits %.1f%% of the speech and %.0f%% of a pause", c.name, 100*got.Speech, 100*got.Noise)
		if got.Speech < c.minSpeech || (c.closes && got.Noise > 0) || got.Reminds {
			t.Errorf("%s: got %+v, want at least %v of the speech, closed in a pause: %v", c.name, got, c.minSpeech, c.closes)
		}
		if got := webtest.Eval[gateFigures](p, fmt.Sprintf(`lab.gate(%q, 1)`, url)); got != (gateFigures{Reminds: c.reminds}) {
			t.Errorf("%s, muted: got %+v, want silence and reminder: %v", c.name, got, c.reminds)
		}
	}
}
