package cluster

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// Release is a message that asks an activation to save its state and to stop itself with ctx.Stop(ctx.Self()).
type Release struct {
	// Idle means that the activation had no message for Kind.IdleAfter. It may ignore the Release and continue.
	//
	// Without Idle, the node kills the activation after two seconds. Until then, the activation may answer the asks that
	// it has received. Unanswered asks go to the next node.
	Idle bool
}

// Reload makes this node load everything again, after an import has written to the database directly. It releases all
// activations, so that the next messages start new ones. Then it calls the OnLoss functions, which make clients reconnect.
func (n *Node) Reload(ctx context.Context) error {
	if err := n.activations.releaseAll(ctx); err != nil {
		return fmt.Errorf("wait until all actors have saved their state: %w", err)
	}
	n.callOnLoss()
	return nil
}

// release asks an activation to save its state and to stop, and kills it after releaseTimeout.
func (h *hostedActor) release() {
	h.mu.Lock()
	state, pid := h.state, h.pid
	if state == stateRunning {
		h.state = stateReleasing
		h.releaseTimer = time.AfterFunc(releaseTimeout, h.kill)
	}
	h.mu.Unlock()
	switch state {
	case stateStarting: // the activation has no state to save
		h.kill()
	case stateRunning:
		h.node.system.Root.Send(pid, &Release{})
	default: // it is stopping already, or has stopped
	}
}

// kill stops an activation that did not stop in time or must not save its state. It cannot interrupt the message that
// the activation is handling. Storage must refuse what this activation still writes.
func (h *hostedActor) kill() {
	h.mu.Lock()
	isLate := h.state == stateReleasing
	h.mu.Unlock()
	if isLate {
		h.node.log.Warn("an actor did not stop in time and was killed; its last changes may not be stored", "actor", h.name())
	}
	tryAgain := askResult{status: statusNotHere}
	if pid := h.removeAndAnswerAsks(tryAgain); pid != nil { // an actor that is still starting is stopped by h.spawn instead
		h.node.system.Root.Stop(pid)
	}
}

// maxIdleReleases limits how many activations are asked to stop at once, as each may write its state to the database.
const maxIdleReleases = 500

// startIdleReleases regularly asks idle activations to stop. protoactor-go has a receive timeout for this, but it needs
// memory for each actor, and a message that arrives while it expires can get lost.
func (a *activations) startIdleReleases() {
	for _, k := range a.node.kinds {
		if k.IdleAfter > 0 {
			interval := min(k.IdleAfter/4, 10*time.Second) // an idle actor is released up to this much too late
			go every(a.node.ctx, interval, func() { a.releaseIdle(k) })
		}
	}
}

func (a *activations) releaseIdle(kind *hostedKind) {
	now := time.Now()
	idle := a.matching(func(h *hostedActor) bool { return h.kind == kind && h.isIdle(now) })
	for _, h := range idle[:min(len(idle), maxIdleReleases)] {
		// enqueue sets lastUsed, so an actor that refuses to stop is asked again after IdleAfter.
		h.enqueue(&Release{Idle: true})
	}
}

func (h *hostedActor) isIdle(now time.Time) bool {
	if now.UnixNano()-h.lastUsed.Load() < int64(h.kind.IdleAfter) {
		return false
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.state == stateRunning && len(h.unanswered) == 0
}

// An actor moves in three steps, so that other actors receive the messages of the old activation before those of the
// new one:
//
//  1. The new node sends a release signal to the previous nodes and holds back messages to the actor.
//  2. The previous node stops its activation, waits until all other nodes have received what the activation sent
//     (Flush), and answers.
//  3. The new node starts the actor.
//
// Each step has a timeout, after which the actor starts anyway. Then it may run on two nodes for a moment.

// releaseAtPreviousNodes asks the members to stop the actor and waits for that, for at most previousNodeTimeout.
func (n *Node) releaseAtPreviousNodes(key actorKey, previous []*Member) {
	ctx, cancel := context.WithTimeout(n.ctx, previousNodeTimeout)
	defer cancel()
	var wg sync.WaitGroup
	for _, m := range previous {
		wg.Go(func() {
			result := n.requestSignal(ctx, m, &wirepb.Envelope{Type: signalRelease, Kind: key.kind, Id: key.id})
			timedOut := result.status != statusDone && ctx.Err() != nil // after any other failure, the member has probably left
			if timedOut && n.ctx.Err() == nil {
				n.log.Warn("the previous node did not confirm in time that it stopped an actor, "+
					"which may now run on both nodes for a moment", "actor", key.String(), "node", m.ID)
			}
		})
	}
	wg.Wait()
}

// Flush returns when every other node has received what this node has sent so far, or when Node.compareTimeout has
// passed because a node does not answer.
func (n *Node) Flush() {
	if len(n.topology.Load().view.Members) < 2 {
		return
	}
	r := &n.flushRounds
	r.mu.Lock()
	if r.next == nil {
		r.next = sync.OnceFunc(n.runFlushRound)
	}
	awaitNextRound := r.next
	r.mu.Unlock()
	awaitNextRound() // the first caller runs the round, and the others wait for its end
}

// flushRounds lets calls of Flush share their requests to other nodes: a thousand actors that move together need a few
// requests. In each round, the node sends a signal to every other node, and waits for the confirmations.
// A call during a round waits for the next round, because the current one may have begun before the caller's last message.
type flushRounds struct {
	running sync.Mutex // held during a round

	mu   sync.Mutex // guards next
	next func()     // runs the next round once, however often it is called; nil if nobody waits for that round
}

func (n *Node) runFlushRound() {
	r := &n.flushRounds
	r.running.Lock()
	defer r.running.Unlock()
	r.mu.Lock()
	r.next = nil // later callers need another round
	r.mu.Unlock()
	// compareCounts sends each member a signal and waits for the confirmation. The signal uses the same connection as all
	// earlier messages, so its confirmation shows that they have arrived.
	n.compareCounts(func(*Member) bool { return true }) // selects every member
}
