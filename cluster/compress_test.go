package cluster

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestEventDictionaryNeverChanges(t *testing.T) {
	if sum := crc32.ChecksumIEEE(eventDictionary.Bytes()); sum != 0xc5c7fa83 {
		t.Errorf("the checksum is %#x, so released nodes would garble the events of this one", sum)
	}
}

func TestCompressedEventsArriveWhole(t *testing.T) {
	piece := rapid.OneOf(rapid.String(), rapid.SampledFrom(strings.SplitAfter(protocol.EventDictionary, `":"`)))
	testenv.Check(t, func(t *rapid.T) {
		payload := strings.Repeat(strings.Join(rapid.SliceOf(piece).Draw(t, "pieces"), ""), rapid.IntRange(1, 1000).Draw(t, "repeats"))
		outgoing := outgoingMessage{value: &protocol.Fanout{Payload: []byte(payload)}}
		env := must(outgoing.envelopeFor(nil, actorKey{}, &Member{}))
		if got, err := decode(env); err != nil || string(got.(*protocol.Fanout).Payload) != payload {
			t.Fatalf("got %v, %v", got, err)
		}
	})
}

func FuzzDecompress(f *testing.F) {
	f.Add(compress([]byte(protocol.EventDictionary)))
	f.Add(binary.AppendUvarint([]byte{compressedMark}, 1<<31))
	f.Fuzz(func(t *testing.T, data []byte) {
		if body, _ := decompress(data); len(body) > max(maxMessage, len(data)) {
			t.Fatalf("got %d bytes", len(body))
		}
		body := must(encoder.Marshal(data))
		if got, err := decompress(compress(body)); err != nil || !bytes.Equal(got, body) {
			t.Fatalf("got %q, %v", got, err)
		}
	})
}
