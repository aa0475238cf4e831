package cluster

import (
	"context"
	"errors"
	"maps"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// ErrMoving is the reply of an activation that is about to stop. The asking node then sends the ask to the next node.
var ErrMoving = errors.New("cluster: the actor is moving")

// askResult is the result of one try of an ask. Only one of reply, err and encodedReply is set.
type askResult struct {
	status       status // statusDone if not set
	reply        any
	err          error            // of the actor, or why another try cannot succeed
	encodedReply *wirepb.Envelope // the reply or the error of an actor on another node
	canWait      bool             // on its way to another node
}

// status is the result of a delivery, or of one try of an ask.
type status uint8

const (
	statusDone        status = iota // delivered; or the ask has its final result, which may be an error
	statusNotHere                   // the actor is not on this node; try again
	statusLost                      // the actor stopped, or the node did not respond; try again
	statusFull                      // too many messages wait for the actor or its node; do not try again
	statusUnknownKind               // the node has no such kind of actor
)

// receivedAsk is an ask that an actor of this node must answer. It is answered exactly once: by the actor, or by this
// package if the actor stops before.
type receivedAsk struct {
	actor   *hostedActor
	index   int // of this ask in actor.unanswered, the actor's list of open asks
	message any // from another node: a *wirepb.Envelope, which the actor's goroutine decodes

	// Where the answer goes:
	localAsker  *sentAsk   // an ask of this node; nil if another node asks
	remoteAsker *actor.PID // the answer address on the other node; its RequestId identifies the ask
	canWait     bool       // see protocol.Deferrable

	queuedAt time.Time // when the ask entered the mailbox; set only for a sample of asks, to measure how long they wait

	answered atomic.Bool
}

// answer ends the ask. Only the first answer counts.
func (a *receivedAsk) answer(result askResult) {
	if !a.answered.CompareAndSwap(false, true) {
		return
	}
	if a.localAsker != nil {
		a.localAsker.onTryDone(result)
	} else {
		result.canWait = a.canWait
		a.actor.node.sendAnswer(a.remoteAsker, result)
		a.actor.node.askFilter.recordAnswered(a)
	}
	a.actor.removeAnswered(a)
}

// reply answers the ask with the value or the error of the actor.
func (a *receivedAsk) reply(value any, err error) {
	switch {
	case err == nil:
		a.answer(askResult{reply: value})
	case errors.Is(err, ErrMoving):
		a.answer(askResult{status: statusNotHere})
	default:
		a.answer(askResult{err: a.publicError(err)})
	}
}

// publicError returns the *protocol.Error in err. It logs any other error and hides its text.
func (a *receivedAsk) publicError(err error) error {
	if public, ok := errors.AsType[*protocol.Error](err); ok {
		return public
	}
	if _, isNetwork := errors.AsType[*net.OpError](err); isNetwork || errors.Is(err, context.DeadlineExceeded) {
		a.actor.node.log.Warn("an actor got no answer; the request fails and can be repeated", "actor", a.actor.name(), "error", err)
		return protocol.ErrUnavailable
	}
	a.actor.node.log.Error("an actor replied with an internal error; the request fails",
		"actor", a.actor.name(), "error", err)
	return protocol.ErrInternal
}

// Reply answers the ask that the actor is handling. It does nothing if the current message needs no answer. If the ask
// came from another node, the reply's type must be listed in protocol.WireTypes.
func Reply(ctx actor.Context, value any) { Replier(ctx)(value, nil) }

// Replier returns a function that answers the ask that the actor is handling, now or later, from any goroutine. Only
// the first answer counts. If the current message needs no answer, the function does nothing.
//
// The asking side gets a *protocol.Error unchanged, protocol.ErrUnavailable for a timeout or network error, and
// protocol.ErrInternal for any other error, which is logged here. With ErrMoving, the message is sent to the next node.
func Replier(ctx actor.Context) func(value any, err error) {
	if h := hostedActorOf(ctx); h != nil && h.currentAsk != nil {
		return h.currentAsk.reply
	}
	return func(any, error) {}
}

// askFilter drops repetitions of the asks of other nodes. The asking node repeats an ask, with the same id, until it gets an
// answer. The filter drops the repetitions while the ask is unanswered, and for a short time afterwards. So if the answer
// gets lost, a later repetition passes, and the actor handles the ask again.
// When the asking node gets an answer such as statusNotHere, its next try has a new id and is not a repetition.
type askFilter struct {
	mu         sync.Mutex
	answeredAt map[askID]time.Time // zero: not answered yet
}

// answerMemory is how long the filter still drops repetitions after the answer, which may be on its way.
const answerMemory = 2 * time.Second

// askID identifies an ask in the whole cluster.
type askID struct {
	address string // of the asking node
	request uint32
}

func (a *receivedAsk) id() askID { return askID{a.remoteAsker.Address, a.remoteAsker.RequestId} }

// recordReceived records an ask as unanswered. It returns false if the ask is a repetition.
func (f *askFilter) recordReceived(ask *receivedAsk) (isNew bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	answeredAt, isKnown := f.answeredAt[ask.id()]
	if isKnown && (answeredAt.IsZero() || time.Since(answeredAt) <= answerMemory) { // unanswered, or just answered
		return false
	}
	f.answeredAt[ask.id()] = time.Time{}
	return true
}

func (f *askFilter) recordAnswered(ask *receivedAsk) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.answeredAt[ask.id()] = time.Now()
}

// forgetOldAnswers frees the memory of asks whose repetitions would count as new.
func (f *askFilter) forgetOldAnswers() {
	f.mu.Lock()
	defer f.mu.Unlock()
	oldest := time.Now().Add(-answerMemory)
	maps.DeleteFunc(f.answeredAt, func(_ askID, at time.Time) bool { return !at.IsZero() && at.Before(oldest) })
}
