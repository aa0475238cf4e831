package connection

import (
	"context"
	"errors"
	"strings"

	"github.com/rookery-chat/rookery/actors/overload"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// loginAttempt is one attempt to log in. It runs on a goroutine of its own and is then passed to onLoginDone.
type loginAttempt struct {
	server        *Server
	codec         codec
	socket        *socket.Socket
	conn          *conn // the goroutine may use only conn.post and conn.pid
	token         string
	toResume      *resumeRequest // session that the client wants to resume; nil: a new one
	withoutUnread bool           // the client wants no counts of unread messages
	isVersion2    bool           // of the native protocol

	// Set while the login runs.
	err               error
	registered        bool // register was called; even if it failed, the user actor and the relay may know the connection
	caller            *protocol.Caller
	accountGeneration uint32                       // of the caller's account
	connected         *protocol.Connected          // profile and topics of the user
	resumeKey         protocol.ResumeKey           // identifies the new or resumed session
	resumed           *protocol.SocketSessionTaken // the session that the login resumes; nil: a new one
	greeting          []byte
}

var errTooManyConnections = protocol.Unavailable(protocol.ReasonTooManyConnections, "Too many connections")

// logIn starts a login. toResume is the session that the client wants to resume, or nil for a new one.
func (c *conn) logIn(token string, toResume *resumeRequest) {
	c.state = stateLoggingIn
	ctx, cancel := context.WithCancel(c.server.ctx)
	c.handshake.cancelLogin, c.handshake.toResume = cancel, toResume // handshake holds what is needed until the greeting
	c.handshake.timer.Reset(c.server.cfg.Limits.ConnectTimeout)      // covers the wait for other logins and the login itself
	l := &loginAttempt{
		server: c.server, codec: c.codec, socket: c.socket, conn: c, token: strings.TrimPrefix(token, "Bearer "),
		toResume: toResume, withoutUnread: c.handshake.withoutUnread, isVersion2: c.isVersion2,
		caller: &protocol.Caller{
			Conn: protocol.NewRandomID[protocol.ConnID](), Address: c.handshake.address, Agent: c.handshake.userAgent,
			Forwarded: c.handshake.forwarded,
		},
	}
	c.runInBackground(func() {
		defer cancel()
		l.err = l.run(ctx)
	}, func() { c.onLoginDone(l) })
}

// run logs in. If Limits.ParallelLogins logins are running already, it first waits for one of them to end.
func (l *loginAttempt) run(ctx context.Context) (err error) {
	defer panics.Recover(&err)
	select {
	case l.server.loginSlots <- struct{}{}:
		defer func() { <-l.server.loginSlots }()
	case <-ctx.Done():
		return protocol.ErrDeadline
	}
	// loginTimeout does not include the wait, which is long when all clients reconnect at once after a deployment.
	ctx, cancel := context.WithTimeout(ctx, loginTimeout)
	defer cancel()
	if err := l.authenticate(ctx); err != nil {
		return err
	}
	if err := l.checkOverload(l.toResume != nil); err != nil {
		return err
	}
	if client := gatewayClient(l.codec); client != nil {
		if refusal := client.Admit(*l.caller, l.toResume != nil); refusal != nil {
			return refusal
		}
	}
	l.registered = true
	if err := l.register(ctx); err != nil {
		return err
	}
	// Now that the socket is registered, a revocation closes it. Checking again catches a revocation before that.
	if err := l.authenticate(ctx); err != nil {
		return err
	}
	l.resumeSession(ctx)
	if err := l.checkOverload(l.resumed != nil); err != nil {
		return err
	}
	l.greeting, err = l.codec.greeting(ctx, l)
	return err
}

// checkOverload never refuses a resume, which would come back as a reload and cost far more.
func (l *loginAttempt) checkOverload(isResume bool) error {
	if isResume || l.caller.Owner {
		return nil
	}
	return l.server.cfg.Gate.Check(overload.Normal)
}

// authenticate checks the token and sets caller and accountGeneration. run calls it before and after register.
func (l *loginAttempt) authenticate(ctx context.Context) error {
	if l.token == "" {
		return protocol.ErrUnauthorized
	}
	// Read the generation before Auth, so that a change during Auth is noticed later. Only the generation from the second
	// call counts, because the user's id is still unknown in the first.
	l.accountGeneration = l.server.cfg.Accounts.Generation(l.caller.UserID)
	caller, err := l.server.cfg.Auth(ctx, l.token)
	switch {
	case err != nil:
		return err
	case caller.Anonymous():
		return protocol.ErrUnauthorized
	}
	caller.Conn, caller.Address, caller.Agent = l.caller.Conn, l.caller.Address, l.caller.Agent
	caller.Forwarded = l.caller.Forwarded
	caller.UsesFlags = l.codec.usesFlags(caller.UsesFlags)
	if caller != *l.caller { // an unchanged caller keeps its pointer, because register has given that to the relay
		l.caller = &caller
	}
	return nil
}

// register announces the connection to the user actor, and subscribes the socket to the user's topics.
func (l *loginAttempt) register(ctx context.Context) (err error) {
	nodeID := l.server.cfg.Node.ID()
	isIdle := l.toResume != nil // a resume is no activity; resumeIdleState corrects this
	connect := l.server.connectMessage(l.caller, isIdle)
	if l.connected, err = l.server.joinTopics(ctx, l.socket, l.conn.pid, l.caller, connect, l.toResume != nil); err != nil {
		return err
	}
	if nodeID != l.server.cfg.Node.ID() { // the node rejoined the cluster, and the user actor knows only its old id
		return protocol.ErrUnavailable
	}
	return nil
}

// retryable reports whether an operation or login may succeed later with the same request or token.
func retryable(err error) bool {
	e, ok := errors.AsType[*protocol.Error](err)
	return !ok || e.Retryable() || e.Code == protocol.CodeInternal
}

// onLoginDone starts the session, or informs the client that the login failed.
func (c *conn) onLoginDone(l *loginAttempt) {
	c.handshake.cancelLogin = nil
	if l.registered {
		c.registered = true
		c.caller = l.caller
		c.accountGeneration = l.accountGeneration
	}
	if l.err == nil && c.state == stateLoggingIn {
		c.eventQuota = c.server.quotas.acquire(l.caller.UserID) // counts this connection; nil if the user has too many
		if c.eventQuota == nil {
			l.err = errTooManyConnections
		}
	}
	socketBroke := c.socketClosed && !c.sessionEnded
	switch {
	case l.err == nil && l.resumed != nil && socketBroke: // park the resumed session, so that the client can resume it again
		c.startSession(l)
		c.onGreetingSent()    // starts the requests that arrived during the login; a parked connection would drop them
		c.onSocketClosed(nil) // nil: the client did not leave on purpose
	case c.state != stateLoggingIn: // the connection is closing; conn.stop will unregister it
	case l.err != nil:
		c.onLoginFailed(l)
	default:
		c.startSession(l)
	}
}

func (c *conn) onLoginFailed(l *loginAttempt) {
	c.unregister()
	c.state = stateAwaitingLogin
	_, isRefused := errors.AsType[*Refusal](l.err)
	switch {
	case isRefused: // the token is valid, and the server works
	case overload.IsRefusal(l.err): // the gate logs it, and not for each client
	case !retryable(l.err):
		c.failedLogins++
	case !errors.Is(l.err, context.Canceled): // canceled means that the server is shutting down
		c.server.cfg.Log.Warn("login failed for another reason than its token; the client will try again", "error", l.err)
	}
	c.codec.loginFailed(c, l.err)
}

// startSession makes the connection live and sends the greeting.
func (c *conn) startSession(l *loginAttempt) {
	c.state = stateLive
	c.stopLoginTimer()
	c.topicsVersion = l.connected.Version
	// A refresh is a periodic check of the login. Every 16th refresh also reloads the account. The count starts at a
	// random value, the first byte of the connection's id, so that connections do not all reload at once.
	c.refreshedAt, c.refreshCount = socket.Now(), l.caller.Conn[0]
	if l.toResume != nil {
		c.resumeIdleState(l.resumed)
	}
	if c.server.keepsSessions() && c.codec.canResume() {
		c.session = &session{
			key: l.resumeKey, socketID: socketID(l.caller.Conn), native: c.codec.isNative(), gateway: gatewayClient(c.codec),
			caller: l.caller, socket: c.socket, conn: c,
		}
		if l.resumed != nil {
			c.session.socketID = l.resumed.SocketID
			c.session.resumeRequestIDs = l.resumed.RequestIDs // so that a repeated request cannot resume the session twice
		}
		c.server.sessions.add(c.session)
	}
	if c.caller.UsesFlags {
		c.socket.UseSemaphoreForms()
	}
	if c.handshake.focus != nil {
		c.server.cfg.Relay.SetFocus(c.socket, c.caller, *c.handshake.focus, nil)
	}
	if len(c.windows) > 0 { // opened during the login
		c.watchCommunities()
	}
	if client := gatewayClient(c.codec); client != nil {
		client.OnLoggedIn()
	}
	var onSent func()
	if c.codec.isNative() {
		onSent = func() { c.post((*conn).onGreetingSent) }
	} else { // other clients request no operation before they have the greeting
		c.handshake = nil
	}
	c.server.cfg.Relay.Open(c.socket, c.caller, l.greeting, l.resumed, onSent) // sends the greeting, then the events
}

// onLoginTimedOut closes the connection if its client is not logged in yet.
func (c *conn) onLoginTimedOut() {
	if c.state == stateAwaitingLogin || c.state == stateLoggingIn {
		c.codec.loginTimedOut(c)
	}
}

// unregister removes the connection from the relay, the user actor and the user's quota.
func (c *conn) unregister() {
	c.releaseQuota()
	if c.registered {
		c.registered = false
		c.server.cfg.Relay.Unsubscribe(c.socket, c.caller)
		m := &protocol.Disconnect{Conn: c.caller.Conn, ClosedByClient: c.closedByClient}
		c.server.cfg.Node.Send(string(protocol.KindUser), c.caller.UserID.String(), m)
	}
	c.caller = nil
}

func (c *conn) releaseQuota() {
	if c.eventQuota != nil {
		c.server.quotas.release(c.eventQuota, socket.Now())
		c.eventQuota = nil
	}
}

func (c *conn) stopLoginTimer() {
	if c.handshake != nil {
		c.handshake.timer.Stop()
	}
}
