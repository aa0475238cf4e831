package relay

import (
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster/trace"
	"github.com/rookery-chat/rookery/protocol"
)

// shard is the actor that holds some of the node's subscribers and writes to their sockets.
type shard struct {
	relay     *Relay
	ref       *shardRef // what the front knows of this shard
	front     *actor.PID
	audiences *audiences  // the same as ref.audiences
	encoded   []*delivery // recent events that still have their encoded forms, oldest first

	self *actor.PID
	root *actor.RootContext // sends messages to actors, also from the goroutines of timers

	sender         socket.Sender // writes the events to the sockets
	pace           pace
	awaitingAnswer []*socket.Socket     // sockets whose events wait for the answer to the client's own request
	updatesDue     map[*subscriber]bool // subscribers who still have to get new unread counts or member list changes

	flushTimerRuns, collectTimerRuns, answerTimerRuns, updateTimerRuns bool // whether each timer is running
}

// delivery is one event on its way through the shards.
type delivery struct {
	name           string
	isTyping       bool          // see typing.go
	isImplied      bool          // see protocol.Event
	changesList    bool          // the event changes the list of channels, so it does not depend on the focus
	botsOnly       bool          // people do not receive the event
	onlySemaphore  bool          // only current clients of Semaphore Chat receive the event
	skipsSemaphore bool          // those clients would ignore it
	mayFollowPause bool          // see pause.go
	isKept         bool          // in the history, for sessions that resume
	keptInTopics   int32         // topics of the history that still have it; only the front uses this field
	frame          *socket.Frame // the event, encoded once for all receivers
	topics         []protocol.Topic
	stream         protocol.Topic  // the event's conversation; zero: none
	exceptConn     protocol.ConnID // does not receive the event
	authorConn     protocol.ConnID // may receive the event later, with the answer to its request
	exceptAudience protocol.Topic  // subscribers in this audience do not receive the event; zero: no audience
	serial         protocol.Serial // number that the publishing actor gave the event
	position       uint64          // number of the event on this node
	repairEpoch    int64           // the new activation's epoch if a failover resends or withdraws a message; otherwise 0
	at             int64           // socket.Now() when the front created the delivery
	trace          string          // trace context of the publisher, for the span of deliver
}

// isUnusedBy reports whether the event is for other kinds of clients.
func (d *delivery) isUnusedBy(sub *subscriber) bool {
	if sub.isSemaphore {
		return d.skipsSemaphore || d.botsOnly
	}
	return d.onlySemaphore || d.botsOnly && !sub.caller.Bot
}

// startTimer calls a function on the shard after a delay. *isRunning is true until then, and further calls do nothing.
func (s *shard) startTimer(isRunning *bool, after time.Duration, function func(*shard)) {
	if *isRunning {
		return
	}
	*isRunning = true
	root, self := s.root, s.self
	time.AfterFunc(after, func() {
		root.Send(self, &shardTask{run: func(s *shard) { *isRunning = false; function(s) }})
	})
}

// Receive implements actor.Actor.
func (s *shard) Receive(ctx actor.Context) {
	switch m := ctx.Message().(type) {
	case *actor.Started:
		s.self, s.root = ctx.Self(), ctx.ActorSystem().Root
	case *actor.Stopping, *actor.Restarting:
		s.abortAll()
	case probe:
		m <- struct{}{}
	default:
		if s.ref.stopped.Load() {
			refuse(m) // answers a request, so that its sender does not wait
			return
		}
		s.handle(ctx)
		s.writePushed()
	}
}

func (s *shard) handle(ctx actor.Context) {
	switch m := ctx.Message().(type) {
	// Published by the actors of topics.
	case *delivery:
		if s.checkLag(m) && s.checkSequence(m) {
			s.deliver(m)
		}
	case *protocol.MoveSockets:
		defer s.ref.joinsHandled.Add(1) // until sockets have joined their audiences, the front sends this shard every event
		s.audiences.move(m)
	case *protocol.RemoveSockets:
		for _, t := range m.Topics {
			s.audiences.removeAllExcept(t, m.Keep)
		}
		if len(m.PublicChannels) > 0 { // subscribers who are not in the community's audience leave these channels
			s.audiences.removeOutsiders(m.PublicChannels, m.Topics[0]) // Topics[0] is their community
		}
	case *protocol.CloseSockets:
		s.closeSockets(ctx, m)
	case *failoverRequest:
		s.reportFailover(ctx, m)

	// From connections.
	case *subscribe:
		defer s.ref.joinsHandled.Add(1)
		s.subscribe(m)
	case *unsubscribe:
		if sub := s.audiences.subscribers[m.socket]; sub != nil {
			s.remove(sub)
		}
	case *takeSession:
		s.takeSession(m)
	case *shardTask: // also from timers
		m.run(s)
	}
}

// checkSequence reports whether d may be delivered. A message that follows lost ones may not: if this node failed before its
// recovery, clients would resume elsewhere from beyond the gap.
func (s *shard) checkSequence(d *delivery) bool {
	ev, r := d.frame.Event(), s.audiences.byTopic[d.stream]
	if ev.Seq == 0 || r == nil {
		return true
	}
	if r.lastDelivered.Seq == 0 || d.mayFollowPause || ev.Seq <= r.lastDelivered.Seq+1 {
		r.lastDelivered = newerMessage(r.lastDelivered, ev)
		return true
	}
	if !s.relay.node.Recovering() { // otherwise all sockets are aborted soon, at a rate that an overloaded node can bear
		s.abortAudience(d.stream)
	}
	return false
}

// deliver sends an event once to every subscriber of its topics. Most processor time of the server is spent here, so it
// allocates nothing per subscriber.
func (s *shard) deliver(d *delivery) {
	span := trace.Continue(d.trace, "deliver")
	now := socket.Now()
	s.sender.IsBehind = now-d.at > int64(behindAfter)
	delivered, visits := uint64(0), s.announceToWaiting(d, now)
	if wait := s.pace.collectTime(s.audiences.countActive(d), s.relay.cfg.Shards, now); wait > 0 {
		s.sender.Collects = true
		s.startTimer(&s.collectTimerRuns, wait, func(s *shard) { s.sender.WriteCollected() })
	}
	changesMembers := changesMemberList[d.name] // whether a member list may look different after this event
	hasExceptAudience := d.exceptAudience.Kind != 0
	s.audiences.eachActive(d, func(sub *subscriber) {
		visits++
		switch {
		case sub.connID == d.exceptConn, d.isUnusedBy(sub):
			return
		case hasExceptAudience && sub.isIn(d.exceptAudience):
			if changesMembers { // it got another form of the event, whose topic doesn't name the community
				s.notifyWatcher(sub, d.topics, d.name, now)
			}
			return
		case sub.resumption.received(d): // an earlier socket of the session already got the event
			return
		case d.isTyping && (!sub.greeted || sub.parked), d.isImplied && !sub.needsImplied:
			return
		case !sub.greeted:
			s.holdBack(sub, d)
		case sub.hasSink:
			sub.passToSink(d)
		case sub.focus != nil && !s.passesFocus(sub, d, now): // out of focus: at most an unread count is sent
			return
		case d.isTyping:
			s.pushTyping(sub, d.frame, now)
		case sub.connID == d.authorConn:
			s.pushWithAnswer(sub, d.frame, now)
		default:
			s.push(sub, d.frame, now)
		}
		delivered++
		if changesMembers { // after the event, so that the client receives the event first
			s.notifyWatcher(sub, d.topics, d.name, now)
		}
	})
	s.sender.IsBehind, s.sender.Collects = false, false
	s.writePushed() // now, so that the span includes the writes
	s.relay.deliveries.Add(delivered)
	s.relay.visits.Add(visits)
	span.SetNumber("sockets", int(delivered))
	span.End(nil) // without an error
	s.addToRecent(d)
}

// push sends a subscriber its next event. The frame may wait until writePushed runs.
func (s *shard) push(sub *subscriber, f *socket.Frame, now int64) {
	s.assignNumber(sub, f)
	if !sub.parked {
		s.sender.Push(sub.socket, f, sub.lastNumber, now)
	}
}

func (s *shard) assignNumber(sub *subscriber, f *socket.Frame) {
	sub.lastNumber++
	if sub.focus != nil {
		sub.focus.recordSent(f)
	}
}

// answerTimeout is how long an event waits for the answer to the request that caused it: longer than a few commits of
// the database, and too short for users to notice.
const answerTimeout = 20 * time.Millisecond

// pushWithAnswer is like push, for an event that the subscriber itself has caused. The socket writes it together with
// the answer to the subscriber's request.
func (s *shard) pushWithAnswer(sub *subscriber, f *socket.Frame, now int64) {
	s.assignNumber(sub, f)
	if sub.parked {
		return
	}
	if mustFlush := sub.socket.PushLater(f, sub.lastNumber, now); mustFlush { // the answer may never come
		s.awaitingAnswer = append(s.awaitingAnswer, sub.socket)
		s.startTimer(&s.answerTimerRuns, answerTimeout, (*shard).flushUnanswered)
	}
}

func (s *shard) flushUnanswered() {
	s.awaitingAnswer = socket.FlushAll(s.awaitingAnswer, socket.Now())
}

// holdBack keeps an event until open sends the greeting. It aborts a socket with too many such events.
func (s *shard) holdBack(sub *subscriber, d *delivery) {
	limit := s.relay.cfg.MaxHeldBack
	if sub.hasSink {
		limit *= sinkHeldBackFactor
	}
	if len(sub.heldBack) >= limit {
		sub.lostEvents = true
		sub.socket.Abort()
		return
	}
	sub.heldBack = append(sub.heldBack, d)
}

// writePushed writes the pushed frames: at once to quiet sockets, which have had no recent write, and by a timer to
// the rest. A busy shard handles that timer late, and so combines more frames in each write.
func (s *shard) writePushed() {
	if framesRemain := s.sender.WriteQuiet(); framesRemain {
		s.startTimer(&s.flushTimerRuns, flushInterval, func(s *shard) { s.sender.WriteRest() })
	}
}

// subscribe implements Relay.Subscribe.
func (s *shard) subscribe(m *subscribe) {
	sub := s.audiences.subscribers[m.socket]
	if sub == nil {
		sub = &subscriber{
			socket: m.socket, conn: m.conn, caller: m.caller, connID: m.caller.Conn, startPosition: s.audiences.lastPosition,
			hasSink: m.socket.Sink() != nil, isSemaphore: m.caller.UsesFlags, subscribedAt: socket.Now(),
		}
		s.audiences.subscribers[m.socket] = sub
		s.relay.sockets.Add(1)
	}
	s.audiences.setTopics(sub, m.topics)
	sub.toResume = m.toResume
	var ended atomic.Int32
	onEnd := func() {
		if ended.Add(1) == 2 {
			m.onJoined(nil /* no error */)
		}
	}
	s.relay.node.AwaitInterest(keysOf(m.topics), m.toResume, onEnd)
	s.need(sub.listenedTopics(), m.toResume, onEnd)
}

// open implements Relay.Open.
func (s *shard) open(sock *socket.Socket, greeting []byte, taken *protocol.SocketSessionTaken) {
	sub := s.audiences.subscribers[sock]
	if sub == nil || sub.greeted {
		return
	}
	sub.greeted = true
	// Bots learn only when typing starts. The key isn't awaited, because no indicator ends in the moment after it has begun.
	if sub.needsImplied = !sub.hasSink && (sub.focus == nil || !sub.focus.messageEndsTyping); sub.needsImplied {
		s.relay.node.AddInterest(protocol.ImpliedEventsKey)
	}
	sub.updateSections(false /* repeat */)
	if greeting != nil {
		sub.socket.Send(greeting)
	}
	now := socket.Now()
	if taken != nil {
		s.resume(sub, taken, now)
	}
	for _, d := range sub.heldBack {
		switch {
		case sub.resumption.received(d):
		case sub.hasSink:
			sub.passToSink(d)
		case sub.focus == nil || s.passesFocus(sub, d, now):
			s.push(sub, d.frame, now)
		}
	}
	sub.heldBack = nil
}

// closeSockets forwards m to the user's connections whose login is in m.Logins. They close their sockets.
func (s *shard) closeSockets(ctx actor.Context, m *protocol.CloseSockets) {
	s.audiences.eachSubscriber([]protocol.Topic{protocol.UserTopic(m.User)}, func(sub *subscriber) {
		if m.Has(sub.caller.Session) {
			ctx.Send(sub.conn, m)
		}
	})
}

// abortAll aborts all sockets, because the shard stops or restarts.
func (s *shard) abortAll() {
	for _, sub := range s.audiences.subscribers {
		s.release(sub) // first, so that Stats is right when the connection learns of the abort
		sub.socket.Abort()
	}
	s.audiences.clear()
}
