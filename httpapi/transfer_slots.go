package httpapi

import (
	"context"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// slotTimeout is how long a transfer (an upload, download or export) waits for a slot, which permits it to run.
const slotTimeout = 30 * time.Second

// tooManyTransfers returns the error for a transfer that gets no slot in time.
func tooManyTransfers(text string) *protocol.Error {
	return &protocol.Error{Code: protocol.CodeRateLimited, Reason: protocol.ReasonRateLimited, Message: text, RetryAfter: 5 * time.Second}
}

// transferSlots limits how many uploads, downloads or exports run at the same time on this node. A transfer needs two
// slots: one of its user and one of the node.
type transferSlots struct {
	taken   chan struct{} // a semaphore: one element for each taken slot of the node
	perUser int
	refusal error // returned if there is no free slot within slotTimeout

	mu    sync.Mutex
	users map[protocol.UserID]*userSlots
}

// userSlots limits the transfers of one user.
type userSlots struct {
	taken chan struct{} // a semaphore: one element for each taken slot of the user
	uses  int           // reference count: the user's transfers that run or wait; at 0 the userSlots is deleted
}

func newTransferSlots(perNode, perUser int, refusal error) *transferSlots {
	users := map[protocol.UserID]*userSlots{}
	return &transferSlots{taken: make(chan struct{}, perNode), perUser: perUser, refusal: refusal, users: users}
}

// acquire waits for a slot of the user and then for one of the node. The caller must call release after the transfer.
func (t *transferSlots) acquire(ctx context.Context, user protocol.UserID) (release func(), err error) {
	ctx, cancel := context.WithTimeout(ctx, slotTimeout)
	defer cancel()
	own := t.addUse(user)
	select {
	case own.taken <- struct{}{}:
	case <-ctx.Done():
		t.removeUse(user)
		return nil, unlessCanceled(ctx, t.refusal)
	}
	select {
	case t.taken <- struct{}{}:
		return func() {
			<-t.taken
			<-own.taken
			t.removeUse(user)
		}, nil
	case <-ctx.Done():
		<-own.taken
		t.removeUse(user)
		return nil, unlessCanceled(ctx, t.refusal)
	}
}

// unlessCanceled returns why a wait has ended. A client that has left was not refused, and the log must not say so.
func unlessCanceled(ctx context.Context, refusal error) error {
	if isCanceled(ctx.Err()) {
		return ctx.Err()
	}
	return refusal
}

// isFull reports whether all slots of the node are taken.
func (t *transferSlots) isFull() bool { return len(t.taken) == cap(t.taken) }

// addUse returns the slots of a user and increments their reference count. Each call must be paired with a call of
// removeUse.
func (t *transferSlots) addUse(user protocol.UserID) *userSlots {
	t.mu.Lock()
	defer t.mu.Unlock()
	own := t.users[user]
	if own == nil {
		own = &userSlots{taken: make(chan struct{}, t.perUser)}
		t.users[user] = own
	}
	own.uses++
	return own
}

func (t *transferSlots) removeUse(user protocol.UserID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	own := t.users[user]
	if own.uses--; own.uses == 0 {
		delete(t.users, user)
	}
}
