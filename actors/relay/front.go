package relay

import (
	"encoding/binary"
	"strconv"
	"sync/atomic"

	"github.com/asynkron/protoactor-go/actor"
	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/protocol"
)

// front is the actor that receives all messages of the relay. It forwards each message to the shards that need it.
type front struct {
	relay              *Relay
	ctx                actor.Context // of the current message
	shards             []*shardRef
	history            history
	failovers          map[protocol.Topic]*failover // by stream
	fences             map[protocol.Topic]fence     // by stream; a reset keeps them
	queuedForFailovers int                          // messages in the queues of all failovers
	nodeTag            string                       // names this node in the offsets of events
	barrier            barrier                      // delays the move of a session until its last events have arrived

	recentNotifications *lru.Cache[uint64, struct{}] // ids of the latest events about notifications, to detect duplicates
}

// shardRef is a shard as the front sees it.
type shardRef struct {
	pid       *actor.PID
	audiences *audiences
	stopped   atomic.Bool // the shard refuses the messages in its mailbox

	// Counts of the messages that can add subscribers to audiences. They differ while such a message is in the mailbox.
	joinsSent    uint64        // by the front
	joinsHandled atomic.Uint64 // by the shard
}

// mayHaveSubscribers reports whether a topic has subscribers in the shard, or could get some from a pending join.
func (s *shardRef) mayHaveSubscribers(topics ...protocol.Topic) bool {
	return s.hasPendingJoins() || s.audiences.hasSubscribers(topics)
}

func (s *shardRef) hasPendingJoins() bool { return s.joinsHandled.Load() != s.joinsSent }

// Receive implements actor.Actor.
func (f *front) Receive(ctx actor.Context) {
	f.ctx = ctx
	switch m := ctx.Message().(type) {
	case *actor.Started:
		f.fences = map[protocol.Topic]fence{}
		f.start()
		f.startSweepTimer()
	case *reset:
		f.reset()
	case *lateInterest:
		f.onAllShards(func(s *shard) { s.abortSubscribersOf(m.keys) })
	case frontTask:
		m(f)
	case *sweepTimer:
		f.sweep()
	case probe:
		for _, s := range f.shards {
			ctx.Send(s.pid, m)
		}

	// From the actors of topics, and from package notice, which creates notifications.
	case *protocol.Fanout:
		f.handlePublished(m)
	case *protocol.MoveSockets, *protocol.RemoveSockets:
		f.relay.moves.Add(1) // lets a subscribing connection notice that audiences have changed, see Relay.Moves
		f.handlePublished(m)
	case *protocol.AddedNotifications:
		f.sendNotifications(m)
	case *protocol.NotificationsWithdrawn:
		f.sendNotificationsRead(m)
	case *protocol.AskSubscribers:
		f.listSubscribers(m)
	case *protocol.CloseSockets:
		f.sendToShardOf(m.User, m)
	case *protocol.AwaitUnpaused:
		reply := cluster.Replier(ctx)
		f.awaitUnpaused(m.Topics, false /* isPatient */, func() { reply(&protocol.Done{}, nil) })

	// From connections.
	case *subscribe:
		f.shardOf(m.caller.UserID).joinsSent++
		f.sendToShardOf(m.caller.UserID, m)
	case *takeSession:
		f.takeSession(m)
	case *unsubscribe:
		if sessionIsMoving := f.barrier.sockets[m.socket]; !sessionIsMoving { // the move itself removes the subscriber
			f.sendToShardOf(m.user, m)
		}
	case *shardTask:
		f.sendToShardOf(m.user, m)

	// For the barrier. A front sends Flush to the other fronts, and each answers with Flushed after its earlier events.
	case *protocol.Flush:
		f.relay.node.AwaitPublished()
		f.relay.node.SendToNode(m.Node, Name, &protocol.Flushed{Node: f.relay.node.ID(), Round: m.Round})
	case *protocol.Flushed:
		f.recordConfirmation(m)
	case *barrierTimeout:
		f.barrierTimedOut(m)

	// From shards and from actors. See failover.go.
	case *failoverReport:
		f.handleFailoverReport(m)
	case *missedMessages:
		f.deliverMissed(m)
	}
	f.limitHistory()
	f.ctx = nil // valid only while the message is handled
}

func (f *front) start() {
	f.nodeTag = protocol.NodeTag(f.relay.node.ID())
	f.failovers, f.queuedForFailovers = map[protocol.Topic]*failover{}, 0
	f.barrier = barrier{round: f.barrier.round, sockets: map[*socket.Socket]bool{}} // a reset must not reuse round numbers
	f.history = history{byTopic: map[protocol.Topic]*topicHistory{}}
	f.shards = make([]*shardRef, f.relay.cfg.Shards)
	f.recentNotifications, _ = lru.New[uint64, struct{}](maxRecentNotifications) // fails only for a size below 1
	self := f.ctx.Self()
	for i := range f.shards {
		ref := &shardRef{audiences: newAudiences(f.relay.node)}
		props := actor.PropsFromProducer(func() actor.Actor {
			return &shard{relay: f.relay, ref: ref, front: self, audiences: ref.audiences, updatesDue: map[*subscriber]bool{}}
		}, actor.WithDispatcher(workers.Dispatcher))
		ref.pid = f.ctx.SpawnPrefix(props, "shard"+strconv.Itoa(i))
		f.shards[i] = ref
	}
}

// reset replaces all shards, because events may have been lost. The old shards abort their sockets when they stop.
func (f *front) reset() {
	for _, s := range f.shards {
		s.stopped.Store(true)
		f.ctx.Poison(s.pid) // stops it after the messages in its mailbox
	}
	f.barrier.abandon()
	f.start()
}

// refuse answers a request to a stopped shard, so that its sender does not wait for a timeout.
func refuse(msg any) {
	switch m := msg.(type) {
	case *subscribe:
		m.onJoined(protocol.ErrUnavailable)
	case *takeSession:
		m.onTaken(&protocol.SocketSessionTaken{Fate: protocol.ResumeHasGaps})
	}
}

// shardOf returns the shard that holds the sockets of a user. The last 4 bytes of the id, which are random, select it.
func (f *front) shardOf(u protocol.UserID) *shardRef {
	return f.shards[binary.LittleEndian.Uint32(u[12:])%uint32(len(f.shards))]
}

func (f *front) sendToShardOf(u protocol.UserID, msg any) { f.ctx.Send(f.shardOf(u).pid, msg) }

func (f *front) onAllShards(run func(*shard)) {
	task := &shardTask{run: run}
	for _, s := range f.shards {
		f.ctx.Send(s.pid, task)
	}
}

// handlePublished handles an event or a change of audiences, or queues it during a failover of the conversation.
func (f *front) handlePublished(msg any) {
	switch m := msg.(type) {
	case *protocol.Fanout:
		switch {
		case f.isFenced(m):
		case f.queueForFailover(m, m.Topics): // m is handled after the failover
		case m.Name == protocol.ActivationReplaced:
			f.startFailover(m)
		default:
			if onMessage := f.relay.onMessage.Load(); onMessage != nil && !m.Message.IsZero() {
				(*onMessage)(m)
			}
			if !f.dropsEvent(m) {
				f.fanout(m)
			}
		}
	case *protocol.MoveSockets:
		if !f.queueForFailover(m, []protocol.Topic{m.SocketsOf}) {
			f.notifyOfLeaving(m) // if users leave a community, notifies the connections that watch its member list
			f.moveSockets(m)
		}
	case *protocol.RemoveSockets: // is never queued, because the users may have lost access
		for _, s := range f.shards {
			if s.mayHaveSubscribers(m.Topics...) {
				f.ctx.Send(s.pid, m)
			}
		}
	}
}

// fanout sends an event to every shard that may have subscribers.
func (f *front) fanout(m *protocol.Fanout) {
	var d *delivery
	for _, s := range f.shards {
		if !s.mayHaveSubscribers(m.Topics...) {
			continue
		}
		if isFirstShard := d == nil; isFirstShard {
			d = f.newDelivery(m)
		}
		f.ctx.Send(s.pid, d)
		if m.EndsPauses() { // silent subscribers may listen again, so no pause must begin until the shard knows
			s.joinsSent++
			f.ctx.Send(s.pid, &shardTask{run: func(s *shard) { s.ref.joinsHandled.Add(1) }})
		}
	}
}

// moveSockets lets the sockets of the topic m.SocketsOf join and leave audiences.
func (f *front) moveSockets(m *protocol.MoveSockets) {
	for _, s := range f.shards {
		if s.mayHaveSubscribers(m.SocketsOf) {
			s.joinsSent++
			f.ctx.Send(s.pid, m)
			f.unpause(m.Join)
		}
	}
}

// newDelivery prepares an event for the shards, gives it the next position, and adds it to the history.
func (f *front) newDelivery(m *protocol.Fanout) *delivery {
	d := &delivery{
		name: m.Name, topics: m.Topics, stream: m.Stream, exceptConn: m.Except, authorConn: m.AuthorSocket, exceptAudience: m.Without,
		serial: m.Serial, position: f.relay.lastPosition.Add(1), at: socket.Now(), trace: m.Trace,
		isTyping: m.Name == protocol.EventUserTyping.Name, changesList: m.ChangesChannelList(), botsOnly: m.BotsOnly, isImplied: m.Implied,
		mayFollowPause: f.relay.pauses[m.Stream].hasBegun(), onlySemaphore: m.IsOnlyForSemaphore(), skipsSemaphore: !m.IsReadBySemaphore(),
	}
	ev := socket.Event{Name: m.Name, Payload: m.Payload}
	if hasStream := m.Stream.Kind != 0; hasStream && (m.Seq != 0 || m.Rev != 0) {
		ev.Stream, ev.Epoch, ev.Seq, ev.Rev = m.Stream.String(), m.Epoch, m.Seq, m.Rev
	}
	if f.relay.cfg.ResumeWindow >= 0 { // a negative value means that sessions cannot resume
		ev.Offset = protocol.JoinOffset(d.position, f.nodeTag)
		d.isKept = !d.isTyping
	}
	d.frame = socket.NewFrame(ev)
	if d.isKept {
		f.history.add(d)
	}
	return d
}
