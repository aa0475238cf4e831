package writebehind

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol/panics"
	"github.com/rookery-chat/rookery/protocol/retry"
)

const (
	outageLogInterval   = 30 * time.Second
	maxReferenceRetries = 20               // of a write that refers to a row that does not exist
	maxAttemptTimeout   = 16 * time.Minute // after each timeout the next attempt has twice as much time, up to this
)

// commitSchedule has jitter, so that the lanes of all nodes do not retry together.
var commitSchedule = retry.Schedule{First: 50 * time.Millisecond, Longest: 2 * time.Second, Jitter: 0.5}

// store stores the batch and completes every write of it. While the database cannot be reached, it retries.
func (l *lane) store(batch []queuedWrite) {
	referenceRetries := 0
	// Every case that does not return retries what is left of the batch.
	for batch = l.withoutBlocked(batch); len(batch) > 0; batch = l.withoutBlocked(batch) {
		err := l.commit(batch)
		lostLeases := persistence.LostLeases(err) // indexes into leasesIn(batch)
		switch {
		case err == nil:
			l.completeAll(batch, nil)
			return
		case len(lostLeases) > 0:
			batch = l.refuseFenced(batch, lostLeases)
		case l.writer.ctx.Err() != nil: // Close has run out of time
			l.completeAll(batch, errClosing)
			return
		case errors.Is(err, errDiskFull):
			batch = l.refuse(batch, isUndoable, errDiskFull) // writes that their actor cannot undo are retried
		case persistence.IsLockTimeout(err) && hasOneActor(batch):
			l.block(batch)
			return
		case len(batch) > 1:
			// One write is faulty or blocked: find it by halving. The first half goes first, to keep the order of each actor.
			l.store(batch[:len(batch)/2])
			batch = batch[len(batch)/2:]
		case persistence.IsForeignKeyViolation(err) && referenceRetries < maxReferenceRetries:
			// A row refers to something, such as a user, that may have been deleted while the statement ran. On a retry the
			// statement skips that row. Several retries may be needed, because another user can be deleted in between.
			referenceRetries++
		default:
			l.completeAll(batch, err)
			return
		}
	}
}

func (l *lane) completeAll(batch []queuedWrite, err error) {
	for _, q := range batch {
		l.writer.complete(q, err)
	}
}

// refuse completes the writes for which isRefused returns true with the error, and returns the others.
func (l *lane) refuse(batch []queuedWrite, isRefused func(queuedWrite) bool, err error) []queuedWrite {
	others := make([]queuedWrite, 0, len(batch))
	for _, q := range batch {
		if isRefused(q) {
			l.writer.complete(q, err)
		} else {
			others = append(others, q)
		}
	}
	return others
}

// refuseFenced refuses the writes of the leases leasesIn(batch)[i] for each i in lostLeases, and returns the others.
func (l *lane) refuseFenced(batch []queuedWrite, lostLeases []int) []queuedWrite {
	leases, fenced := leasesIn(batch), map[persistence.Lease]bool{}
	for _, i := range lostLeases {
		fenced[leases[i]] = true
	}
	return l.refuse(batch, func(q queuedWrite) bool { return fenced[q.Lease] }, persistence.ErrFenced)
}

// leasesIn lists the leases of all rows in the batch, each once, in order of appearance.
func leasesIn(batch []queuedWrite) []persistence.Lease {
	isListed := map[persistence.Lease]bool{}
	var leases []persistence.Lease
	for _, q := range batch {
		if len(q.Rows) > 0 && !isListed[q.Lease] {
			isListed[q.Lease] = true
			leases = append(leases, q.Lease)
		}
	}
	return leases
}

// commit stores the batch in one transaction. It retries after temporary errors, such as a broken connection or a full
// disk. But on a full disk it returns errDiskFull if the batch has undoable writes and is certainly not stored.
func (l *lane) commit(batch []queuedWrite) error {
	t, err := newTransaction(batch)
	if err != nil || len(t.leases) == 0 { // without actors there are no rows
		return err
	}
	start := time.Now()
	delays := commitSchedule.Delays()
	timeout := l.writer.cfg.FirstTimeout
	defer l.failure.Store(nil) // when commit returns, the lane has no outage to report
	var lastLogged time.Time
	for retries := 0; ; retries++ {
		attemptStart := time.Now()
		if err = l.conn.run(l.writer.ctx, t, timeout); err == nil {
			l.writer.counters.countCommit(t, time.Since(attemptStart))
			l.writer.diskFull.foundAt.Store(0) // forget that the disk was full
			if outageWasLogged := !lastLogged.IsZero(); outageWasLogged {
				l.writer.cfg.Log.Info("the database can be reached again and stores rows", "retries", retries)
			}
			return nil
		}
		if !l.conn.isRetryable(err) || persistence.IsLockTimeout(err) || l.writer.ctx.Err() != nil {
			return err
		}
		if errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, errNoConnection) { // timed out after connecting
			timeout = min(2*timeout, maxAttemptTimeout) // perhaps the transaction is so large that it needs more time
		}
		l.writer.counters.retries.Add(1)
		l.failure.Store(&laneFailure{since: start, err: err})      // lets the Writer report a lasting outage
		if isDiskFull := l.writer.checkFullDisk(err); isDiskFull { // also makes Writer.Full return true
			l.refuseQueuedUndoable()            // refuses the undoable writes that wait behind this batch
			maybeStored := len(l.conn.lost) > 0 // a session whose connection broke may have committed the batch
			if slices.ContainsFunc(batch, isUndoable) && !maybeStored {
				return errDiskFull
			}
		}
		if retries > 0 && time.Since(lastLogged) > outageLogInterval { // a single failure is no outage
			lastLogged = time.Now()
			l.writer.cfg.Log.Warn("cannot store rows, which stay in memory until a retry succeeds",
				"error", persistence.OneLine(err), "queued", l.writer.rows.Load())
		}
		select {
		case <-time.After(delays.NextBackOff()):
		case <-l.writer.ctx.Done():
		}
	}
}

// transaction is a batch in the form in which laneConn sends it. It can be sent several times.
type transaction struct {
	leases     []persistence.Lease // whose leases are checked
	executions []execution
	args       [][]any // of each execution
	isAwaited  bool    // a user waits for it, so it needs a stamp
}

// newTransaction plans the batch and makes the arguments. It turns a panic of Statement.Args into an error, so that a
// defect in one statement does not lose the rows of others.
func newTransaction(batch []queuedWrite) (t transaction, err error) {
	defer panics.Recover(&err)
	t = transaction{leases: leasesIn(batch), executions: plan(batch)}
	t.isAwaited = slices.ContainsFunc(batch, func(q queuedWrite) bool { return !q.CanWait })
	for _, e := range t.executions {
		t.args = append(t.args, e.statement.Args(e.rows))
	}
	return t, nil
}
