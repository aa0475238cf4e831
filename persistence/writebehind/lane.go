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
	blocked map[actorKey]*blockedActor  // used by run only
	failure atomic.Pointer[laneFailure] // nil unless run is retrying a transaction

	mu         sync.Mutex
	queue      []queuedWrite
	queuedRows int         // sum of countedRows
	isReady    func() bool // push wakes run when this is true; set by await
	closed     bool

	wantedRows   int       // the smallest batch that a queued write waits for
	queuedSince  time.Time // when the queue was last empty
	storingSince time.Time // when run took its batch; zero if it has none

	wake chan struct{} // wakes run; capacity 1
	done chan struct{} // closed when run has completed all writes
}

// push adds a write to the queue, where it waits up to maxBatchWait for a batch of wantedRows. It returns false if the lane is closed.
func (l *lane) push(q queuedWrite, wantedRows int, now time.Time) bool {
	l.mu.Lock()
	if l.closed {
		l.mu.Unlock()
		return false
	}
	if len(l.queue) == 0 {
		l.queuedSince = now
		l.wantedRows = l.writer.cfg.MaxBatchRows
	}
	l.wantedRows = min(l.wantedRows, wantedRows)
	l.queue = append(l.queue, q)
	l.queuedRows += q.countedRows()
	wake := l.isReady != nil && l.isReady()
	l.mu.Unlock()
	if wake {
		l.wakeUp()
	}
	return true
}

func (l *lane) isIdle() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.queue) == 0 && l.storingSince.IsZero()
}

func (l *lane) isClosed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.closed
}

// keepsUp reports whether a new write would probably be stored soon.
func (l *lane) keepsUp(now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.queuedRows < maxSharedRows && (l.storingSince.IsZero() || now.Sub(l.storingSince) < maxBatchWait)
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
		l.retryBlocked()
		batch, isClosed := l.nextBatch(expectedRows, maxWait)
		if batch == nil && isClosed && len(l.blocked) == 0 {
			return
		}
		start := time.Now()
		l.store(batch)
		maxWait = min(maxBatchWait, time.Since(start))
		expectedRows = 0
		for _, q := range batch {
			if !q.CanWait {
				expectedRows += q.countedRows()
			}
		}
		clear(batch) // the queue may still use the same array, which would keep the rows in memory
	}
}

// nextBatch waits for the first write, and then for the batch that the writes want, or else up to maxWait for expectedRows.
// With an empty queue, it returns nil when the lane is closed or a blocked actor is due.
func (l *lane) nextBatch(expectedRows int, maxWait time.Duration) (_ []queuedWrite, isClosed bool) {
	var retry <-chan time.Time
	if b := l.nextBlocked(); b != nil {
		retry = time.After(time.Until(b.retryAt))
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.storingSince = time.Time{}
	l.await(func() bool { return len(l.queue) > 0 }, retry)
	switch {
	case len(l.queue) == 0:
		return nil, l.closed
	case l.wantedRows > 1:
		l.await(func() bool { return l.queuedRows >= l.wantedRows }, time.After(maxBatchWait-time.Since(l.queuedSince)))
	case expectedRows > 1:
		l.await(func() bool { return l.queuedRows >= min(expectedRows, l.writer.cfg.MaxBatchRows) }, time.After(maxWait))
	}
	l.storingSince = time.Now()
	return l.takeBatch(), l.closed
}

// await waits until isReady is true, the lane is closed, or the timeout fires. The caller holds mu, which is released meanwhile.
func (l *lane) await(isReady func() bool, timeout <-chan time.Time) {
	l.isReady = isReady
	for expired := false; !isReady() && !l.closed && !expired; {
		l.mu.Unlock()
		select {
		case <-l.wake:
		case <-timeout:
			expired = true
		}
		l.mu.Lock()
	}
	l.isReady = nil
}

// firstBatch returns at least one of the writes, and as many more as the limits of a batch allow.
func (l *lane) firstBatch(writes []queuedWrite) (_ []queuedWrite, rows int) {
	size := 0
	for i, q := range writes {
		if i > 0 && (rows+q.countedRows() > l.writer.cfg.MaxBatchRows || size+q.size > maxBatchBytes) {
			return writes[:i], rows
		}
		rows += q.countedRows()
		size += q.size
	}
	return writes, rows
}

// takeBatch removes the next batch from the queue. The caller holds mu.
func (l *lane) takeBatch() []queuedWrite {
	batch, rows := l.firstBatch(l.queue)
	l.queue = l.queue[len(batch):]
	if len(l.queue) == 0 {
		l.queue = nil // lets the array be freed once the batch is stored
	}
	l.queuedRows -= rows
	return batch
}
