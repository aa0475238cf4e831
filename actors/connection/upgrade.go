package connection

import (
	"crypto/rand"
	"encoding/base64"
	"net/http"
	"strings"
	"time"
	"unique"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
	"github.com/rookery-chat/rookery/protocol/socketio"
)

// The heartbeat that the server announces to Socket.IO clients. Package socket sends the pings, with the same defaults.
const (
	pingInterval = 25 * time.Second
	pingTimeout  = 60 * time.Second
)

// maxUserAgentBytes is how much of a User-Agent the server keeps.
const maxUserAgentBytes = 256

// ServeSocketIO upgrades requests for /socket.io/. It returns as soon as the connection runs.
func (s *Server) ServeSocketIO(w http.ResponseWriter, r *http.Request) {
	s.upgrade(w, r, upgradeOptions{
		codec:   socketIO{supportsRecovery: supportsRecovery(r)},
		framing: socket.SocketIO, loginTimeout: s.cfg.Limits.ConnectTimeout,
		firstFrame: socketio.AppendOpen(nil, socketio.Open{
			SID: newEngineID(), PingInterval: pingInterval, PingTimeout: pingTimeout, MaxPayload: socket.MaxSocketIOMessage,
		}),
	})
}

// ServeNative upgrades requests for /ws. It returns as soon as the connection runs.
func (s *Server) ServeNative(w http.ResponseWriter, r *http.Request) {
	s.upgrade(w, r, upgradeOptions{
		codec: native{}, framing: socket.Native, loginTimeout: s.cfg.Limits.HelloTimeout,
		subprotocol: func(p string) bool { return p == rookeryws.Subprotocol || p == rookeryws.SubprotocolV2 },
	})
}

// newEngineID returns the id of an Engine.IO session. The protocol requires one, but neither side uses it.
func newEngineID() string {
	var b [15]byte
	_, _ = rand.Read(b[:]) // never fails
	return base64.RawURLEncoding.EncodeToString(b[:])
}

// upgradeOptions are the differences between the protocols during the upgrade.
type upgradeOptions struct {
	codec        codec
	framing      socket.Framing
	sink         socket.Sink       // only for the gateway
	subprotocol  func(string) bool // chooses the websocket subprotocol; nil: none
	firstFrame   []byte            // sent before the login; nil: none
	loginTimeout time.Duration
}

// upgrade turns the request into a websocket, and starts an actor for it, which waits for the login. Failed logins
// don't count against an address: tokens can't be guessed, and others at the same address have valid ones.
func (s *Server) upgrade(w http.ResponseWriter, r *http.Request, options upgradeOptions) {
	if s.conns.isClosed() || s.cfg.Node.OutReason() != "" { // the node drains, or is out of the cluster
		// This closes the TCP connection without an answer. A proxy then tries the next node.
		panic(http.ErrAbortHandler)
	}
	tcp, buffered, negotiated, err := ws.HTTPUpgrader{Protocol: options.subprotocol}.Upgrade(r, w)
	if err != nil { // Upgrade has answered the request
		if tcp != nil {
			_ = tcp.Close()
		}
		return
	}
	earlyFrames, _ := buffered.Reader.Peek(buffered.Reader.Buffered()) // they arrived together with the request
	peer := protocol.PeerOf(r.Context())
	userAgent := r.UserAgent()[:min(len(r.UserAgent()), maxUserAgentBytes)]
	c := &conn{
		server: s, codec: options.codec, isVersion2: negotiated.Protocol == rookeryws.SubprotocolV2,
		releaseAddress: peer.CountSocket(), // the socket counts toward its address's limit until releaseAddress is called
		// Copies, so that the request does not stay in memory. Equal User-Agents share one copy.
		handshake: &handshake{
			address:       peer.Address,
			forwarded:     peer.Forwarded,
			userAgent:     unique.Make(userAgent).Value(),
			authorization: strings.Clone(r.Header.Get("Authorization")),
		},
	}
	c.pid = s.root.Spawn(s.props)   // starts the actor; others may send to c.pid as soon as c is in s.conns
	s.root.Send(c.pid, &started{c}) // gives the new actor its conn
	if !s.conns.add(c) {            // the node has begun to drain
		c.releaseAddress()
		s.root.Stop(c.pid)
		_ = tcp.Close()
		return
	}
	c.handshake.timer = time.AfterFunc(options.loginTimeout, func() { c.post((*conn).onLoginTimedOut) })
	sock, err := s.cfg.Poller.Add(tcp, socket.Options{ // from now on, the epoll loop reads the socket
		Framing: options.framing, Handler: c, Sink: options.sink, Buffered: earlyFrames, NoOffsets: !options.codec.canResume(),
		CompressEvents: c.isVersion2,
	})
	if err != nil { // Add has closed the connection
		c.post(func(c *conn) { c.onSocketClosed(err) })
		return
	}
	if options.firstFrame != nil {
		sock.Send(options.firstFrame)
	}
	c.post(func(c *conn) { c.attachSocket(sock) })
}

// recoveryParam is the query parameter by which a Socket.IO client can say whether it supports recovery: 1 or 0.
const recoveryParam = "recovery"

// supportsRecovery reports whether a Socket.IO client can resume a session ("connection state recovery"). Such a client gets
// each event's offset as an additional argument. A client without support would pass that argument to its event handlers.
//
// Clients without support usually do not say so, and are recognized by their request:
//   - python-socketio and the Swift client put "transport" before "EIO" in the query, unlike the JavaScript client.
//   - The Dart client has a User-Agent that begins with "Dart/", except in a browser.
//   - The apps of Semaphore Chat have one that begins with "Semaphore-".
func supportsRecovery(r *http.Request) bool {
	switch r.URL.Query().Get(recoveryParam) {
	case "0", "false":
		return false
	case "1", "true":
		return true
	}
	if strings.HasPrefix(r.UserAgent(), "Dart/") || strings.HasPrefix(r.UserAgent(), "Semaphore-") {
		return false
	}
	for pair := range strings.SplitSeq(r.URL.RawQuery, "&") { // url.Values has no order
		switch name, _, _ := strings.Cut(pair, "="); name {
		case "EIO":
			return true
		case "transport":
			return false
		}
	}
	return true
}
