package turn

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/writebehind"
)

// redeliverAfter is the pause before an activation sends unacknowledged changes again.
const redeliverAfter = 20 * time.Second

// finishDeliveryAfterReply wraps task and reply. If task has stored the change with this number, the wrapped reply
// also calls finishDelivery. An error in that reply means that somebody has not acknowledged the change.
func (a *activation[S]) finishDeliveryAfterReply(
	change int64, task func(context.Context) (Continuation, error), reply replyFunc,
) (wrappedTask func(context.Context) (Continuation, error), wrappedReply replyFunc) {
	isStored := false
	wrappedTask = func(ctx context.Context) (Continuation, error) {
		continuation, err := task(ctx)
		isStored = err == nil
		return continuation, err
	}
	return wrappedTask, func(value any, err error) {
		reply(value, err)
		if isStored {
			a.finishDelivery([]int64{change}, err)
		}
	}
}

// finishDelivery handles the result of sending changes to other actors. In a cluster, the relays must have them too.
func (a *activation[S]) finishDelivery(changes []int64, err error) {
	if err != nil || !a.env.Node.IsClustered() {
		a.recordDelivery(changes, err)
		return
	}
	go func() { // if the activation stops meanwhile, the next one sends the changes again
		err := a.env.Node.Confirm(context.Background())
		a.post(func(a *activation[S]) { a.recordDelivery(changes, err) })
	}()
}

// recordDelivery deletes the rows that mark the changes as unacknowledged. After an error it sends the changes again later.
func (a *activation[S]) recordDelivery(changes []int64, err error) {
	if err != nil {
		isTimerRunning := len(a.unacknowledged) > 0 // the timer calls redeliver, which empties the list
		a.unacknowledged = append(a.unacknowledged, changes...)
		if !isTimerRunning {
			a.postAfter(redeliverAfter, func(a *activation[S]) { a.redeliver(a.finishDelivery) })
		}
		return
	}
	a.pendingWork.Add(1) // keeps the activation from stopping until finishWork is called
	// This write deletes the rows. Done ignores an error: the rows then stay, which only causes the changes to be sent again.
	write := writebehind.Write{
		Lease: a.lease(), Rows: persistence.AcknowledgedRows(a.lease(), changes), Done: func(error) { a.finishWork() },
	}
	if a.env.Writer.Enqueue(write) != nil { // the deletion was not even queued
		a.finishWork()
		// Retry the deletion later. There may never be a next activation to do it: while the rows exist, a periodic job
		// sends messages to this one, so it does not become idle and stop.
		a.postAfter(redeliverAfter, func(a *activation[S]) { a.recordDelivery(changes, nil) })
	}
}

// redeliver runs Kind.Redeliver, which sends the whole current state and thus all unacknowledged changes. onResult gets
// these changes, and an error if an actor or node has not acknowledged them.
func (a *activation[S]) redeliver(onResult func(changes []int64, err error)) {
	changes := a.unacknowledged
	a.unacknowledged = nil
	out, err := a.kind.Redeliver(a.state, a.newTurn())
	a.perform(out, err, hot, func(_ any, err error) { onResult(changes, err) }) // treats out like the Outcome of a hot handler
}

// redeliverAfterLoad sends changes that previous activations left unacknowledged. Structural requests wait for
// the result: the caller of a repeated request must not get "success" before others know the change.
func (a *activation[S]) redeliverAfterLoad() {
	a.structuralRunning = true
	a.redeliver(func(changes []int64, err error) {
		a.finishDelivery(changes, err)
		a.post(func(a *activation[S]) {
			a.structuralRunning = false
			a.serveWaitingStructural()
		})
	})
}
