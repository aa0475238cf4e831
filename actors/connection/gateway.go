package connection

import (
	"context"
	"encoding/hex"
	"errors"
	"net/http"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// GatewayClient speaks Discord's gateway protocol on one connection. Package gateway implements it. Unless their
// comments say otherwise, the methods run on the connection's actor and must not block.
type GatewayClient interface {
	socket.Sink
	// OnOpen runs before the first OnFrame.
	OnOpen(s *socket.Socket, c GatewayConn)
	OnFrame(data []byte)

	// Admit decides whether a caller may log in. It runs on the goroutine of the login, before the subscription.
	Admit(caller protocol.Caller, resumes bool) *Refusal
	// Prepare is the last step on the goroutine of the login.
	Prepare(s GatewaySession) error
	// OnLoggedIn runs before the first OnEvent. If a session has resumed, it can run after OnClosed.
	OnLoggedIn()
	// OnResumeFailed reports that no node has handed over the session. The client may log in again on the same socket.
	OnResumeFailed()
	// OnClosed can run twice, and without OnOpen.
	OnClosed()

	// HandOver ends the session, and returns what the next connection needs to continue after the sequence number
	// lastEvent, or nil if that is impossible. It runs on a goroutine of its own, after the last OnEvent.
	HandOver(lastEvent int64) (state []byte)
}

// GatewaySession is a session that begins or resumes.
type GatewaySession struct {
	ID     string // the client needs it to resume
	Caller protocol.Caller
	User   protocol.PublicUser
	State  []byte // from GatewayClient.HandOver; nil for a new session
}

// Refusal is the close frame for a caller whom GatewayClient.Admit refuses.
type Refusal struct {
	Code   ws.StatusCode
	Reason string
}

func (r *Refusal) Error() string { return r.Reason }

var errNotResumed = &Refusal{Reason: "no node has handed over the session"}

// GatewayConn is the connection of a GatewayClient, which may use it only on the connection's actor.
type GatewayConn struct{ c *conn }

// AwaitsLogin reports whether the client may call Identify or Resume.
func (g GatewayConn) AwaitsLogin() bool { return g.c.state == stateAwaitingLogin }

// Identify starts the login for a new session.
func (g GatewayConn) Identify(token string) { g.c.logIn(token, nil) }

// Resume starts the login that continues a session after the sequence number lastEvent.
func (g GatewayConn) Resume(token, sessionID string, lastEvent int64) {
	r := &resumeRequest{lastEvent: lastEvent}
	if key, err := hex.DecodeString(sessionID); err == nil && len(key) == len(r.key) {
		r.key, r.validKey = protocol.ResumeKey(key), true
	}
	g.c.logIn(token, r)
}

// Close closes the socket and ignores its further frames. The session can resume.
func (g GatewayConn) Close(code ws.StatusCode, reason string) { g.c.close(code, reason) }

// ServeGateway upgrades the request of a bot. It returns as soon as the connection runs.
func (s *Server) ServeGateway(w http.ResponseWriter, r *http.Request, client GatewayClient) {
	s.upgrade(w, r, upgradeOptions{
		codec: &gateway{client}, framing: socket.Gateway, sink: client, loginTimeout: s.cfg.Limits.ConnectTimeout,
	})
}

// gateway is the codec for Discord's gateway protocol.
type gateway struct{ client GatewayClient }

// gatewayClient returns nil for the other protocols.
func gatewayClient(k codec) GatewayClient {
	if g, ok := k.(*gateway); ok {
		return g.client
	}
	return nil
}

func (*gateway) isNative() bool      { return false }
func (*gateway) usesFlags(bool) bool { return false }
func (*gateway) canResume() bool     { return true }

func (g *gateway) handleFrame(_ *conn, data []byte) *request {
	g.client.OnFrame(data)
	return nil
}

// greeting returns none, because READY and RESUMED have sequence numbers like all events.
func (g *gateway) greeting(_ context.Context, l *loginAttempt) ([]byte, error) {
	s := GatewaySession{ID: hex.EncodeToString(l.resumeKey[:]), Caller: *l.caller, User: l.connected.User}
	if l.resumed != nil {
		s.State, l.resumed.GatewayState = l.resumed.GatewayState, nil
	} else if l.toResume != nil {
		return nil, errNotResumed
	}
	return nil, g.client.Prepare(s)
}

func (g *gateway) loginFailed(c *conn, err error) {
	refusal, isRefused := errors.AsType[*Refusal](err)
	switch {
	case refusal == errNotResumed:
		g.client.OnResumeFailed()
	case isRefused:
		c.close(refusal.Code, refusal.Reason)
	case retryable(err):
		c.close(discord.CloseRetry, "The server is unavailable. Try again.")
	default:
		c.close(discord.CloseAuthenticationFailed, "Authentication failed.")
	}
}

func (*gateway) loginTimedOut(c *conn) {
	if c.state == stateAwaitingLogin {
		c.close(discord.CloseNotAuthenticated, "Identify or resume did not arrive in time.")
		return
	}
	c.close(discord.CloseRetry, "The server is unavailable. Try again.")
}

// Bots request operations over HTTP, so there is nothing to answer.
func (*gateway) sendResult(*conn, *request, any)            {}
func (*gateway) sendError(*conn, *request, *protocol.Error) {}

func (*gateway) closeRevoked(c *conn, _ string, _ bool) {
	c.close(discord.CloseAuthenticationFailed, "The token was revoked.")
}

func (*gateway) closeReplaced(c *conn) {
	c.close(discord.CloseSessionEnded, "The session has resumed on another connection.")
}

// drainFrame does not use the code 1000, after which discord.js would start a new session.
func (*gateway) drainFrame(float64) closeFrame {
	return closeFrame{discord.CloseRetry, "This node is shutting down. Resume the session."}
}

// addGatewayState completes the answer of the relay for the session of a bot. It may wait for a translation to end.
func addGatewayState(taken *protocol.SocketSessionTaken, client GatewayClient, lastEvent int64) {
	isComplete := taken.Fate == protocol.ResumeSucceeded
	taken.Fate = protocol.ResumeOverflow // stays if HandOver panics
	if !isComplete {
		return
	}
	if taken.GatewayState = client.HandOver(lastEvent); taken.GatewayState != nil {
		taken.Fate = protocol.ResumeSucceeded
	}
}
