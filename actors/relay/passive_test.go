package relay

import (
	"fmt"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// joinPassive connects a passive client without a channel in focus. It has no greeting yet.
func (n *testNode) joinPassive(channels ...protocol.Topic) *client {
	n.t.Helper()
	c := n.connect(socket.Native)
	c.join(channels...)
	n.relay.SetFocus(c.socket, c.caller, protocol.Focus{Only: true, Passive: true}, nil)
	return c
}

// greet sends the greeting, and the missed events if taken is not nil.
func (c *client) greet(taken *protocol.SocketSessionTaken) *client {
	c.t.Helper()
	c.resume(taken)
	c.expect("hello")
	return c
}

// otherAuthor writes the messages that have an author, and are not the client's own.
var otherAuthor = protocol.UserID{9}

// expectUnread expects the event for a message. An author is given if the message has one.
func (c *client) expectUnread(number int, channel protocol.Topic, seq int, author ...protocol.UserID) {
	c.t.Helper()
	var authorField string
	for _, id := range author {
		authorField = fmt.Sprintf(`,"authorId":"%s"`, id)
	}
	c.expect(fmt.Sprintf(`{"n":%d,"ev":"unread","ch":"%s","d":{"lastSeq":%d,"unread":1,"mentions":0%s}}`, number, channel, seq, authorField))
}

// expectEnd checks that the client has received nothing else after the event with a number.
func (c *client) expectEnd(number int) {
	c.t.Helper()
	c.node.publish(event("end", c.userTopic()))
	c.expect(fmt.Sprintf(`{"n":%d,"ev":"end"}`, number+1))
}

// The events about a private or hidden channel go to its topic, and must reach the sidebar of a client that shows another.
func TestChannelListEventsIgnoreFocus(t *testing.T) {
	n, channel := startNode(t, Config{Shards: 1, ResumeWindow: time.Minute}), newChannel()
	c := n.joinPassive(channel).greet(nil)
	n.publish(event("channelPermissionsUpdated", channel))
	c.expect(`{"n":1,"ev":"channelPermissionsUpdated"}`)
	c.expectEnd(1)
}

func TestPassiveChannel(t *testing.T) {
	n := startNode(t, Config{Shards: 1, ResumeWindow: time.Minute})
	// A step is what happens, and the name of the event that the client receives for it, if any.
	type step struct{ action, received string }
	for name, steps := range map[string][]step{
		"one event":                {{"message", "unread"}, {"message", ""}, {"typing", ""}, {"message", ""}},
		"own message":              {{"own message", ""}, {"message", "unread"}},
		"reply in a thread":        {{"reply", ""}, {"message", "unread"}},
		"read on another device":   {{"message", "unread"}, {"read", "readReceiptUpdated"}, {"message", "unread"}, {"message", ""}},
		"another channel was read": {{"message", "unread"}, {"read another", "readReceiptUpdated"}, {"message", ""}},
		"in focus and out again":   {{"message", "unread"}, {"focus", ""}, {"message", "newMessage"}, {"focus another", ""}, {"message", "unread"}},
		"read while in focus":      {{"focus", ""}, {"read", "readReceiptUpdated"}, {"message", "newMessage"}},
		"another channel in focus": {{"message", "unread"}, {"focus another", ""}, {"message", ""}},
		"access lost and regained": {{"message", "unread"}, {"leave", ""}, {"message", ""}, {"join", ""}, {"message", "unread"}},
		"last message deleted":     {{"message", "unread"}, {"delete last", "lastMessageDeleted"}, {"message", "unread"}, {"message", ""}},
		"deleted before any event": {{"delete last", "lastMessageDeleted"}, {"message", "unread"}},
		"older message deleted":    {{"message", "unread"}, {"delete older", ""}, {"message", ""}},
		"asked to repeat":          {{"message", "unread"}, {"repeat", ""}, {"message", "unread"}, {"message", ""}},
		"event of several topics":  {{"message", "unread"}, {"shared", "channelUpdated"}},
	} {
		t.Run(name, func(t *testing.T) {
			channel, another := newChannel(), newChannel()
			c := n.joinPassive(channel, another).greet(nil)
			c.t = t
			number, seq := 0, 0
			for _, s := range steps {
				fields := "" // of the received event, after its name
				publishMessage := func(name string, author protocol.UserID) {
					seq++
					payload := fmt.Sprintf(`{"message":{"authorId":"%s"}}`, author)
					n.publish(ofStream(name, channel, 1, int64(seq), payload))
					fields = fmt.Sprintf(`,"ch":"%s","ep":1,"seq":%d,"d":%s`, channel, seq, payload)
				}
				publishRead := func(read protocol.Topic) {
					f := event("readReceiptUpdated", c.userTopic())
					f.Payload = fmt.Appendf(nil, `{"channelId":"%s"}`, protocol.ChannelID(read.ID))
					n.publish(f)
					fields = `,"d":` + string(f.Payload)
				}
				publishDeletion := func(payload string) {
					f := event("deleteMessage", channel)
					f.Payload = []byte(payload)
					n.publish(f)
					fields = fmt.Sprintf(`,"ch":"%s","d":%s`, channel, payload)
				}
				focus := func(on protocol.Topic) {
					n.relay.SetFocus(c.socket, c.caller, protocol.Focus{Only: true, Channels: []protocol.Topic{on}}, nil)
				}
				map[string]func(){
					"message":       func() { publishMessage("newMessage", otherAuthor) },
					"own message":   func() { publishMessage("newMessage", c.caller.UserID) },
					"reply":         func() { publishMessage("newThreadReply", otherAuthor) },
					"typing":        func() { n.publish(event("userTyping", channel)) },
					"shared":        func() { n.publish(event("channelUpdated", channel, protocol.UserTopic(protocol.UserID{1}))) },
					"delete last":   func() { publishDeletion(`{"lastSeq":0}`) },
					"delete older":  func() { publishDeletion(`{}`) },
					"repeat":        func() { n.relay.SetFocus(c.socket, c.caller, protocol.Focus{Only: true, Repeat: true}, nil) },
					"read":          func() { publishRead(channel) },
					"read another":  func() { publishRead(another) },
					"focus":         func() { focus(channel) },
					"focus another": func() { focus(another) },
					"leave":         func() { n.publish(&protocol.MoveSockets{SocketsOf: c.userTopic(), Leave: []protocol.Topic{channel}}) },
					"join":          func() { n.publish(&protocol.MoveSockets{SocketsOf: c.userTopic(), Join: []protocol.Topic{channel}}) },
				}[s.action]()
				if s.received != "" {
					number++
				}
				if s.received == "unread" {
					c.expectUnread(number, channel, seq, otherAuthor)
				} else if s.received != "" {
					c.expect(fmt.Sprintf(`{"n":%d,"ev":"%s"%s}`, number, s.received, fields))
				}
				c.expectEnd(number) // also keeps the next step from overtaking this one
				number++
			}
		})
	}
}

// In a minute of a crowd of 300, each user types and sends a message in one of ten channels. A passive session gets one
// small event for each channel, and the relay does not even visit it for the rest.
func TestPassiveSessionsCostNothingPerMessage(t *testing.T) {
	const sessions, messages = 20, 300
	n := startNode(t, Config{Shards: 2})
	channels := make([]protocol.Topic, 10)
	for i := range channels {
		channels[i] = newChannel()
	}
	clients := make([]*client, sessions)
	for i := range clients {
		clients[i] = n.joinPassive(channels...).greet(nil)
	}
	for i := range messages {
		channel := channels[i%len(channels)]
		n.publish(event("userTyping", channel))
		n.publish(ofStream("newMessage", channel, 1, int64(i/len(channels)+1), "{}"))
	}
	for _, c := range clients {
		for i, channel := range channels {
			c.expectUnread(i+1, channel, 1)
		}
		c.expectEnd(len(channels))
		c.join() // afterwards its shard has counted the visits
	}
	if got, want := n.relay.Stats().Visits, uint64(sessions*(len(channels)+1 /* "end" */)); got != want {
		t.Errorf("%d visits, want %d", got, want)
	}
}

// A session misses no "unread" event while it moves to another node.
func TestPassiveSessionResumes(t *testing.T) {
	old, next := startNode(t, Config{ResumeWindow: time.Minute}), startNode(t, Config{ResumeWindow: time.Minute})
	whileParked, whileMoving := newChannel(), newChannel()
	publish := func(channel protocol.Topic, seq int64, nodes ...*testNode) {
		f := ofStream("newMessage", channel, 1, seq, "{}")
		f.Serial = protocol.Serial{From: 1, N: uint64(seq)}
		for _, n := range nodes {
			n.publish(f)
		}
	}
	c := old.joinPassive(whileParked, whileMoving).greet(nil)
	old.relay.Park(c.socket, c.caller)
	moved := next.joinPassive(whileParked, whileMoving)
	publish(whileParked, 1, old, next)
	taken := c.takeWith(&protocol.TakeSocketSession{Native: true})
	publish(whileMoving, 1, next)
	publish(whileMoving, 2, next)
	moved.greet(taken)
	moved.expectUnread(1, whileParked, 1)
	moved.expectUnread(2, whileMoving, 1)
	publish(whileParked, 2, next)
	moved.expectUnread(3, whileParked, 2) // again, because the new node does not know of the first one
	moved.expectEnd(3)
}

// The activation of a channel stores a message and fails before it has published it. The channel turns unread anyway.
func TestPassiveChannelAfterFailover(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel := newChannel()
	c := n.joinPassive(channel).greet(nil)
	n.publish(ofStream("newThreadReply", channel, 3, 2, "{}"))
	n.publish(ofStream(protocol.ActivationReplaced, channel, 4, 4, "null"))
	c.expectUnread(1, channel, 3)
	c.expectEnd(1)
}
