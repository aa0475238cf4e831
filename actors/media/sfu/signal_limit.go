package sfu

import (
	"bytes"
	"errors"
	"io"

	"github.com/gobwas/ws"
)

// MaxSignalMessage limits a signaling message from a client, in bytes. The linked version of LiveKit has no limit.
const MaxSignalMessage = 2 << 20

var errSignalTooLarge = errors.New("a signaling message is too large")

// limitedSignaling is a WebSocket connection to a media server. A write fails at the header of a frame that makes its
// message too large.
type limitedSignaling struct {
	io.ReadWriteCloser

	header      []byte // as much of the next frame's header as has arrived
	payloadLeft int64  // of the current frame
	messageSize int64  // of the fragments so far
}

func (l *limitedSignaling) Write(p []byte) (int, error) {
	for rest := p; len(rest) > 0; {
		if n := min(l.payloadLeft, int64(len(rest))); n > 0 {
			l.payloadLeft, rest = l.payloadLeft-n, rest[n:]
			continue
		}
		l.header, rest = append(l.header, rest[0]), rest[1:]
		h, err := ws.ReadHeader(bytes.NewReader(l.header))
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			continue
		}
		if err != nil || h.Length > MaxSignalMessage-l.messageSize {
			return 0, errSignalTooLarge
		}
		l.header, l.payloadLeft = l.header[:0], h.Length
		if h.OpCode.IsData() { // control frames can come between the fragments
			if l.messageSize += h.Length; h.Fin {
				l.messageSize = 0
			}
		}
	}
	return l.ReadWriteCloser.Write(p)
}
