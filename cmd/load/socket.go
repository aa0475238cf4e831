package load

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"sync"
	"time"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"
)

// Each frame of Socket.IO 5 over Engine.IO 4 begins with the type of its packet.
const (
	packetOpen         = "0"
	packetPing         = "2"
	packetPong         = "3"
	packetConnect      = "40" // the client sends its token in it, and the server replies with the session
	packetDisconnect   = "41"
	packetEvent        = "42" // followed by an id if the sender wants an ack, and by a JSON array
	packetAck          = "43" // followed by the id and a JSON array
	packetConnectError = "44"
)

// ErrClosed is the error of calls on a socket whose connection has ended.
var ErrClosed = errors.New("socket closed")

var errUnexpected = errors.New("unexpected content")

// Socket is one Socket.IO connection.
type Socket struct {
	conn    net.Conn
	in      *bufio.Reader
	onEvent func(name string, payload json.RawMessage)
	onFrame func(frame []byte)
	done    chan struct{} // closed when the connection has ended
	resumed bool          // the server has continued the session of an earlier socket
	session Session       // for resuming later; belongs to the reading goroutine until done is closed

	writeMutex sync.Mutex // held while a frame is written

	mu     sync.Mutex                   // protects the fields below
	acks   map[int]chan json.RawMessage // by the id of the packet that waits for the ack
	nextID int                          // of the next packet that asks for an ack
	err    error                        // why the connection has ended
}

// Session lets a client reconnect and receive the events that it has missed, which Socket.IO calls connection state
// recovery. PID is the private id of the session. Offset identifies the last event that the client has received.
type Session struct{ PID, Offset string }

// Options are the options of Dial.
type Options struct {
	Token    string // access token
	SourceIP string // source IP address, because one address can open a limited number of sockets; empty: any
	OnEvent  func(name string, payload json.RawMessage)
	// OnFrame, if set, is called instead of OnEvent, with the undecoded frame of each event. That saves CPU time in
	// tests with thousands of sockets.
	OnFrame func(frame []byte)
	// Resume is the session of an earlier socket, see Socket.Session.
	Resume Session
	// ReadBuffer is the size of the kernel's receive buffer in bytes; 0: the system's default.
	ReadBuffer int
	TLS        *tls.Config // nil: no TLS
	Protocol   int         // 2 for the current clients of Semaphore Chat; 0: the client names none
}

// Dial connects to the server at addr (host:port). If the server refuses the token, the error contains its message.
func Dial(ctx context.Context, addr string, options Options) (*Socket, error) {
	d := ws.Dialer{Timeout: 30 * time.Second, TLSConfig: options.TLS}
	scheme := "ws"
	if options.TLS != nil {
		scheme = "wss"
	}
	if options.SourceIP != "" {
		fromSource := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(options.SourceIP)}}
		d.NetDial = fromSource.DialContext
	}
	conn, reader, _, err := d.Dial(ctx, scheme+"://"+addr+"/socket.io/?EIO=4&transport=websocket")
	if err != nil {
		return nil, fmt.Errorf("dial: %w", err)
	}
	s := &Socket{
		conn: conn, in: reader, onEvent: options.OnEvent, onFrame: options.OnFrame, acks: map[int]chan json.RawMessage{},
		done: make(chan struct{}),
	}
	if tcp, ok := conn.(*net.TCPConn); ok && options.ReadBuffer > 0 {
		if err := tcp.SetReadBuffer(options.ReadBuffer); err != nil {
			_ = conn.Close()
			return nil, err
		}
	}
	if s.in == nil { // d.Dial returns a reader only if the server has already sent frames
		s.in = bufio.NewReaderSize(conn, 2048 /* bytes */)
	}
	if err := s.handshake(options.Token, options.Protocol, options.Resume); err != nil {
		_ = conn.Close()
		return nil, err
	}
	go s.read()
	return s, nil
}

// handshake waits for the server's open packet, sends the token, and waits until the server accepts or refuses it. If
// resume has a PID, it also asks the server to continue that session. The server may start a new one instead.
func (s *Socket) handshake(token string, protocol int, resume Session) error {
	if err := s.conn.SetDeadline(time.Now().Add(30 * time.Second)); err != nil {
		return err
	}
	open, err := s.receive()
	if err != nil || !bytes.HasPrefix(open, []byte(packetOpen)) {
		return fmt.Errorf("the server did not open the connection: %q %w", open, cmp.Or(err, errUnexpected))
	}
	fields := map[string]any{"token": "Bearer " + token}
	if protocol != 0 {
		fields["protocol"] = protocol
	}
	if resume.PID != "" {
		fields["pid"], fields["offset"] = resume.PID, resume.Offset
	}
	auth, err := json.Marshal(fields)
	if err != nil {
		return err
	}
	if err := s.send(append([]byte(packetConnect), auth...)); err != nil {
		return err
	}
	for {
		frame, err := s.receive()
		switch {
		case err != nil:
			return err
		case bytes.HasPrefix(frame, []byte(packetConnect)):
			if err := json.Unmarshal(frame[len(packetConnect):], &s.session); err != nil { // its "pid" sets PID
				return fmt.Errorf("decode %q: %w", frame, err)
			}
			s.resumed = resume.PID != "" && s.session.PID == resume.PID
			if s.resumed {
				s.session.Offset = resume.Offset
			}
			return s.conn.SetDeadline(time.Time{})
		case bytes.HasPrefix(frame, []byte(packetConnectError)):
			return fmt.Errorf("refused: %s", frame[len(packetConnectError):])
		case string(frame) == packetPing:
			if err := s.send([]byte(packetPong)); err != nil {
				return err
			}
		}
	}
}

func (s *Socket) send(b []byte) error {
	s.writeMutex.Lock()
	defer s.writeMutex.Unlock()
	return wsutil.WriteClientText(s.conn, b)
}

// receive reads the next text frame. It also answers control frames of the websocket protocol.
func (s *Socket) receive() ([]byte, error) {
	bufferedConn := struct {
		io.Reader
		io.Writer // for the answers to control frames
	}{s.in, lockedWriter{s}}
	b, _, err := wsutil.ReadServerData(bufferedConn)
	return b, err
}

// lockedWriter writes to the connection of a socket. It holds writeMutex, so that it cannot interrupt a frame that
// another goroutine is sending.
type lockedWriter struct{ socket *Socket }

func (w lockedWriter) Write(b []byte) (int, error) {
	w.socket.writeMutex.Lock()
	defer w.socket.writeMutex.Unlock()
	return w.socket.conn.Write(b)
}

// read handles frames until the connection ends. Then it ends all calls that wait for an ack.
func (s *Socket) read() {
	var err error
	for err == nil {
		var b []byte
		if b, err = s.receive(); err == nil {
			err = s.handle(b)
		}
	}
	s.mu.Lock()
	s.err = err
	for id, ch := range s.acks {
		delete(s.acks, id)
		close(ch)
	}
	s.mu.Unlock()
	_ = s.conn.Close()
	close(s.done)
}

// handle answers a ping, and delivers an event or an ack. It returns an error if the server disconnects or the frame is
// invalid.
func (s *Socket) handle(frame []byte) error {
	switch {
	case string(frame) == packetPing:
		return s.send([]byte(packetPong))
	case bytes.HasPrefix(frame, []byte(packetEvent)) && s.onFrame != nil:
		s.onFrame(frame)
	case bytes.HasPrefix(frame, []byte(packetEvent)):
		return s.handleEvent(frame[len(packetEvent):])
	case bytes.HasPrefix(frame, []byte(packetAck)):
		return s.handleAck(frame[len(packetAck):])
	case bytes.HasPrefix(frame, []byte(packetDisconnect)):
		return io.EOF
	}
	return nil
}

// handleEvent decodes an event of the form ["name",payload,"offset"], calls onEvent, and remembers the offset for
// Session. An event may end after the name or after the payload. In a longer event, the last element is the offset.
func (s *Socket) handleEvent(b []byte) error {
	var event []json.RawMessage
	var name string
	if err := json.Unmarshal(b, &event); err != nil || len(event) == 0 {
		return fmt.Errorf("decode event %q: %w", b, cmp.Or(err, errUnexpected))
	}
	if err := json.Unmarshal(event[0], &name); err != nil {
		return err
	}
	var payload json.RawMessage
	if len(event) > 1 {
		payload = event[1]
	}
	if s.onEvent != nil {
		s.onEvent(name, payload)
	}
	var offset string
	if len(event) > 2 && json.Unmarshal(event[len(event)-1], &offset) == nil {
		s.session.Offset = offset
	}
	return nil
}

// handleAck decodes an ack of the form id[reply], such as 7["ok"], and hands the reply to the call of Ask that waits
// for that id.
func (s *Socket) handleAck(b []byte) error {
	idEnd := max(bytes.IndexByte(b, '['), 0) // without "[", the id is empty and Atoi fails
	id, err := strconv.Atoi(string(b[:idEnd]))
	if err != nil {
		return fmt.Errorf("decode ack %q: %w", b, err)
	}
	var reply []json.RawMessage
	if err := json.Unmarshal(b[idEnd:], &reply); err != nil || len(reply) != 1 {
		return fmt.Errorf("decode ack %q: %w", b, cmp.Or(err, errUnexpected))
	}
	s.mu.Lock()
	waiter := s.acks[id]
	delete(s.acks, id)
	s.mu.Unlock()
	if waiter != nil {
		waiter <- reply[0]
	}
	return nil
}

// Emit sends an event that needs no ack.
func (s *Socket) Emit(event string, data any) error { return s.emit(packetEvent, event, data) }

// emit sends an event without waiting. prefix is packetEvent, followed by an id if the server must send an ack.
func (s *Socket) emit(prefix, event string, data any) error {
	args := []any{event}
	if data != nil {
		args = append(args, data)
	}
	raw, err := json.Marshal(args)
	if err != nil {
		return err
	}
	return s.send(append([]byte(prefix), raw...))
}

// Ask sends an event, waits for its ack and returns the ack's content.
func (s *Socket) Ask(ctx context.Context, event string, data any) (json.RawMessage, error) {
	ch := make(chan json.RawMessage, 1)
	s.mu.Lock()
	if s.err != nil {
		s.mu.Unlock()
		return nil, ErrClosed
	}
	id := s.nextID
	s.nextID++
	s.acks[id] = ch
	s.mu.Unlock()
	if err := s.emit(packetEvent+strconv.Itoa(id), event, data); err != nil {
		return nil, err
	}
	select {
	case ack, ok := <-ch:
		if !ok {
			return nil, ErrClosed
		}
		return ack, nil
	case <-ctx.Done():
		s.mu.Lock()
		delete(s.acks, id)
		s.mu.Unlock()
		return nil, ctx.Err()
	}
}

// SendMessage sends a text to a channel and returns the id of the new message.
func (s *Socket) SendMessage(ctx context.Context, channel, text string) (string, error) {
	ack, err := s.Ask(ctx, "sendMessage", MessageBody(channel, text))
	if err != nil {
		return "", err
	}
	var id string
	err = json.Unmarshal(ack, &id)
	return id, err
}

// MessageBody returns the payload of sendMessage for a text.
func MessageBody(channel, text string) map[string]any {
	return map[string]any{
		"channelId": channel, "attachments": []string{}, "pendingAttachments": 0,
		"spans": []map[string]string{{"type": "PLAINTEXT", "text": text}},
	}
}

// Close breaks the connection without a closing handshake, as a client that lost its network does.
func (s *Socket) Close() {
	_ = s.conn.Close()
	<-s.done
}

// Resumed reports whether the socket continues the session of Options.Resume.
func (s *Socket) Resumed() bool { return s.resumed }

// Session waits until the connection has ended, and returns its session for Options.Resume.
func (s *Socket) Session() Session {
	<-s.done
	return s.session
}

// Done returns a channel that is closed when the connection has ended.
func (s *Socket) Done() <-chan struct{} { return s.done }
