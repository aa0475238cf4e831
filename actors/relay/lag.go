package relay

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
)

// How long an event has waited for its shard decides what becomes of it.
const (
	behindAfter     = 20 * time.Millisecond // it shares a write with the events behind it
	dropTypingAfter = time.Second
	// An overloaded node refuses its own clients' messages long before this, but it can't refuse the events of other nodes.
	// Disconnecting their readers is what bounds the mailbox.
	abortAfter = 20 * time.Second
)

// checkLag reports whether an event is recent enough to be delivered.
func (s *shard) checkLag(d *delivery) bool {
	lag := time.Duration(socket.Now() - d.at)
	if d.isTyping {
		return lag < dropTypingAfter
	}
	if lag >= abortAfter && !s.relay.node.Recovering() { // see checkSequence
		s.abortSubscribers(d.topics, func(sub *subscriber) bool { return !d.isUnusedBy(sub) })
	}
	return lag < abortAfter
}

// probe is a message that passes the mailboxes of the front and of all shards. Each shard sends on it.
type probe chan struct{}

// AwaitQueued returns when all shards have handled the events that wait now, or when ctx ends.
func (r *Relay) AwaitQueued(ctx context.Context) {
	passed := make(probe, r.cfg.Shards)
	r.post(passed)
	for range r.cfg.Shards {
		select {
		case <-passed:
		case <-ctx.Done():
		}
	}
}
