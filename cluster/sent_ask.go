package cluster

import (
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// sentAsk is a message of this node that waits for an answer. It has no goroutine: try sends it, and onTryDone ends it
// or plans the next try.
type sentAsk struct {
	node    *Node
	key     actorKey
	nodeID  string // where a named actor runs; empty for a virtual actor
	message outgoingMessage
	onEnd   func(askResult) // called once
	timeout *time.Timer     // calls expire; may be nil

	ended          atomic.Bool
	mayHaveArrived atomic.Int32   // number of tries that the actor may have handled
	isSentOrEnded  atomic.Bool    // a try has reached the mailbox or the queue to the other node, or the ask has ended
	untilSent      sync.WaitGroup // Wait returns when isSentOrEnded is set
}

func (n *Node) newAsk(key actorKey, nodeID string, msg any) *sentAsk {
	n.counters.asks.Add(1)
	a := &sentAsk{node: n, key: key, nodeID: nodeID, message: outgoingMessage{value: msg}}
	a.untilSent.Add(1)
	return a
}

func (a *sentAsk) markSentOrEnded() {
	if wasSet := a.isSentOrEnded.Swap(true); !wasSet {
		a.untilSent.Done()
	}
}

// try sends the message to the node on which the actor should run now.
func (a *sentAsk) try() {
	a.mayHaveArrived.Add(1) // before the check, so that expire cannot report that no node accepted a message that is then sent
	if a.ended.Load() {
		return
	}
	receiver, failure := a.findReceiver()
	switch {
	case receiver == nil:
		a.onTryDone(failure)
	case !receiver.isSelf:
		a.sendToOtherNode(receiver)
	default: // an accepted ask gets a result even if the actor stops
		if status := a.node.deliver(a.key, &receivedAsk{message: a.message.value, localAsker: a}); status != statusDone {
			a.onTryDone(askResult{status: status})
			return
		}
		a.markSentOrEnded()
	}
}

// findReceiver returns the member that has the actor. If there is none, the try ends with resultIfNil.
func (a *sentAsk) findReceiver() (receiver *Member, resultIfNil askResult) {
	view := a.node.topology.Load().view
	if isNamed := a.key.kind == ""; isNamed {
		return view.find(a.nodeID), askResult{err: protocol.ErrUnavailable}
	}
	if !a.node.IsServing() {
		if a.node.OutReason() != "" {
			return nil, askResult{err: protocol.ErrUnavailable}
		}
		return nil, askResult{status: statusNotHere} // until the lease is renewed
	}
	member := view.nodeFor(a.key)
	if member == nil && !slices.ContainsFunc(view.Members, func(m Member) bool { return slices.Contains(m.kinds, a.key.kind) }) {
		a.node.log.Error("no node has this kind of actor; check Config.Kinds", "kind", a.key.kind)
		return nil, askResult{status: statusUnknownKind}
	}
	return member, askResult{status: statusNotHere} // member is nil while every node with this kind is draining
}

// sendToOtherNode sends the message, and repeats it at growing intervals until the node answers, because the connection
// may have lost the ask or the answer. The other node filters out duplicates.
func (a *sentAsk) sendToOtherNode(m *Member) {
	n := a.node
	env, err := a.message.envelopeFor(n, a.key, m)
	if err != nil {
		a.end(askResult{err: err})
		return
	}
	request := n.pendingAsks.add(m, a.onTryDone)
	send := func() error { return n.enqueue(m.endpoint, env, n.answerAddress(request), a.message.handling()) }
	if err := send(); err != nil {
		n.pendingAsks.answer(request, askResult{err: err})
		return
	}
	a.markSentOrEnded()
	a.resendAfter(n.resendDelay.get(), request, send)
}

func (a *sentAsk) resendAfter(delay time.Duration, request uint32, send func() error) {
	n := a.node
	n.pendingAsks.ifUnansweredAfter(delay, request, func() {
		if a.ended.Load() || n.ctx.Err() != nil { // the ask has expired, or this node stops
			n.pendingAsks.answer(request, askResult{status: statusLost})
			return
		}
		n.counters.retries.Add(1)
		_ = send() // if the queue is full, the next repetition may succeed
		a.resendAfter(min(2*delay, 8*n.resendDelay.get()), request, send)
	})
}

// onTryDone ends the ask, or tries again if the actor has moved or stopped.
func (a *sentAsk) onTryDone(result askResult) {
	if result.status == statusNotHere || result.status == statusFull { // the message was refused
		a.mayHaveArrived.Add(-1)
	}
	switch {
	case result.status == statusDone: // a reply, or an error that another try cannot change
		a.end(result)
	case result.status == statusUnknownKind:
		a.end(askResult{err: protocol.ErrInternal})
	case result.status == statusFull, a.node.ctx.Err() != nil: // retries would make an overload worse; or this node stops
		a.end(a.resultWithoutAnswer())
	case !a.ended.Load():
		a.node.counters.retries.Add(1)
		time.AfterFunc(30*time.Millisecond+rand.N(70*time.Millisecond), a.try) // random, as many asks may fail together
	}
}

func (a *sentAsk) end(result askResult) {
	if a.timeout != nil {
		a.timeout.Stop()
	}
	if hadEnded := a.ended.Swap(true); !hadEnded {
		a.onEnd(result)
	}
}

// expire ends an ask whose time is up.
func (a *sentAsk) expire() {
	if hadEnded := a.ended.Swap(true); !hadEnded {
		a.onEnd(a.resultWithoutAnswer())
	}
}

func (a *sentAsk) resultWithoutAnswer() askResult {
	if nodeRuns := a.node.ctx.Err() == nil; nodeRuns && a.mayHaveArrived.Load() > 0 {
		return askResult{err: protocol.ErrDeadline}
	}
	return askResult{err: protocol.ErrUnavailable}
}

// pendingAsks are the asks and signals of this node that wait for other nodes.
type pendingAsks struct {
	mu          sync.Mutex
	lastRequest uint32
	byRequest   map[uint32]*pendingAsk
}

type pendingAsk struct {
	address  string // of the other node
	onAnswer func(askResult)
	timer    *time.Timer // see ifUnansweredAfter; may be nil
}

// newPendingAsks starts at a random request id. After a restart of this node, other nodes may still remember the ids
// that its previous process used, and would drop new asks with the same ids as duplicates.
func newPendingAsks() *pendingAsks {
	return &pendingAsks{lastRequest: rand.Uint32(), byRequest: map[uint32]*pendingAsk{}}
}

// add returns the id of a new request to m. The answer will refer to this id.
func (a *pendingAsks) add(m *Member, onAnswer func(askResult)) (request uint32) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.lastRequest = max(1, a.lastRequest+1) // skips 0 on overflow, because 0 means "no request"
	a.byRequest[a.lastRequest] = &pendingAsk{address: m.endpoint.Address, onAnswer: onAnswer}
	return a.lastRequest
}

// ifUnansweredAfter calls f after a delay, unless the request is answered before.
func (a *pendingAsks) ifUnansweredAfter(delay time.Duration, request uint32, f func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if p := a.byRequest[request]; p != nil {
		p.timer = time.AfterFunc(delay, f)
	}
}

// answer removes a request and passes the result to its callback. Only the first answer has an effect.
func (a *pendingAsks) answer(request uint32, result askResult) {
	a.mu.Lock()
	p := a.byRequest[request]
	delete(a.byRequest, request)
	a.mu.Unlock()
	if p == nil {
		return
	}
	if p.timer != nil {
		p.timer.Stop()
	}
	p.onAnswer(result)
}

// failAddress ends the requests to the node at an address, because the connection to it has ended. Asks then try again.
func (a *pendingAsks) failAddress(address string) {
	var lost []uint32
	a.mu.Lock()
	for request, p := range a.byRequest {
		if p.address == address {
			lost = append(lost, request)
		}
	}
	a.mu.Unlock()
	for _, request := range lost {
		a.answer(request, askResult{status: statusLost})
	}
}
