package connection_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// fakeAccounts implements connection.Accounts for one account.
type fakeAccounts struct {
	mu         sync.Mutex
	generation uint32
	revoked    bool // the login was revoked
	down       bool // accounts cannot be loaded
	failures   int  // of Recheck, because of down
}

func (a *fakeAccounts) change(f func()) {
	a.mu.Lock()
	defer a.mu.Unlock()
	f()
}

func (a *fakeAccounts) Generation(protocol.UserID) uint32 {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.generation
}

func (a *fakeAccounts) Recheck(_ context.Context, caller protocol.Caller, generation uint32) (protocol.Caller, uint32, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case generation == a.generation:
		return caller, generation, nil
	case a.down:
		a.failures++
		return protocol.Caller{}, generation, protocol.ErrUnavailable
	case a.revoked:
		return protocol.Caller{}, generation, protocol.Unauthorized(protocol.ReasonTokenRevoked, "Token has been revoked")
	}
	return caller, a.generation, nil
}

// A revoked login closes its connection, although the message CloseSockets was lost.
func TestLostRevocation(t *testing.T) {
	t.Parallel()
	t.Run("the account was invalidated", func(t *testing.T) {
		t.Parallel()
		accounts := &fakeAccounts{}
		env := newEnvironment(t, func(s *settings) { s.accounts = accounts })
		c := login(t, env.nodes[0], newUser())
		accounts.change(func() { accounts.revoked = true; accounts.generation++ })
		c.send(`42["subscribeAll"]`)
		c.expect(`41`)
		c.expectClose(0)
	})
	t.Run("the invalidation was lost too", func(t *testing.T) {
		t.Parallel()
		accounts := &fakeAccounts{}
		env := newEnvironment(t, func(s *settings) { s.accounts, s.limits.Heartbeat = accounts, 30*time.Millisecond })
		c := login(t, env.nodes[0], newUser())
		accounts.change(func() { accounts.revoked = true })
		c.expect(`41`)
		c.expectClose(0)
	})
}

// While accounts cannot be loaded, logged-in users stay online.
func TestRefreshWhileAccountsAreDown(t *testing.T) {
	t.Parallel()
	accounts := &fakeAccounts{}
	env := newEnvironment(t, func(s *settings) { s.accounts, s.limits.Heartbeat = accounts, 30*time.Millisecond })
	c := login(t, env.nodes[0], newUser())
	accounts.change(func() { accounts.down = true; accounts.generation++ })
	env.waitFor("heartbeats", func() bool {
		accounts.mu.Lock()
		defer accounts.mu.Unlock()
		return accounts.failures > 1 && env.heartbeats > 1
	})
	c.send(`420["presenceOnline"]`)
	c.expect(`430["ACK"]`)
}

// A connection joins new topics, although the message about them was lost.
func TestLostTopicChange(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	env := newEnvironment(t, func(s *settings) { s.limits.Heartbeat = 30 * time.Millisecond })
	u, ch := newUser(), newChannel()
	c := login(t, env.nodes[0], u)
	joins := 0
	env.update(func() { // the full check finds the change, because the version stays the same
		env.topics[u] = []protocol.Topic{protocol.ChannelTopic(ch)}
		joins = env.topicJoins
	})
	env.waitFor("rooms", func() bool { return env.topicJoins > joins+1 /* the next join may still have the old topics */ })
	env.publish(message(ch, 1, `{"m":1}`))
	c.expect(`42["newMessage",{"m":1}]`)
}

// A channel is created after the user actor has read the topics for a login, and before the socket has joined them. So
// the relay cannot move the socket, and the login must ask again. Without such a change it must not ask.
func TestTopicsChangeDuringLogin(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	u, ch := newUser(), newChannel()
	login(t, env.nodes[0], newUser())
	env.update(func() {
		if env.topicSyncs != 0 {
			t.Errorf("an undisturbed login asked %d more times for its rooms", env.topicSyncs)
		}
		env.afterTopicsRead = func() {
			env.topics[u] = []protocol.Topic{protocol.ChannelTopic(ch)}
			env.sendToRelays(&protocol.MoveSockets{SocketsOf: protocol.UserTopic(u), Join: env.topics[u]})
		}
	})
	c := login(t, env.nodes[0], u)
	env.publish(message(ch, 1, `{"m":1}`))
	c.expect(`42["newMessage",{"m":1}]`)
}
