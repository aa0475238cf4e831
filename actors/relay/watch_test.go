package relay

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

func (c *client) expectChange(community protocol.Topic) (m *protocol.MemberListChanged) {
	c.t.Helper()
	select {
	case m = <-c.changes:
		if m.Topic != community {
			c.t.Fatalf("notified of %s, want %s", m.Topic, community)
		}
	case <-time.After(testTimeout):
		c.t.Fatalf("not notified of %s", community)
	}
	return m
}

// A notification that waits is not lost when the connection watches more communities.
func TestWatchKeepsDueNotification(t *testing.T) {
	n := startNode(t, Config{})
	first, second := newCommunity(), newCommunity()
	c := n.connect(socket.Native)
	c.open(first, second)
	n.relay.WatchMembers(c.socket, c.caller, []protocol.Topic{first})
	n.publish(event("userKicked", first))
	c.expectChange(first)
	n.publish(event("userKicked", first)) // within a second: waits
	n.relay.WatchMembers(c.socket, c.caller, []protocol.Topic{second, first})
	c.expectChange(first)
}

// A notification says whether more than presence has changed since the one before.
func TestWatchTellsPresenceFromOtherChanges(t *testing.T) {
	n := startNode(t, Config{})
	community := newCommunity()
	c := n.connect(socket.Native)
	c.open(community)
	n.relay.WatchMembers(c.socket, c.caller, []protocol.Topic{community})
	for _, name := range []string{"userProfileUpdated", "userOffline"} {
		n.publish(event(name, community))
		if got := c.expectChange(community).OnlyPresence; got != (name == "userOffline") {
			t.Errorf("after %s, OnlyPresence is %t", name, got)
		}
	}
}

// A watcher that is left out of an event gets another form of it, whose topic isn't the community.
func TestWatchNotifiesThoseLeftOut(t *testing.T) {
	n := startNode(t, Config{})
	community, informed := newCommunity(), protocol.AliasTopic(protocol.NewID[protocol.AliasGroupID]())
	c := n.connect(socket.Native)
	c.open(community, informed)
	n.relay.WatchMembers(c.socket, c.caller, []protocol.Topic{community})
	forOthers := event("userTimedOut", community)
	forOthers.Without = informed
	n.publish(forOthers)
	c.expectChange(community)
}
