package relay

import (
	"errors"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

func TestFanout(t *testing.T) {
	for _, shards := range []int{1, 4} {
		n := startNode(t, Config{Shards: shards})
		one, two, three := newChannel(), newChannel(), newChannel()
		a, b := n.connect(socket.SocketIO), n.connect(socket.Native)
		a.open(one, two)
		b.open(two, two)
		n.publish(event("first", one, two)) // once, although a is in both audiences
		exceptA := event("second", two)
		exceptA.Except = a.caller.Conn
		n.publish(exceptA)
		n.publish(event("unwanted", three))
		n.publish(event("third", a.userTopic(), b.userTopic()))
		a.expect(`42["first"]`)
		a.expect(`42["third"]`)
		b.expect(`{"n":1,"ev":"first"}`)
		b.expect(`{"n":2,"ev":"second"}`)
		b.expect(`{"n":3,"ev":"third"}`)
		a.join(one, two) // afterwards the shards have counted the events
		b.join(two)
		if s := n.relay.Stats(); s.Deliveries != 5 || s.Sockets != 2 {
			t.Errorf("stats %+v", s)
		}
		n.relay.Unsubscribe(a.socket, a.caller)
		n.publish(event("fourth", one, two))
		b.expect(`{"n":4,"ev":"fourth"}`)
	}
}

func TestEventsBeforeOpenFollowTheGreeting(t *testing.T) {
	n := startNode(t, Config{})
	channel := newChannel()
	c := n.connect(socket.Native)
	c.join(channel)
	n.publish(event("early", channel))
	n.relay.Open(c.socket, c.caller, []byte("hello"), nil, nil)
	n.publish(event("late", channel))
	c.expect("hello")
	c.expect(`{"n":1,"ev":"early"}`)
	c.expect(`{"n":2,"ev":"late"}`)
}

func TestTooManyEventsBeforeOpenAbortTheSocket(t *testing.T) {
	n := startNode(t, Config{MaxHeldBack: 3})
	channel := newChannel()
	c := n.connect(socket.Native)
	c.join(channel)
	for range 4 {
		n.publish(event("early", channel))
	}
	if err := <-c.ended; !errors.Is(err, socket.ErrClosed) {
		t.Fatal(err)
	}
	c.resume(nil) // as a login does that ends after its socket
	if taken := c.take(""); taken.Fate != protocol.ResumeOverflow {
		t.Errorf("a session that has lost events ended with the result %d", taken.Fate)
	}
}

func TestAudiences(t *testing.T) {
	n := startNode(t, Config{})
	first, second := newChannel(), newChannel()
	a, b := n.connect(socket.SocketIO), n.connect(socket.SocketIO)
	a.open(first)
	b.open(first)
	n.publish(&protocol.MoveSockets{SocketsOf: a.userTopic(), Join: []protocol.Topic{second}})
	n.publish(event("to a", second))
	a.expect(`42["to a"]`)
	n.publish(&protocol.MoveSockets{SocketsOf: first, Join: []protocol.Topic{second}})
	n.publish(event("to both", second))
	a.expect(`42["to both"]`)
	b.expect(`42["to both"]`)
	n.publish(&protocol.MoveSockets{SocketsOf: second, Leave: []protocol.Topic{first, second}})
	n.publish(event("to nobody", first, second))
	n.publish(event("end", a.userTopic()))
	a.expect(`42["end"]`)

	a.join(first)
	n.publish(&protocol.RemoveSockets{Topics: []protocol.Topic{first}})
	n.publish(event("to nobody", first))
	n.publish(event("end", a.userTopic()))
	a.expect(`42["end"]`)
}

// A channel becomes private: the other users leave its audience and receive an event that the members do not receive.
func TestChannelBecomesPrivate(t *testing.T) {
	n := startNode(t, Config{})
	channel, community := newChannel(), newCommunity()
	member, other := n.connect(socket.SocketIO), n.connect(socket.SocketIO)
	for _, c := range []*client{member, other} {
		c.open(channel, community)
	}
	n.publish(&protocol.RemoveSockets{Topics: []protocol.Topic{channel}, Keep: []protocol.UserID{member.caller.UserID}})
	deleted := event("deleted", community)
	deleted.Without = channel
	n.publish(deleted)
	n.publish(event("private", channel))
	n.publish(event("end", community))
	member.expect(`42["private"]`)
	member.expect(`42["end"]`)
	other.expect(`42["deleted"]`)
	other.expect(`42["end"]`)
}

func TestCloseSocketsReachesTheRightLogins(t *testing.T) {
	n := startNode(t, Config{})
	c := n.connect(socket.SocketIO)
	c.open()
	user, own, other := c.caller.UserID, c.caller.Session, protocol.NewID[protocol.SessionID]()
	for _, m := range []*protocol.CloseSockets{
		{User: user, Only: []protocol.SessionID{other}, Reason: "another login"},
		{User: user, Except: own, Reason: "all but this login"},
		{User: protocol.NewID[protocol.UserID](), Reason: "another user"},
	} {
		n.publish(m)
	}
	for _, m := range []*protocol.CloseSockets{
		{User: user, Only: []protocol.SessionID{other, own}, Reason: "both logins"},
		{User: user, Except: other, Reason: "all but another login"},
		{User: user, Reason: "all logins"},
	} {
		n.publish(m)
		if got := <-c.closes; got.Reason != m.Reason {
			t.Fatalf("got %q, want %q", got.Reason, m.Reason)
		}
	}
}

func TestTypingNeedsTheAudience(t *testing.T) {
	n := startNode(t, Config{})
	inside, outside := newChannel(), newChannel()
	c := n.connect(socket.SocketIO)
	c.open(inside)
	n.relay.Typing(c.socket, c.caller, outside, protocol.Typing{Active: true})
	n.relay.Typing(c.socket, c.caller, inside, protocol.Typing{Active: false})
	if m := <-n.typed; m.User != c.caller.UserID || m.Conn != c.caller.Conn || m.Active {
		t.Fatalf("typed %+v, want the indicator of the channel that the client is in", m)
	}
}

func TestResetAbortsSockets(t *testing.T) {
	n := startNode(t, Config{})
	channel := newChannel()
	c := n.connect(socket.SocketIO)
	c.open(channel)
	n.relay.post(&reset{})
	if err := <-c.ended; !errors.Is(err, socket.ErrClosed) {
		t.Fatal(err)
	}
	n.relay.Unsubscribe(c.socket, c.caller) // as connections do
	again := n.connect(socket.SocketIO)
	again.open(channel)
	n.publish(event("one", channel))
	again.expect(`42["one"]`)
	if s := n.relay.Stats(); s.Sockets != 1 {
		t.Fatalf("stats %+v", s)
	}
}

// Requests that wait for a shard when the relay is reset get an answer. Otherwise their connections would wait for a
// timeout.
func TestResetAnswersWaitingRequests(t *testing.T) {
	n := startNode(t, Config{Shards: 1})
	first, late := n.connect(socket.SocketIO), n.connect(socket.SocketIO)
	first.open()
	busy := make(chan struct{})
	n.relay.Subscribe(first.socket, first.pid, first.caller, nil, func(error) { <-busy }) // blocks the shard
	joined := late.subscribe()
	taken := make(chan *protocol.SocketSessionTaken, 1)
	n.relay.TakeSocketSession(first.socket, first.caller, &protocol.TakeSocketSession{}, func(m *protocol.SocketSessionTaken) { taken <- m })
	n.relay.post(&reset{})
	n.connect(socket.SocketIO).join() // the front has replaced the shard
	close(busy)
	timeout := time.After(testTimeout)
	select {
	case err := <-joined:
		if !errors.Is(err, protocol.ErrUnavailable) {
			t.Errorf("joined with %v", err)
		}
	case <-timeout:
		t.Fatal("Subscribe has no answer")
	}
	select {
	case m := <-taken:
		if m.Fate != protocol.ResumeHasGaps {
			t.Errorf("taken %+v", m)
		}
	case <-timeout:
		t.Fatal("TakeSession has no answer")
	}
}

func TestUnknownSocketsAreIgnored(t *testing.T) {
	n := startNode(t, Config{Shards: 1})
	channel := newChannel()
	unknown, c := n.connect(socket.SocketIO), n.connect(socket.SocketIO)
	n.relay.Open(unknown.socket, unknown.caller, []byte("hello"), nil, nil)
	n.relay.Typing(unknown.socket, unknown.caller, channel, protocol.Typing{Active: true})
	n.relay.Unsubscribe(unknown.socket, unknown.caller)
	c.open(channel)
	n.publish(event("one", channel))
	c.expect(`42["one"]`)
}

// The author of an event receives it together with the answer to its request, or after a short time. The other clients
// receive it immediately, and the order of events is the same for all.
func TestAuthorReceivesEventWithAnswer(t *testing.T) {
	n := startNode(t, Config{})
	channel := newChannel()
	author, other := n.connect(socket.SocketIO), n.connect(socket.SocketIO)
	author.open(channel)
	other.open(channel)
	caused := func(name string) {
		f := event(name, channel)
		f.AuthorSocket = author.caller.Conn
		n.publish(f)
	}
	caused("first")
	other.expect(`42["first"]`)
	author.join(channel) // afterwards the shard has processed the event
	author.socket.Send([]byte("answer"))
	author.expect(`42["first"]`)
	author.expect("answer")
	caused("second") // has no answer
	n.publish(event("third", channel))
	for _, c := range []*client{author, other} {
		c.expect(`42["second"]`)
		c.expect(`42["third"]`)
	}
	caused("fourth")
	author.expect(`42["fourth"]`)
}
