package turnrelay

import (
	"encoding/binary"
	"errors"
	"io"

	"github.com/pion/stun/v4"
)

// Sizes in bytes.
const (
	maxFrame      = 2048 // WebRTC keeps its packets below 1,500
	channelHeader = 4
	messageHeader = 20
)

var errFrame = errors.New("not a TURN frame, or too large")

// readFrame reads one STUN or ChannelData message from a stream into buf, and nothing after it. It replaces pion's
// STUNConn, which loops forever when a length overflows 16 bits.
func readFrame(stream io.Reader, buf []byte) (int, error) {
	if _, err := io.ReadFull(stream, buf[:channelHeader]); err != nil {
		return 0, err
	}
	size := int(binary.BigEndian.Uint16(buf[2:]))
	switch buf[0] >> 6 {
	case 0:
		size += messageHeader
	case 1:
		size = channelHeader + (size+3)&^3 // padded to a multiple of four
	default:
		return 0, errFrame
	}
	if size > len(buf) {
		return 0, errFrame
	}
	_, err := io.ReadFull(stream, buf[channelHeader:size])
	return size, err
}

func readMessage(stream io.Reader) (*stun.Message, error) {
	buf := make([]byte, maxFrame)
	n, err := readFrame(stream, buf)
	if err != nil {
		return nil, err
	}
	m := &stun.Message{Raw: buf[:n]}
	return m, m.Decode()
}

func writeMessage(stream io.Writer, parts ...stun.Setter) error {
	m, err := stun.Build(parts...)
	if err == nil {
		_, err = stream.Write(m.Raw)
	}
	return err
}
