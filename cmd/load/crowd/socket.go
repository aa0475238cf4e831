package crowd

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"

	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// maxFrameSize is far above the largest reply that a person asks for.
const maxFrameSize = 16 << 20

// The client acknowledges events after this many, or after this time.
const (
	ackCount    = 100
	ackInterval = 10 * time.Second
)

// errClosed is the error of requests on a socket that has ended. The crowd counts the end, and not these requests.
var errClosed = errors.New("the connection has ended")

// fields are the content of a request.
type fields = map[string]any

// socket is a session of the native protocol, as the client's sdk/socket.ts keeps it.
type socket struct {
	crowd    *Crowd
	conn     net.Conn
	in       *bufio.Reader
	received atomic.Int64 // bytes
	closing  atomic.Bool
	discards atomic.Bool
	done     chan struct{} // closed when the connection has ended

	writeMutex sync.Mutex // held while a frame is written

	mu                   sync.Mutex
	replies              map[int]chan []byte // by the id of the request that waits
	lastID               int
	lastEvent, lastAcked int
}

// dial connects and waits until the session is ready. Then the caller must run read.
func (c *Crowd) dial(ctx context.Context, url string, hello fields) (*socket, error) {
	dialer := ws.Dialer{Timeout: Timeout, Protocols: []string{rookeryws.SubprotocolV2}}
	conn, early, _, err := dialer.Dial(ctx, url)
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	if early != nil { // has frames that came with the handshake; before hello, these can only be pings
		ws.PutReader(early)
	}
	s := &socket{
		crowd: c, conn: conn, in: bufio.NewReaderSize(conn, 8192), done: make(chan struct{}), replies: map[int]chan []byte{},
	}
	timeout := time.AfterFunc(Timeout, func() { _ = conn.Close() })
	defer timeout.Stop()
	s.notify("hello", hello)
	first, err := s.nextFrame()
	if err == nil && string(stringAfter(first, `"ev":"`)) != "ready" {
		err = fmt.Errorf("the server sent %.200s", first)
	}
	if err != nil {
		_ = conn.Close()
		return nil, fmt.Errorf("start a session: %w", err)
	}
	return s, nil
}

// nextFrame returns the next text or binary frame, which is valid until the next call. It answers pings.
func (s *socket) nextFrame() ([]byte, error) {
	var fragments []byte // a proxy may split a frame
	for {
		header, err := ws.ReadHeader(s.in)
		if err != nil {
			return nil, err
		}
		if header.Length > int64(maxFrameSize-len(fragments)) {
			return nil, wsutil.ErrFrameTooLarge
		}
		payload, err := s.readPayload(int(header.Length))
		if err != nil {
			return nil, err
		}
		s.received.Add(int64(ws.HeaderSize(header) + len(payload)))
		switch {
		case header.OpCode == ws.OpPing:
			s.write(ws.OpPong, payload)
		case header.OpCode == ws.OpClose:
			code, reason := ws.ParseCloseFrameData(payload)
			return nil, fmt.Errorf("the server closed the connection with code %d: %s", code, reason)
		case header.OpCode == ws.OpPong:
		case !header.Fin:
			fragments = append(fragments, payload...)
		case fragments != nil:
			return append(fragments, payload...), nil
		default:
			return payload, nil
		}
	}
}

// readPayload copies nothing for an event, and keeps no memory after a large reply.
func (s *socket) readPayload(size int) ([]byte, error) {
	if size > s.in.Size() {
		payload := make([]byte, size)
		_, err := io.ReadFull(s.in, payload)
		return payload, err
	}
	payload, err := s.in.Peek(size)
	_, _ = s.in.Discard(len(payload)) // can't fail, and leaves the bytes in the buffer
	return payload, err
}

// read handles frames until the connection ends. onEvent must not keep the frame.
func (s *socket) read(onEvent func(name string, frame []byte)) {
	defer close(s.done)
	defer s.conn.Close()
	s.acknowledgeRegularly()
	for {
		if s.discards.Load() {
			_, _ = io.Copy(io.Discard, s.in) // nextFrame reports the end
		}
		frame, err := s.nextFrame()
		if err != nil {
			if !s.closing.Load() {
				s.crowd.recordFailure(fmt.Errorf("a connection ended: %w", err))
			}
			return
		}
		if id, isReply := leadingNumber(frame, `{"id":`); isReply {
			s.handleReply(id, frame)
			continue
		}
		text, err := s.crowd.events.expand(frame)
		if err != nil {
			s.crowd.recordFailure(err)
			return
		}
		onEvent(string(stringAfter(text, `"ev":"`)), text)
		if n, isNumbered := leadingNumber(frame, `{"n":`); isNumbered {
			s.countEvent(n)
		}
	}
}

func (s *socket) handleReply(id int, frame []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if reply := s.replies[id]; reply != nil {
		delete(s.replies, id)
		if len(frame) <= s.in.Size() { // see readPayload
			frame = bytes.Clone(frame)
		}
		reply <- frame
	}
}

func (s *socket) countEvent(n int) {
	s.mu.Lock()
	s.lastEvent = n
	isDue := n-s.lastAcked >= ackCount
	s.mu.Unlock()
	if isDue {
		s.acknowledge()
	}
}

// acknowledgeRegularly counts from the start of the connection. Timers that an event starts would fire for everyone at once.
func (s *socket) acknowledgeRegularly() {
	select {
	case <-s.done:
	default:
		s.acknowledge()
		time.AfterFunc(ackInterval, s.acknowledgeRegularly)
	}
}

func (s *socket) acknowledge() {
	s.mu.Lock()
	n, isNew := s.lastEvent, s.lastEvent != s.lastAcked
	s.lastAcked = n
	s.mu.Unlock()
	if isNew {
		s.send("ack", fields{"op": "ack", "n": n})
	}
}

// request sends a request and returns the frame of its reply. The crowd counts a failure.
func (s *socket) request(op string, d fields) ([]byte, error) {
	reply := make(chan []byte, 1)
	s.mu.Lock()
	s.lastID++
	id := s.lastID
	s.replies[id] = reply
	s.mu.Unlock()
	s.send(op, fields{"id": id, "op": op, "d": d})
	var err error
	select {
	case frame := <-reply:
		if frame, err = rookeryws.Expand(frame); err != nil {
			break
		}
		if !bytes.HasPrefix(frame, fmt.Appendf(nil, `{"id":%d,"err":`, id)) {
			return frame, nil
		}
		err = fmt.Errorf("%s: %.300s", op, frame)
	case <-time.After(Timeout):
		s.mu.Lock()
		delete(s.replies, id)
		s.mu.Unlock()
		err = fmt.Errorf("%s: no reply within %s", op, Timeout)
	case <-s.done:
		return nil, errClosed
	}
	s.crowd.recordFailure(err)
	return nil, err
}

// notify sends a request that has no reply.
func (s *socket) notify(op string, d fields) { s.send(op, fields{"op": op, "d": d}) }

func (s *socket) send(op string, request fields) {
	frame, _ := json.Marshal(request) // can't fail: requests have only strings, numbers and lists
	s.crowd.recordRequest(op, frame)
	s.write(ws.OpText, frame)
}

// write sends a frame. After a failure it closes the connection, so that read reports the end.
func (s *socket) write(kind ws.OpCode, payload []byte) {
	frame := ws.MustCompileFrame(ws.MaskFrame(ws.NewFrame(kind, true, payload)))
	s.writeMutex.Lock()
	defer s.writeMutex.Unlock()
	_ = s.conn.SetWriteDeadline(time.Now().Add(Timeout)) // fails only if Write fails too
	if _, err := s.conn.Write(frame); err != nil {
		_ = s.conn.Close()
	}
}

// close ends the session, so that the server doesn't keep it for a resume.
func (s *socket) close() {
	s.closing.Store(true)
	s.write(ws.OpClose, ws.NewCloseFrameBody(ws.StatusNormalClosure, ""))
	_ = s.conn.SetReadDeadline(time.Now().Add(Timeout)) // for the server's close frame
	<-s.done
}

// stringAfter returns the text between the first prefix and the next quotation mark, or nothing.
func stringAfter(frame []byte, prefix string) []byte {
	_, rest, _ := bytes.Cut(frame, []byte(prefix))
	value, _, _ := bytes.Cut(rest, []byte(`"`))
	return value
}

// leadingNumber returns the number after prefix, if the frame begins with both.
func leadingNumber(frame []byte, prefix string) (int, bool) {
	rest, found := bytes.CutPrefix(frame, []byte(prefix))
	if !found {
		return 0, false
	}
	digits, _, _ := bytes.Cut(rest, []byte(","))
	n, err := strconv.Atoi(string(digits))
	return n, err == nil
}
