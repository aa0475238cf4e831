package protocol

import (
	"encoding/base64"
	"math"
	"strings"
)

// Limits of a Memo.
const (
	MaxMemoDurationMs = 24 * 60 * 60 * 1000
	MaxWaveformLevels = 256
)

// Errors of voice messages.
var (
	ErrMemoDuration = BadRequest(ReasonValidationFailed, "The duration of a voice message must be more than 0 and at most 24 hours")
	ErrMemoWaveform = BadRequest(ReasonValidationFailed, "The waveform of a voice message must be 1 to 256 bytes in base64")
	ErrMemoNotAudio = BadRequest(ReasonValidationFailed, "Only an audio attachment can have a duration and a waveform")
)

// Memo makes an audio file a voice message, and has what clients show before they download it. The values come from
// the sender: the server decodes no audio.
type Memo struct {
	DurationMs int    `json:"durationMs"`
	Waveform   string `json:"waveform"` // base64 of a byte for each equal part of the duration, from 0 (silent) to 255
}

// NewMemo checks the limits, and returns ErrMemoDuration or ErrMemoWaveform.
func NewMemo(durationMs float64, levels []byte) (*Memo, error) {
	if math.IsNaN(durationMs) || durationMs <= 0 || durationMs > MaxMemoDurationMs {
		return nil, ErrMemoDuration
	}
	if len(levels) == 0 || len(levels) > MaxWaveformLevels {
		return nil, ErrMemoWaveform
	}
	return &Memo{DurationMs: max(1, int(math.Round(durationMs))), Waveform: base64.StdEncoding.EncodeToString(levels)}, nil
}

// ParseMemo is NewMemo for a waveform in base64, with or without padding.
func ParseMemo(durationMs float64, waveform string) (*Memo, error) {
	levels, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(waveform, "=\r\n"))
	if err != nil {
		return nil, ErrMemoWaveform
	}
	return NewMemo(durationMs, levels)
}
