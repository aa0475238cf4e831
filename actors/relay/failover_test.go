package relay

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// ofStream is an event with a place in the stream of a conversation.
func ofStream(name string, topic protocol.Topic, epoch, seq int64, payload string) *protocol.Fanout {
	f := event(name, topic)
	f.Stream, f.Epoch, f.Seq, f.Payload = topic, epoch, seq, []byte(payload)
	return f
}

// After a failover, the newest message may have a lower seq than one that was withdrawn. A change is no message.
func TestNewestMessageAfterFailover(t *testing.T) {
	t.Parallel()
	r := &audience{}
	for _, e := range []socket.Event{{Epoch: 1, Seq: 6}, {Epoch: 2, Seq: 4}, {Epoch: 2, Rev: 1}} {
		d := &delivery{frame: socket.NewFrame(e)}
		r.recent = append(r.recent, d)
		r.expireUpTo(d.position)
	}
	if want := (protocol.SeqMark{Epoch: 2, Seq: 4}); r.newestMessage() != want {
		t.Errorf("%+v", r.newestBeforeRecent)
	}
}

// An activation stores four messages and fails after it has sent the first two to this node. The relay fetches the others
// from the next activation and delivers them before newer ones.
func TestFailoverDeliversMissedMessages(t *testing.T) {
	t.Parallel()
	for name, cfg := range map[string]Config{
		"recent messages":       {ResumeWindow: time.Minute},
		"messages have expired": {ResumeWindow: time.Minute, MaxHistoryBytes: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := startNode(t, cfg)
			channel := newChannel()
			c := n.connect(socket.Native)
			c.open(channel)
			n.publish(ofStream("newMessage", channel, 3, 1, "{}"))
			n.publish(ofStream("newMessage", channel, 3, 2, "{}"))
			n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 4, "{}"))
			n.publish(ofStream("newMessage", channel, 4, 5, "{}"))
			for seq := 1; seq <= 5; seq++ {
				epoch := 3
				if seq > 2 {
					epoch = 4
				}
				c.expect(fmt.Sprintf(`{"n":%d,"ev":"newMessage","ch":"%s","ep":%d,"seq":%d,"d":{}}`, seq, channel, epoch, seq))
			}
		})
	}
}

// The relay withdraws messages that the failed activation published and did not store, before it delivers events of the next
// activation: these may contain the same message.
func TestFailoverWithdrawsUnstoredMessages(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	c := n.connect(socket.Native)
	c.open(channel)
	newMessageID := func() protocol.MessageID { return protocol.NewID[protocol.MessageID]() }
	stored, unstored, reply, parent := newMessageID(), newMessageID(), newMessageID(), newMessageID()
	// publish returns the frame that the client receives, without its number.
	publish := func(name, payload string, epoch, seq int64) (frame string) {
		n.publish(ofStream(name, channel, epoch, seq, payload))
		return fmt.Sprintf(`"ev":"%s","ch":"%s","ep":%d,"seq":%d,"d":%s}`, name, channel, epoch, seq, payload)
	}
	message := func(id protocol.MessageID) string { return fmt.Sprintf(`{"message":{"id":"%s"}}`, id) }
	c.expect(`{"n":1,` + publish("newMessage", message(stored), 3, 1))
	c.expect(`{"n":2,` + publish("newThreadReply", fmt.Sprintf(`{"reply":{"id":"%s"},"parentMessageId":"%s"}`, reply, parent), 3, 2))
	c.expect(`{"n":3,` + publish("newMessage", message(unstored), 3, 3))
	publish(protocol.ActivationReplaced, `null`, 4, 1)
	again := publish("newMessage", message(unstored), 4, 2)
	expectDeleted := func(number int, id protocol.MessageID) {
		t.Helper()
		c.expect(fmt.Sprintf(`{"n":%d,"ev":"deleteMessage","d":{"messageId":"%s","channelId":"%s","directMessageGroupId":null}}`,
			number, id, protocol.ChannelID(channel.ID)))
	}
	expectDeleted(4, reply)
	c.expect(fmt.Sprintf(`{"n":5,"ev":"deleteThreadReply","d":{"replyId":"%s","parentMessageId":"%s"}}`, reply, parent))
	expectDeleted(6, unstored)
	c.expect(`{"n":7,` + again)
	// The message is stored now under another seq. The next failover must not withdraw it.
	publish(protocol.ActivationReplaced, `null`, 5, 2)
	c.expect(`{"n":8,` + publish("newMessage", message(parent), 5, 3))
}

// After a crash, the next activation rebuilds a session. It contains a message that the failed activation published without storing
// it, and that its author has sent again. The relay must not withdraw the message from this session.
func TestFailoverKeepsMessagesOfRebuiltSession(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute, Shards: 1})
	channel := newChannel()
	other := n.connect(socket.Native) // its audience has the unstored message
	other.open(channel)
	payload := fmt.Sprintf(`{"message":{"id":"%s"}}`, protocol.NewID[protocol.AnyID]())
	n.publish(ofStream("newMessage", channel, 3, 2, payload))
	rebuilt := n.connect(socket.Native)
	rebuilt.join(channel)
	n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 1, "null"))
	n.publish(ofStream("newMessage", channel, 4, 2, payload))
	n.connect(socket.Native).join() // the relay has processed the failover
	rebuilt.resume(&protocol.SocketSessionTaken{
		Fate: protocol.ResumeSucceeded, LastEvent: 1, Seqs: map[string]protocol.SeqMark{channel.String(): {Epoch: 4, Seq: 2}},
		Events: []protocol.MissedEvent{{Name: "newMessage", Payload: []byte(payload), Stream: channel.String(), Epoch: 4, Seq: 2}},
	})
	n.publish(ofStream("newMessage", channel, 4, 3, "{}"))
	rebuilt.expect("hello")
	rebuilt.expect(fmt.Sprintf(`{"n":1,"ev":"newMessage","ch":"%s","ep":4,"seq":2,"d":%s}`, channel, payload))
	rebuilt.expect(fmt.Sprintf(`{"n":2,"ev":"newMessage","ch":"%s","ep":4,"seq":3,"d":{}}`, channel))
}

// A session moves to a node that has not received a message of the conversation yet. Then the activation fails. The client
// receives the messages that the activation stored but did not send to this node.
func TestFailoverAfterSessionMoved(t *testing.T) {
	t.Parallel()
	old, next := startNode(t, Config{ResumeWindow: time.Minute}), startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	c := old.connect(socket.Native)
	c.open(channel)
	old.publish(ofStream("newMessage", channel, 3, 2, "{}"))
	c.expect(fmt.Sprintf(`{"n":1,"ev":"newMessage","ch":"%s","ep":3,"seq":2,"d":{}}`, channel))
	taken := make(chan *protocol.SocketSessionTaken, 1)
	old.relay.TakeSocketSession(c.socket, c.caller, &protocol.TakeSocketSession{Native: true, LastEvent: 1}, func(m *protocol.SocketSessionTaken) { taken <- m })
	moved := next.connect(socket.Native)
	moved.join(channel)
	moved.resume(<-taken)
	moved.expect("hello")
	next.publish(ofStream(protocol.ActivationReplaced, channel, 4, 4, "null"))
	for n := 2; n <= 3; n++ {
		moved.expect(fmt.Sprintf(`{"n":%d,"ev":"newMessage","ch":"%s","ep":4,"seq":%d,"d":{}}`, n, channel, n+1))
	}
}

// Two activations publish messages, one after the other. A session has received the second message and moves. Then the first
// one arrives at its new node.
func TestMovedSessionReceivesLateMessage(t *testing.T) {
	t.Parallel()
	old, next := startNode(t, Config{ResumeWindow: time.Minute}), startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	c := old.connect(socket.Native)
	c.open(channel)
	second := ofStream("newMessage", channel, 4, 2, "{}")
	second.Serial = protocol.Serial{From: 2, N: 1}
	old.publish(second)
	c.expect(fmt.Sprintf(`{"n":1,"ev":"newMessage","ch":"%s","ep":4,"seq":2,"d":{}}`, channel))
	taken := make(chan *protocol.SocketSessionTaken, 1)
	old.relay.TakeSocketSession(c.socket, c.caller, &protocol.TakeSocketSession{Native: true, LastEvent: 1}, func(m *protocol.SocketSessionTaken) { taken <- m })
	moved := next.connect(socket.Native)
	moved.join(channel)
	moved.resume(<-taken)
	moved.expect("hello")
	next.publish(second) // which the client has
	first := ofStream("newMessage", channel, 3, 1, "{}")
	first.Serial = protocol.Serial{From: 1, N: 9}
	next.publish(first)
	moved.expect(fmt.Sprintf(`{"n":2,"ev":"newMessage","ch":"%s","ep":3,"seq":1,"d":{}}`, channel))
}

// A session that moves to another node during a failover waits for the queued events. It keeps its subscriber when the
// connection unsubscribes the closed socket.
func TestSessionMovesAfterFailover(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	answerMissed := make(chan struct{})
	n.answerMissed = answerMissed
	c := n.connect(socket.SocketIO)
	c.open(channel)
	n.publish(ofStream("newMessage", channel, 3, 3, "{}"))
	n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 4, "{}"))
	n.publish(ofStream("queued", channel, 4, 5, "{}"))
	taken := make(chan *protocol.SocketSessionTaken, 1)
	n.relay.TakeSocketSession(c.socket, c.caller, &protocol.TakeSocketSession{Node: "another"}, func(m *protocol.SocketSessionTaken) { taken <- m })
	n.relay.Unsubscribe(c.socket, c.caller)
	n.connect(socket.SocketIO).join() // the front has processed both
	close(answerMissed)
	m := <-taken
	if got, want := names(m), []string{"newMessage", "newMessage", "queued"}; m.Fate != protocol.ResumeSucceeded || !slices.Equal(got, want) {
		t.Errorf("%v with %v, want %v", m.Fate, got, want)
	}
}

// A session moves with a message that its new node has not seen, and that turns out to be unstored.
func TestFailoverAbortsSessionWithUnseenMessage(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	moved := n.connect(socket.Native)
	moved.join(channel)
	moved.resume(&protocol.SocketSessionTaken{
		Fate: protocol.ResumeSucceeded, LastEvent: 1, Newest: map[string]protocol.SeqMark{channel.String(): {Epoch: 3, Seq: 2}},
	})
	moved.expect("hello")
	n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 1, "null"))
	expectAbort(t, moved, "the session keeps the message")
}

// A session moves during a failover. Its old node has withdrawn a message and delivered it again, and its new node must not
// withdraw it a second time.
func TestFailoverWithdrawsOnceFromMovedSession(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{ResumeWindow: time.Minute, Shards: 1})
	channel := newChannel()
	n.connect(socket.Native).open(channel)
	payload := fmt.Sprintf(`{"message":{"id":"%s"}}`, protocol.NewID[protocol.AnyID]())
	n.publish(ofStream("newMessage", channel, 3, 2, payload))
	moved := n.connect(socket.Native)
	moved.join(channel)
	n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 1, "null"))
	again := ofStream("newMessage", channel, 4, 2, payload)
	again.Serial = protocol.Serial{From: 2, N: 1}
	n.publish(again)
	n.connect(socket.Native).join() // the relay has processed the failover
	moved.resume(&protocol.SocketSessionTaken{
		Fate: protocol.ResumeSucceeded, LastEvent: 3, Newest: map[string]protocol.SeqMark{channel.String(): {Epoch: 4, Seq: 2}},
		Marks: []protocol.SerialMark{{From: 2, N: 1, Topic: channel}},
	})
	n.publish(ofStream("newMessage", channel, 4, 3, "{}"))
	moved.expect("hello")
	moved.expect(fmt.Sprintf(`{"n":4,"ev":"newMessage","ch":"%s","ep":4,"seq":3,"d":{}}`, channel))
}

func TestFailoverAbortsSessionsThatCannotCatchUp(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	c := n.connect(socket.Native)
	c.open(channel)
	n.publish(ofStream("newMessage", channel, 1, 2, "{}"))
	n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 4, "null"))
	expectAbort(t, c, "the session goes on without two messages")
}

// A node that is out may not know it yet, or its events may have been stuck in a broken link.
func TestFailoverDropsLateMessages(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	c := n.connect(socket.Native)
	c.open(channel)
	n.publish(ofStream("newMessage", channel, 3, 3, "{}"))
	n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 4, "null"))
	n.publish(ofStream("newMessage", channel, 3, 4, `"stored"`))
	n.publish(ofStream("newMessage", channel, 3, 5, `"unstored"`))
	n.publish(ofStream("newMessage", channel, 4, 5, "{}"))
	for i, epoch := range []int{3, 4, 4} {
		c.expect(fmt.Sprintf(`{"n":%d,"ev":"newMessage","ch":"%s","ep":%d,"seq":%d,"d":{}}`, i+1, channel, epoch, i+3))
	}
}

func TestFailoverOfSessionWithoutMessages(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{ResumeWindow: time.Minute})
	quiet, active := newChannel(), newChannel()
	c := n.connect(socket.Native)
	c.open(quiet, active)
	replace := func(channel protocol.Topic, lastSent time.Time) {
		payload, _ := json.Marshal(protocol.Replacement{LastSentAt: protocol.InstantOf(lastSent)})
		n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 4, string(payload)))
	}
	replace(quiet, time.Now().Add(-time.Hour))
	n.publish(ofStream("newMessage", quiet, 4, 5, "{}"))
	c.expect(fmt.Sprintf(`{"n":1,"ev":"newMessage","ch":"%s","ep":4,"seq":5,"d":{}}`, quiet))
	replace(active, time.Now())
	expectAbort(t, c, "the session goes on without the message that was stored after it began")
}

func TestGapAbortsSession(t *testing.T) {
	t.Parallel()
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	c := n.connect(socket.Native)
	c.open(channel)
	n.publish(ofStream("newMessage", channel, 3, 9, "{}"))
	n.publish(ofStream("newMessage", channel, 4, 20, "{}"))
	expectAbort(t, c, "the session goes on without ten messages")
	if got := n.relay.deliveries.Load(); got != 1 {
		t.Errorf("%d messages were delivered, want only the one before the gap", got)
	}
}

func expectAbort(t *testing.T, c *client, otherwise string) {
	t.Helper()
	select {
	case <-c.ended:
	case <-time.After(testTimeout):
		t.Fatal(otherwise)
	}
}
