package socket

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/gobwas/ws"
)

// testTimeout bounds every wait of the tests.
const testTimeout = 30 * time.Second

// recorder is a Handler that records all calls.
type recorder struct {
	messages  chan string
	closed    chan error
	onMessage func(s *Socket, data []byte) // may be nil; runs before the message is recorded

	mu     sync.Mutex
	closes int // calls of OnClose
}

func newRecorder() *recorder {
	return &recorder{messages: make(chan string, 4096), closed: make(chan error, 16)}
}

func (r *recorder) OnMessage(s *Socket, data []byte) {
	if r.onMessage != nil {
		r.onMessage(s, data)
	}
	r.messages <- string(data)
}

func (r *recorder) OnClose(_ *Socket, err error) {
	r.mu.Lock()
	r.closes++
	r.mu.Unlock()
	r.closed <- err
}

// next waits for the next message and returns it.
func (r *recorder) next(t testing.TB) string {
	t.Helper()
	var closeErr error
	select {
	case m := <-r.messages:
		return m
	case closeErr = <-r.closed:
		r.closed <- closeErr // for closeError
	case <-time.After(testTimeout):
		t.Fatal("no message")
	}
	select {
	case m := <-r.messages: // select chose the close although a message had arrived
		return m
	default:
		t.Fatalf("closed instead of a message: %v", closeErr)
	}
	return ""
}

// closeError waits for OnClose and returns its error.
func (r *recorder) closeError(t testing.TB) error {
	t.Helper()
	select {
	case err := <-r.closed:
		return err
	case <-time.After(testTimeout):
		t.Fatal("no OnClose")
	}
	return nil
}

// client is the peer of a socket.
type client struct {
	t    testing.TB
	conn net.Conn
	r    *bufio.Reader // reads conn
}

func (c *client) write(b []byte) {
	c.t.Helper()
	_ = c.conn.SetWriteDeadline(time.Now().Add(testTimeout))
	if _, err := c.conn.Write(b); err != nil {
		c.t.Fatalf("client write: %v", err)
	}
}

// text sends a text message.
func (c *client) text(s string) { c.t.Helper(); c.write(finalFrame(ws.OpText, []byte(s))) }

// frame reads the next frame from the server.
func (c *client) frame() (ws.Header, []byte, error) {
	_ = c.conn.SetReadDeadline(time.Now().Add(testTimeout))
	h, err := ws.ReadHeader(c.r)
	if err != nil {
		return h, nil, err
	}
	b := make([]byte, h.Length)
	_, err = io.ReadFull(c.r, b)
	return h, b, err
}

// expect fails unless the next frame has this content.
func (c *client) expect(op ws.OpCode, payload string) {
	c.t.Helper()
	h, b, err := c.frame()
	if err != nil || h.OpCode != op || string(b) != payload || !h.Fin || h.Masked || h.Rsv != 0 {
		c.t.Fatalf("got %+v %.200q, %v; want %v %.200q", h, b, err, op, payload)
	}
}

func (c *client) expectText(payload string) { c.t.Helper(); c.expect(ws.OpText, payload) }

// expectClose skips frames up to the close frame, which must have the code and be the last
// frame. It returns the reason in it.
func (c *client) expectClose(code ws.StatusCode) (reason string) {
	c.t.Helper()
	for {
		h, b, err := c.frame()
		if err != nil {
			c.t.Fatalf("no close frame: %v", err)
		}
		if h.OpCode != ws.OpClose {
			continue
		}
		got, reason := ws.ParseCloseFrameData(b)
		if got != code {
			c.t.Fatalf("closed with %d %q, want %d", got, reason, code)
		}
		c.expectEnd()
		return reason
	}
}

// expectEnd fails if the server sends another frame before it closes the connection.
func (c *client) expectEnd() {
	c.t.Helper()
	if _, _, err := c.frame(); !errors.Is(err, io.EOF) {
		c.t.Fatalf("connection did not end: %v", err)
	}
}

// finalFrame encodes a frame of a client that ends a message.
func finalFrame(op ws.OpCode, payload []byte) []byte { return clientFrame(op, true, payload) }

// partialFrame encodes a frame of a client that is followed by the next part of the message.
func partialFrame(op ws.OpCode, payload []byte) []byte { return clientFrame(op, false, payload) }

func clientFrame(op ws.OpCode, isFinal bool, payload []byte) []byte {
	f := ws.NewFrame(op, isFinal, payload)
	return ws.MustCompileFrame(ws.MaskFrameWith(f, [4]byte{0x12, 0x34, 0x56, 0x78}))
}

func newPoller(t testing.TB, cfg Config) *Poller {
	t.Helper()
	p, err := NewPoller(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p
}

// noDescriptor hides the descriptor of a connection, as TLS does. Its socket is a fallback socket.
type noDescriptor struct{ net.Conn }

func (c noDescriptor) CloseWrite() error { return c.Conn.(*net.TCPConn).CloseWrite() }

// pair returns both ends of a TCP connection.
func pair(t testing.TB) (server, peer net.Conn) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	peer, err = net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	server, err = ln.Accept()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = peer.Close() })
	return server, peer
}

// transports runs a test twice: with sockets of an epoll loop, and with fallback sockets. The test
// passes wrap to open or openOn.
func transports(t *testing.T, test func(t *testing.T, wrap func(net.Conn) net.Conn)) {
	t.Run("epoll", func(t *testing.T) { test(t, func(c net.Conn) net.Conn { return c }) })
	t.Run("fallback", func(t *testing.T) { test(t, func(c net.Conn) net.Conn { return noDescriptor{c} }) })
}

// testConn is an open connection: the socket with its poller and handler, and the peer.
type testConn struct {
	poller  *Poller
	socket  *Socket
	peer    *client
	handler *recorder
}

// open opens a socket on a new poller. For wrap see openOn.
func open(t testing.TB, cfg Config, framing Framing, wrap func(net.Conn) net.Conn) testConn {
	t.Helper()
	return openOn(t, newPoller(t, cfg), framing, wrap, newRecorder())
}

// openOn opens a socket on an existing poller. A nil wrap means a socket of an epoll loop.
func openOn(t testing.TB, p *Poller, framing Framing, wrap func(net.Conn) net.Conn, r *recorder) testConn {
	t.Helper()
	server, peer := pair(t)
	if wrap != nil {
		// The poller sets this only for epoll. By default, the kernel takes megabytes that tests expect in the queue.
		if err := server.(*net.TCPConn).SetWriteBuffer(p.cfg.SendBuffer); err != nil {
			t.Fatal(err)
		}
		server = wrap(server)
	}
	s, err := p.Add(server, Options{Framing: framing, Handler: r})
	if err != nil {
		t.Fatal(err)
	}
	return testConn{p, s, &client{t, peer, bufio.NewReader(peer)}, r}
}

// eventually waits until ok returns true. What describes this state.
func eventually(t testing.TB, what string, ok func() bool) {
	t.Helper()
	deadline := time.After(testTimeout)
	tick := time.NewTicker(time.Millisecond)
	defer tick.Stop()
	for !ok() {
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatalf("timeout: %s", what)
		}
	}
}

// eventN returns an event with i as payload and seq.
func eventN(i int) *Frame {
	return NewFrame(Event{Name: "e", Payload: fmt.Appendf(nil, `{"i":%d}`, i), Stream: "channel:a", Epoch: 3, Seq: int64(i)})
}

// queued returns how many frames and bytes wait to be written to a socket.
func queued(s *Socket) (frames, bytes int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.queue == nil {
		return 0, 0
	}
	return len(s.queue.entries), s.queue.bytes
}

var framingNames = map[Framing]string{SocketIO: "socketio", Native: "native"}

// pushed has the number of the last event that a test has pushed to each socket, as the relay would count it.
var pushed = struct {
	sync.Mutex
	lastNumber map[*Socket]int64
}{lastNumber: map[*Socket]int64{}}

// Push sends the next event of a socket as the relay does. If it returns true, the event waits for Flush.
func (s *Socket) Push(f *Frame, now int64) (mustFlush bool) { return s.PushNumbered(f, 0, now) }

// PushNumbered is Push for an event with the given number; 0 stands for the next number.
func (s *Socket) PushNumbered(f *Frame, number, now int64) (mustFlush bool) {
	var w Sender
	pushed.Lock()
	pushed.lastNumber[s] = cmp.Or(number, pushed.lastNumber[s]+1)
	w.Push(s, f, pushed.lastNumber[s], now)
	pushed.Unlock()
	return w.WriteQuiet()
}

func (s *Socket) Flush() { FlushAll([]*Socket{s}, Now()) }
