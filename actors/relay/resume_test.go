package relay

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/wirepb"
)

// numbered is an event with a serial number. The number is the same at every node.
func numbered(name string, number uint64, t protocol.Topic) *protocol.Fanout {
	f := event(name, t)
	f.Serial = protocol.Serial{From: 1, N: number}
	return f
}

// reconnect connects the same user again and joins the topics.
func (c *client) reconnect(topics ...protocol.Topic) *client {
	c.t.Helper()
	next := c.node.connect(socket.SocketIO)
	next.caller.UserID = c.caller.UserID
	next.join(topics...)
	return next
}

// take parks the client and takes its session. Offset is that of the last event that the client has received.
func (c *client) take(offset string) *protocol.SocketSessionTaken {
	c.t.Helper()
	return c.takeWith(&protocol.TakeSocketSession{Offset: offset})
}

func (c *client) takeWith(request *protocol.TakeSocketSession) *protocol.SocketSessionTaken {
	c.t.Helper()
	done := make(chan *protocol.SocketSessionTaken, 1)
	c.node.relay.Park(c.socket, c.caller)
	c.node.relay.TakeSocketSession(c.socket, c.caller, request, func(taken *protocol.SocketSessionTaken) { done <- taken })
	select {
	case taken := <-done:
		return taken
	case <-time.After(testTimeout):
		c.t.Fatal("TakeSession has no answer")
		return nil
	}
}

func (c *client) resume(taken *protocol.SocketSessionTaken) {
	c.node.relay.Open(c.socket, c.caller, []byte("hello"), taken, nil)
}

// names returns the names of the missed events.
func names(taken *protocol.SocketSessionTaken) (list []string) {
	for i := range taken.Events {
		list = append(list, taken.Events[i].Name)
	}
	return list
}

func expectMissed(t *testing.T, taken *protocol.SocketSessionTaken, want ...string) {
	t.Helper()
	if got := names(taken); taken.Fate != protocol.ResumeSucceeded || !slices.Equal(got, want) {
		t.Fatalf("fate %v, missed %v, want %v", taken.Fate, got, want)
	}
}

// A client disconnects while it reads its missed events. The next socket receives the rest of them and the newer
// events.
func TestDisconnectWhileReadingMissedEvents(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	first := n.connect(socket.SocketIO)
	first.open(channel)
	n.publish(numbered("one", 1, channel))
	second := first.reconnect(channel)
	n.publish(numbered("two", 2, channel))
	n.publish(numbered("three", 3, channel))
	taken := first.take("")
	expectMissed(t, taken, "one", "two", "three")
	second.resume(taken)
	n.publish(numbered("four", 4, channel))
	third := second.reconnect(channel)
	again := second.take(taken.Events[1].Offset)
	expectMissed(t, again, "three", "four")
	third.resume(again)
	n.publish(numbered("five", 5, channel))
	expectMissed(t, third.take(again.Events[1].Offset), "five")
}

// mixHash is that of package cluster, which addresses a node by the mixed hash of its id.
func mixHash(h uint64) uint64 {
	h ^= h >> 33
	h *= 0xff51afd7ed558ccd
	h ^= h >> 33
	h *= 0xc4ceb9fe1a85ec53
	h ^= h >> 33
	return h
}

// After the cluster has reported a lost message, no session can resume: the node may have missed any event.
func TestNoResumeAfterLoss(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	system := n.node.System()
	sent := int64(0) // messages that another node claims to have sent
	reportLoss := func() {
		sent++
		system.Root.Send(system.NewLocalPID("rookery"), &wirepb.Envelope{
			Type: "!told", Node: mixHash(xxhash.Sum64String(n.node.ID())), Tally: 1, Body: binary.AppendVarint(nil, sent),
		})
	}
	first := n.connect(socket.SocketIO)
	first.open()
	reportLoss()
	select {
	case <-first.ended: // the next reset of the relay is now some seconds away
	case <-time.After(testTimeout):
		t.Fatal("the relay did not abort the socket")
	}
	c := n.connect(socket.SocketIO)
	c.open()
	reportLoss()
	if taken := c.take(""); taken.Fate != protocol.ResumeHasGaps {
		t.Errorf("fate %v, missed %v", taken.Fate, names(taken))
	}
}

// Missed events can be too large to keep after they were sent. Then a client that disconnects before it has read all of
// them cannot resume. Other clients can.
func TestMissedEventsTooLargeToKeep(t *testing.T) {
	for received, want := range map[uint64]protocol.ResumeResult{1: protocol.ResumeOverflow, 3: protocol.ResumeSucceeded} {
		n := startNode(t, Config{ResumeWindow: time.Minute, Shards: 1, MaxHistoryBytes: 3 * deliveryOverhead})
		channel := newChannel()
		first := n.connect(socket.SocketIO)
		first.open(channel)
		second := first.reconnect(channel)
		n.publish(numbered("one", 1, channel))
		n.publish(numbered("two", 2, channel))
		taken := first.take("")
		taken.Events = append(make([]protocol.MissedEvent, 2), taken.Events...) // more than MaxHistoryBytes
		second.resume(taken)
		n.publish(numbered("three", 3, channel))
		again := second.take(protocol.JoinOffset(received, protocol.NodeTag(n.node.ID())))
		if again.Fate != want || len(again.Events) != 0 {
			t.Errorf("after event %d: fate %v, missed %v", received, again.Fate, names(again))
		}
	}
}

// Conversations publish new notifications, and package notice their withdrawals, so the two have no order.
func TestWithdrawalOvertakesNotification(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	first := n.connect(socket.SocketIO)
	first.open()
	first.reconnect()
	user, id := first.caller.UserID, protocol.NewRandomID[protocol.AnyID]()
	n.publish(&protocol.NotificationsWithdrawn{Items: []protocol.WithdrawnNotification{{User: user, ID: id}}})
	n.publish(&protocol.AddedNotifications{Tail: []byte(`"read":false}`), Items: []protocol.AddedNotification{{User: user, ID: id}}})
	expectMissed(t, first.take(""), "notificationRead")
}

// Two sockets of a session receive the same notification, and the client sees it once. The marks of notifications do
// not accumulate from socket to socket.
func TestNotificationsArriveOnce(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	first := n.connect(socket.SocketIO)
	first.open()
	second := first.reconnect()
	notify := func() {
		n.publish(&protocol.AddedNotifications{Tail: []byte(`"read":false}`), Items: []protocol.AddedNotification{
			{User: first.caller.UserID, ID: protocol.NewRandomID[protocol.AnyID](), Type: "USER_MENTION"},
		}})
	}
	notify()
	notify()
	taken := first.take("")
	if len(taken.Events) != 2 || len(taken.Marks) != 2 {
		t.Fatalf("missed %v, %d marks", names(taken), len(taken.Marks))
	}
	second.resume(taken)
	notify()
	second.expect("hello")
	for i := range taken.Events {
		e := &taken.Events[i]
		second.expect(fmt.Sprintf(`42["newNotification",%s,"%s"]`, e.Payload, e.Offset))
	}
	third := second.reconnect()
	again := second.take(taken.Events[1].Offset)
	expectMissed(t, again, "newNotification")
	third.resume(again)
	last := third.take(again.Events[0].Offset)
	expectMissed(t, last)
	if len(last.Marks) != 0 {
		t.Errorf("%d marks are left", len(last.Marks))
	}
}

// A client that has missed much more than a slow reader may have in its queue can still read everything.
func TestManyMissedEvents(t *testing.T) {
	n := startNode(t, Config{})
	c := n.connect(socket.Native)
	c.join()
	taken := &protocol.SocketSessionTaken{Fate: protocol.ResumeSucceeded, LastEvent: 2000, Events: make([]protocol.MissedEvent, 2000)}
	payload := `"` + strings.Repeat("x", 2000) + `"`
	for i := range taken.Events {
		taken.Events[i] = protocol.MissedEvent{Name: "missed", Payload: []byte(payload)}
	}
	opened := make(chan struct{})
	n.relay.Open(c.socket, c.caller, []byte("hello"), taken, func() { close(opened) })
	<-opened
	n.publish(event("end", c.userTopic()))
	c.expect("hello")
	for i := range taken.Events {
		c.expect(fmt.Sprintf(`{"n":%d,"ev":"missed","d":%s}`, i+1, payload))
	}
	c.expect(`{"n":2001,"ev":"end"}`)
}

// A subscriber has received an event in an audience and left the audience. When the event expires, the session cannot resume
// before it.
func TestExpiredEventOfFormerAudience(t *testing.T) {
	for _, audienceSurvives := range []bool{true, false} {
		rs := newAudiences(holders{})
		s, other := &subscriber{caller: &protocol.Caller{}}, &subscriber{caller: &protocol.Caller{}}
		r := rs.audience(newChannel())
		rs.join(s, r)
		if audienceSurvives {
			rs.join(other, r)
		}
		d := &delivery{position: 5, frame: socket.NewFrame(socket.Event{})}
		r.recent = append(r.recent, d)
		rs.lastPosition = 7
		rs.leave(s, 0)
		if s.hasExpiredAfter(4) {
			t.Errorf("room survives %v: the session could not resume after event 4, although event 5 is in memory", audienceSurvives)
		}
		rs.expire(expiry{r.topic: 5})
		if len(r.recent) > 0 || len(rs.deleted) > 0 {
			t.Errorf("audience survives %v: the expired event is still in memory", audienceSurvives)
		}
		s.dropStaysEndedBefore(20)
		if !s.hasExpiredAfter(4) {
			t.Errorf("room survives %v: the session could resume after event 4", audienceSurvives)
		}
		if s.hasExpiredAfter(5) {
			t.Errorf("room survives %v: the session could not resume after event 5, although it has missed nothing", audienceSurvives)
		}
	}
}

// A client that reconnects late receives no call that has ended.
func TestShortLivedEvents(t *testing.T) {
	rs := newAudiences(holders{})
	s := &subscriber{caller: &protocol.Caller{}, connID: protocol.ConnID{1}}
	r := rs.audience(newChannel())
	rs.join(s, r)
	for i, name := range []string{"dmVoiceCallStarted", "newMessage"} {
		r.recent = append(r.recent, &delivery{name: name, frame: socket.NewFrame(socket.Event{Name: name}), position: uint64(i + 1)})
	}
	for after, want := range map[time.Duration]int{20 * time.Second: 2, time.Minute: 1} {
		list, complete := s.missedAfterOffset("", "node", int64(after))
		if !complete || len(list) != want || list[want-1].Name != "newMessage" {
			t.Errorf("after %v: %v, complete %v", after, list, complete)
		}
	}
}

// Clients keep their last offset when a new session begins. A client that sends the offset of an earlier session has
// received no event of the new one.
func TestOffsetOfEarlierSession(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	earlier := protocol.JoinOffset(77, protocol.NodeTag("another node"))
	for offset, want := range map[string]protocol.ResumeResult{earlier: protocol.ResumeSucceeded, "malformed": protocol.ResumeOverflow} {
		c := n.connect(socket.SocketIO)
		c.open(channel)
		n.publish(numbered("one", 1, channel))
		taken := c.take(offset)
		if taken.Fate != want || want == protocol.ResumeSucceeded && !slices.Equal(names(taken), []string{"one"}) {
			t.Errorf("%s: fate %v, missed %v", offset, taken.Fate, names(taken))
		}
	}
}

// A session has received a stream up to epoch 3, seq 10. It does not receive these events again, on this node or the
// next. Seq 10 of epoch 4 is another message.
func TestResumedSessionSkipsReceivedSeqs(t *testing.T) {
	n := startNode(t, Config{Shards: 1})
	channel := newChannel()
	taken := &protocol.SocketSessionTaken{Fate: protocol.ResumeSucceeded, Seqs: map[string]protocol.SeqMark{channel.String(): {Epoch: 3, Seq: 10}}}
	for range 2 {
		c := n.connect(socket.Native)
		c.join(channel)
		c.resume(taken)
		c.expect("hello")
		for epoch := int64(2); epoch <= 4; epoch++ {
			f := event("newMessage", channel)
			f.Stream, f.Epoch, f.Seq = channel, epoch, 10
			n.publish(f)
		}
		next := taken.LastEvent + 1
		c.expect(fmt.Sprintf(`{"n":%d,"ev":"newMessage","ch":"%s","ep":4,"seq":10}`, next, channel))
		answer := make(chan *protocol.SocketSessionTaken, 1)
		n.relay.TakeSocketSession(c.socket, c.caller, &protocol.TakeSocketSession{Native: true, LastEvent: next}, func(m *protocol.SocketSessionTaken) { answer <- m })
		taken = <-answer
		expectMissed(t, taken)
	}
}

func TestRebuiltSessionSkipsUnstoredMessages(t *testing.T) {
	n := startNode(t, Config{Shards: 1})
	channel, c := newChannel(), n.connect(socket.Native)
	c.join(channel)
	c.resume(&protocol.SocketSessionTaken{Fate: protocol.ResumeSucceeded, Seqs: map[string]protocol.SeqMark{channel.String(): {Epoch: 2, Seq: 1}}})
	c.expect("hello")
	for epoch := int64(1); epoch <= 2; epoch++ {
		f := event("newMessage", channel)
		f.Stream, f.Epoch, f.Seq = channel, epoch, 2
		n.publish(f)
	}
	c.expect(fmt.Sprintf(`{"n":1,"ev":"newMessage","ch":"%s","ep":2,"seq":2}`, channel))
}
