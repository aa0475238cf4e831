package crowd

import (
	"bytes"
	"hash/crc32"
	"sync/atomic"

	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// eventCache decompresses an event once for all people. Otherwise the crowd would take more CPU time than the server.
type eventCache [1024]atomic.Pointer[expandedEvent]

type expandedEvent struct{ compressed, text []byte }

// expand returns the text of an event's frame. Its "n" may be that of another person.
func (c *eventCache) expand(frame []byte) ([]byte, error) {
	_, compressed, isCompressed := rookeryws.CutCompressed(frame)
	if !isCompressed {
		return frame, nil
	}
	slot := &c[crc32.ChecksumIEEE(compressed)%uint32(len(c))]
	if last := slot.Load(); last != nil && bytes.Equal(last.compressed, compressed) {
		return last.text, nil
	}
	text, err := rookeryws.Expand(frame)
	if err == nil {
		slot.Store(&expandedEvent{bytes.Clone(compressed), text})
	}
	return text, err
}
