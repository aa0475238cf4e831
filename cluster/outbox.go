package cluster

import (
	"sync"
	"time"
)

// A write to another node wakes several threads on both machines, which costs far more than a message in it. So messages
// share writes: one goes out at once only if the last write to its node was long enough ago. Each write takes along all
// messages that wait, which keeps their order.
const (
	writeInterval = 1500 * time.Microsecond // a chat message makes two hops, and may lose 5 ms on them

	// A protocol.Deferrable usually travels with another message. It waits briefly even on an idle connection, so that its
	// write doesn't hold up a message right behind it.
	deferredInterval = 200 * time.Millisecond
	minDeferral      = 5 * time.Millisecond

	fullBundle = 64 << 10 // bytes that are written without waiting
)

// outbox holds the messages for the next write to one node.
type outbox struct {
	write func(messages []*queuedEnvelope) // must not block

	mu        sync.Mutex
	messages  []*queuedEnvelope
	bytes     int64
	writtenAt time.Time
	dueAt     time.Time // zero while there are no messages
	timer     *time.Timer
}

func newOutbox(write func([]*queuedEnvelope)) *outbox {
	o := &outbox{write: write}
	o.timer = time.AfterFunc(endless, o.flush)
	o.timer.Stop()
	return o
}

func (o *outbox) add(m *queuedEnvelope) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.messages, o.bytes = append(o.messages, m), o.bytes+m.size
	now := time.Now()
	wait := writeInterval - now.Sub(o.writtenAt)
	if m.canWait {
		wait = max(deferredInterval-now.Sub(o.writtenAt), minDeferral)
	}
	if wait <= 0 || o.bytes >= fullBundle {
		o.writeAll()
	} else if dueAt := now.Add(wait); o.dueAt.IsZero() || dueAt.Before(o.dueAt) {
		o.dueAt = dueAt
		o.timer.Reset(wait)
	}
}

func (o *outbox) flush() {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.messages) > 0 {
		o.writeAll()
	}
}

// writeAll needs mu.
func (o *outbox) writeAll() {
	o.timer.Stop()
	o.write(o.messages)
	o.messages, o.bytes, o.writtenAt, o.dueAt = nil, 0, time.Now(), time.Time{}
}

// setOutboxes gives each address in a new view an outbox.
func (n *Node) setOutboxes(v, old *View) {
	v.outboxes = map[string]*outbox{}
	for m := range v.others() {
		o := old.outboxes[m.endpoint.Address]
		if o == nil {
			o = newOutbox(func(messages []*queuedEnvelope) { n.write(m.endpoint, &bundle{n.system.Address(), messages}, nil) })
		}
		v.outboxes[m.endpoint.Address] = o
	}
}

// flushOutboxes precedes the closing of connections, which a later write would open again.
func (v *View) flushOutboxes() {
	for _, o := range v.outboxes {
		o.flush()
	}
}
