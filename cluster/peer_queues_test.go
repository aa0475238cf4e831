package cluster

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

func TestPeerQueueLimits(t *testing.T) {
	queues := &peerQueues{maxBytes: 100, dropped: new(atomic.Int64)}
	queues.maxMessages.Store(3)
	q := queues.queue("a")
	if !q.reserve(500, false) {
		t.Fatal("an empty queue must accept a message larger than its limit")
	}
	if q.reserve(1, false) {
		t.Fatal("accepted more bytes than the limit")
	}
	q.subtract(500)
	for range 3 {
		if !q.reserve(1, false) {
			t.Fatal("refused a message below the limit")
		}
	}
	if q.reserve(1, false) {
		t.Fatal("accepted more messages than the limit")
	}
	if !q.reserve(1, true) {
		t.Fatal("essential messages must have a higher limit")
	}
	if queues.dropped.Load() != 2 || q.messages.Load() != 4 || q.bytes.Load() != 4 {
		t.Fatal(queues.dropped.Load(), q.messages.Load(), q.bytes.Load())
	}
	queues.forget("a")
	if !queues.queue("a").reserve(1, false) {
		t.Fatal("the queue of a new connection must be empty")
	}
}

// A full queue refuses messages, and a message that is too large is refused always.
func TestEnqueueRefuses(t *testing.T) {
	n := startCluster(t, 1)[0]
	n.peerQueues.maxMessages.Store(10)
	const peer = "127.0.0.1:1" // no node listens there
	q := n.peerQueues.queue(peer)
	for range 10 {
		q.reserve(1, false)
	}
	env := &wirepb.Envelope{Type: "string", Body: []byte{0x60}}
	if err := n.enqueue(endpointOf(peer), env, nil, handling{}); !errors.Is(err, protocol.ErrUnavailable) {
		t.Fatal(err)
	}
	large := &wirepb.Envelope{Type: "string", Body: []byte(strings.Repeat("x", maxMessage))}
	if err := n.enqueue(endpointOf(peer), large, nil, handling{}); !errors.Is(err, protocol.ErrTooLarge) {
		t.Fatal(err)
	}
	if n.Stats().Dropped != 2 {
		t.Fatal(n.Stats().Dropped)
	}
}
