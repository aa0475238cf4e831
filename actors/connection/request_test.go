package connection_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// sendNamed requests an operation whose body is {"name":name}.
func (c *client) sendNamed(id int, op, name string) {
	c.send(fmt.Sprintf(`{"id":%d,"op":%q,"d":%s}`, id, op, named(name)))
}

func named(name string) string { return `{"name":"` + name + `"}` }

// expectSent checks which operations the connections have sent on, and their order.
func (env *environment) expectSent(names ...string) {
	env.t.Helper()
	var want []string
	for _, name := range names {
		want = append(want, named(name))
	}
	env.mu.Lock()
	defer env.mu.Unlock()
	if !slices.Equal(env.sentBodies, want) {
		env.t.Fatalf("sent %v, want %v", env.sentBodies, want)
	}
}

// ping returns when the connection has read all earlier frames. Their requests may not have started: they wait until the
// connection learns that the greeting was sent, which can be after the client has read it.
func (c *client) ping() {
	c.t.Helper()
	c.send(`{"op":"ping"}`)
	c.expect(rookeryws.PongFrame)
}

// A request does not wait for the answer to an earlier one, but for its lookup, if both are for one kind of actor.
func TestRequestOrder(t *testing.T) {
	env := newEnvironment(t)
	lookedUp, answer := make(chan struct{}), make(chan struct{})
	env.beforeSend = func(body json.RawMessage) func() {
		if string(body) == named("uncached") {
			return func() { <-lookedUp }
		}
		return nil
	}
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		<-answer
		return json.RawMessage("1"), nil
	}
	c, _ := hello(t, env.nodes[0], newUser())
	for i, name := range []string{"first", "second", "uncached", "last"} {
		c.sendNamed(i+1, "message.send", name)
	}
	c.sendNamed(5, "community.update", "other kind")
	env.waitFor("the requests without a lookup", func() bool { return len(env.sentBodies) >= 3 })
	env.expectSent("first", "second", "other kind")
	close(lookedUp)
	env.waitFor("all requests", func() bool { return len(env.sentBodies) == 5 })
	env.expectSent("first", "second", "other kind", "uncached", "last")
	close(answer)
	c.expectAnyOrder(`{"id":1,"ok":1}`, `{"id":2,"ok":1}`, `{"id":3,"ok":1}`, `{"id":4,"ok":1}`, `{"id":5,"ok":1}`)
}

// A message does not wait for the lookups of other operations, which may hang with Postgres.
func TestMessagePassesOtherLookups(t *testing.T) {
	env := newEnvironment(t)
	lookedUp := make(chan struct{})
	defer close(lookedUp)
	env.beforeSend = func(body json.RawMessage) func() {
		if string(body) == named("message") {
			return nil
		}
		return func() { <-lookedUp }
	}
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		return json.RawMessage("1"), nil
	}
	c, _ := hello(t, env.nodes[0], newUser())
	c.sendNamed(1, "user.get", "edge operation")
	c.sendNamed(2, "channel.get", "for the community")
	c.sendNamed(3, "message.send", "message")
	c.expect(`{"id":3,"ok":1}`)
}

// After a change of the account, no request starts until the login was checked again.
func TestRequestsAfterAccountChange(t *testing.T) {
	accounts := &fakeAccounts{}
	env := newEnvironment(t, func(s *settings) { s.accounts = accounts })
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		return json.RawMessage("1"), nil
	}
	c, _ := hello(t, env.nodes[0], newUser())
	accounts.change(func() { accounts.generation++ })
	c.sendNamed(1, "message.send", "a")
	c.sendNamed(2, "message.send", "b")
	c.expectAnyOrder(`{"id":1,"ok":1}`, `{"id":2,"ok":1}`)
	accounts.change(func() { accounts.revoked = true; accounts.generation++ })
	c.sendNamed(3, "message.send", "c")
	c.sendNamed(4, "message.send", "d")
	for range 2 {
		if answer := c.next(); !strings.Contains(answer, "Token has been revoked") {
			t.Errorf("a request with a revoked login got %s", answer)
		}
	}
	env.expectSent("a", "b")
}

// A node that drains does not wait for requests that came before the greeting: the login may take long.
func TestDrainDropsRequestsBeforeGreeting(t *testing.T) {
	env := newEnvironment(t)
	env.holdConnect = make(chan struct{})
	defer close(env.holdConnect)
	c := dial(t, env.nodes[0], "/ws", nil)
	c.send(`{"op":"hello","d":{"token":"` + token(newUser()) + `"}}`)
	c.sendNamed(1, "message.send", "early")
	c.ping()
	drained := make(chan error, 1)
	go func() { drained <- env.nodes[0].server.Drain(t.Context()) }()
	c.expectClose(rookeryws.CloseGoingAway)
	env.expectSent()
	if err := <-drained; err != nil {
		t.Fatal(err)
	}
}
