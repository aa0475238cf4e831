package cluster

import (
	"errors"

	"github.com/klauspost/compress/s2"

	"github.com/rookery-chat/rookery/protocol"
)

// An event is compressed once for all nodes. Compressing whole bundles would save more, but then their sizes would tell an
// eavesdropper whether a text of theirs equals one of another user.

const (
	compressedMark  = 0xff // begins a compressed body, and no CBOR value
	minCompressible = 200  // bytes

	noticesType = "*notices" // the Envelope.Type of *protocol.AddedNotifications, which holds the event of several users
)

var eventDictionary = s2.MakeDict([]byte(protocol.EventDictionary), nil)

// compress returns body itself if that is shorter.
func compress(body []byte) []byte {
	if len(body) < minCompressible || len(body) > maxMessage {
		return body
	}
	compressed := make([]byte, 1+s2.MaxEncodedLen(len(body)))
	compressed[0] = compressedMark
	if size := 1 + len(eventDictionary.Encode(compressed[1:], body)); size < len(body) {
		return append([]byte(nil), compressed[:size]...) // queues count the length, so they must not keep the whole buffer
	}
	return body
}

// decompress reverses compress.
func decompress(body []byte) ([]byte, error) {
	if len(body) == 0 || body[0] != compressedMark {
		return body, nil
	}
	if size, err := s2.DecodedLen(body[1:]); err != nil || size > maxMessage {
		return nil, errors.New("the size of a compressed message is invalid")
	}
	return eventDictionary.Decode(nil, body[1:])
}
