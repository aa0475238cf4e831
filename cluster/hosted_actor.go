package cluster

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"
	"github.com/asynkron/protoactor-go/ctxext"
)

// actorState changes in the order of the constants.
type actorState uint8

const (
	stateStarting  actorState = iota // messages go to the backlog, for example while the actor still runs elsewhere
	stateRunning                     // messages go to the mailbox
	stateReleasing                   // must save its state and stop; messages are refused
	stateStopped                     // messages are refused
)

// hostedActor is this package's record of one actor on this node: an activation of a virtual actor, or a named actor.
// It has the unanswered asks of the actor, so that they can be answered when the actor stops.
type hostedActor struct {
	node *Node
	kind *hostedKind // nil for a named actor
	id   string      // the id of a virtual actor, or the name of a named actor

	running sync.WaitGroup // Wait returns once the actor has stopped and this node has forgotten it

	mu           sync.Mutex
	state        actorState
	pid          *actor.PID
	backlog      []any          // messages, while stateStarting
	unanswered   []*receivedAsk // unordered; each ask knows its index here. A map would take more memory.
	releaseTimer *time.Timer    // calls hostedActor.kill after releaseTimeout; nil before release

	lastUsed atomic.Int64 // unix nanoseconds of the last message

	// Used only on the actor's goroutine:
	startHandled bool         // the actor has handled actor.Started
	currentAsk   *receivedAsk // that the actor is handling, or nil
}

func (h *hostedActor) name() string {
	if h.kind == nil {
		return h.id
	}
	return h.key().String()
}

// key returns the key of a virtual actor. Do not call it for a named actor, which has no kind.
func (h *hostedActor) key() actorKey { return actorKey{h.kind.Name, h.id} }

// awaitStopped returns when all actors have stopped and this node has forgotten them, so that new activations can start.
// It returns an error if ctx ends before that.
func awaitStopped(ctx context.Context, actors []*hostedActor) error {
	stopped := make(chan struct{})
	go func() {
		for _, h := range actors {
			h.running.Wait()
		}
		close(stopped)
	}()
	select {
	case <-stopped:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// enqueue puts a message into the mailbox, or into the backlog until the actor has started. An ask is a *receivedAsk.
// The result is statusDone if the message was accepted. Any other status says why it was refused.
func (h *hostedActor) enqueue(message any) status {
	ask, isAsk := message.(*receivedAsk)
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case h.state == stateStopped:
		return statusLost // the caller may start a new activation
	case h.state == stateReleasing:
		return statusNotHere // the next node must get it
	case isAsk && len(h.unanswered) >= maxUnansweredAsks:
		return statusFull
	case !isAsk && len(h.backlog) >= maxBacklog: // asks have the limit above
		return statusFull
	}
	if isAsk {
		ask.actor, ask.index = h, len(h.unanswered)
		h.unanswered = append(h.unanswered, ask)
		if h.node.counters.received.Add(1)%16 == 0 { // measure the mailbox wait of every 16th ask
			ask.queuedAt = time.Now()
		}
	}
	if h.kind != nil && h.kind.IdleAfter > 0 { // otherwise nothing reads lastUsed
		h.lastUsed.Store(time.Now().UnixNano())
	}
	if h.state == stateStarting {
		h.backlog = append(h.backlog, message)
	} else {
		h.putInMailbox(message)
	}
	return statusDone
}

// putInMailbox gives each message its own envelope, because receiveMiddleware, which gets it next, overwrites its Message.
func (h *hostedActor) putInMailbox(message any) {
	h.node.system.Root.Send(h.pid, &actor.MessageEnvelope{Message: message})
}

// spawn starts the actor under processName, its name in protoactor-go, and sends it the backlog.
func (h *hostedActor) spawn(props *actor.Props, processName string) error {
	h.mu.Lock()
	stillStarting := h.state == stateStarting
	h.mu.Unlock()
	if !stillStarting { // the actor was released before it could start
		return nil
	}
	h.node.spawning.Store(processName, h) // the new actor looks h up by its process name and stores it in its context
	defer h.node.spawning.Delete(processName)
	pid, err := h.node.system.Root.SpawnNamed(h.cachedExtendedProps(props), processName) // props plus this package's hooks
	if err != nil {
		return fmt.Errorf("spawn %s: %w", processName, err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.pid = pid
	if h.state == stateStopped { // the actor was killed during its start, or it panicked in actor.Started
		h.node.system.Root.Stop(pid)
		return nil
	}
	h.state = stateRunning
	for _, message := range h.backlog {
		h.putInMailbox(message)
	}
	h.backlog = nil
	return nil
}

// removeAndAnswerAsks marks the actor as stopped, removes it from the actors of this node and answers the remaining
// asks with result. It returns the mailbox if there is one. Only the first call has an effect.
func (h *hostedActor) removeAndAnswerAsks(result askResult) (mailbox *actor.PID) {
	h.mu.Lock()
	if h.state == stateStopped {
		h.mu.Unlock()
		return nil
	}
	h.state = stateStopped
	mailbox, unanswered := h.pid, h.unanswered
	h.unanswered, h.backlog = nil, nil
	if h.releaseTimer != nil {
		h.releaseTimer.Stop()
	}
	h.mu.Unlock()
	h.node.removeActor(h)
	h.running.Done()
	for _, ask := range unanswered {
		ask.answer(result)
	}
	return mailbox
}

func (h *hostedActor) removeAnswered(ask *receivedAsk) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.unanswered) == 0 { // the actor has stopped, and removeAndAnswerAsks has taken the list
		return
	}
	last := len(h.unanswered) - 1
	h.unanswered[ask.index] = h.unanswered[last] // move the last ask into the gap
	h.unanswered[ask.index].index = ask.index
	h.unanswered[last] = nil
	h.unanswered = h.unanswered[:last]
}

var hostedActorExtension = ctxext.NextContextExtensionID()

// ExtensionID implements ctxext.ContextExtension, so that an actor's context can have its hostedActor.
func (h *hostedActor) ExtensionID() ctxext.ContextExtensionID { return hostedActorExtension }

// Identity returns the id of the virtual actor, or the name of the named actor, that handles the current message. It is
// empty in the function that creates the actor (its producer), and for actors that were started without this package.
func Identity(ctx actor.Context) string {
	if h := hostedActorOf(ctx); h != nil {
		return h.id
	}
	return ""
}

// hostedActorOf returns the hostedActor in the actor's context, or nil if this package did not start the actor.
func hostedActorOf(ctx actor.Context) (h *hostedActor) {
	defer func() { _ = recover() }() // for such an actor, ctx.Get may panic with an index out of range; h then stays nil
	h, _ = ctx.Get(hostedActorExtension).(*hostedActor)
	return h
}
