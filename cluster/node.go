package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/remote"

	"github.com/rookery-chat/rookery/protocol/histogram"
)

// Node is this process as a member of the cluster.
type Node struct {
	cfg       Config
	keys      keyring
	log       *slog.Logger
	kinds     map[string]*hostedKind // by name
	kindNames []string               // in the order of Config.Kinds

	ctx    context.Context // canceled when Stop finishes
	cancel context.CancelFunc

	system     *actor.ActorSystem
	remote     *remote.Remote // nil for a single node
	membership *membership    // nil for a single node
	topology   atomic.Pointer[topology]
	lease      lease

	activations *activations
	namedActors namedActors
	spawning    sync.Map // name in protoactor-go -> *hostedActor; a starting actor finds its own hostedActor here

	pendingAsks    *pendingAsks   // asks of this node that wait for other nodes
	askFilter      *askFilter     // drops repeated asks of other nodes
	peerQueues     *peerQueues    // limits the messages that wait for each other node
	flushRounds    flushRounds    // lets callers wait together until other nodes have received all sent messages
	lossDetector   lossDetector   // notices lost messages to named actors
	connectionEnds connectionEnds // keeps a failed connection from also closing its successor
	counters       counters

	interest       ownInterest
	peerInterestMu sync.RWMutex // guards Member.interest of all members

	// Only tests change these, while the node runs.
	resendDelay    atomicDuration // until an unanswered ask is sent again
	compareTimeout atomicDuration // for other nodes to confirm that all messages have arrived
	confirmTimeout atomicDuration // for other nodes to confirm new keys

	stopOnPanic    actor.SupervisorStrategy // for virtual actors
	restartOnPanic actor.SupervisorStrategy // for named actors

	onViewMu, onLossMu sync.Mutex // held while the onView and onDeath, or the onLoss callbacks run
	onView             []func(View)
	onDeath            []func()
	onLoss             []func()

	drainOnce, stopOnce sync.Once
	drainErr            error // result of Drain
}

type atomicDuration struct{ nanoseconds atomic.Int64 }

func (d *atomicDuration) get() time.Duration      { return time.Duration(d.nanoseconds.Load()) }
func (d *atomicDuration) set(value time.Duration) { d.nanoseconds.Store(int64(value)) }

// Start starts a node. If a member at an address of cfg.Join answers, the node has joined its cluster when Start
// returns. ctx limits only the start.
func Start(ctx context.Context, cfg Config) (*Node, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	n := newNode(cfg)
	if err := n.start(ctx); err != nil {
		if n.membership != nil {
			_ = n.membership.shutdown(false /* do not announce the departure */)
		}
		n.close()
		return nil, err
	}
	return n, nil
}

// newNode returns a node that is alone in its view and has opened no sockets.
func newNode(cfg Config) *Node {
	n := &Node{
		cfg: cfg, log: cfg.Log, kinds: map[string]*hostedKind{},
		system: newActorSystem(cfg.Log), pendingAsks: newPendingAsks(),
		interest: ownInterest{keys: map[Key]keyState{}, unusedAt: map[Key]time.Time{}, announcers: map[string]*announcer{}},
	}
	n.resendDelay.set(defaultResendDelay)
	n.compareTimeout.set(defaultDeliveryCheckTimeout)
	n.confirmTimeout.set(defaultConfirmTimeout)
	n.lease.end.Store(endless)
	n.counters.mailboxWait = histogram.NewTimes()
	n.ctx, n.cancel = context.WithCancel(context.Background())
	for _, k := range cfg.Kinds {
		n.kinds[k.Name] = &hostedKind{Kind: k}
		n.kindNames = append(n.kindNames, k.Name)
	}
	n.stopOnPanic, n.restartOnPanic = newSupervisorStrategies(cfg.Log)
	n.activations = newActivations(n)
	n.askFilter = &askFilter{answeredAt: map[askID]time.Time{}}
	n.namedActors.actors = map[string]*hostedActor{}
	n.peerQueues = &peerQueues{maxBytes: maxQueuedBytes, dropped: &n.counters.dropped}
	n.peerQueues.maxMessages.Store(maxQueuedMessages)
	mustJoin := cfg.Listen != "" // a node with a Listen address runs no actors until it has joined
	self := Member{ID: n.system.ID, Name: cfg.Name, Labels: cfg.Labels, Draining: mustJoin, kinds: n.kindNames}
	n.topology.Store(&topology{view: newView(self.ID, []Member{self})})
	n.system.ProcessRegistry.Add(&inboundEndpoint{n}, endpointName)
	return n
}

// start starts remoting before gossip, because other nodes send messages as soon as gossip announces this one. In
// between it lets the program spawn its named actors.
func (n *Node) start(ctx context.Context) error {
	n.activations.startIdleReleases()
	go every(n.ctx, unusedKeysCheckEvery, func() { n.interest.dropKeysUnusedSince(time.Now().Add(-keyLinger)) })
	if n.cfg.Listen != "" {
		if err := n.listen(ctx); err != nil {
			return err
		}
	}
	if n.cfg.Prepare != nil {
		if err := n.cfg.Prepare(n); err != nil {
			return fmt.Errorf("cluster: prepare: %w", err)
		}
	}
	if n.membership == nil {
		return nil
	}
	return n.membership.start(ctx)
}

// listen sets n.membership and starts remoting. Gossip does not know this node yet.
func (n *Node) listen(ctx context.Context) error {
	gossip, err := newMembership(n)
	if err != nil {
		return err
	}
	n.membership = gossip
	if gossip.gossipBindPort != 0 { // fail here if the port is in use: memberlist's error would not wrap EADDRINUSE
		if _, err := freePort(ctx, gossip.bindHost, gossip.gossipBindPort); err != nil {
			return fmt.Errorf("cluster: listen for gossip: %w", err)
		}
	}
	// The event "connection ended" must reach three subscribers in this order, which is the order of subscribing:
	// recordEnd prevents a second such event, remoting closes the connection, and handleConnectionEnd fails its asks.
	n.system.EventStream.Subscribe(n.connectionEnds.recordEnd)
	if err := n.startRemoting(); err != nil {
		return err
	}
	n.system.EventStream.Subscribe(n.handleConnectionEnd)
	selfMember := gossip.selfMember() // has the port that startRemoting has chosen
	n.topology.Store(&topology{view: newView(selfMember.ID, []Member{selfMember})})
	go every(n.ctx, compareInterval, n.compareNewCounts)        // sends peers our message counts, so they notice losses
	go every(n.ctx, answerMemory, n.askFilter.forgetOldAnswers) // answerMemory is how long askFilter remembers an answer
	return nil
}

func every(ctx context.Context, interval time.Duration, f func()) {
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			f()
		}
	}
}

// handleConnectionEnd fails the pending asks to a node whose connection has closed. Remoting has already dropped the
// messages that were queued for that node. All other events of the actor system are ignored.
func (n *Node) handleConnectionEnd(event any) {
	if e, ok := event.(*remote.EndpointTerminatedEvent); ok {
		n.peerQueues.forget(e.Address)
		n.lossDetector.mishaps.Add(1)
		n.pendingAsks.failAddress(e.Address)
	}
}

// disconnect makes remoting close the connection to another node. This also triggers handleConnectionEnd.
func (n *Node) disconnect(m *Member) {
	n.system.EventStream.Publish(&remote.EndpointTerminatedEvent{Address: m.Address()})
}

// ID returns the id of this node in the cluster. It changes with each start, and when the node must rejoin.
func (n *Node) ID() string { return n.topology.Load().view.self }

// IsClustered reports whether other nodes can join this one.
func (n *Node) IsClustered() bool { return n.membership != nil }

// System returns the actor system. It stays the same when the node rejoins.
func (n *Node) System() *actor.ActorSystem { return n.system }

// View returns the present members.
func (n *Node) View() View { return *n.topology.Load().view }

// Locate returns the id of the node that runs the virtual actor, and whether that is this node. The id is empty if no
// member accepts actors of the kind.
func (n *Node) Locate(kind, id string) (nodeID string, isSelf bool) {
	member := n.topology.Load().view.nodeFor(actorKey{kind, id})
	if member == nil {
		return "", false
	}
	return member.ID, member.isSelf
}

// FormerNode returns the node from which the virtual actor has moved to this node. That node may have failed since.
// The result is nil if the actor has not moved within the last 15 seconds.
func (n *Node) FormerNode(kind, id string) *Member {
	return n.topology.Load().lastOtherNode(actorKey{kind, id})
}

// HandOver moves all virtual actors to other nodes. The node remains a member without virtual actors, and can still ask
// those of other nodes. HandOver returns when all activations have saved their state and stopped, or when ctx ends:
// then it kills the remaining ones and returns an error.
func (n *Node) HandOver(ctx context.Context) error {
	if n.membership != nil {
		n.membership.setDraining()
	}
	return n.activations.drain(ctx)
}

// Drain hands all virtual actors over and leaves the cluster. Named actors run until Stop and can still send messages,
// but the view no longer changes.
func (n *Node) Drain(ctx context.Context) error {
	n.drainOnce.Do(func() {
		n.drainErr = n.HandOver(ctx)
		if n.membership != nil {
			n.Flush() // wait until other nodes have received the activations' last messages
			n.drainErr = errors.Join(n.drainErr, n.membership.shutdown(true /* announce that this node leaves */))
		}
	})
	return n.drainErr
}

// Stop drains the node, stops the named actors and closes the connections. The Node cannot be used afterwards.
func (n *Node) Stop(ctx context.Context) error {
	err := n.Drain(ctx)
	n.stopOnce.Do(func() {
		n.stopNamed(ctx)
		n.close()
	})
	return err
}

func (n *Node) close() {
	n.cancel()
	if n.remote != nil {
		n.topology.Load().view.flushOutboxes()
		for m := range n.topology.Load().view.others() { // remote.Shutdown does not close connections to other nodes
			n.disconnect(m)
		}
		n.remote.Shutdown(false /* at once, because the actors have stopped */)
	}
	n.system.Shutdown()
}
