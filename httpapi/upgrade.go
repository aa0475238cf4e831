package httpapi

import (
	"context"
	"errors"
	"math"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/socketio"
)

const (
	// socketsPerAddress is the default of Config.SocketsPerAddress, the limit of open sockets per network. It is high,
	// because all clients of an office share a network. Package connection limits the sockets of a user.
	socketsPerAddress = 2000
	// fullRetryAfter is how long a client must wait if its network has too many open sockets.
	fullRetryAfter = 10 * time.Second
)

var errNoUpgrade = protocol.BadRequest(protocol.ReasonBadRequest, "A websocket upgrade is expected")

// socketCounts counts the open sockets of this node by network.
type socketCounts struct {
	perNetwork int // largest number of open sockets of one network
	mu         sync.Mutex
	open       map[ratelimit.Source]int
	shared     map[string]int // of all forwarded networks together, by the network of their proxy
}

func newSocketCounts(cfg Config) *socketCounts {
	c := &socketCounts{perNetwork: cfg.SocketsPerAddress, open: map[ratelimit.Source]int{}, shared: map[string]int{}}
	switch {
	case cfg.Service.Limiter() == nil, c.perNetwork < 0: // a negative setting means no limit
		c.perNetwork = math.MaxInt
	case c.perNetwork == 0: // not configured
		c.perNetwork = socketsPerAddress
	}
	return c
}

// add counts a socket until release is called. Further calls of release have no effect.
func (c *socketCounts) add(from ratelimit.Source) (release func()) {
	c.mu.Lock()
	c.change(from, 1)
	c.mu.Unlock()
	isCounted := true // sync.OnceFunc would take more memory for each socket
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if isCounted {
			isCounted = false
			c.change(from, -1)
		}
	}
}

func (c *socketCounts) change(from ratelimit.Source, by int) {
	changeCount(c.open, from, by)
	if from.Forwarded != "" {
		changeCount(c.shared, from.Network, by)
	}
}

func changeCount[Key comparable](counts map[Key]int, key Key, by int) {
	if counts[key] += by; counts[key] <= 0 {
		delete(counts, key)
	}
}

// isFull reports whether a source has as many open sockets as it may have.
func (c *socketCounts) isFull(from ratelimit.Source) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.open[from] >= c.perNetwork || from.Forwarded != "" && c.shared[from.Network]/ratelimit.ProxyFactor >= c.perNetwork
}

// serveSocketIO upgrades a request to a Socket.IO connection. It answers all other requests with the error codes of
// the original Socket.IO server.
//
// It also serves voice signaling, because some proxies forward websockets only for paths below /socket.io. A request for
// /socket.io/voice/rtc goes to Config.Signal as /rtc.
func (s *Server) serveSocketIO(x *exchange) {
	q := x.r.URL.Query()
	signalPath := strings.TrimPrefix(x.r.URL.Path, protocol.SignalPath) // removes "/socket.io/voice"
	switch {
	case s.cfg.Signal != nil && isSignal(signalPath):
		s.upgrade(x, http.StripPrefix(protocol.SignalPath, s.cfg.Signal).ServeHTTP)
	case s.cfg.SocketIO == nil:
		x.fail(unknownRoute(x.r))
	case q.Get("transport") != "websocket":
		refuseSocketIO(x, socketio.TransportUnknown)
	case q.Get("sid") != "": // of a session that began with long polling, which this server does not support
		refuseSocketIO(x, socketio.SessionUnknown)
	case !isUpgrade(x.r):
		refuseSocketIO(x, socketio.BadRequest)
	case q.Get("EIO") != "4": // the version of Engine.IO, the transport protocol of Socket.IO
		refuseSocketIO(x, socketio.UnsupportedVersion)
	default:
		s.upgrade(x, s.cfg.SocketIO)
	}
}

// isSignal reports whether a path belongs to voice signaling, the messages with which clients set up calls.
func isSignal(path string) bool { return path == "/rtc" || strings.HasPrefix(path, "/rtc/") }

func refuseSocketIO(x *exchange, reason socketio.Refusal) {
	x.w.Header()["Content-Type"] = []string{"application/json"}
	x.w.WriteHeader(socketio.RefusalStatus)
	_, _ = x.w.Write([]byte(reason.Body())) // if it fails, the client has disconnected
}

// serveNativeWS upgrades a request to a websocket with the native protocol. Unlike serveSocketIO, it checks the origin.
// Socket.IO cannot have this check, because the origin of the existing desktop client differs from the server's.
func (s *Server) serveNativeWS(x *exchange) {
	switch {
	case s.cfg.NativeWS == nil:
		x.fail(unknownRoute(x.r))
	case asksAboutHandshake(x.r):
		s.handshakes.answer(x)
	case !isUpgrade(x.r):
		s.handshakes.record(x.r, handshakeNoUpgrade)
		x.fail(errNoUpgrade)
	case !s.isOriginAllowed(x.r):
		s.handshakes.record(x.r, handshakeWrongOrigin)
		s.warnOfOrigin(x.r)
		x.fail(protocol.Forbidden(protocol.ReasonOriginNotAllowed, "Origin is not allowed"))
	default:
		s.handshakes.record(x.r, handshakeIntact)
		s.upgrade(x, s.cfg.NativeWS)
	}
}

// serveGateway upgrades the request of a bot. The origin does not matter, because the gateway accepts no cookies.
func (s *Server) serveGateway(x *exchange) {
	if !isUpgrade(x.r) {
		x.fail(errNoUpgrade)
		return
	}
	s.upgrade(x, func(w http.ResponseWriter, r *http.Request) { s.cfg.Gateway(w, r, discordExchange{x}.Address()) })
}

// isOriginAllowed accepts pages of this server, trusted origins, and programs, which send no origin.
func (s *Server) isOriginAllowed(r *http.Request) bool {
	origin := r.Header.Get("Origin")
	if origin == "" || s.trustsOrigin(r) {
		return true
	}
	u, err := url.Parse(origin)
	if err != nil || u.Host == "" {
		return false
	}
	// Some proxies replace the Host header, so also accept the host at which the client has reached this server.
	serverOrigin := s.origin(r) // such as "https://chat.example.com"
	_, publicHost, _ := strings.Cut(serverOrigin, "://")
	host := strings.TrimSuffix(r.Host, map[string]string{"http": ":80", "https": ":443"}[u.Scheme]) // browsers omit these
	return strings.EqualFold(u.Host, host) || strings.EqualFold(u.Host, publicHost)
}

func isUpgrade(r *http.Request) bool {
	return r.Method == http.MethodGet && websocket.IsWebSocketUpgrade(r)
}

// upgrade checks the limits of a new socket and then calls the handler "accept". That handler upgrades the request to a
// websocket and counts the socket with Peer.CountSocket.
func (s *Server) upgrade(x *exchange, accept http.HandlerFunc) {
	from := x.source()
	// Refuse the upgrade instead of accepting it and closing the socket: Socket.IO clients retry only after a refusal.
	if err := s.admitSocket(x.r.Context(), "upgrade", x.address, from); err != nil {
		s.handshakes.record(x.r, handshakeRateLimited)
		x.fail(err)
		return
	}
	ctx := protocol.WithPeer(protocol.WithRequestID(x.r.Context(), x.RequestID), protocol.Peer{
		Address: addressText(x.address), Forwarded: x.forwarded, Agent: x.r.UserAgent(),
		CountSocket: func() (release func()) { return s.sockets.add(from) },
	})
	// x.response normally records the status for the log. accept bypasses it, so set the status here.
	x.response.status = http.StatusSwitchingProtocols
	accept(x.response.ResponseWriter, x.r.WithContext(ctx))
}

// admitSocket counts a new socket of a kind against the limits of its network.
func (s *Server) admitSocket(ctx context.Context, kind string, address netip.Addr, from ratelimit.Source) error {
	if s.cfg.Service.IsTrusted(address) {
		return nil
	}
	if _, err := s.cfg.Service.Limiter().HitFrom(ctx, kind, from, ratelimit.Upgrades); err != nil {
		return errors.Unwrap(err) // without the name of the limit, which only responses of routes have
	}
	if s.sockets.isFull(from) {
		return ratelimit.RefusalError(fullRetryAfter)
	}
	return nil
}
