package writebehind

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/histogram"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Config tunes a Writer. A zero field means its default.
type Config struct {
	// MaxRows limits the rows that are queued or being stored. Default: 100,000.
	MaxRows int
	// DiskFull reports whether the database's disk is full. The Writer calls it after a failed attempt, because Postgres
	// stops answering when it cannot write its write-ahead log. If nil, only an error from Postgres reveals a full disk.
	DiskFull func() bool
	// Log receives outages and refused rows. Nil: nothing is logged.
	Log *slog.Logger

	// Only tests set these fields:
	Lanes        int           // transactions that run at the same time, each on a connection of its own
	MaxBatchRows int           // default: 1,000
	MaxBytes     int           // limits the rows that are queued or being stored; default: 256 MiB
	FirstTimeout time.Duration // for a transaction's first attempt; doubles after each timeout. Default: 30 s
	LockTimeout  time.Duration // how long a locked row delays the other actors of a lane at a time; default: 100 ms
}

func (c Config) withDefaults(poolSize int) Config {
	c.Lanes = cmp.Or(c.Lanes, min(4, max(2, runtime.GOMAXPROCS(0)))) // one per CPU, but 2 to 4: more lanes shrink batches
	c.Lanes = max(1, min(c.Lanes, poolSize/2))                       // the other half of the pool is for reads
	c.MaxBatchRows = cmp.Or(c.MaxBatchRows, 1000)
	c.MaxRows = cmp.Or(c.MaxRows, 100_000)
	c.MaxBytes = cmp.Or(c.MaxBytes, 256<<20)
	c.FirstTimeout = cmp.Or(c.FirstTimeout, 30*time.Second)
	c.LockTimeout = cmp.Or(c.LockTimeout, 100*time.Millisecond)
	c.Log = cmp.Or(c.Log, slog.New(slog.DiscardHandler))
	return c
}

// Write is what one actor wants to store. Postgres stores all of its rows or none.
type Write struct {
	Lease persistence.Lease
	Rows  []persistence.Row
	// CanUndo says that the actor undoes its change if the rows are refused. When the disk of the database is full, such a
	// write fails at once, because somebody may wait for its result. Writes without CanUndo wait until there is space.
	CanUndo bool
	// CanWait says that no user waits for the result. The write then waits a few milliseconds to share a transaction.
	CanWait bool
	// Done may be nil. It runs exactly once, on a goroutine of the Writer, and must not block. It gets one of these results:
	//
	//   - nil: the rows are committed.
	//   - persistence.ErrFenced: the actor has lost its lease. The rows are usually not stored, but an earlier
	//     attempt, whose answer was lost, may have stored them.
	//   - a retryable protocol.Error: the rows are not stored, because the Writer was closed or the disk is full.
	//   - any other error: the rows are faulty and not stored. Later writes of the actor are not affected.
	Done func(error)
}

var (
	errFull     = protocol.Unavailable(protocol.ReasonServerBusy, "Too much is waiting to be stored, please retry")
	errClosing  = protocol.Unavailable(protocol.ReasonShuttingDown, "The server is shutting down, please retry")
	errDiskFull = protocol.Unavailable(protocol.ReasonDiskFull, "The disk of the server is full, please retry later")
)

// Writer stores the rows of many actors in few transactions. See the package documentation.
type Writer struct {
	cfg    Config
	lanes  []*lane
	router *router

	rows, bytes atomic.Int64 // queued or being stored; a write without rows counts as one row
	counters    counters
	diskFull    diskFull

	ctx    context.Context // of all transactions; ends when Close runs out of time
	cancel context.CancelFunc
}

// New starts a Writer. Close it before db.
func New(db *persistence.DB, cfg Config) *Writer {
	w := &Writer{cfg: cfg.withDefaults(int(db.Pool().Config().MaxConns))}
	w.counters.commitRows = histogram.New(1, 3, 10, 30, 100, 300, 1000) // bucket bounds, in rows
	w.counters.commitTime = histogram.NewTimes()
	w.ctx, w.cancel = context.WithCancel(context.Background())
	for range w.cfg.Lanes {
		l := &lane{writer: w, conn: laneConn{db: db, cfg: &w.cfg}, wake: make(chan struct{}, 1), done: make(chan struct{})}
		l.blocked = map[actorKey]*blockedActor{}
		w.lanes = append(w.lanes, l)
		go l.run()
	}
	w.router = newRouter(w.lanes)
	return w
}

// Enqueue accepts a write and returns at once. When the Writer is full or closed it refuses the write with a retryable
// protocol.Error and does not call Write.Done. A write without rows completes after all earlier writes of its actor.
func (w *Writer) Enqueue(write Write) error {
	q := queuedWrite{Write: write}
	for _, r := range write.Rows {
		q.size += persistence.SizeOf(r)
	}
	totalRows, totalBytes := w.rows.Add(int64(q.countedRows())), w.bytes.Add(int64(q.size))
	var err error
	switch {
	case len(write.Rows) > w.cfg.MaxRows || q.size > w.cfg.MaxBytes:
		err = protocol.ErrTooLarge
	case totalRows > int64(w.cfg.MaxRows) || totalBytes > int64(w.cfg.MaxBytes):
		err = errFull
	case w.push(q):
		return nil
	default:
		err = errClosing
	}
	w.release(q) // subtracts q from the totals again
	w.counters.refused.Add(1)
	return err
}

// push queues a write, unless the Writer is closing.
func (w *Writer) push(q queuedWrite) bool {
	now := time.Now()
	l, wantedRows := w.router.acquire(q.Write, now)
	isQueued := l.push(q, wantedRows, now)
	if !isQueued {
		w.router.release(q.Write)
	}
	return isQueued
}

func (w *Writer) release(q queuedWrite) {
	w.rows.Add(-int64(q.countedRows()))
	w.bytes.Add(-int64(q.size))
}

// Full reports whether the disk of the database is full, or the queued writes have reached seven eighths of a limit.
// Actors check it before they handle a request. The last eighth is for the rows of requests that have passed the check.
func (w *Writer) Full() bool {
	return w.diskFull.isRecent() || w.rows.Load() > int64(w.cfg.MaxRows)*7/8 || w.bytes.Load() > int64(w.cfg.MaxBytes)*7/8
}

// Flush waits until all writes with this lease so far are complete. Like Enqueue, it fails when the Writer is full.
func (w *Writer) Flush(ctx context.Context, lease persistence.Lease) error {
	completed := make(chan struct{})
	err := w.Enqueue(Write{Lease: lease, Done: func(error) { close(completed) }})
	if errors.Is(err, errClosing) {
		l := w.router.laneOf(lease)
		if l == nil {
			return nil
		}
		completed = l.done // wait instead until the closing lane has completed all its writes
	} else if err != nil {
		return err
	}
	select {
	case <-completed:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("flush %s: %w", lease, ctx.Err())
	}
}

// Close refuses new writes, stores those that are queued, and stops the Writer. When ctx ends before that, the
// remaining writes fail with a retryable error, and Close returns an error that counts them.
func (w *Writer) Close(ctx context.Context) error {
	for _, l := range w.lanes {
		l.close()
	}
	defer w.cancel()
	for _, l := range w.lanes {
		select {
		case <-l.done:
		case <-ctx.Done():
			w.cancel() // so that the lanes stop retrying
			<-l.done
		}
	}
	if n := w.counters.abandoned.Load(); n > 0 {
		return fmt.Errorf("close writer: %d writes were not stored in time and are lost", n)
	}
	return nil
}

// complete counts the result of a write and passes it to Write.Done. Writes without rows cannot fail and do not count.
func (w *Writer) complete(q queuedWrite, err error) {
	defer w.router.release(q.Write) // after Done, or the actor's next result could overtake this one on another lane
	w.release(q)
	switch {
	case len(q.Rows) == 0:
		err = nil
	case err == nil:
		w.counters.writes.Add(1)
		w.counters.rows.Add(uint64(len(q.Rows)))
	case errors.Is(err, persistence.ErrFenced):
		w.counters.fenced.Add(1)
	case errors.Is(err, errDiskFull):
		w.counters.refused.Add(1)
	case errors.Is(err, errClosing):
		w.counters.abandoned.Add(1)
	default:
		w.counters.poisoned.Add(1) // the rows themselves are faulty
		w.cfg.Log.Error("the database refused rows, which are lost", "owner", q.Lease.String(), "error", err)
	}
	if q.Done != nil {
		defer panics.Log(w.cfg.Log, "reply after a write") // the lane has the rows of other actors too
		q.Done(err)
	}
}
