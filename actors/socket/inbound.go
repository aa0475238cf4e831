package socket

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"log/slog"
	"sync"
	"unicode/utf8"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol/panics"
)

var errBinary = fmt.Errorf("%w: binary message", ErrProtocol)

// inbound is the state of a socket between two reads while a message is incomplete. A message consists of frames, and
// one read may end anywhere in a frame. An idle socket has no inbound.
type inbound struct {
	frameStart []byte // a part of a header, or of a control frame; the next read continues it

	header      ws.Header // of the most recent frame of the message
	payloadLeft int64     // bytes of this frame that have not arrived
	fragmented  bool      // this frame is not the final one of the message
	message     []byte    // payload of the message so far
	counted     int64     // bytes that this socket has added to poller.incompleteBytes for message

	stash []byte // unprocessed bytes, which wait because the socket is paused
}

// maxPooledMessage is the largest message buffer that returns to the pool, in bytes.
const maxPooledMessage = 64 << 10

var inboundPool = sync.Pool{New: func() any { return new(inbound) }}

// incomplete reports whether the peer has to send the rest of a frame or message.
func (in *inbound) incomplete() bool {
	return in.frameStart != nil || in.payloadLeft > 0 || in.fragmented
}

// parse passes the messages in data to the handler. It may modify data. All functions below run on the reading goroutine.
func (s *Socket) parse(data []byte) {
	if err := panics.Catch(func() { s.parseFrames(data) }); err != nil { // other sockets share the goroutine
		slog.Error("reading a socket panicked; the socket was closed", "error", err)
		s.abort(err)
	}
}

func (s *Socket) parseFrames(data []byte) {
	for len(data) > 0 {
		if s.stashOrDrop(data) { // the previous message may have paused or closed the socket
			break
		}
		var err error
		if data, err = s.parseFrame(data); err != nil {
			s.mu.Lock()
			s.closeWithError(err)
			s.mu.Unlock()
			break
		}
	}
	s.finishParse()
}

// stashOrDrop reports whether it has stashed or dropped data. A closing socket drops data. A paused socket appends
// data to its stash. So does a socket that still has a stash, to keep the bytes in order.
func (s *Socket) stashOrDrop(data []byte) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.isAny(closing) {
		return true
	}
	hasStash := s.inbound != nil && s.inbound.stash != nil
	if s.isAny(paused|tooManyReplies) || hasStash { // tooManyReplies: the socket pauses until its replies are written
		in := s.ensureInbound()
		in.stash = append(in.stash, data...)
		return true
	}
	return false
}

// parseStash processes the bytes that waited during a pause.
func (s *Socket) parseStash() {
	if in := s.inbound; in != nil && in.stash != nil {
		data := in.stash
		in.stash = nil
		s.parse(data)
	}
}

// finishParse starts or clears the deadline for the rest of a message. It releases s.inbound if that is empty.
func (s *Socket) finishParse() {
	switch {
	case s.inbound == nil: // nothing to do
	case s.inbound.incomplete():
		if s.incompleteSince.Load() == 0 { // no deadline is running yet
			s.incompleteSince.Store(Now())
		}
	default:
		s.incompleteSince.Store(0)
		if s.inbound.stash == nil {
			s.releaseInbound()
		}
	}
}

func (s *Socket) ensureInbound() *inbound {
	if s.inbound == nil {
		s.inbound = inboundPool.Get().(*inbound)
	}
	return s.inbound
}

// releaseInbound returns s.inbound to the pool. Its memory does not count as incomplete any more.
func (s *Socket) releaseInbound() {
	in := s.inbound
	if in == nil {
		return
	}
	s.inbound = nil
	s.poller.incompleteBytes.Add(-in.counted)
	*in = inbound{message: in.message[:0]}
	if cap(in.message) > maxPooledMessage {
		in.message = nil
	}
	inboundPool.Put(in)
}

// parseFrame processes the frame at the start of data, as far as it has arrived. It returns the bytes after the frame.
func (s *Socket) parseFrame(data []byte) (rest []byte, err error) {
	in := s.inbound
	if in != nil && in.payloadLeft > 0 {
		return s.parsePayload(in, data)
	}
	if in != nil && in.frameStart != nil {
		data = append(in.frameStart, data...)
		in.frameStart = nil
	}
	header, n, err := parseHeader(data)
	if err != nil {
		return nil, err
	}
	if n == 0 { // the header is incomplete
		s.ensureInbound().frameStart = bytes.Clone(data)
		return nil, nil
	}
	if err := s.checkHeader(header); err != nil {
		return nil, err
	}
	isComplete := header.Length <= int64(len(data)-n)
	if header.OpCode.IsControl() && !isComplete {
		s.ensureInbound().frameStart = bytes.Clone(data) // at most 125 bytes and the header
		return nil, nil
	}
	isFragment := header.OpCode == ws.OpContinuation || !header.Fin
	if isFragment || !isComplete {
		in = s.ensureInbound()
		in.header, in.payloadLeft, in.fragmented = header, header.Length, !header.Fin
		return s.parsePayload(in, data[n:])
	}
	// Most frames are complete messages, which need no copy.
	end := n + int(header.Length)
	payload, rest := data[n:end], data[end:]
	ws.Cipher(payload, header.Mask, 0) // removes the mask
	if header.OpCode.IsControl() {
		return rest, s.handleControl(header.OpCode, payload)
	}
	return rest, s.deliver(payload)
}

// parsePayload moves payload of the current frame from data to in.message, and delivers the message if it is complete.
func (s *Socket) parsePayload(in *inbound, data []byte) (rest []byte, err error) {
	part := data[:min(int64(len(data)), in.payloadLeft)]
	offsetInPayload := in.header.Length - in.payloadLeft
	ws.Cipher(part, in.header.Mask, int(offsetInPayload%4)) // removes the 4-byte mask, which repeats over the payload
	in.payloadLeft -= int64(len(part))
	in.message = append(in.message, part...)
	if err := s.countIncomplete(in); err != nil {
		return nil, err
	}
	rest = data[len(part):]
	if in.payloadLeft > 0 || in.fragmented {
		return rest, nil
	}
	err = s.deliver(in.message)
	in.message = in.message[:0]
	return rest, err
}

// countIncomplete adds the growth of in.message to the total of all sockets. It returns ErrOverloaded if that is too large.
func (s *Socket) countIncomplete(in *inbound) error {
	growth := int64(cap(in.message)) - in.counted
	if growth <= 0 {
		return nil
	}
	in.counted += growth
	if s.poller.incompleteBytes.Add(growth) > s.poller.cfg.MaxIncompleteBytes {
		return ErrOverloaded
	}
	return nil
}

// parseHeader parses the frame header at the start of data. n is the length of the header, or 0 if it is incomplete.
func parseHeader(data []byte) (header ws.Header, n int, err error) {
	if len(data) < 2 {
		return header, 0, nil
	}
	header.Fin = data[0]&0x80 != 0
	header.Rsv = (data[0] & 0x70) >> 4 // the three reserved bits
	header.OpCode = ws.OpCode(data[0] & 0x0f)
	header.Masked = data[1]&0x80 != 0
	switch length := data[1] & 0x7f; {
	case length < 126:
		header.Length, n = int64(length), 2
	case length == 126 && len(data) >= 4: // the next 2 bytes hold the length
		header.Length, n = int64(binary.BigEndian.Uint16(data[2:4])), 4
	case length == 127 && len(data) >= 10: // the next 8 bytes hold the length
		header.Length, n = int64(binary.BigEndian.Uint64(data[2:10])), 10
	default: // these bytes have not all arrived
		return header, 0, nil
	}
	if header.Masked {
		if len(data) < n+len(header.Mask) {
			return header, 0, nil
		}
		n += copy(header.Mask[:], data[n:])
	}
	if header.Length < 0 {
		return header, 0, fmt.Errorf("%w: %w", ErrProtocol, ws.ErrHeaderLengthMSB)
	}
	return header, n, nil
}

// checkHeader returns an error if the protocol forbids the frame here, or if the message becomes too large with it.
func (s *Socket) checkHeader(header ws.Header) error {
	state, sizeSoFar := ws.StateServerSide, 0
	if s.inbound != nil && s.inbound.fragmented {
		state, sizeSoFar = state.Set(ws.StateFragmented), len(s.inbound.message)
	}
	if err := ws.CheckHeader(header, state); err != nil {
		return fmt.Errorf("%w: %w", ErrProtocol, err)
	}
	if header.OpCode == ws.OpBinary {
		return errBinary
	}
	if header.OpCode.IsData() && header.Length > int64(s.maxMessage)-int64(sizeSoFar) {
		return ErrTooLarge
	}
	return nil
}

func (s *Socket) handleControl(op ws.OpCode, payload []byte) error {
	switch op {
	case ws.OpPing:
		s.answerPing(payload)
	case ws.OpPong:
		if s.framing == Native { // Socket.IO clients answer pings with a text message
			s.recordPong()
		}
	case ws.OpClose:
		return s.handleCloseFrame(payload)
	default: // checkHeader accepts no others
	}
	return nil
}

const maxQueuedPongs = 8

// answerPing sends a pong, unless too many pongs are queued, which means that the peer pings faster than it reads.
func (s *Socket) answerPing(payload []byte) {
	s.mu.Lock()
	tooMany := false
	if s.queue != nil { // frames are waiting to be written
		s.queue.pongs++ // the count starts again when all frames are written
		tooMany = s.queue.pongs > maxQueuedPongs
	}
	s.mu.Unlock()
	if !tooMany {
		s.send(ws.OpPong, payload, 0) // 0: not the reply to a request
	}
}

// deliver passes a message to the handler, unless it answers a ping. It returns ErrUTF8 for invalid text.
func (s *Socket) deliver(message []byte) error {
	s.incompleteSince.Store(0) // the next message, which may begin in the same read, has its own deadline
	if !utf8.Valid(message) {
		return ErrUTF8
	}
	if s.framing == SocketIO && len(message) > 0 && message[0] == '3' { // Socket.IO clients send "3" as their pong
		s.recordPong()
		return nil
	}
	s.handler.OnMessage(s, message)
	return nil
}
