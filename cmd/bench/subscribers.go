//go:build linux

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"os"
	"strings"
	"time"

	"github.com/gobwas/ws"
	"golang.org/x/sys/unix"

	"github.com/rookery-chat/rookery/protocol/rookeryws"

	client "github.com/rookery-chat/rookery/cmd/load"
)

// subscribers are many clients that one epoll loop serves.
type subscribers struct {
	mode          string              // "socketio" or "native"
	addr          string              // of the server, or of several, separated by commas
	servers       []string            // addresses in addr; the clients use them in turn
	tokens        []string            // access tokens, used in turn
	clients       int                 // number of clients
	maxHandshakes int                 // clients that connect at the same time
	epoll         int                 // file descriptor of the epoll instance
	byFD          map[int]*subscriber // clients by file descriptor
	buf           []byte              // for reading
	readyClients  int                 // number of clients that have finished the handshake
	closed        int                 // number of connections that the server has closed

	// onFrame gets each frame first. It returns false for frames that it does not handle. It may be nil.
	onFrame func(c *subscriber, payload []byte, now int64) bool
	// onClose handles a broken connection. If onClose is nil, the connection only counts as closed.
	onClose func(c *subscriber)
	// resume returns an extra JSON field for the first frame of a native client. `,"resume":{...}` continues a session,
	// and "" starts a new one. If resume is nil, all sessions are new.
	resume func(c *subscriber) string

	order       roundOrder // of the current round
	finished    int        // number of clients that have received all events of the round
	lastEventAt int64      // when the last event arrived
	report      receiveReport
}

// roundOrder orders the process to receive the events of a round. The round ends when all clients have
// received all events, or when no event has arrived for some time.
type roundOrder struct {
	First  int     `json:"first"`  // number of the first event
	Expect int     `json:"expect"` // number of events
	Idle   float64 `json:"idle"`   // seconds without an event after which the round ends
}

// subscriber is one client.
type subscriber struct {
	frameReader
	fd       int
	token    string
	index    int      // 0 for the client that connected first, 1 for the next
	upgraded bool     // the HTTP upgrade is done
	ready    bool     // the handshake is done
	events   int      // received in this round; in the command senders: messages sent
	seen     []uint64 // a bit for each event of the round
}

// receiveReport is the result of a round.
type receiveReport struct {
	Event    string  `json:"event"`  // "received"
	Frames   int     `json:"frames"` // events received by all clients
	Lost     int     `json:"lost"`
	Repeated int     `json:"repeated"` // events that a client has received more than once
	Closed   int     `json:"closed"`   // connections that the server has closed
	P50      float64 `json:"p50ms"`
	P99      float64 `json:"p99ms"`

	latency client.Histogram
}

// runSubscribers is the command subscribers.
func runSubscribers(ctx context.Context, args []string) {
	s := newSubscribers()
	flags := flag.NewFlagSet("subscribers", flag.ExitOnError)
	flags.StringVar(&s.addr, "addr", "", "host:port of the server, an IPv4 address; or of several, separated by commas")
	flags.StringVar(&s.mode, "mode", "socketio", "socketio or native")
	flags.IntVar(&s.clients, "conns", 1000, "connections")
	flags.IntVar(&s.maxHandshakes, "window", 64, "clients that connect at the same time")
	tokens := flags.String("tokens", "", "file with an access token per line, used in turn")
	_ = flags.Parse(args)
	s.prepare(*tokens)
	s.connect(ctx)
	serveOrders(ctx, s, s.receiveRound)
}

func newSubscribers() *subscribers {
	return &subscribers{byFD: map[int]*subscriber{}, buf: make([]byte, 1<<20)}
}

// prepare sets s.servers and s.tokens. If tokenFile is empty, all clients use a dummy token, which only the floor and
// the transport accept.
func (s *subscribers) prepare(tokenFile string) {
	s.servers, s.tokens = strings.Split(s.addr, ","), []string{"none"}
	if tokenFile != "" {
		s.tokens = readLines(tokenFile)
	}
}

// readyLine says that all clients are connected.
type readyLine struct {
	Event   string  `json:"event"` // "ready"
	Seconds float64 `json:"seconds"`
}

// serveOrders calls handle for each order from standard input, until the input ends. Between orders it handles what
// the server sends.
func serveOrders[Order any](ctx context.Context, s *subscribers, handle func(context.Context, Order)) {
	orders := decodeLines[Order](os.Stdin)
	for {
		select {
		case order, ok := <-orders:
			if !ok {
				return
			}
			handle(ctx, order)
		default:
			s.poll(ctx)
		}
	}
}

// connect connects all clients, at most maxHandshakes at the same time. Then it writes a readyLine.
func (s *subscribers) connect(ctx context.Context) {
	s.epoll = must(unix.EpollCreate1(unix.EPOLL_CLOEXEC))
	begin := time.Now()
	for s.readyClients < s.clients {
		for len(s.byFD) < s.clients {
			dialed := len(s.byFD)
			if inHandshake := dialed - s.readyClients; inHandshake >= s.maxHandshakes {
				break
			}
			check(s.dial(dialed, s.servers[dialed%len(s.servers)]))
		}
		s.poll(ctx)
		if s.closed > 0 {
			fail("the server closed %d connections during the handshake", s.closed)
		}
	}
	writeLine(readyLine{"ready", time.Since(begin).Seconds()})
}

// receiveRound receives the events of one round.
func (s *subscribers) receiveRound(ctx context.Context, r roundOrder) {
	s.order, s.report, s.finished = r, receiveReport{Event: "received"}, 0
	for _, c := range s.byFD {
		c.events, c.seen = 0, make([]uint64, (r.Expect+63)/64)
	}
	writeLine(eventLine{"listening"})
	s.lastEventAt = monotonic()
	isIdle := func() bool { return monotonic()-s.lastEventAt >= int64(r.Idle*1e9) }
	for s.finished < s.clients && s.closed < s.clients && !isIdle() {
		s.poll(ctx)
	}
	report := &s.report
	for _, c := range s.byFD {
		report.Lost += r.Expect - c.events
		c.seen = nil
	}
	s.order = roundOrder{}
	report.Closed = s.closed
	report.P50, report.P99 = report.latency.Quantile(0.5), report.latency.Quantile(0.99)
	writeLine(report)
}

// connsPerAddr is how many clients have the same address, as in a household.
const connsPerAddr = 8

// dial connects the client with index i to a server. For a local server the clients use many source addresses, because
// each address has a limited number of ports.
func (s *subscribers) dial(i int, addr string) error {
	tcp, err := net.ResolveTCPAddr("tcp4", addr)
	if err != nil {
		return err
	}
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	_ = unix.SetsockoptInt(fd, unix.SOL_IP, unix.IP_BIND_ADDRESS_NO_PORT, 1) // Connect chooses the port
	_ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NODELAY, 1)
	if tcp.IP.IsLoopback() {
		host := i/connsPerAddr + 2 // the last three bytes of 127.x.x.x; the addresses begin at 127.0.0.2
		source := &unix.SockaddrInet4{Addr: [4]byte{127, byte(host >> 16), byte(host >> 8), byte(host)}}
		if err := unix.Bind(fd, source); err != nil {
			return fmt.Errorf("bind: %w", err)
		}
	}
	if err := unix.Connect(fd, &unix.SockaddrInet4{Port: tcp.Port, Addr: [4]byte(tcp.IP.To4())}); err != nil {
		_ = unix.Close(fd)
		return fmt.Errorf("connect: %w", err)
	}
	path, protocol := "/socket.io/?EIO=4&transport=websocket", ""
	if s.mode == "native" {
		path, protocol = "/ws", rookeryws.Subprotocol
	}
	s.byFD[fd] = &subscriber{fd: fd, index: i, token: s.tokens[i%len(s.tokens)]}
	if _, err := unix.Write(fd, upgradeRequest(addr, path, protocol)); err != nil {
		return err
	}
	return errors.Join(unix.SetNonblock(fd, true),
		unix.EpollCtl(s.epoll, unix.EPOLL_CTL_ADD, fd, &unix.EpollEvent{Events: unix.EPOLLIN, Fd: int32(fd)}))
}

// poll reads from the connections that have data. If there are none, it waits for at most 20 ms.
func (s *subscribers) poll(ctx context.Context) {
	var events [256]unix.EpollEvent
	n, err := unix.EpollWait(s.epoll, events[:], 20)
	if !errors.Is(err, unix.EINTR) {
		check(err)
	}
	for _, ev := range events[:max(n, 0)] {
		s.read(s.byFD[int(ev.Fd)])
	}
	check(ctx.Err())
}

// read reads what has arrived for a client, and handles the complete frames in it.
func (s *subscribers) read(c *subscriber) {
	n, err := unix.Read(c.fd, s.buf)
	switch {
	case errors.Is(err, unix.EAGAIN) || errors.Is(err, unix.EINTR):
		return
	case (err != nil || n == 0) && s.onClose != nil:
		s.onClose(c)
		return
	case err != nil || n == 0:
		s.closed++
		check(unix.EpollCtl(s.epoll, unix.EPOLL_CTL_DEL, c.fd, nil))
		return
	}
	b := s.buf[:n]
	if !c.upgraded {
		head, after := c.readHead(b) // head is the status line and the headers of the HTTP response
		if head == nil {             // the head is not complete yet
			return
		}
		if !strings.HasPrefix(string(head), "HTTP/1.1 101 ") {
			fail("unexpected answer to the upgrade: %.200q", head)
		}
		c.upgraded, b = true, after
		if s.mode == "native" {
			resume := ""
			if s.resume != nil {
				resume = s.resume(c)
			}
			s.send(c, ws.OpText, `{"op":"hello","d":{"token":"`+c.token+`","client":{"name":"bench","version":"1"}`+resume+`}}`)
		}
	}
	now := monotonic()
	c.eachFrame(b, func(op ws.OpCode, p []byte) { s.handleFrame(c, op, p, now) })
}

// handleFrame handles a frame from the server.
func (s *subscribers) handleFrame(c *subscriber, op ws.OpCode, p []byte, now int64) {
	if op == ws.OpPing {
		s.send(c, ws.OpPong, string(p))
		return
	}
	if op != ws.OpText || len(p) == 0 {
		return
	}
	if s.onFrame != nil && s.onFrame(c, p, now) {
		return
	}
	if c.ready && s.countEvent(c, p, now) {
		return
	}
	if s.mode != "native" {
		s.handleSocketIOPacket(c, string(p))
		return
	}
	endsHandshake := strings.HasPrefix(string(p), `{"ev":"ready"`) || strings.HasPrefix(string(p), `{"ev":"resumed"`)
	if endsHandshake {
		s.markReady(c)
	}
}

// handleSocketIOPacket answers a ping or a handshake packet. The digits at the start of a packet are its type.
// After the login, the client sends the requests subscribeAll and presenceOnline. The server acknowledges the second
// request after it has handled the first. So the client receives all events from then on.
func (s *subscribers) handleSocketIOPacket(c *subscriber, p string) {
	switch {
	case p == "2": // ping
		s.send(c, ws.OpText, "3")
	case p[0] == '0': // the connection is open
		s.send(c, ws.OpText, `40{"token":"Bearer `+c.token+`"}`)
	case strings.HasPrefix(p, "40"): // the token is accepted
		s.send(c, ws.OpText, `42["subscribeAll"]`)
		s.send(c, ws.OpText, `420["presenceOnline",{"idle":false}]`) // 0: id of the acknowledgement
	case strings.HasPrefix(p, "430"): // presenceOnline is acknowledged
		s.markReady(c)
	case strings.HasPrefix(p, "44"): // the token is refused
		fmt.Fprintln(os.Stderr, "refused:", p)
		s.closed++
	}
}

func (s *subscribers) markReady(c *subscriber) {
	if !c.ready {
		c.ready = true
		s.readyClients++
	}
}

// countEvent counts an event, and returns false if it has no marker. Events of earlier rounds do not
// count, because those rounds have counted them as lost.
func (s *subscribers) countEvent(c *subscriber, p []byte, now int64) bool {
	number, dueAt, ok := parseMarker(p)
	if !ok {
		return false
	}
	indexInRound := number - s.order.First
	if indexInRound < 0 || indexInRound >= s.order.Expect {
		return true
	}
	report := &s.report
	report.Frames++
	report.latency.Add(now - dueAt)
	s.lastEventAt = now
	word, bit := indexInRound/64, uint64(1)<<(indexInRound%64)
	if c.seen[word]&bit != 0 {
		report.Repeated++
		return true
	}
	c.seen[word] |= bit
	if c.events++; c.events == s.order.Expect {
		s.finished++
	}
	return true
}

func (s *subscribers) send(c *subscriber, op ws.OpCode, payload string) {
	if _, err := unix.Write(c.fd, clientFrame(op, payload)); err != nil {
		fmt.Fprintln(os.Stderr, "write:", err)
	}
}
