package writebehind

import (
	"fmt"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol/histogram"
)

// Stats are the gauges and counters of a Writer. Their names are part of the server's JSON statistics.
type Stats struct {
	QueuedRows, QueuedBytes int64 // queued or being stored
	MaxRows                 int   // limit of QueuedRows

	Writes, Rows uint64 // stored
	Commits      uint64 // transactions that committed
	Executions   uint64 // statements in those transactions
	Retries      uint64 // attempts that failed and were repeated
	Fenced       uint64 // writes refused because their actor had lost its lease
	Poisoned     uint64 // writes with a row that Postgres refused
	Refused      uint64 // writes that were not let into the queue, or that failed because the disk was full
	Abandoned    uint64 // writes that Close could not store in time

	CommitRows histogram.Snapshot // rows of each commit
	CommitTime histogram.Snapshot // nanoseconds of each commit, without retries
}

type counters struct {
	writes, rows, commits, executions, retries, fenced, poisoned, refused, abandoned atomic.Uint64

	commitRows, commitTime *histogram.Histogram
}

// countCommit records a committed transaction.
func (c *counters) countCommit(t transaction, duration time.Duration) {
	rows := 0
	for _, e := range t.executions {
		rows += len(e.rows)
	}
	c.commits.Add(1)
	c.executions.Add(uint64(len(t.executions)))
	c.commitRows.Observe(int64(rows))
	c.commitTime.Observe(int64(duration))
}

// Stats returns the present values.
func (w *Writer) Stats() Stats {
	c := &w.counters
	return Stats{
		QueuedRows: w.rows.Load(), QueuedBytes: w.bytes.Load(), MaxRows: w.cfg.MaxRows,
		Writes: c.writes.Load(), Rows: c.rows.Load(),
		Commits: c.commits.Load(), Executions: c.executions.Load(), Retries: c.retries.Load(),
		Fenced: c.fenced.Load(), Poisoned: c.poisoned.Load(), Refused: c.refused.Load(), Abandoned: c.abandoned.Load(),
		CommitRows: c.commitRows.Snapshot(), CommitTime: c.commitTime.Snapshot(),
	}
}

// failureTolerance is how long a lane may retry a transaction before CheckStoring returns an error. Retries after a
// deadlock or a closed connection succeed sooner.
const failureTolerance = 2 * time.Second

// laneFailure describes the transaction that a lane is retrying.
type laneFailure struct {
	since time.Time // start of the first attempt
	err   error     // of the last attempt
}

// CheckStoring returns an error if the database's disk is full, or a lane has retried for longer than failureTolerance.
func (w *Writer) CheckStoring() error {
	if w.diskFull.isRecent() { // a write has found the disk full in the last few seconds
		return errDiskFull
	}
	for _, l := range w.lanes {
		if f := l.failure.Load(); f != nil && time.Since(f.since) > failureTolerance {
			duration := time.Since(f.since).Round(time.Second)
			return fmt.Errorf("rows have not been stored for %v: %w", duration, persistence.OneLine(f.err))
		}
	}
	return nil
}
