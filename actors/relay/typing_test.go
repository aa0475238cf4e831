package relay

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// A native client names its last event by a number, and typing indicators have numbers too. Wherever its connection
// breaks, it gets the other events after that number, and their numbers continue without a gap.
func TestTypingIsNotKeptForResume(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	sent := []string{"userTyping", "one", "userTyping", "userTyping", "two", "userTyping"}
	for _, focused := range []bool{false, true} {
		for received := range len(sent) + 1 {
			channel, c := newChannel(), n.connect(socket.Native)
			c.join(channel)
			n.relay.SetFocus(c.socket, c.caller, protocol.Focus{Only: focused, Channels: []protocol.Topic{channel}}, nil)
			c.open(channel)
			for i, name := range sent {
				n.publish(event(name, channel))
				c.expect(fmt.Sprintf(`{"n":%d,"ev":"%s"}`, i+1, name))
			}
			n.relay.Ack(c.socket, c.caller, int64(received))
			n.relay.Park(c.socket, c.caller)
			for range maxMissedEvents + 1 {
				n.publish(event("userTyping", channel))
			}
			n.publish(event("three", channel))

			taken := c.takeWith(&protocol.TakeSocketSession{Native: true, LastEvent: int64(received)})
			want := slices.DeleteFunc(slices.Clone(sent[received:]), func(name string) bool { return name == "userTyping" })
			expectMissed(t, taken, append(want, "three")...)
			if last := int64(received + len(taken.Events)); taken.LastEvent != last {
				t.Errorf("focused %v, after event %d: the last number is %d, want %d", focused, received, taken.LastEvent, last)
			}
		}
	}
}

// The last offset of a Socket.IO client can be that of a typing indicator.
func TestResumeAfterOffsetOfTyping(t *testing.T) {
	n := startNode(t, Config{ResumeWindow: time.Minute})
	channel, c := newChannel(), n.connect(socket.SocketIO)
	c.open(channel)
	for _, name := range []string{"one", "userTyping", "userTyping", "two"} {
		n.publish(event(name, channel))
	}
	expectMissed(t, c.take(protocol.JoinOffset(2, protocol.NodeTag(n.node.ID()))), "two")
}

func TestNumberSetAgainstList(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		set, highest := &numberSet{}, int64(0)
		var list []int64
		for _, step := range rapid.SliceOf(rapid.Int64Range(1, 2*maxMissedEvents)).Draw(t, "steps") {
			highest += step
			set.add(highest)
			list = append(list, highest)
		}
		n := max(0, highest-rapid.Int64Range(-1, maxMissedEvents+1).Draw(t, "distance"))
		want := int64(len(slices.DeleteFunc(list, func(number int64) bool { return number <= n })))
		count, isKnown := set.countAfter(n)
		if isKnown != (highest-n <= maxMissedEvents) || isKnown && count != want {
			t.Errorf("after %d of %d: %d, known %v; want %d", n, highest, count, isKnown, want)
		}
	})
}
