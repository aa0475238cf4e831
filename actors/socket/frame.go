package socket

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
	"github.com/rookery-chat/rookery/protocol/socketio"
)

// Framing is the protocol that a socket speaks on top of websocket.
type Framing uint8

// The framings.
const (
	SocketIO Framing = iota + 1
	Native
	Gateway // Discord's protocol for bots; see Sink
)

// Event is the content of a Frame.
type Event struct {
	Name    string
	Payload json.RawMessage // valid JSON; nil for none

	// Native framing only:
	Stream string // the event's conversation, for example "channel:" and an id; empty for none
	Epoch  int64  // changes when a new actor takes over the conversation
	Seq    int64  // numbers the conversation's messages; negative for none. With a Rev, 0 also means none.
	Rev    int64  // numbers the changes of messages, such as edits; 0 for none

	Offset string // Socket.IO only: a client that reconnects sends its last offset to get the events it missed; empty for none
}

// Frame is a websocket frame for any number of sockets. Clients that expect the same form share its encoded bytes.
type Frame struct {
	event Event

	// Encoded forms and variants of the event, each created on first use.
	socketIOFrame    atomic.Pointer[[]byte] // complete websocket frame
	tail             atomic.Pointer[[]byte] // the part of a native event that is the same for all receivers
	offsetRemoved    atomic.Pointer[Frame]
	reactionsCounted atomic.Pointer[Frame]
	translated       atomic.Pointer[Frame]
	compressed       atomic.Pointer[Frame]

	compressing sync.Mutex // the shards of the relay ask at the same moment, and only one should do the work
	isBinary    bool       // the frame is the compressed variant of another, and has only a tail

	// raw is a complete frame that is not an event: a reply, ping, pong or close frame. All other fields are then empty.
	raw []byte
}

// NewFrame creates a frame. The caller must not change the payload afterwards.
func NewFrame(ev Event) *Frame { return &Frame{event: ev} }

// Event returns the event of the frame. The caller must not change its payload.
func (f *Frame) Event() Event { return f.event }

// cached returns the value in p, which the first caller creates. Concurrent first callers may each create one.
func cached[T any](p *atomic.Pointer[T], create func() *T) *T {
	value := p.Load()
	if value == nil {
		value = create()
		p.Store(value)
	}
	return value
}

// SocketIO returns the complete websocket frame for Socket.IO clients.
func (f *Frame) SocketIO() []byte {
	return *cached(&f.socketIOFrame, func() *[]byte {
		b := encodeFrame(ws.OpText, socketio.AppendEventOffset(nil, f.event.Name, f.event.Payload, f.event.Offset))
		return &b
	})
}

func (f *Frame) withoutOffset() *Frame {
	return cached(&f.offsetRemoved, func() *Frame {
		event := f.event
		event.Offset = ""
		return NewFrame(event)
	})
}

// withReactionCounts returns the event with the number of users per reaction, and the ids of only its first ten users.
func (f *Frame) withReactionCounts() *Frame {
	return cached(&f.reactionsCounted, func() *Frame {
		if !protocol.HasReactions(f.event.Payload) {
			return f
		}
		event := f.event
		nobody := protocol.UserID{} // all receivers share the result, so it is computed for no particular user
		event.Payload = protocol.CountReactions(event.Payload, nobody)
		return NewFrame(event)
	})
}

// forSemaphore returns the event as current clients of Semaphore Chat expect it.
func (f *Frame) forSemaphore() *Frame {
	return cached(&f.translated, func() *Frame {
		event := f.event
		event.Name, event.Payload = protocol.SemaphoreForm(event.Name, event.Payload)
		if event.Name == f.event.Name && bytes.Equal(event.Payload, f.event.Payload) {
			return f
		}
		return NewFrame(event)
	})
}

// withCompression returns the event for version 2 of the native protocol.
func (f *Frame) withCompression() *Frame {
	if !rookeryws.CompressesEvent(f.event.Name, len(f.event.Payload)) {
		return f
	}
	if variant := f.compressed.Load(); variant != nil {
		return variant
	}
	f.compressing.Lock()
	defer f.compressing.Unlock()
	return cached(&f.compressed, func() *Frame {
		variant := &Frame{isBinary: true}
		variant.tail.Store(new(rookeryws.AppendCompressedTail(nil, f.nativeTail())))
		return variant
	})
}

// DropEncoded releases the memory of the encoded forms. The frame stays usable and encodes them again when necessary.
func (f *Frame) DropEncoded() {
	f.socketIOFrame.Store(nil)
	f.tail.Store(nil)
	f.offsetRemoved.Store(nil)
	f.reactionsCounted.Store(nil)
	f.translated.Store(nil)
	f.compressed.Store(nil)
}

// nativeTail returns the JSON of a native event after the event number. In {"n":7,"ev":...} that is "ev":...}.
func (f *Frame) nativeTail() []byte {
	return *cached(&f.tail, func() *[]byte {
		ev := &f.event
		seq := ev.Seq
		if seq == 0 && ev.Rev != 0 {
			seq = -1 // makes AppendEventTail leave it out
		}
		b := make([]byte, 0, len(ev.Name)+len(ev.Stream)+len(ev.Payload)+96) // 96: names of the fields, and numbers
		b = rookeryws.AppendEventTail(b, rookeryws.Event{
			Name: ev.Name, Stream: ev.Stream, Epoch: ev.Epoch, Seq: seq, Rev: ev.Rev, D: ev.Payload,
		})
		return &b
	})
}

// maxNativeHead is the largest size of the head of a native event in bytes, see appendNativeHead.
const maxNativeHead = ws.MaxHeaderSize + len(`{"n":9223372036854775807,`)

// appendNativeHead appends what differs between receivers: websocket header and event number. The tail follows it.
func (f *Frame) appendNativeHead(dst []byte, number int64, tailLength int) []byte {
	var buf [maxNativeHead]byte
	jsonStart := rookeryws.AppendEventHead(buf[:0], number) // for example {"n":7,
	op := ws.OpText
	if f.isBinary {
		op = ws.OpBinary
	}
	dst = appendHeader(dst, op, len(jsonStart)+tailLength)
	return append(dst, jsonStart...)
}

// appendHeader appends the header of an unfragmented and unmasked frame.
func appendHeader(dst []byte, op ws.OpCode, length int) []byte {
	dst = append(dst, 0x80|byte(op)) // 0x80: the last frame of its message
	switch {
	case length < 126:
		return append(dst, byte(length))
	case length <= 0xffff: // the marker 126 announces a length of 2 bytes
		return binary.BigEndian.AppendUint16(append(dst, 126), uint16(length))
	default: // the marker 127 announces a length of 8 bytes
		return binary.BigEndian.AppendUint64(append(dst, 127), uint64(length))
	}
}

func encodeFrame(op ws.OpCode, payload []byte) []byte {
	return append(appendHeader(make([]byte, 0, ws.MaxHeaderSize+len(payload)), op, len(payload)), payload...)
}

// privateFrame copies a payload into a frame that is not an event, such as a reply or a ping.
func privateFrame(op ws.OpCode, payload []byte) *Frame { return &Frame{raw: encodeFrame(op, payload)} }

// closeFrame creates a close frame. With code 0 it is empty, as the close frames of the official Socket.IO server are.
func closeFrame(code ws.StatusCode, reason string) *Frame {
	if code == 0 {
		return privateFrame(ws.OpClose, nil)
	}
	reason = reason[:min(len(reason), ws.MaxControlFramePayloadSize-2)] // 2: size of the code
	reason = strings.ToValidUTF8(reason, "")                            // removes a character that was cut in the middle
	return privateFrame(ws.OpClose, ws.NewCloseFrameBody(code, reason))
}

var pingFrames = map[Framing]*Frame{
	SocketIO: privateFrame(ws.OpText, []byte(socketio.PingPacket)), // Socket.IO pings with a text message
	Native:   privateFrame(ws.OpPing, nil),
}
