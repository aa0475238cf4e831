package writebehind

import (
	"sync"
	"sync/atomic"
	"time"
)

// maxBatchBytes limits a batch in addition to Config.MaxBatchRows, so that large rows do not occupy a lane for long.
const maxBatchBytes = 4 << 20

// maxBatchWait is the longest time that a lane waits for more rows before it sends a batch.
const maxBatchWait = 5 * time.Millisecond

// queuedWrite is a write whose result is not known yet.
type queuedWrite struct {
	Write
	size int // bytes: the sum of persistence.SizeOf for its rows
}

// countedRows is the number of rows that count toward the limits. An empty write counts as one, because it uses memory too.
func (q queuedWrite) countedRows() int { return max(1, len(q.Rows)) }

// lane is a queue of writes. Its method run, on a goroutine of its own, stores them one batch after the other.
type lane struct {
	writer  *Writer
	conn    laneConn                    // used by run only
	failure atomic.Pointer[laneFailure] // nil unless run is retrying a transaction

	mu         sync.Mutex
	queue      []queuedWrite
	queuedRows int // sum of countedRows
	wakeAtRows int // push wakes run when queuedRows reaches this; set by awaitRows
	closed     bool

	wake chan struct{} // wakes run; capacity 1
	done chan struct{} // closed when run has completed all writes
}

// push adds a write to the queue. It returns false if the lane is closed.
func (l *lane) push(q queuedWrite) bool {
	l.mu.Lock()
	if l.closed {
		l.mu.Unlock()
		return false
	}
	l.queue = append(l.queue, q)
	l.queuedRows += q.countedRows()
	wake := l.queuedRows >= l.wakeAtRows
	l.mu.Unlock()
	if wake {
		l.wakeUp()
	}
	return true
}

// close refuses new writes. run ends after it has completed the queue.
func (l *lane) close() {
	l.mu.Lock()
	l.closed = true
	l.mu.Unlock()
	l.wakeUp()
}

func (l *lane) wakeUp() {
	select {
	case l.wake <- struct{}{}:
	default: // an earlier call will wake run
	}
}

// run stores batches until the lane is closed and its queue is empty.
//
// Before it sends a batch it waits for as many rows as the last batch had: callers that wait for their results tend to
// send their next rows together. It never waits longer than maxBatchWait. Nor does it wait longer than the last
// transaction took, because a second transaction would then cost less than the wait.
func (l *lane) run() {
	defer close(l.done)
	defer l.conn.close()
	expectedRows, maxWait := 1, time.Duration(0)
	for {
		batch := l.nextBatch(expectedRows, maxWait)
		if batch == nil {
			return
		}
		start := time.Now()
		l.store(batch)
		maxWait = min(maxBatchWait, time.Since(start))
		expectedRows = 0
		for _, q := range batch {
			expectedRows += q.countedRows()
		}
		clear(batch) // the queue may still use the same array, which would keep the rows in memory
	}
}

// nextBatch waits for the first write, and then up to maxWait for expectedRows. It returns nil when the lane is closed
// and its queue is empty.
func (l *lane) nextBatch(expectedRows int, maxWait time.Duration) []queuedWrite {
	if !l.awaitRows(1, nil) { // nil: no timeout
		return nil
	}
	if expectedRows > 1 {
		timer := time.NewTimer(maxWait)
		l.awaitRows(min(expectedRows, l.writer.cfg.MaxBatchRows), timer.C)
		timer.Stop()
	}
	return l.takeBatch()
}

// awaitRows waits until at least minRows rows are queued, the lane is closed, or the timeout fires. It reports whether
// the queue has any writes.
func (l *lane) awaitRows(minRows int, timeout <-chan time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.wakeAtRows = minRows
	expired := false
	for l.queuedRows < minRows && !l.closed && !expired {
		l.mu.Unlock()
		select {
		case <-l.wake:
		case <-timeout:
			expired = true
		}
		l.mu.Lock()
	}
	return len(l.queue) > 0
}

// takeBatch removes the next batch from the queue: at least one write, and as many more as the limits of a batch allow.
func (l *lane) takeBatch() []queuedWrite {
	l.mu.Lock()
	defer l.mu.Unlock()
	writes, rows, size := 0, 0, 0
	for _, q := range l.queue {
		exceedsLimit := rows+q.countedRows() > l.writer.cfg.MaxBatchRows || size+q.size > maxBatchBytes
		if writes > 0 && exceedsLimit {
			break
		}
		writes, rows, size = writes+1, rows+q.countedRows(), size+q.size
	}
	batch := l.queue[:writes]
	l.queue = l.queue[writes:]
	if len(l.queue) == 0 {
		l.queue = nil // lets the array be freed once the batch is stored
	}
	l.queuedRows -= rows
	return batch
}
