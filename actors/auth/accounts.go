package auth

import (
	"context"
	"encoding/binary"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/expiring"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	// accountLifetime is how long a loaded account is used before it is loaded again.
	accountLifetime = 10 * time.Second
	// maxAccounts limits the cache. An account takes about 350 bytes.
	maxAccounts = 1 << 17
	// revisionCounters is the number of counters in accounts.revisions. Users share counters, so invalidating one user
	// also invalidates 1/4096 of all other users. That is harmless: their accounts are just loaded again.
	revisionCounters = 4096
)

// checkAccount returns an error if the account refuses a correctly signed token. The account is nil if the user was deleted.
func checkAccount(account *persistence.AccountState, tokenID protocol.AnyID, session protocol.SessionID) error {
	switch {
	case account == nil:
		return protocol.ErrUnauthorized
	case account.Banned: // checked before revocations: a ban also revokes all tokens, and the client should learn of the ban
		return ErrBanned
	case slices.Contains(account.Revoked, tokenID), slices.Contains(account.Revoked, protocol.AnyID(session)):
		return ErrRevoked // the list has ids of both tokens and sessions
	}
	return nil
}

// accounts is the cache of accounts of this node.
type accounts struct {
	now   func() time.Time
	load  func(protocol.UserID) (*persistence.AccountState, error) // returns nil if the user does not exist
	cache expiring.Cache[protocol.UserID, cachedAccount]
	loads singleflight.Group
	// revisions count invalidations. A cached account may be used only while the counter of its user has not changed.
	revisions [revisionCounters]atomic.Uint32
}

type cachedAccount struct {
	account  *persistence.AccountState // nil: the user does not exist
	revision uint32                    // the user's counter before the load
	expires  time.Time                 // counted from before the load, unlike the expiry of the cache
}

func newAccounts(now func() time.Time, load func(protocol.UserID) (*persistence.AccountState, error)) *accounts {
	cache := expiring.New[protocol.UserID, cachedAccount](maxAccounts, accountLifetime)
	return &accounts{now: now, load: load, cache: cache}
}

func (a *accounts) revisionCounter(user protocol.UserID) *atomic.Uint32 {
	randomBits := binary.BigEndian.Uint16(user[14:]) // the end of an id is random
	return &a.revisions[randomBits%revisionCounters]
}

// get returns a user's account, or nil if the user does not exist. It never uses a load from before an invalidation.
func (a *accounts) get(ctx context.Context, user protocol.UserID) (*persistence.AccountState, error) {
	revision := a.revisionCounter(user).Load()
	if c, ok := a.cache.Get(user); ok && c.revision == revision && a.now().Before(c.expires) {
		return c.account, nil
	}
	select {
	case r := <-a.startLoad(user, revision):
		loaded, _ := r.Val.(*persistence.AccountState) // startLoad returns no other type
		return loaded, r.Err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// startLoad loads an account on another goroutine and caches it. Calls with the same revision share one load.
func (a *accounts) startLoad(user protocol.UserID, revision uint32) <-chan singleflight.Result {
	key := string(binary.BigEndian.AppendUint32(user[:], revision))
	return a.loads.DoChan(key, func() (_ any, err error) {
		defer panics.Recover(&err)
		expires := a.now().Add(accountLifetime) // the account may change during the load
		loaded, err := a.load(user)
		wasInvalidated := a.revisionCounter(user).Load() != revision
		isApplicant := loaded != nil && loaded.IsApplicant // a trigger admits them, and so nothing invalidates them
		if err == nil && !wasInvalidated && !isApplicant {
			a.cache.Add(user, cachedAccount{loaded, revision, expires})
		}
		return loaded, err
	})
}

// invalidate makes later calls of get load the user's account again.
func (a *accounts) invalidate(user protocol.UserID) { a.revisionCounter(user).Add(1) }

// invalidateAll makes later calls of get load all accounts again.
func (a *accounts) invalidateAll() {
	for i := range a.revisions {
		a.revisions[i].Add(1)
	}
}
