package connection

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// takeTimeout bounds takeSession. A slow node needs some seconds to hand over a session.
const takeTimeout = 8 * time.Second

// rememberedTakes is how many ids of TakeSocketSession requests a session remembers. Each node gets a copy of a request, and one
// copy may arrive seconds late. If the session has moved to that node by then, the late copy must not take it again.
const rememberedTakes = 8

// resumeRequest names the session that a client wants to resume.
type resumeRequest struct {
	key      protocol.ResumeKey
	validKey bool // false: the client's session token is malformed, so no node has the session

	token  string // Socket.IO: session token, as the client sent it
	offset string // Socket.IO: offset of the last event that the client received

	lastEvent int64                         // native and gateway: number of the last event that the client received
	positions map[string]rookeryws.Position // native: the client's position in each stream, see rebuildSession

	resetReason protocol.ResumeResult // why no node handed over the session; sent only if the client gets a new one
}

// resumeSession takes the session that the client wants to resume from its node, or rebuilds it, and sets
// l.resumed. If neither is possible, l.resumed stays nil and the client gets a new session.
func (l *loginAttempt) resumeSession(ctx context.Context) {
	l.resumeKey = l.server.newResumeKey() // replaced below if a node hands over the session
	if l.toResume == nil {                // the client asks for a new session
		return
	}
	l.toResume.resetReason = protocol.ResumeUnknown
	if !bytes.HasPrefix(l.toResume.key[:], l.server.resumeKeyPrefix()) {
		return
	}
	taken := l.takeSession(ctx)
	if taken != nil && taken.Fate == protocol.ResumeSucceeded {
		// The session keeps its key. Socket.IO clients expect the same one, and a native client might miss a new one.
		l.resumed, l.resumeKey = taken, l.toResume.key
		return
	}
	if taken != nil { // a node knows why the session has ended
		l.toResume.resetReason = taken.Fate
	}
	if len(l.toResume.positions) > 0 && l.toResume.resetReason != protocol.ResumeHasGaps {
		l.resumed = l.rebuildSession(ctx)
	}
}

// takeSession asks all nodes for the session, and returns nil if none knows it. For an ended session, Fate says why it ended.
func (l *loginAttempt) takeSession(ctx context.Context) *protocol.SocketSessionTaken {
	requested := l.toResume
	if !requested.validKey {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, takeTimeout)
	defer cancel()
	node := l.server.cfg.Node
	m := &protocol.TakeSocketSession{
		Node: node.ID(), Key: requested.key, User: l.caller.UserID, Login: l.caller.Session, Native: l.codec.isNative(),
		Offset: requested.offset, LastEvent: requested.lastEvent, Gateway: gatewayClient(l.codec) != nil,
		RequestID: protocol.NewRandomID[protocol.AnyID](), // lets a node recognize a late copy of m
	}
	members := node.View().Members
	answers := make(chan *protocol.SocketSessionTaken, len(members))
	for _, member := range members {
		go func() {
			var taken *protocol.SocketSessionTaken // nil after an error: a node that fails has lost its sessions
			defer func() { answers <- taken }()
			defer panics.Log(l.server.cfg.Log, "take over a session")
			taken, _ = cluster.ReplyAs[protocol.SocketSessionTaken](node.AskNode(ctx, member.ID, sessionActorName, m))
		}()
	}
	for range members {
		if taken := <-answers; taken != nil && taken.Fate != protocol.ResumeUnknown {
			return taken
		}
	}
	return nil
}

// sessionActorName is the name of the actor that hands over sessions. Nodes of the previous release use it too.
const sessionActorName = "sessions"

// sessionActor hands over sessions to the connections that resume them, on this and other nodes. It never waits.
type sessionActor struct{ server *Server }

func (a *sessionActor) Receive(ctx actor.Context) {
	m, ok := ctx.Message().(*protocol.TakeSocketSession)
	if !ok {
		return
	}
	reply := cluster.Replier(ctx) // can answer after Receive has returned
	s, fate := a.server.sessions.take(m)
	if s == nil {
		reply(&protocol.SocketSessionTaken{Fate: fate}, nil) // nil: no error
		return
	}
	answer := func(taken *protocol.SocketSessionTaken) {
		taken.SocketID = s.socketID
		s.conn.handOverIdleState(taken)
		ids := append(slices.Clone(s.resumeRequestIDs), m.RequestID) // the requests that have taken this session
		taken.RequestIDs = ids[max(len(ids)-rememberedTakes, 0):]    // only the newest
		reply(taken, nil)
		a.server.sessions.handovers.Add(-1) // undoes the Add in sessions.take; a drain waits until the count is 0
		s.conn.post((*conn).onSessionTaken)
	}
	// The relay unsubscribes the old socket, and calls the function with the events that the client has missed.
	a.server.cfg.Relay.TakeSocketSession(s.socket, s.caller, m, func(taken *protocol.SocketSessionTaken) {
		if s.gateway == nil {
			answer(taken)
			return
		}
		go func() {
			defer answer(taken)
			defer panics.Log(a.server.cfg.Log, "hand over the session of a bot")
			addGatewayState(taken, s.gateway, m.LastEvent)
		}()
	})
}

// take removes and returns the session that m asks for, or returns nil and the reason. It refuses a late copy of a
// request, and a request with another login or protocol than the session has.
func (t *sessions) take(m *protocol.TakeSocketSession) (*session, protocol.ResumeResult) {
	t.mu.Lock()
	defer t.mu.Unlock()
	s := t.byKey[m.Key]
	if s == nil {
		if user, expired := t.expired.Get(m.Key); expired && user == m.User { // t.expired has recently expired sessions
			return nil, protocol.ResumeExpired
		}
		return nil, protocol.ResumeUnknown
	}
	isSameLogin := s.caller.UserID == m.User && s.caller.Session == m.Login
	isLateCopy := slices.Contains(s.resumeRequestIDs, m.RequestID)
	isSameProtocol := s.native == m.Native && (s.gateway != nil) == m.Gateway
	if !isSameLogin || !isSameProtocol || isLateCopy {
		return nil, protocol.ResumeUnknown
	}
	t.remove(s)
	t.handovers.Add(1)
	return s, protocol.ResumeSucceeded
}
