package filecheck

import (
	"fmt"
	"io"

	"github.com/rookery-chat/rookery/persistence/filecheck/audio"
	"github.com/rookery-chat/rookery/protocol"
)

// encoderPadding is more than the silence, in seconds, that encoders add to a recording.
const encoderPadding = 0.5

// CheckSound returns a *protocol.Error for a soundboard file that is too long. A file can hide its length, so clients
// must also stop playing at the limit.
func CheckSound(content io.Reader) error {
	file, err := io.ReadAll(io.LimitReader(content, protocol.MaxSoundBytes))
	if err != nil {
		return fmt.Errorf("read a sound: %w", err)
	}
	if audio.Seconds(file) > protocol.MaxSoundSeconds+encoderPadding {
		return protocol.ErrSoundTooLong
	}
	return nil
}
