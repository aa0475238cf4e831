package cluster

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// Ask sends msg to the virtual actor and returns its reply. It waits until the deadline of ctx, or for five seconds if
// ctx has none.
//
// Ask sends msg again if the owner leaves the cluster, or if msg or the reply may have been lost. So msg must be
// idempotent or carry an id by which the actor recognizes it.
//
// The error is a *protocol.Error: the actor's own; protocol.ErrDeadline if no reply came in time although the actor may
// have handled msg; or protocol.ErrUnavailable if no node accepted msg or this node stops.
func (n *Node) Ask(ctx context.Context, kind, id string, msg any) (any, error) {
	outgoing := outgoingMessage{value: msg}
	return n.askUntilAnswered(ctx, func(ctx context.Context) askResult {
		return n.askOwner(ctx, actorKey{kind, id}, &outgoing)
	})
}

// AskNode sends msg to a named actor of one node and returns its reply, like Ask. It returns protocol.ErrUnavailable at
// once if the node is not a member.
func (n *Node) AskNode(ctx context.Context, nodeID, name string, msg any) (any, error) {
	outgoing := outgoingMessage{value: msg}
	return n.askUntilAnswered(ctx, func(ctx context.Context) askResult {
		m := n.topology.Load().view.find(nodeID)
		if m == nil {
			return askResult{status: statusDone, err: protocol.ErrUnavailable}
		}
		return n.askMember(ctx, m, actorKey{id: name}, &outgoing) // a named actor has no kind
	})
}

// NodeAnswer is the result of AskNode for one member.
type NodeAnswer struct {
	Node  Member
	Reply any
	Err   error
}

// AskAllNodes calls AskNode for all members in parallel, this node included. The results are sorted by member id.
func (n *Node) AskAllNodes(ctx context.Context, name string, msg any) []NodeAnswer {
	members := n.View().Members
	answers := make([]NodeAnswer, len(members))
	var asks sync.WaitGroup
	for i, m := range members {
		asks.Go(func() {
			reply, err := n.AskNode(ctx, m.ID, name, msg)
			answers[i] = NodeAnswer{m, reply, err}
		})
	}
	asks.Wait()
	return answers
}

// ReplyAs converts the result of Ask or AskNode to the type of the expected reply.
func ReplyAs[T any](reply any, err error) (*T, error) {
	if err != nil {
		return nil, err
	}
	typed, ok := reply.(*T)
	if !ok {
		return nil, fmt.Errorf("unexpected reply %T", reply)
	}
	return typed, nil
}

type deliveredKey struct{}

// WithDelivered returns a context with which Ask calls f as soon as the message is in the actor's mailbox or in the
// queue to its node. If the caller then sends another message to the actor, that message arrives second, unless the
// actor moves in between.
//
// f runs on the goroutine of Ask and must not block. Ask calls it again for each retry that is delivered.
func WithDelivered(ctx context.Context, f func()) context.Context {
	return context.WithValue(ctx, deliveredKey{}, f)
}

// askUntilAnswered calls try until the ask is answered, the deadline has passed, or another try cannot succeed.
func (n *Node) askUntilAnswered(ctx context.Context, try func(context.Context) askResult) (any, error) {
	if _, ok := ctx.Deadline(); !ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, defaultAskTimeout)
		defer cancel()
	}
	n.counters.asks.Add(1)
	errIfUnanswered := protocol.ErrUnavailable // as long as no try can have reached the actor
	for {
		result := try(ctx)
		switch result.status {
		case statusDone: // a reply, or an error that another try cannot change
			if result.encodedReply != nil {
				return n.decodeReply(result.encodedReply)
			}
			return result.reply, result.err
		case statusFull: // the actor or its node is overloaded, and retries would make that worse
			return nil, errIfUnanswered
		case statusUnknownKind:
			return nil, protocol.ErrInternal
		case statusLost: // the actor stopped, or its node did not respond; try again
			errIfUnanswered = protocol.ErrDeadline // because the actor may have handled the message
		case statusNotHere: // the actor is not on the node that was asked; try again
		}
		n.counters.retries.Add(1)
		select {
		case <-time.After(30*time.Millisecond + rand.N(70*time.Millisecond)): // random, as many asks may fail together
		case <-n.ctx.Done(): // this node stops
			return nil, errIfUnanswered
		case <-ctx.Done():
			return nil, errIfUnanswered
		}
	}
}

// askOwner asks the present owner of a virtual actor once.
func (n *Node) askOwner(ctx context.Context, key actorKey, outgoing *outgoingMessage) askResult {
	view := n.topology.Load().view
	owner := view.owner(key)
	hasKind := func(m Member) bool { return slices.Contains(m.kinds, key.kind) }
	switch {
	case owner == nil && !slices.ContainsFunc(view.Members, hasKind):
		n.log.Error("no node has this kind of actor; check Config.Kinds", "kind", key.kind)
		return askResult{status: statusUnknownKind}
	case owner == nil: // every node with this kind is draining
		return askResult{status: statusNotHere}
	}
	return n.askMember(ctx, owner, key, outgoing)
}

// askMember asks an actor of a member once.
func (n *Node) askMember(ctx context.Context, m *Member, key actorKey, outgoing *outgoingMessage) askResult {
	if m.isSelf {
		pending := newPendingAsk()
		delivery := n.deliver(key, &receivedAsk{message: outgoing.value, localAsker: pending})
		if delivery != statusDone { // the ask has not reached the actor's mailbox
			return askResult{status: delivery}
		}
		return n.awaitAnswer(ctx, pending, nil) // no resend: a local ask gets a result even if the actor stops
	}
	env, err := outgoing.envelopeFor(n, key, m)
	if err != nil {
		return askResult{status: statusDone, err: err}
	}
	pending := n.pendingAsks.add(m)
	defer n.pendingAsks.remove(pending)
	send := func() error {
		return n.enqueue(m.endpoint, env, n.answerAddress(pending.request) /* reply to */, false /* not urgent */)
	}
	if err := send(); err != nil {
		return askResult{status: statusDone, err: err}
	}
	return n.awaitAnswer(ctx, pending, send)
}

// awaitAnswer waits for the answer to an ask that was delivered. Unless resend is nil, it calls resend at growing
// intervals, because the connection may have lost the ask or the answer. The receiving node filters out duplicates.
func (n *Node) awaitAnswer(ctx context.Context, pending *pendingAsk, resend func() error) askResult {
	if delivered, ok := ctx.Value(deliveredKey{}).(func()); ok {
		delivered()
	}
	delay := n.resendDelay
	var resendDue <-chan time.Time // stays nil without resend, so select never chooses it
	for {
		if resend != nil {
			resendDue = time.After(delay)
		}
		select {
		case result := <-pending.result:
			return result
		case <-resendDue:
			n.counters.retries.Add(1)
			_ = resend() // if the queue is full, the next repetition may succeed
			delay = min(2*delay, 8*n.resendDelay)
		case <-ctx.Done():
			return askResult{status: statusDone, err: protocol.ErrDeadline}
		case <-n.ctx.Done():
			return askResult{status: statusDone, err: protocol.ErrUnavailable}
		}
	}
}

// decodeReply returns the reply or the error of an actor on another node.
func (n *Node) decodeReply(env *wirepb.Envelope) (any, error) {
	if env.Type == signalError {
		e := &protocol.Error{}
		if err := decoder.Unmarshal(env.Body, e); err != nil {
			n.log.Error("cannot decode an error from another node; the request fails", "error", err)
			return nil, protocol.ErrInternal
		}
		return nil, e
	}
	v, err := decode(env)
	if err != nil {
		n.log.Error("cannot decode a reply from another node; the request fails", "type", env.Type, "error", err)
		return nil, protocol.ErrInternal
	}
	return v, nil
}

// pendingAsk is an ask or a signal of this node that waits for an answer.
type pendingAsk struct {
	result chan askResult // capacity 1

	// pendingAsks.add sets these if another node must answer:
	request uint32 // id that the answer refers to
	address string // of the other node
}

func newPendingAsk() *pendingAsk { return &pendingAsk{result: make(chan askResult, 1)} }

// answer ends the wait. Only the first call has an effect.
func (p *pendingAsk) answer(result askResult) {
	select {
	case p.result <- result:
	default: // there is an answer, which the waiting goroutine has not taken yet
	}
}

// pendingAsks are the asks of this node that wait for other nodes.
type pendingAsks struct {
	mu          sync.Mutex
	lastRequest uint32
	byRequest   map[uint32]*pendingAsk
}

// newPendingAsks starts at a random request id. After a restart of this node, other nodes may still remember the ids
// that its previous process used, and would drop new asks with the same ids as duplicates.
func newPendingAsks() *pendingAsks {
	return &pendingAsks{lastRequest: rand.Uint32(), byRequest: map[uint32]*pendingAsk{}}
}

func (a *pendingAsks) add(m *Member) *pendingAsk {
	p := newPendingAsk()
	a.mu.Lock()
	defer a.mu.Unlock()
	a.lastRequest = max(1, a.lastRequest+1) // skips 0 on overflow, because 0 means "no request"
	p.request, p.address = a.lastRequest, m.endpoint.Address
	a.byRequest[p.request] = p
	return p
}

func (a *pendingAsks) remove(p *pendingAsk) {
	a.mu.Lock()
	defer a.mu.Unlock()
	delete(a.byRequest, p.request)
}

func (a *pendingAsks) find(request uint32) *pendingAsk {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.byRequest[request]
}

// failAddress ends the asks to the node at an address, because the connection to it has ended. Ask then tries again.
func (a *pendingAsks) failAddress(address string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, p := range a.byRequest {
		if p.address == address {
			p.answer(askResult{status: statusLost})
		}
	}
}
