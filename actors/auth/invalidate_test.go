package auth

import (
	"context"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// stopped is a clock that does not advance, so cached accounts do not expire.
func stopped() time.Time { return time.Unix(1e9, 0) }

func newUserID() protocol.UserID { return protocol.NewID[protocol.UserID]() }

// A load that began before an invalidation neither fills the cache nor answers
// callers that come after the invalidation.
func TestInvalidateDuringLoad(t *testing.T) {
	user := newUserID()
	loads := make(chan chan *persistence.AccountState)
	a := newAccounts(stopped, func(protocol.UserID) (*persistence.AccountState, error) {
		result := make(chan *persistence.AccountState)
		loads <- result
		return <-result, nil
	})
	got := make(chan *persistence.AccountState, 2)
	get := func() {
		found, err := a.get(context.Background(), user)
		if err != nil {
			t.Error(err)
		}
		got <- found
	}
	go get()
	first := <-loads
	a.invalidate(user)
	go get()
	second := <-loads
	second <- &persistence.AccountState{Banned: true}
	if found := <-got; !found.Banned {
		t.Error("a caller after the invalidation got the account that was loaded before")
	}
	first <- &persistence.AccountState{}
	<-got
	if found, err := a.get(context.Background(), user); err != nil || !found.Banned {
		t.Error("the old load replaced the new account in the cache")
	}
}

func TestInvalidateAll(t *testing.T) {
	loads := 0
	a := newAccounts(stopped, func(protocol.UserID) (*persistence.AccountState, error) {
		loads++
		return &persistence.AccountState{}, nil
	})
	user := newUserID()
	for range 2 {
		if _, err := a.get(t.Context(), user); err != nil {
			t.Fatal(err)
		}
	}
	a.invalidateAll()
	if _, err := a.get(t.Context(), user); err != nil || loads != 2 {
		t.Errorf("%d loads, want 2; error %v", loads, err)
	}
}

// Other nodes, also those of the previous release, send AccountChanged to the
// actor named "gate" and wait for Done.
func TestActorInvalidatesAccounts(t *testing.T) {
	a, db, user := newAuthenticator(t, Config{})
	token := issue(t, a, user, newSessionID())
	for _, changed := range []protocol.UserID{user, protocol.Everybody} {
		exec(t, db, `UPDATE app_user SET banned = false WHERE id = $1`, user)
		invalidate(t, a, user)
		if _, err := a.Authenticate(t.Context(), token); err != nil {
			t.Fatal(err)
		}
		exec(t, db, `UPDATE app_user SET banned = true WHERE id = $1`, user)
		reply, err := a.cfg.Node.AskNode(t.Context(), a.cfg.Node.ID(), "gate", &protocol.AccountChanged{User: changed})
		if _, ok := reply.(*protocol.Done); err != nil || !ok {
			t.Fatalf("reply = %v, %v", reply, err)
		}
		if _, err := a.Authenticate(t.Context(), token); !isError(err, ErrBanned) {
			t.Errorf("after AccountChanged of %v: %v", changed, err)
		}
	}
}

func invalidate(t *testing.T, a *Authenticator, user protocol.UserID) {
	t.Helper()
	if err := a.InvalidateAccount(t.Context(), user); err != nil {
		t.Fatal(err)
	}
}
