package connection

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

type connState uint8

const (
	stateAwaitingLogin connState = iota // the client has to send CONNECT or hello
	stateLoggingIn                      // a login is in progress
	stateLive                           // logged in
	stateClosing                        // the socket closes, or will close when all requests are answered
	stateParked                         // the socket is closed, and the session waits for its client
)

type conn struct {
	// Set before the actor starts, or safe for concurrent use.
	server         *Server
	codec          codec
	pid            *actor.PID
	releaseAddress func()       // stops counting this connection for the client's IP address
	backlog        atomic.Int32 // unfinished frames and requests; large ones count as several, see weightOf
	heartbeatGroup uint8        // the server refreshes its connections one group at a time, to spread the work

	// Only the actor changes these. The sessionActor reads them for a resume.
	reportedIdle       atomic.Bool  // the client has reported that the user is away from the screen
	inactiveHeartbeats atomic.Int32 // since the session began or had its last activity, see idle.go

	// Everything below belongs to the actor. The small fields are together because padding costs memory per connection.
	state               connState
	socketClosed        bool
	registered          bool  // the user actor and the relay know this connection
	sessionEnded        bool  // the client cannot resume the session
	closedByClient      bool  // the client closed the connection itself
	restoresFocus       bool  // native: the next focus follows a resume, and is no activity
	isWebClient         bool  // native: see webClientName
	refreshing          bool  // the login, presence and topics are being refreshed, see refresh
	refreshRequested    bool  // another refresh must follow the running one
	focused             bool  // native: the session is focused, see doc.go
	isVersion2          bool  // native: the client has chosen rookeryws.SubprotocolV2
	wantsDittos         bool  // native: see rookeryws.WithDittos
	wantsCompression    bool  // native: see protocol.CompressedPage
	wantsReactionCounts bool  // native: the client gets counts of reactions instead of their users
	failedLogins        uint8 // on this socket
	refreshCount        uint8 // counts refreshes, modulo 256, because every 16th also reloads the account and topics
	pendingFocuses      int32 // see awaitFocus
	unfinishedTasks     int32 // started requests and background work, whose results this actor will receive

	socket             *socket.Socket
	handshake          *handshake  // nil after the greeting was sent
	closeAfterRequests *closeFrame // not nil: close as soon as all requests are answered
	requests           []*request  // unanswered, in the order in which the client sent them

	caller            *protocol.Caller // nil before the login; the value is shared and never changed
	accountGeneration uint32           // generation of the account when caller was last checked
	eventQuota        *quota           // limits the events that the user sends; nil before the login and while parked
	session           *session         // nil before the login, and after the session has ended or moved
	parkTimer         *time.Timer      // ends a parked session
	refreshedAt       int64            // when the last refresh began, by socket.Now
	topicsVersion     int64            // version of the topics that the socket has joined

	// Native protocol only.
	frameBucketFullAt int64 // rate limit for the client's frames: the time (socket.Now) when its token bucket is full again
	heldTyping        *heldTyping
	windows           map[protocol.CommunityID]*memberWindow
}

// handshake is what a connection needs until its greeting, the first message after the login, was sent.
type handshake struct {
	address       string // IP address of the client
	forwarded     string // see protocol.Caller.Forwarded
	userAgent     string
	authorization string             // header of the upgrade request
	timer         *time.Timer        // calls onLoginTimedOut
	cancelLogin   context.CancelFunc // nil: no login is in progress
	toResume      *resumeRequest     // session that the login resumes; nil: a new one
	focus         *protocol.Focus    // nil: the client gets all events
	withoutUnread bool               // the client wants no counts of unread messages
}

// connActor is the actor of a connection. It runs the posted tasks one after the other.
type connActor struct{ c *conn }

// started is the first message to a connActor. It gives the actor its conn, because all actors are created empty.
type started struct{ c *conn }

// task is a message with a function that runs on the actor.
type task func(*conn)

// post runs f on the connection's actor. Any goroutine may call it.
func (c *conn) post(f task) { c.server.root.Send(c.pid, f) }

// runInBackground runs work on a goroutine, and then onDone on the actor. The actor does not stop in between.
// If work panics, the connection is closed instead.
func (c *conn) runInBackground(work, onDone func()) {
	c.unfinishedTasks++
	go func() {
		err := panics.Catch(work)
		c.post(func(c *conn) {
			c.unfinishedTasks--
			if err != nil {
				c.abortAfterPanic(err)
				return
			}
			onDone()
		})
	}()
}

// Receive implements actor.Actor. A panic closes this connection only.
func (a *connActor) Receive(ctx actor.Context) {
	if m, ok := ctx.Message().(*started); ok {
		a.c = m.c
		return
	}
	if a.c == nil { // the actor system sends messages of its own before started
		return
	}
	if err := panics.Catch(func() { a.c.receive(ctx) }); err != nil {
		a.c.abortAfterPanic(err)
	}
}

func (c *conn) receive(ctx actor.Context) {
	switch m := ctx.Message().(type) {
	case task:
		m(c)
	case *protocol.CloseSockets:
		c.onLoginRevoked(m.Reason, m.HasNewLogin)
	case *protocol.MemberListChanged:
		c.onCommunityChanged(m)
	default: // a message of the actor system
		return
	}
	c.closeIfDone(ctx)
}

func (c *conn) abortAfterPanic(err error) {
	c.server.cfg.Log.Error("connection panicked and was closed", "error", err)
	c.abort()
}

// closeIfDone closes a socket that waited for the last answer, and stops a finished actor.
func (c *conn) closeIfDone(ctx actor.Context) {
	if c.closeAfterRequests != nil && len(c.requests) == 0 {
		c.close(c.closeAfterRequests.code, c.closeAfterRequests.reason)
		c.closeAfterRequests = nil
	}
	if c.socketClosed && c.unfinishedTasks == 0 && c.state != stateParked { // nothing will post to the actor any more
		c.stop(ctx)
	}
}

// attachSocket sets the socket, and closes it if the connection began to close before it had one. It is called after the
// HTTP upgrade and also for each frame, because the first frame may overtake the call from the upgrade.
func (c *conn) attachSocket(s *socket.Socket) {
	isFirstCall := c.socket == nil
	c.socket = s
	if !isFirstCall || c.socketClosed {
		return
	}
	if c.state == stateClosing {
		c.abort()
	} else if client := gatewayClient(c.codec); client != nil {
		client.OnOpen(s, GatewayConn{c})
	}
}

func (c *conn) stop(ctx actor.Context) {
	c.endSession()
	c.unregister()
	c.stopLoginTimer()
	c.server.conns.remove(c)
	c.releaseAddress()
	ctx.Stop(ctx.Self())
}

// onSocketClosed parks the session if its client may return, and ends it otherwise.
func (c *conn) onSocketClosed(err error) {
	c.stopAwaitingFocus()
	c.socketClosed = true
	c.removeAllWindows()
	if client := gatewayClient(c.codec); client != nil {
		client.OnClosed()
	}
	// A login that resumes a session is not canceled: the session may be on its way here, and would be lost.
	resuming := c.state == stateLoggingIn && c.handshake.toResume != nil
	if c.handshake != nil && c.handshake.cancelLogin != nil && !resuming {
		c.handshake.cancelLogin()
	}
	closeError, ok := errors.AsType[*socket.CloseError](err)
	if ok && closeError.Code == ws.StatusNormalClosure { // the client disconnected; after other codes it may return
		c.sessionEnded, c.closedByClient = true, true
	}
	if errors.Is(err, socket.ErrPollerClosed) { // the node stops: it cannot hand over the session any more
		c.sessionEnded = true
	}
	c.state = stateClosing
	if c.session != nil && !c.park() { // if park succeeds, it changes the state to stateParked
		c.endSession()
	}
}

// onGreetingSent runs the requests that came before the greeting was sent.
func (c *conn) onGreetingSent() {
	if c.handshake == nil { // this is a second call, which happens if the socket broke while resuming
		return
	}
	c.handshake = nil
	if c.state != stateLive {
		c.dropWaitingRequests()
	}
	c.startRequests()
}
