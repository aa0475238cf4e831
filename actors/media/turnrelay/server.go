package turnrelay

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"github.com/pion/logging"
	"github.com/pion/turn/v5"
)

const (
	// maxAllocations limits the allocations of a participant. A browser needs one for each of its networks and its
	// two peer connections. Firefox starts with one for each track as well.
	maxAllocations = 128
	// acceptDelay is the wait after an error of the listener, such as too many open files.
	acceptDelay = 100 * time.Millisecond
)

var (
	errOnlyUDP = errors.New("only UDP is relayed")
	errTooMany = errors.New("too many allocations")
)

// Server is a TURN server whose only peer is one media server. All exported fields are required.
type Server struct {
	Secret Secret
	// Media is a local socket of the media server, which announces it to browsers. So relayed packets never leave the machine.
	Media *net.UDPAddr
	// Watch returns a channel that is closed when a participant leaves, or an error if they are in no call.
	Watch func(ctx context.Context, participant string) (left <-chan struct{}, err error)

	mu          sync.Mutex
	allocations map[string]int // by participant
}

// Serve serves clients until the listener is closed.
func (s *Server) Serve(l net.Listener) {
	for {
		conn, err := l.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			time.Sleep(acceptDelay)
		} else if s.startSession(conn) != nil {
			_ = conn.Close()
		}
	}
}

// startSession gives a connection its own turn.Server, so that the connection and its allocation can end each other.
// That server ends when a read fails.
func (s *Server) startSession(conn net.Conn) error {
	_ = conn.SetDeadline(time.Now().Add(allocateTimeout))
	c := &session{Conn: conn, server: s, reader: bufio.NewReader(conn)}
	_, err := turn.NewServer(turn.ServerConfig{
		Realm: realm, InboundMTU: maxFrame, LoggerFactory: &logging.DefaultLoggerFactory{Writer: io.Discard},
		AuthHandler: func(r *turn.RequestAttributes) (string, []byte, bool) {
			return participantOf(r.Username), s.Secret.key(r.Username), true
		},
		PacketConnConfigs: []turn.PacketConnConfig{{
			PacketConn: c, RelayAddressGenerator: c,
			PermissionHandler: func(_ net.Addr, peer net.IP) bool { return peer.Equal(s.Media.IP) }, // mediaSocket checks the port
		}},
	})
	return err
}

// reserve counts an allocation until release is called, unless the participant has too many.
func (s *Server) reserve(participant string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.allocations[participant] >= maxAllocations {
		return false
	}
	if s.allocations == nil {
		s.allocations = map[string]int{}
	}
	s.allocations[participant]++
	return true
}

func (s *Server) release(participant string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.allocations[participant]--; s.allocations[participant] == 0 {
		delete(s.allocations, participant)
	}
}

// session is the connection of a client. It is the net.PacketConn and the turn.RelayAddressGenerator of a turn.Server.
type session struct {
	net.Conn
	server   *Server
	reader   *bufio.Reader
	hasAsked bool // for an allocation; a connection gets one attempt
}

// LocalAddr determines the address family of the allocation.
func (c *session) LocalAddr() net.Addr { return c.server.Media }

// ReadFrom reports the media server as the sender, which the client gets back as its mapped address. The real
// sender is a node, often at a loopback address, which clients may reject.
func (c *session) ReadFrom(buf []byte) (int, net.Addr, error) {
	n, err := readFrame(c.reader, buf)
	if err != nil {
		_ = c.Close()
	}
	return n, c.server.Media, err
}

func (c *session) WriteTo(frame []byte, _ net.Addr) (int, error) { return c.Write(frame) }

// AllocatePacketConn runs after the request's signature was checked.
func (c *session) AllocatePacketConn(request turn.AllocateListenerConfig) (net.PacketConn, net.Addr, error) {
	if c.hasAsked {
		return nil, nil, errTooMany
	}
	c.hasAsked = true
	ctx, cancel := context.WithTimeout(context.Background(), allocateTimeout)
	defer cancel()
	left, err := c.server.Watch(ctx, request.UserID)
	if err != nil {
		return nil, nil, err
	}
	socket, err := openMediaSocket(c.server.Media)
	if err != nil {
		return nil, nil, err
	}
	if !c.server.reserve(request.UserID) {
		return nil, nil, errors.Join(errTooMany, socket.Close())
	}
	_ = c.SetDeadline(time.Time{})
	go func() {
		select {
		case <-left:
		case <-socket.closed: // the allocation has expired, or the client has ended it
		}
		c.server.release(request.UserID)
		_ = c.Close()
	}()
	// The client's candidate must be the address that LiveKit sees. Otherwise LiveKit would take the relay for a direct
	// path, and might prefer it to one.
	return socket, socket.LocalAddr(), nil
}

func (*session) AllocateListener(turn.AllocateListenerConfig) (net.Listener, net.Addr, error) {
	return nil, nil, errOnlyUDP
}

func (*session) AllocateConn(turn.AllocateConnConfig) (net.Conn, error) { return nil, errOnlyUDP }

func (*session) Validate() error { return nil }
