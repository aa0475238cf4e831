package replybudget

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// SmallBytes is the size up to which a reply always fits. The edges don't even count such a reply to a change.
const SmallBytes = 4 << 10

// Limits of unsent bytes. One client may take half of its pool.
const (
	userPoolBytes    = 64 << 20
	visitorPoolBytes = 32 << 20
	pauseBytes       = 8 << 20   // from here on, a user's reads wait, see hasFreeTurn
	guaranteedBytes  = 512 << 10 // for each client even if the pool is full; enough for an ordinary page or the longest message
)

const (
	maxWaiting  = 1000             // reads of a user in one class
	waitTimeout = 20 * time.Second // clients give up after 30 s
)

// turns is how many reads of a user may run at once.
var turns = [...]int{Read: 16, Page: 3}

// ErrFull refuses a read, which the client can repeat.
var ErrFull = &protocol.Error{
	Code: protocol.CodeUnavailable, Reason: protocol.ReasonServerBusy, RetryAfter: 2 * time.Second,
	Message: "Too many replies are waiting to be sent, please retry",
}

// Budget counts the replies of one node.
type Budget struct {
	mu              sync.Mutex
	users, visitors pool
	accounts        map[client]*account
}

type pool struct{ bytes, limit int }

// client is a user, or the network of a visitor.
type client struct {
	user    protocol.UserID
	network string
}

// account exists while its client has replies in progress.
type account struct {
	client  client
	pool    *pool
	replies int // that are not released
	bytes   int
	running [len(turns)]int
	largest [len(turns)]int      // bytes of a reply so far, which each running one is expected to have
	waiting [len(turns)][]*Reply // the oldest first
}

// New returns an empty Budget.
func New() *Budget {
	return &Budget{users: pool{limit: userPoolBytes}, visitors: pool{limit: visitorPoolBytes}, accounts: map[client]*account{}}
}

// Reply is a reply in progress, from its request until it is sent or dropped.
type Reply struct {
	budget  *Budget
	class   Class
	granted chan struct{} // closed when a waiting reply gets its turn; nil: it never had to wait

	// The mutex of the budget guards these.
	account *account // nil after Release
	hasTurn bool
	bytes   int
}

// Begin takes a turn or a place in the queue, and does not block. Call Wait before running the request, and Release in any case.
func (b *Budget) Begin(caller *protocol.Caller, class Class) (*Reply, error) {
	who, from := client{user: caller.UserID}, &b.users
	if caller.Anonymous() {
		who, from = client{network: caller.Network()}, &b.visitors
		class = NoTurn
	}
	r := &Reply{budget: b, class: class}
	b.mu.Lock()
	defer b.mu.Unlock()
	a := b.accounts[who]
	if a == nil {
		a = &account{client: who, pool: from}
		b.accounts[who] = a
	}
	switch {
	case class == NoTurn:
	case a.hasFreeTurn(class): // then nothing waits, see grantTurns
		a.running[class]++
		r.hasTurn = true
	case len(a.waiting[class]) < maxWaiting:
		r.granted = make(chan struct{})
		a.waiting[class] = append(a.waiting[class], r)
	default:
		return nil, ErrFull
	}
	a.replies++
	r.account = a
	return r, nil
}

func (a *account) hasFreeTurn(class Class) bool {
	expected := a.running[class] * a.largest[class]
	if class == Page { // other reads are mostly small, and must not wait for a slow download on another device
		expected += a.bytes
	}
	return a.running[class] < turns[class] && expected < pauseBytes
}

// grantTurns must follow every change that may free a turn.
func (a *account) grantTurns(class Class) {
	for len(a.waiting[class]) > 0 && a.hasFreeTurn(class) {
		next := a.waiting[class][0]
		a.waiting[class] = slices.Delete(a.waiting[class], 0, 1)
		a.running[class]++
		next.hasTurn = true
		close(next.granted)
	}
}

// MustWait reports whether Wait may block.
func (r *Reply) MustWait() bool { return r.granted != nil }

// Wait returns nil when the request may run, ErrFull if that takes too long, or the error of ctx.
func (r *Reply) Wait(ctx context.Context) error {
	if !r.MustWait() {
		return nil
	}
	select {
	case <-r.granted:
		return nil
	case <-time.After(waitTimeout):
		return ErrFull
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Expect counts a reply that is still being built, or returns ErrFull. A reply that has fit once always fits.
func (r *Reply) Expect(size int) error { return r.count(size, false /* is built */) }

// Hold counts the built reply and ends its turn, or returns ErrFull. Then the caller must drop the reply.
func (r *Reply) Hold(size int) error { return r.count(size, true /* is built */) }

func (r *Reply) count(size int, isBuilt bool) error {
	r.budget.mu.Lock()
	defer r.budget.mu.Unlock()
	a := r.account
	hasRoom := a.bytes < a.pool.limit/2 && (a.pool.bytes < a.pool.limit || a.bytes+size <= guaranteedBytes)
	if !hasRoom && size > SmallBytes && r.bytes <= SmallBytes {
		return ErrFull
	}
	r.update(size, isBuilt)
	return nil
}

func (r *Reply) update(size int, endsTurn bool) {
	a := r.account
	a.bytes += size - r.bytes
	a.pool.bytes += size - r.bytes
	r.bytes = size
	a.largest[r.class] = max(a.largest[r.class], size)
	if endsTurn && r.hasTurn {
		a.running[r.class]--
		r.hasTurn = false
	}
	a.grantTurns(Read)
	a.grantTurns(Page)
}

// Release frees the turn and the bytes of a reply. It does nothing for a nil or released one. No other method may follow it.
func (r *Reply) Release() {
	if r == nil {
		return
	}
	r.budget.mu.Lock()
	defer r.budget.mu.Unlock()
	a := r.account
	if a == nil {
		return
	}
	if r.MustWait() {
		a.waiting[r.class] = slices.DeleteFunc(a.waiting[r.class], func(other *Reply) bool { return other == r })
	}
	r.update(0, true /* ends turn */)
	r.account = nil
	a.replies--
	if a.replies == 0 {
		delete(r.budget.accounts, a.client)
	}
}
