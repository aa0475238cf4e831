package socket

import (
	"slices"
	"sync"
)

// entry is one frame for one socket.
type entry struct {
	frame  *Frame
	number int64 // the event's number in the session; only the native framing sends it
}

// size returns the bytes that the entry takes on the connection.
func (e entry) size(framing Framing) int {
	var buf [maxNativeHead]byte
	head, body := e.segments(framing, buf[:0])
	return len(head) + len(body)
}

// segments returns the bytes of the entry. Only native events have a head, which is built in buf. The body is shared.
func (e entry) segments(framing Framing, buf []byte) (head, body []byte) {
	switch {
	case e.frame.raw != nil: // a frame for only this socket, such as a reply
		return nil, e.frame.raw
	case framing == SocketIO:
		return nil, e.frame.SocketIO()
	default:
		tail := e.frame.nativeTail()
		return e.frame.appendNativeHead(buf, e.number, len(tail)), tail
	}
}

// queue holds the frames that wait for one socket. A socket without waiting frames has no queue.
type queue struct {
	entries      []entry
	offset       int   // bytes of the first entry that are written
	bytes        int   // unwritten bytes of all entries
	lastProgress int64 // Now() when the kernel last took a byte, or when the queue was created
	pongs        int   // pings received while this queue existed; only the first maxQueuedPongs get a pong

	// A socket whose queue exceeds MaxQueueBytes is closed, because its peer reads too slowly. These two counts are
	// added to that limit until the queue is empty, because the peer has requested the data:
	missedBytes int // events that the session missed while it had no connection, see PushAll
	replyBytes  int // replies, see SendReply; they raise the limit by MaxReplyBytes at most

	afterWritten []func() // see Socket.AfterWritten
}

var queuePool = sync.Pool{New: func() any { return &queue{entries: make([]entry, 0, 8)} }}

func newQueue(now int64) *queue {
	q := queuePool.Get().(*queue)
	q.lastProgress = now
	return q
}

// release returns the queue to the pool. The caller must not use it afterwards.
func (q *queue) release() {
	for _, f := range q.afterWritten {
		f()
	}
	const maxPooledEntries = 128 // a larger queue is left to the garbage collector
	if cap(q.entries) > maxPooledEntries {
		return
	}
	clear(q.entries)
	*q = queue{entries: q.entries[:0]}
	queuePool.Put(q)
}

func (q *queue) push(e entry, framing Framing) {
	q.entries = append(q.entries, e)
	q.bytes += e.size(framing)
}

func (q *queue) unwrittenOfFirst(framing Framing) int {
	return q.entries[0].size(framing) - q.offset
}

// removeWritten removes the next n bytes, which were written, from the queue.
func (q *queue) removeWritten(n int, framing Framing) {
	q.bytes -= n
	if q.bytes == 0 { // usually everything was written
		clear(q.entries)
		q.entries, q.offset = q.entries[:0], 0
		return
	}
	writtenBytes := q.offset + n // counted from the start of q.entries[0]
	finished := 0
	for _, e := range q.entries {
		size := e.size(framing)
		if writtenBytes < size {
			break
		}
		writtenBytes -= size
		finished++
	}
	q.entries, q.offset = slices.Delete(q.entries, 0, finished), writtenBytes
}

// dropUnstarted removes all entries except one that is partly written: the peer must receive its rest.
func (q *queue) dropUnstarted(framing Framing) {
	keep, bytes := 0, 0
	if q.offset > 0 {
		keep, bytes = 1, q.unwrittenOfFirst(framing)
	}
	q.entries, q.bytes = slices.Delete(q.entries, keep, len(q.entries)), bytes
}
