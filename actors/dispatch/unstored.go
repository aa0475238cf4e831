package dispatch

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	maxStoreDelay = 5 * time.Second       // a message older than this is either stored or does not exist
	firstDelay    = 10 * time.Millisecond // before the second lookup; each further delay is twice as long
)

// StoreTimeout is how long a request waits for an unstored message that it refers to.
const StoreTimeout = 300 * time.Millisecond

// RetryWhileUnstored repeats a lookup that may find nothing because a message is still unstored: clients use messages
// and their files as soon as they receive them. It returns when lookup returns true, or after the timeout.
func RetryWhileUnstored(ctx context.Context, timeout time.Duration, lookup func() (done bool)) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for delay := firstDelay; !lookup() && ctx.Err() == nil; delay *= 2 {
		select {
		case <-ctx.Done():
		case <-time.After(delay):
		}
	}
}

// MayBeUnstored reports whether a message is so new that it may be unstored. Its id contains the time of its creation.
// Without Abs, an id with a time far in the future would count as new until that time.
func MayBeUnstored(id protocol.MessageID) bool { return time.Since(id.Time()).Abs() <= maxStoreDelay }
