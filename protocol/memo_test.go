package protocol_test

import (
	"encoding/base64"
	"math"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestParseMemoKeepsValidValues(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(r *rapid.T) {
		levels := rapid.SliceOfN(rapid.Byte(), 1, protocol.MaxWaveformLevels).Draw(r, "levels")
		want := protocol.Memo{
			DurationMs: rapid.IntRange(1, protocol.MaxMemoDurationMs).Draw(r, "duration"), Waveform: base64.StdEncoding.EncodeToString(levels),
		}
		for _, sent := range []string{want.Waveform, want.Waveform + "\n", base64.RawStdEncoding.EncodeToString(levels)} {
			if got, err := protocol.ParseMemo(float64(want.DurationMs), sent); err != nil || *got != want {
				r.Fatalf("%q: got %v, %v, want %v", sent, got, err, want)
			}
		}
	})
}

// FuzzParseMemo checks that clients can decode whatever is accepted, and that it's within the limits.
func FuzzParseMemo(f *testing.F) {
	for _, duration := range []float64{0.1, 1500, -1, math.NaN(), math.Inf(1)} {
		f.Add(duration, "AID/")
		f.Add(duration, "==")
	}
	f.Fuzz(func(t *testing.T, durationMs float64, waveform string) {
		m, err := protocol.ParseMemo(durationMs, waveform)
		if err != nil {
			return
		}
		levels, err := base64.StdEncoding.Strict().DecodeString(m.Waveform)
		if err != nil || len(levels) == 0 || len(levels) > protocol.MaxWaveformLevels || m.DurationMs < 1 || m.DurationMs > protocol.MaxMemoDurationMs {
			t.Errorf("accepted %+v", m)
		}
	})
}
