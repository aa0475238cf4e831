package writebehind

import (
	"sync/atomic"
	"time"

	"github.com/rookery-chat/rookery/persistence"
)

// diskFullTime is how long the Writer refuses new writes after it found the disk of the database full. Then it accepts
// writes again, and the first of them shows whether there is space.
const diskFullTime = 3 * time.Second

// diskFull remembers when the disk of the database was last found full.
type diskFull struct {
	foundAt  atomic.Int64 // Unix time in nanoseconds; reset to 0 whenever rows are stored
	loggedAt atomic.Int64 // Unix time in nanoseconds of the last log message about this
}

func (d *diskFull) isRecent() bool {
	at := d.foundAt.Load()
	return at != 0 && time.Now().UnixNano()-at < int64(diskFullTime)
}

// checkFullDisk reports whether an attempt to store rows failed because the disk of the database is full. If so, it
// also makes Writer.Full return true for some seconds, and logs a warning.
func (w *Writer) checkFullDisk(err error) bool {
	// If Postgres has stopped for lack of space, err says only that it does not answer. So cfg.DiskFull checks the disk.
	if isFull := persistence.IsDiskFull(err) || (w.cfg.DiskFull != nil && w.cfg.DiskFull()); !isFull {
		return false
	}
	now := time.Now().UnixNano()
	w.diskFull.foundAt.Store(now)
	if now-w.diskFull.loggedAt.Load() > int64(outageLogInterval) {
		w.diskFull.loggedAt.Store(now)
		w.cfg.Log.Warn("the disk of the database is full: nothing can be sent until there is space again",
			"error", persistence.OneLine(err))
	}
	return true
}

func isUndoable(q queuedWrite) bool { return q.CanUndo }

// refuseQueuedUndoable refuses the writes in the queue that their actors can undo. The other writes stay in the queue.
func (l *lane) refuseQueuedUndoable() {
	l.mu.Lock()
	all := l.queue
	l.queue, l.queuedRows = nil, 0
	for _, q := range all {
		if !q.CanUndo {
			l.queue = append(l.queue, q)
			l.queuedRows += q.countedRows() // the number of its rows, but at least 1
		}
	}
	l.mu.Unlock()
	l.refuse(all, isUndoable, errDiskFull) // skips the writes for which isUndoable is false
}
