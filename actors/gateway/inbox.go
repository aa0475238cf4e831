package gateway

import (
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// task is something that a session has to turn into dispatches. It has one of the exported fields, whose tags are part
// of the protocol between nodes.
type task struct {
	Event    protocol.Event         `cbor:"e"`
	Members  *discord.MemberRequest `cbor:"m,omitempty"`
	Voice    *discord.VoiceRequest  `cbor:"v,omitempty"`
	Dispatch *discord.Dispatch      `cbor:"d,omitempty"`

	position uint64 // of Event on this node
	queuedAt time.Time
}

// size estimates the memory that a task keeps in use.
func (t *task) size() int {
	const overhead, perID = 400, 20
	size := overhead + len(t.Event.Payload) + perID*len(t.Event.Topics)
	if t.Members != nil {
		size += len(t.Members.Query) + perID*len(t.Members.Users)
	}
	return size
}

// inbox is a bounded queue of tasks. It is safe for concurrent use, with one consumer.
type inbox struct {
	maxBytes int

	mu       sync.Mutex
	tasks    []task
	bytes    int
	isClosed bool // tasks were dropped, so the session cannot continue
}

// add appends a task. If that exceeds the limit, it closes the inbox and returns true, only this once.
func (q *inbox) add(t task) (overflowed bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.isClosed {
		return false
	}
	if q.bytes += t.size(); q.bytes > q.maxBytes {
		q.tasks, q.isClosed = nil, true
		return true
	}
	q.tasks = append(q.tasks, t)
	return false
}

// prepend puts the tasks of an earlier connection first.
func (q *inbox) prepend(tasks []task) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for i := range tasks {
		q.bytes += tasks[i].size()
	}
	q.tasks = append(tasks, q.tasks...)
}

// first returns the oldest task. It stays in the inbox, so that a hand-over includes it until it is done.
func (q *inbox) first() (t task, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.tasks) == 0 || q.isClosed {
		return t, false
	}
	return q.tasks[0], true
}

func (q *inbox) removeFirst() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.isClosed {
		return
	}
	q.bytes -= q.tasks[0].size()
	q.tasks = withoutFirst(q.tasks)
}

// close drops further tasks, and returns those that wait. isComplete is false if some were dropped before.
func (q *inbox) close() (tasks []task, isComplete bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	tasks, isComplete = q.tasks, !q.isClosed
	q.tasks, q.isClosed = nil, true
	return tasks, isComplete
}

// withoutFirst removes the first element, so that what it points to can be freed.
func withoutFirst[T any](list []T) []T {
	const maxReused = 16 // a larger array is left over from a burst
	clear(list[:1])
	switch {
	case len(list) > 1:
		return list[1:]
	case cap(list) > maxReused:
		return nil
	}
	return list[:0]
}
