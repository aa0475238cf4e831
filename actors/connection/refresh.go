package connection

import (
	"context"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
)

// refresh checks the login, renews the presence, and joins new topics. If a refresh is running, a second one follows it.
func (c *conn) refresh() { c.startRefresh(false /* isRoutine */) }

func (c *conn) startRefresh(isRoutine bool) {
	if c.refreshing {
		c.refreshRequested = true
		return
	}
	c.refreshing = true
	c.refreshedAt = socket.Now()
	c.refreshCount++
	t := &refreshTask{
		server: c.server, socket: c.socket, pid: c.pid, caller: c.caller, accountGeneration: c.accountGeneration,
		topicsVersion: c.topicsVersion, idle: c.isIdle(), parked: c.state == stateParked,
		fullCheck: c.refreshCount%fullCheckEvery == 0, isRoutine: isRoutine,
	}
	c.runInBackground(func() {
		ctx, cancel := context.WithTimeout(t.server.ctx, loginTimeout)
		defer cancel()
		if t.err = t.checkAccount(ctx); t.err == nil {
			t.err = t.syncTopics(ctx)
		}
	}, func() { c.onRefreshDone(t) })
}

// Every 16th refresh, about once every eight minutes, is a full check. It reloads the account and the topics even
// if this node was not notified of a change, because such a notification can be lost.
const fullCheckEvery = 16

// unknownVersion is different from every version of the topics.
const unknownVersion = -1

// refreshTask is a refresh that runs on a goroutine of its own and is then passed to onRefreshDone.
type refreshTask struct {
	server            *Server
	socket            *socket.Socket
	pid               *actor.PID // of the connection
	caller            *protocol.Caller
	accountGeneration uint32
	topicsVersion     int64 // version of the topics that the socket has joined
	idle              bool  // the user is away from the keyboard
	parked            bool
	fullCheck         bool // see fullCheckEvery
	isRoutine         bool

	// The refresh sets these fields. It also updates caller, accountGeneration and topicsVersion above.
	accountChanged bool
	err            error // ErrUnauthorized: the login was revoked
}

// checkAccount updates t.caller with the user's current rights. If the account cannot be loaded, t.caller stays as it
// is. The only error is ErrUnauthorized: the login was revoked.
func (t *refreshTask) checkAccount(ctx context.Context) error {
	accounts := t.server.cfg.Accounts
	knownGeneration := t.accountGeneration
	if t.fullCheck {
		knownGeneration = accounts.Generation(t.caller.UserID) - 1 // any generation but the current one forces a read
	}
	caller, generation, err := accounts.Recheck(ctx, *t.caller, knownGeneration) // reads the account if the generation differs
	switch {
	case protocol.HasCode(err, protocol.CodeUnauthorized):
		return err
	case err == nil && generation != knownGeneration:
		changed := caller // taking &caller would allocate on every refresh, even when nothing has changed
		t.caller = &changed
		t.accountGeneration = generation
		t.accountChanged = true
	}
	return nil
}

// syncTopics renews the presence, and joins the user's topics if they have changed.
func (t *refreshTask) syncTopics(ctx context.Context) error {
	knownVersion := t.topicsVersion
	if t.fullCheck {
		knownVersion = unknownVersion // so that the topics are joined again in any case
	}
	heartbeat := &protocol.Heartbeat{Connect: *t.server.connectMessage(t.caller, t.idle), IsRoutine: t.isRoutine}
	heartbeat.Parked = t.parked
	answer, err := t.server.askUser(ctx, t.caller, heartbeat)
	if err != nil || answer.Version == knownVersion {
		return err
	}
	t.topicsVersion = unknownVersion // if joining fails, the next refresh tries again
	request := &protocol.SyncTopics{Conn: t.caller.Conn}
	current, err := t.server.joinTopics(ctx, t.socket, t.pid, t.caller, request, false /* resumes nothing */)
	if err != nil {
		return err
	}
	t.topicsVersion = current.Version
	return nil
}

// onRefreshDone closes the connection if its login was revoked. Otherwise it stores the results, and starts the next
// refresh if one was requested while this one ran.
func (c *conn) onRefreshDone(t *refreshTask) {
	c.refreshing = false
	c.topicsVersion = t.topicsVersion
	if t.accountChanged {
		c.caller = t.caller
		c.accountGeneration = t.accountGeneration
	}
	switch {
	case c.state != stateLive && c.state != stateParked: // the connection closes already
	case protocol.HasCode(t.err, protocol.CodeUnauthorized):
		c.onLoginRevoked("" /* reason unknown */, false /* no new login */)
	case t.err != nil:
		c.server.cfg.Log.Warn("presence and rooms of a connection were not refreshed; the next heartbeat tries again",
			"user", c.caller.UserID.String(), "error", t.err)
	case c.refreshRequested:
		c.refreshRequested = false
		c.refresh()
	}
}

// onHeartbeatDue refreshes the connection, unless that was done less than half a heartbeat interval ago. A parked
// connection is refreshed only at every second heartbeat, which is enough to keep it registered with the user actor.
func (c *conn) onHeartbeatDue() {
	c.countInactiveHeartbeat()
	minInterval := c.server.cfg.Limits.Heartbeat / 2
	if c.state == stateParked {
		minInterval += c.server.cfg.Limits.Heartbeat // 1.5 intervals in total, so one heartbeat is skipped
	}
	hasSession := c.state == stateLive || c.state == stateParked
	if hasSession && socket.Now()-c.refreshedAt > int64(minInterval) {
		c.startRefresh(true /* isRoutine */)
	}
}

func (s *Server) connectMessage(caller *protocol.Caller, idle bool) *protocol.Connect {
	return &protocol.Connect{Conn: caller.Conn, Node: s.cfg.Node.ID(), Session: caller.Session, Idle: idle}
}

// askUser sends a Connect, Heartbeat or SyncTopics to the caller's user actor. The answer contains the version of the
// user's topics. Except after a Heartbeat, it also contains the topics themselves.
func (s *Server) askUser(ctx context.Context, caller *protocol.Caller, msg any) (*protocol.Connected, error) {
	return cluster.ReplyAs[protocol.Connected](s.cfg.Node.Ask(ctx, string(protocol.KindUser), caller.UserID.String(), msg))
}

// joinTopics asks the user actor for the user's topics, subscribes a socket to them, and returns them. request is a
// *protocol.Connect or a *protocol.SyncTopics.
//
// The topics may change in between, for example when somebody creates a channel. The relay then moves the subscribed
// sockets into the new topic, but this socket is not subscribed yet. So unless joinTopics has confirmed that nothing has changed,
// it asks again, and subscribes again if the answer differs.
func (s *Server) joinTopics(
	ctx context.Context, sock *socket.Socket, conn *actor.PID, caller *protocol.Caller, request any, toResume bool,
) (*protocol.Connected, error) {
	const maxRounds = 20           // in case the topics keep changing
	var joined *protocol.Connected // the topics that the previous round subscribed to
	for range maxRounds {
		movesBefore := s.cfg.Relay.Moves() // how often the relay has moved sockets between topics
		current, err := s.askUser(ctx, caller, request)
		if err != nil {
			return nil, err
		}
		if joined != nil && current.Version == joined.Version && current.Checksum == joined.Checksum {
			return joined, nil // the topics are still those of the previous round
		}
		if err := s.subscribe(ctx, sock, conn, caller, current.Topics, toResume); err != nil {
			return nil, err
		}
		if s.cfg.Relay.Moves() == movesBefore { // the user actor answers only with topics that did not change while it read them
			return current, nil
		}
		joined, request = current, &protocol.SyncTopics{Conn: caller.Conn}
	}
	return nil, protocol.ErrUnavailable
}

// subscribe makes the topics the only topics of the socket, and waits until it has joined them.
func (s *Server) subscribe(
	ctx context.Context, sock *socket.Socket, conn *actor.PID, caller *protocol.Caller, topics []protocol.Topic, toResume bool,
) error {
	joined := make(chan error, 1)
	subscribe := s.cfg.Relay.Subscribe
	if toResume {
		subscribe = s.cfg.Relay.SubscribeToResume
	}
	subscribe(sock, conn, caller, topics, func(err error) { joined <- err })
	select {
	case err := <-joined:
		return err
	case <-ctx.Done():
		return protocol.ErrDeadline
	}
}
