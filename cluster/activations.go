package cluster

import (
	"context"
	"fmt"
	"runtime/debug"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// actorKey identifies a virtual actor. In a message to another node, a key without a kind addresses a named actor, and
// one without an id addresses all activations of the kind.
type actorKey struct{ kind, id string }

func (k actorKey) String() string { return k.kind + "/" + k.id }

// hostedKind is a Kind with its state on this node.
type hostedKind struct {
	Kind
	active    atomic.Int64                  // number of activations
	lastProps atomic.Pointer[extendedProps] // the Props of the latest activation, which later ones share to save memory
}

const activationsShards = 64

// activations are the virtual actors that run on this node. They are distributed over shards by id, so that messages to
// different actors seldom wait for the same lock.
type activations struct {
	node    *Node
	closed  atomic.Bool   // no new activations: the node is draining or rejoining
	spawned atomic.Uint64 // number of activations since the start
	shards  [activationsShards]activationsShard
}

type activationsShard struct {
	mu     sync.Mutex
	actors map[actorKey]*hostedActor
	// handedOver marks the actors that another node has taken over. This node must not start them again, even if its view
	// still names it as their node. An entry lasts for handedOverTTL or until the topology changes.
	handedOver map[actorKey]bool
}

func newActivations(n *Node) *activations {
	a := &activations{node: n}
	for i := range a.shards {
		a.shards[i].actors = map[actorKey]*hostedActor{}
		a.shards[i].handedOver = map[actorKey]bool{}
	}
	return a
}

func (a *activations) shard(k actorKey) *activationsShard {
	return &a.shards[xxhash.Sum64String(k.id)%activationsShards]
}

// deliver passes a message to an actor, which it starts if necessary. It checks that this node runs the actor, because
// the sender's view may be outdated. A message that needs an answer is a *receivedAsk.
func (a *activations) deliver(key actorKey, message any) status {
	kind := a.node.kinds[key.kind]
	if kind == nil {
		return statusUnknownKind
	}
	for {
		topo := a.node.topology.Load()
		if !topo.owns(key) || !a.node.IsServing() {
			return statusNotHere
		}
		if a.runsNowhere(key, topo) && a.answerInPlace(key, kind, message) {
			return statusDone
		}
		h, created := a.findOrCreate(key, kind)
		if h == nil { // another node must start it
			return statusNotHere
		}
		result := h.enqueue(message)
		if created {
			a.start(h, topo) // after enqueue, so that the message is answered if the start fails
		}
		if result != statusLost {
			return result
		}
		a.remove(h) // h has stopped, so the next attempt must create a new activation
	}
}

// runsNowhere reports whether an actor of this node has no activation, here or on a node that had it a moment ago.
func (a *activations) runsNowhere(key actorKey, topo *topology) bool {
	shard := a.shard(key)
	shard.mu.Lock()
	isKnown := shard.actors[key] != nil || shard.handedOver[key]
	shard.mu.Unlock()
	return !isKnown && !a.closed.Load() && topo.lastOtherNode(key) == nil && len(topo.previousNodes(key)) == 0
}

// answerInPlace handles a protocol.ForRunningActor that needs no start, and reports whether the message was one.
func (a *activations) answerInPlace(key actorKey, kind *hostedKind, message any) bool {
	ask, isAsk := message.(*receivedAsk)
	if isAsk {
		message = ask.message
	}
	if encoded, isEncoded := message.(*wirepb.Envelope); isEncoded {
		message, _ = decode(encoded) // the actor reports an error
	}
	if m, ok := message.(protocol.ForRunningActor); !ok || !m.NeedsNoStart() {
		return false
	}
	if isAsk {
		ask.actor = &hostedActor{node: a.node, kind: kind, id: key.id, state: stateStopped}
		ask.reply(&protocol.Done{}, nil)
	}
	return true
}

// findOrCreate returns the activation of an actor. If there is none, it creates one, which the caller must start, or
// returns nil if this node must not create one now.
func (a *activations) findOrCreate(key actorKey, kind *hostedKind) (h *hostedActor, created bool) {
	shard := a.shard(key)
	shard.mu.Lock()
	defer shard.mu.Unlock()
	if h = shard.actors[key]; h != nil {
		return h, false
	}
	if a.closed.Load() || shard.handedOver[key] {
		return nil, false
	}
	h = &hostedActor{node: a.node, kind: kind, id: key.id}
	h.running.Add(1) // a WaitGroup; done when the activation has stopped
	shard.actors[key] = h
	kind.active.Add(1)
	return h, true
}

// start spawns a new activation. If previous nodes must stop the actor first, start waits for them in the background.
// checkedTopo is the topology in which the caller found that this node runs the actor.
func (a *activations) start(h *hostedActor, checkedTopo *topology) {
	key := h.key()
	if current := a.node.topology.Load(); current != checkedTopo && !current.owns(key) {
		h.release() // the topology may have changed before h existed; then nothing else releases h
		return
	}
	previous := checkedTopo.previousNodes(key)
	if len(previous) == 0 {
		a.spawn(h)
		return
	}
	go func() {
		a.node.releaseAtPreviousNodes(key, previous)
		a.spawn(h)
	}()
}

// spawn creates the actor. If that fails or Kind.Props panics, it answers all asks to the actor with an error.
func (a *activations) spawn(h *hostedActor) {
	var err error
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("panic: %v\n%s", r, debug.Stack())
		}
		if err != nil {
			a.node.log.Error("cannot start an actor; requests to it fail", "actor", h.name(), "error", err)
			h.removeAndAnswerAsks(askResult{err: protocol.ErrInternal})
		}
	}()
	// A killed activation of this actor may still run, so the new one needs a process name of its own.
	processName := h.name() + "$" + strconv.FormatUint(a.spawned.Add(1), 36)
	err = h.spawn(h.kind.Props(h.id), processName)
}

// remove deletes a stopped activation, unless a new one has replaced it.
func (a *activations) remove(h *hostedActor) {
	shard := a.shard(h.key())
	shard.mu.Lock()
	defer shard.mu.Unlock()
	if shard.actors[h.key()] == h {
		delete(shard.actors, h.key())
		h.kind.active.Add(-1)
	}
}

func (a *activations) matching(match func(*hostedActor) bool) []*hostedActor {
	var list []*hostedActor
	for i := range a.shards {
		s := &a.shards[i]
		s.mu.Lock()
		for _, h := range s.actors {
			if match(h) {
				list = append(list, h)
			}
		}
		s.mu.Unlock()
	}
	return list
}

func matchAll(*hostedActor) bool { return true }

func (a *activations) sendToAll(kind string, msg any) {
	for _, h := range a.matching(func(h *hostedActor) bool { return h.kind.Name == kind }) {
		h.enqueue(msg) // an activation that is stopping refuses the message and does not need it
	}
}

// releaseNotOwned runs when the topology changes. It releases the actors that this node no longer runs.
func (a *activations) releaseNotOwned(topo *topology) {
	for i := range a.shards {
		s := &a.shards[i]
		s.mu.Lock()
		clear(s.handedOver) // topo has the new nodes
		s.mu.Unlock()
	}
	for _, h := range a.matching(func(h *hostedActor) bool { return !topo.owns(h.key()) }) {
		h.release()
	}
}

// handOver releases an actor because another node runs it now. It returns the released activation, or nil if the actor
// was not running here. The actor cannot start here again until handedOverTTL has passed or the topology changes.
func (a *activations) handOver(key actorKey) *hostedActor {
	shard := a.shard(key)
	shard.mu.Lock()
	shard.handedOver[key] = true
	h := shard.actors[key]
	shard.mu.Unlock()
	time.AfterFunc(handedOverTTL, func() {
		shard.mu.Lock()
		defer shard.mu.Unlock()
		delete(shard.handedOver, key)
	})
	if h != nil {
		h.release()
	}
	return h
}

// releaseAll releases all activations and waits until they have stopped. It returns an error if ctx ends before that.
func (a *activations) releaseAll(ctx context.Context) error {
	all := a.matching(matchAll)
	for _, h := range all {
		h.release()
	}
	return awaitStopped(ctx, all)
}

// drain releases all activations and prevents new ones. If ctx ends first, it kills the rest and returns an error.
func (a *activations) drain(ctx context.Context) error {
	a.closed.Store(true)
	if err := a.releaseAll(ctx); err != nil {
		a.killAll()
		return fmt.Errorf("cluster: the shutdown time was too short for all actors to save their state: %w", err)
	}
	return nil
}

// killAll stops every activation without letting it save its state.
func (a *activations) killAll() {
	for _, h := range a.matching(matchAll) {
		h.kill()
	}
}
