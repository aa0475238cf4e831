package turn

import (
	"context"
	"errors"
	"time"

	"github.com/rookery-chat/rookery/cluster/trace"
	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Values of the parameter isStructural: whether the outcome is that of a structural handler.
const hot, structural = false, true

// perform does what an outcome says, or replies with err. It calls reply once, possibly later on another goroutine.
func (a *activation[S]) perform(out Outcome, err error, isStructural bool, reply replyFunc) {
	if defect := out.Check(err); defect != nil {
		a.log().Error("a handler has a defect; the request fails and the actor reloads its state", "error", defect)
		reply(nil, protocol.ErrInternal)
		a.stopWithoutLastTurn() // the handler may have changed the state
		return
	}
	for _, t := range out.Timers {
		a.startTimer(t)
	}
	if err != nil {
		reply(nil, a.clientError(err))
		return
	}
	if out.Task != nil {
		a.startTask(out, isStructural, reply)
		return
	}
	if out.Unconfirmed {
		send := reply
		reply = func(any, error) { send(nil, protocol.ErrNotConfirmed) }
	}
	if movesSockets := len(out.MoveSockets)+len(out.RemoveSockets) > 0; movesSockets && len(a.env.Node.View().Members) > 1 {
		reply = a.flushBeforeReply(out.MoveSockets, reply)
	}
	if len(out.InvalidateAccounts) > 0 || (out.Revokes || len(out.CloseSockets) > 0) && a.env.Node.IsClustered() {
		reply = a.confirmBeforeReply(out.InvalidateAccounts, reply)
	}
	if len(out.Asks) > 0 {
		a.publish(out)
		a.askAll(out, reply)
		return
	}
	a.publish(out) // before the reply, so that effects of the caller's next request come later
	a.storeAndReply(out, reply)
	if out.Stop {
		a.stopping.Store(true) // stops without running Kind.LastTurn, because the state may be wrong
	}
}

// startTimer sends a message to this activation after a delay.
func (a *activation[S]) startTimer(t Timer) {
	root, self, msg := a.system.Root, a.self, t.Msg // copies: the timer must not keep a stopped activation in memory
	time.AfterFunc(t.After, func() { root.Send(self, msg) })
}

// postAfter runs a function on the goroutine of the actor after a delay.
func (a *activation[S]) postAfter(delay time.Duration, run func(a *activation[S])) {
	a.startTimer(Timer{After: delay, Msg: &callback[S]{run}})
}

// storeAndReply queues the rows of an outcome and replies when they are stored. Without rows it replies at once, unless
// ReplyWhenStored makes it wait for all earlier rows.
func (a *activation[S]) storeAndReply(out Outcome, reply replyFunc) {
	value := out.Reply
	if value == nil {
		value = &protocol.Done{}
	}
	mayHaveUnstoredRows := a.pendingWork.Load() > 0 // pendingWork counts unfinished writes, Tasks and Asks
	if mustWait := len(out.Rows) > 0 || (out.ReplyWhenStored && mayHaveUnstoredRows); !mustWait {
		a.send(out.MessagesWhenStored)
		reply(value, nil)
		return
	}
	a.pendingWork.Add(1)
	onRefused, onStored, messages := out.OnRefused, out.OnStored, out.MessagesWhenStored // so onDone does not retain out
	span := trace.Continue(out.span.AsParent(), "commit")                                // for tracing: times the write
	onDone := func(err error) {
		span.End(err)
		if err != nil {
			reply(nil, a.clientError(err))
			a.post(func(a *activation[S]) { a.handleRefusal(onRefused, err) }) // also ends the pending work
			return
		}
		a.send(messages)
		reply(value, nil)
		if onStored != nil {
			onStored()
		}
		a.finishWork()
	}
	write := writebehind.Write{
		Lease: a.lease(), Rows: out.Rows, Done: onDone, CanWait: out.RowsCanWait,
		CanUndo: onRefused != nil, // if the disk of Postgres is full, such a write fails at once instead of waiting
	}
	if err := a.env.Writer.Enqueue(write); err != nil {
		onDone(err)
	}
}

// finishWork subtracts one from pendingWork. Any goroutine may call it.
func (a *activation[S]) finishWork() {
	if a.pendingWork.Add(-1) == 0 && a.stopping.Load() {
		a.post(func(*activation[S]) {}) // after any message, Receive calls stopIfDone
	}
}

// handleRefusal runs as a turn after rows could not be stored. onRefused may be nil; it undoes the change of the state.
func (a *activation[S]) handleRefusal(onRefused func(Turn, error) Outcome, err error) {
	a.pendingWork.Add(-1)
	switch {
	case errors.Is(err, persistence.ErrFenced):
		a.log().Warn("actor stops because another node owns it now, its callers repeat their requests there", "epoch", a.epoch)
		a.stopWithoutLastTurn()
		a.refuseWaiting() // package cluster sends the waiting requests to the next activation
	case onRefused != nil:
		a.perform(onRefused(a.newTurn(), err), nil /* no error */, hot, noReply)
	}
}

// startTask runs the Task of an outcome on another goroutine. Then finishTask runs as a turn.
func (a *activation[S]) startTask(out Outcome, isStructural bool, reply replyFunc) {
	if isStructural {
		a.structuralRunning = true
	}
	a.pendingWork.Add(1)
	work, span := out.Task, out.span
	workers.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), taskTimeout)
		defer cancel()
		taskSpan := trace.Continue(span.AsParent(), "commit")
		continuation, err := runRecovered(ctx, work)
		taskSpan.End(err)
		a.post(func(a *activation[S]) { a.finishTask(continuation, err, span, isStructural, reply) })
	})
}

func runRecovered(ctx context.Context, work func(context.Context) (Continuation, error)) (_ Continuation, err error) {
	defer panics.Recover(&err)
	return work(ctx)
}

// finishTask runs the continuation of a Task, or replies with its error. Then it serves waiting requests.
func (a *activation[S]) finishTask(continuation Continuation, err error, span trace.Span, isStructural bool, reply replyFunc) {
	if isStructural {
		a.structuralRunning = false
	}
	a.pendingWork.Add(-1)
	_, hasPanicked := errors.AsType[*panics.Error](err)
	switch {
	case errors.Is(err, persistence.ErrFenced): // another activation has taken the lease
		a.stopWithoutLastTurn() // Kind.LastTurn could store nothing
	case errors.Is(err, persistence.ErrCommitUnknown), hasPanicked:
		// The change may be stored or not. The next activation loads the state.
		a.stopAfterLastTurn()
	}
	if err != nil {
		reply(nil, a.clientError(err))
	} else {
		next, nextErr := continuation(a.newTurn())
		next.span = span
		a.perform(next, nextErr, isStructural, reply)
		if isStructural && a.kind.AfterChange != nil {
			a.send(a.kind.AfterChange(a.state))
		}
	}
	a.serveWaitingStructural()
}

// serveWaitingStructural serves the waiting structural requests in order, until one of them starts a Task.
func (a *activation[S]) serveWaitingStructural() {
	for len(a.waitingForStructural) > 0 && !a.structuralRunning && !a.stopping.Load() {
		next := a.waitingForStructural[0]
		a.waitingForStructural = a.waitingForStructural[1:]
		a.serveWhenLoaded(next)
	}
	if len(a.waitingForStructural) == 0 {
		a.waitingForStructural = nil // frees the array, which still refers to the served requests
	}
	if a.stopping.Load() {
		a.refuseWaiting()
	}
}

// askAll sends the requests of an outcome. When all are answered or have failed, Outcome.OnAnswers runs as a turn.
func (a *activation[S]) askAll(out Outcome, reply replyFunc) {
	a.pendingWork.Add(1)
	asks, onAnswers, span := out.Asks, out.OnAnswers, out.span
	answers := make([]Answer, len(asks))
	missing := len(asks)
	for i, q := range asks {
		a.ask(q, func(a *activation[S], answer Answer) {
			answers[i] = answer
			if missing--; missing > 0 {
				return
			}
			a.pendingWork.Add(-1)
			next, err := onAnswers(a.newTurn(), answers)
			next.span = span
			a.perform(next, err, hot, reply)
		})
	}
}
