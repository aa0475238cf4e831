package operation

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

var ada = protocol.Caller{UserID: protocol.NewID[protocol.UserID]()}

// userIDTokens reads the id of a user as this user's refresh token.
type userIDTokens struct{ login.Authenticator }

func (userIDTokens) ReadRefresh(token string) (protocol.UserID, protocol.AnyID, error) {
	id, err := protocol.ParseID[protocol.UserID](token)
	return id, protocol.AnyID{}, err
}

func newLimitedService(now *time.Time) *Service {
	return New(Config{Logins: login.New(login.Config{Auth: userIDTokens{}}), Limiter: ratelimit.NewInMemory(func() time.Time { return *now })})
}

// isAllowed counts a call of op and reports whether it is allowed.
func isAllowed(t *testing.T, s *Service, op *protocol.Operation, c Call) bool {
	t.Helper()
	c.Name = op.Name
	_, err := s.Count(t.Context(), &c, op.Rate)
	return err == nil
}

// TestRefreshesFromOneAddress refreshes tokens like the clients of an office. Users have separate limits.
func TestRefreshesFromOneAddress(t *testing.T) {
	now := time.Now()
	s := newLimitedService(&now)
	refresh := func(token string) bool {
		now = now.Add(300 * time.Millisecond) // slow enough for the limits per second
		return isAllowed(t, s, &protocol.SessionRefresh.Operation, Call{
			Caller: protocol.Caller{Address: "192.0.2.1"}, Cookies: login.Cookies{Refresh: []string{token}},
		})
	}
	for i := range 30 {
		if !refresh(protocol.NewRandomID[protocol.AnyID]().String()) {
			t.Fatalf("user %d is refused", i+1)
		}
	}
	user := protocol.NewRandomID[protocol.AnyID]().String() // userIDTokens reads it as the token of this user
	allowed := 0
	for refresh(user) {
		allowed++
	}
	if want := ratelimit.Refreshes[2].Max; allowed != want {
		t.Errorf("%d refreshes of one user, want %d", allowed, want)
	}
}

// TestCallsOfOnePage makes 100 calls at once of operations that a client calls for every user,
// picture or voice channel on a page.
func TestCallsOfOnePage(t *testing.T) {
	now := time.Now()
	s := newLimitedService(&now)
	for _, op := range []protocol.Operation{protocol.FileGet.Operation, protocol.UserGet.Operation, protocol.VoiceList.Operation} {
		for i := range 100 {
			if !isAllowed(t, s, &op, Call{Caller: ada}) {
				t.Fatalf("%s: call %d is refused", op.Name, i+1)
			}
		}
	}
}

// TestClientBursts makes 100 calls at once of operations that the original client calls for every
// notification of a channel, for every conversation after a reconnect, or for every user who comes
// online.
func TestClientBursts(t *testing.T) {
	now := time.Now()
	s := newLimitedService(&now)
	for _, op := range []protocol.Operation{
		protocol.NotificationRead.Operation, protocol.NotificationDismiss.Operation, protocol.NotificationDelete.Operation,
		protocol.NotificationOverrideGet.Operation, protocol.ReceiptPeers.Operation, protocol.PresenceMulti.Operation, protocol.PresenceGet.Operation, protocol.UserMulti.Operation,
		protocol.MessageList.Operation, protocol.DirectHistory.Operation, protocol.DirectList.Operation, protocol.ThreadGet.Operation,
		protocol.ThreadList.Operation, protocol.PinList.Operation, protocol.RoleMine.Operation, protocol.RoleMineInChannel.Operation,
		protocol.VoiceListGroup.Operation, protocol.FileMetadataGet.Operation, protocol.FileSign.Operation,
	} {
		for i := range 100 {
			if !isAllowed(t, s, &op, Call{Caller: ada}) {
				t.Errorf("%s: request %d of 100 is refused, want all allowed", op.Name, i+1)
				break
			}
		}
		if ratelimit.AppliesToSockets(op.Rate) {
			t.Errorf("%s is rate-limited over sockets too", op.Name)
		}
	}
}

func TestPanicFailsOnlyTheCall(t *testing.T) {
	s := New(Config{}) // has no database
	done := make(chan error)
	s.Start(&protocol.SessionList.Operation, ada, protocol.Input{}, func(_ any, err error) { done <- err })
	if err := <-done; err == nil {
		t.Error("the call has succeeded")
	}
}
