package relay

import (
	"cmp"
	"fmt"
	"log/slog"
	"runtime"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/protocol"
)

// Name is the name of the relay's front on every node.
const Name = "relay"

// Config configures a relay. The zero value works.
type Config struct {
	Shards      int          // default GOMAXPROCS, at most 32
	MaxHeldBack int          // events per socket that wait for Open; with more, the relay aborts it. Default 1024
	Log         *slog.Logger // default slog.Default()

	// How long an event stays in memory for sessions that may resume. A negative value turns resumption off. The
	// default, 205 s, is 85 s for the node to notice a dead connection, plus two minutes for the client to return.
	ResumeWindow time.Duration
	// Memory limit for the events kept for resumption. Beyond it, the oldest events of the largest topics expire early.
	// The same limit applies, separately, to the missed events that resumed sessions keep. Default 64 MiB.
	MaxHistoryBytes int
}

const (
	flushInterval = 4 * time.Millisecond // frames for one socket within this time are written together

	// A session cannot resume if its missed events exceed one of these limits.
	maxMissedEvents = 2048
	maxMissedBytes  = 1 << 20
)

func (c Config) withDefaults() Config {
	if c.Shards <= 0 {
		c.Shards = runtime.GOMAXPROCS(0)
	}
	c.Shards = min(c.Shards, 32)
	c.MaxHeldBack = cmp.Or(c.MaxHeldBack, 1024)
	c.Log = cmp.Or(c.Log, slog.Default())
	c.ResumeWindow = cmp.Or(c.ResumeWindow, 205*time.Second)
	c.MaxHistoryBytes = cmp.Or(c.MaxHistoryBytes, 64<<20)
	return c
}

// Relay is the relay of one node. Its methods are for the connections of clients.
type Relay struct {
	node  *cluster.Node
	cfg   Config
	front *actor.PID

	deliveries, visits atomic.Uint64 // see Stats
	sockets, parked    atomic.Int64  // see Stats

	missedEventBytes atomic.Int64 // sum of resumption.bytes in all shards

	moves        atomic.Uint64 // see Moves
	lastPosition atomic.Uint64 // position of the latest event; kept here so that it survives a restart of the front
	onMessage    atomic.Pointer[func(*protocol.Fanout)]

	pauses map[protocol.Topic]*pause // only the front uses them; they must survive its restart too
}

// Start starts the relay of a node. Call it from cluster.Config.Prepare, before other nodes send events.
func Start(node *cluster.Node, cfg Config) (*Relay, error) {
	r := &Relay{node: node, cfg: cfg.withDefaults(), pauses: map[protocol.Topic]*pause{}}
	props := actor.PropsFromProducer(func() actor.Actor { return &front{relay: r} }, actor.WithDispatcher(workers.Dispatcher))
	front, err := node.Spawn(Name, props)
	if err != nil {
		return nil, fmt.Errorf("start relay: %w", err)
	}
	r.front = front
	node.OnLoss(r.Reset) // runs when messages from other nodes may have been lost
	node.OnLateInterest(func(keys []cluster.Key) { r.post(&lateInterest{keys}) })
	return r, nil
}

// Stats are the figures of a relay.
type Stats struct {
	Deliveries uint64 // events sent to sockets since the start
	Visits     uint64 // times that a shard has looked at a subscriber for an event, whether it sent something or not
	Sockets    int64  // subscribers now, including parked ones
	Parked     int64  // subscribers without a socket, whose sessions may resume
}

// Stats returns the present figures.
func (r *Relay) Stats() Stats {
	return Stats{Deliveries: r.deliveries.Load(), Visits: r.visits.Load(), Sockets: r.sockets.Load(), Parked: r.parked.Load()}
}

// OnNewMessage sets a callback for the events of new messages, which runs before any socket of this node gets them. So the node
// can find the conversation of a message that is not in Postgres yet.
func (r *Relay) OnNewMessage(f func(*protocol.Fanout)) { r.onMessage.Store(&f) }

// Subscribe makes the topics the only audiences of the socket. The first call for a socket subscribes it; the caller must
// call Unsubscribe or TakeSocketSession later. The shard sends nothing to the socket before Open.
//
// The relay calls onJoined once. Without an error the socket misses no event of its topics from then on. The error
// protocol.ErrUnavailable means that the relay has just dropped all its subscribers: the client has to reconnect.
//
// conn is the connection's actor. It receives *protocol.MemberListChanged, and *protocol.CloseSockets when it must close
// the socket. caller identifies the user and the connection. The relay keeps this pointer, so do not modify *caller.
func (r *Relay) Subscribe(s *socket.Socket, conn *actor.PID, caller *protocol.Caller, topics []protocol.Topic, onJoined func(error)) {
	r.post(&subscribe{socket: s, conn: conn, caller: caller, topics: topics, onJoined: onJoined})
}

// SubscribeToResume is Subscribe for a socket that is about to resume a session. It waits even for a node that hangs, which
// takes some seconds at most, because going on without that node could end the session.
func (r *Relay) SubscribeToResume(s *socket.Socket, conn *actor.PID, caller *protocol.Caller, topics []protocol.Topic, onJoined func(error)) {
	r.post(&subscribe{socket: s, conn: conn, caller: caller, topics: topics, toResume: true, onJoined: onJoined})
}

// Moves returns how many MoveSockets and RemoveSockets the relay has received. To detect a missed change of audiences, call it
// twice: before reading a user's topics, and after Subscribe has called onJoined. Equal counts mean that none was missed.
func (r *Relay) Moves() uint64 { return r.moves.Load() }

// Open sends the greeting, if not nil, the missed events of a resumed session, and the events that were held back. From then on
// the socket receives every event immediately. taken is what TakeSocketSession returned, or nil for a new session. The relay
// calls onSent, which may be nil, after it has passed all this to the socket.
func (r *Relay) Open(s *socket.Socket, caller *protocol.Caller, greeting []byte, taken *protocol.SocketSessionTaken, onSent func()) {
	r.onShard(caller, func(sh *shard) {
		sh.open(s, greeting, taken)
		if onSent != nil {
			onSent()
		}
	})
}

// SetFocus sets the channels and the community that the client shows. A session enters focused mode if SetFocus is
// called before Open and f.Only is true. All other sessions receive every event of their audiences, whatever the focus.
// That first call also decides whether the session is passive.
//
// SetFocus calls onSet, which may be nil, when the socket misses no later event of these channels.
func (r *Relay) SetFocus(s *socket.Socket, caller *protocol.Caller, f protocol.Focus, onSet func()) {
	r.onShard(caller, func(sh *shard) { sh.need(sh.setFocus(s, &f), false /* isPatient */, onSet) })
}

// Ack reports that the client has processed its events up to number n.
func (r *Relay) Ack(s *socket.Socket, caller *protocol.Caller, n int64) {
	r.onShard(caller, func(sh *shard) { sh.acknowledge(s, n) })
}

// Park keeps the subscriber of a closed socket in its audiences, so that its session can resume. A parked subscriber still
// joins and leaves audiences. TakeSocketSession or Unsubscribe removes it.
func (r *Relay) Park(s *socket.Socket, caller *protocol.Caller) {
	r.onShard(caller, func(sh *shard) { sh.park(s) })
}

// TakeSocketSession removes a socket's subscriber and calls onTaken once with the missed events. m names the last received event.
func (r *Relay) TakeSocketSession(s *socket.Socket, caller *protocol.Caller, m *protocol.TakeSocketSession, onTaken func(*protocol.SocketSessionTaken)) {
	r.post(&takeSession{socket: s, user: caller.UserID, request: m, onTaken: onTaken})
}

// Unsubscribe removes the socket from all its audiences.
func (r *Relay) Unsubscribe(s *socket.Socket, caller *protocol.Caller) {
	r.post(&unsubscribe{socket: s, user: caller.UserID})
}

// Typing forwards a typing indicator to the actor of the topic, if the socket is in the topic's audience.
func (r *Relay) Typing(s *socket.Socket, caller *protocol.Caller, topic protocol.Topic, m protocol.Typing) {
	r.onShard(caller, func(sh *shard) { sh.typing(s, topic, &m) })
}

func (r *Relay) post(msg any) { r.node.System().Root.Send(r.front, msg) }

// onShard runs a function on the shard that holds the sockets of a user.
func (r *Relay) onShard(caller *protocol.Caller, run func(*shard)) {
	r.post(&shardTask{caller.UserID, run})
}

// reset makes the front abort all sockets, because events may have been lost.
type reset struct{}

// Messages from connections to the front, which forwards them to a shard.
type (
	shardTask struct {
		user protocol.UserID
		run  func(*shard)
	}
	subscribe struct {
		socket   *socket.Socket
		conn     *actor.PID
		caller   *protocol.Caller
		topics   []protocol.Topic
		toResume bool
		onJoined func(error)
	}
	unsubscribe struct {
		socket *socket.Socket
		user   protocol.UserID
	}
	takeSession struct {
		socket  *socket.Socket
		user    protocol.UserID
		request *protocol.TakeSocketSession
		onTaken func(*protocol.SocketSessionTaken)

		isUnconfirmed bool // the last events of a member may be missing; see barrier
	}
)

// Reset aborts all sockets of this node, so that their clients reconnect.
func (r *Relay) Reset() { r.post(&reset{}) }
