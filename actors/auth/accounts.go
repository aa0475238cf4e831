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
	// generationCounters is the number of counters in accounts.generations. Users share counters, so invalidating one user
	// also invalidates 1/4096 of all other users. That is harmless: their accounts are just loaded again.
	generationCounters = 4096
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
	// generations count invalidations. A cached account may be used only while the counter of its user has not changed.
	generations [generationCounters]atomic.Uint32
}

type cachedAccount struct {
	account    *persistence.AccountState // nil: the user does not exist
	generation uint32                    // the user's counter before the load
	expires    time.Time                 // counted from before the load, unlike the expiry of the cache
}

func newAccounts(now func() time.Time, load func(protocol.UserID) (*persistence.AccountState, error)) *accounts {
	cache := expiring.New[protocol.UserID, cachedAccount](maxAccounts, accountLifetime)
	return &accounts{now: now, load: load, cache: cache}
}

func (a *accounts) generationCounter(user protocol.UserID) *atomic.Uint32 {
	randomBits := binary.BigEndian.Uint16(user[14:]) // the end of an id is random
	return &a.generations[randomBits%generationCounters]
}

// get returns a user's account, or nil if the user does not exist. It never uses a load from before an invalidation.
func (a *accounts) get(ctx context.Context, user protocol.UserID) (*persistence.AccountState, error) {
	generation := a.generationCounter(user).Load()
	if c, ok := a.cache.Get(user); ok && c.generation == generation && a.now().Before(c.expires) {
		return c.account, nil
	}
	select {
	case r := <-a.startLoad(user, generation):
		loaded, _ := r.Val.(*persistence.AccountState) // startLoad returns no other type
		return loaded, r.Err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// startLoad loads an account on another goroutine and caches it. Calls with the same generation share one load.
func (a *accounts) startLoad(user protocol.UserID, generation uint32) <-chan singleflight.Result {
	key := string(binary.BigEndian.AppendUint32(user[:], generation))
	return a.loads.DoChan(key, func() (_ any, err error) {
		defer panics.Recover(&err)
		expires := a.now().Add(accountLifetime) // the account may change during the load
		loaded, err := a.load(user)
		wasInvalidated := a.generationCounter(user).Load() != generation
		isApplicant := loaded != nil && loaded.IsApplicant // a trigger admits them, and so nothing invalidates them
		if err == nil && !wasInvalidated && !isApplicant {
			a.cache.Add(user, cachedAccount{loaded, generation, expires})
		}
		return loaded, err
	})
}

// invalidate makes later calls of get load the user's account again.
func (a *accounts) invalidate(user protocol.UserID) { a.generationCounter(user).Add(1) }

// invalidateAll makes later calls of get load all accounts again.
func (a *accounts) invalidateAll() {
	for i := range a.generations {
		a.generations[i].Add(1)
	}
}
