package web_test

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
	t.Parallel()
	modules, _ := filepath.Glob("dist/assets/suppressor-*.js.br") // the pattern is valid
	if len(modules) != 1 {
		t.Fatalf("want one module of the suppressor, got %v", modules)
	}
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
		webtest.Eval[bool](p, fmt.Sprintf(`lab.suppress("/assets/%s").then(() => true)`, strings.TrimSuffix(filepath.Base(modules[0]), ".br")))
		cores := (p.CPUSeconds() - before) / seconds
		got := webtest.Eval[noiseFigures](p, `lab.compare()`)
		t.Logf("%s at %d Hz: %.1f dB in pauses, %.1f dB during speech, speech level %+.1f dB, delay %.0f ms, %.0f%% of a core",
			c.noise, c.rate, got.InPauses, got.DuringSpeech, got.SpeechLevel, got.DelayMs, 100*cores)
		if got.InPauses < c.inPauses || got.DuringSpeech < c.duringSpeech || math.Abs(got.SpeechLevel) > 2 || got.DelayMs > 40 {
			t.Errorf("want %v dB in pauses, %v dB during speech, the level within 2 dB, and at most 40 ms", c.inPauses, c.duringSpeech)
		}
	}
}
