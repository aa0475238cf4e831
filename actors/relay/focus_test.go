package relay

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// The events userOnline and userOffline name every audience of a user. A client in focused mode receives them only if it
// shares one of these audiences.
func TestPresenceInFocusedMode(t *testing.T) {
	n := startNode(t, Config{Shards: 1})
	group := func() protocol.Topic { return protocol.GroupTopic(protocol.NewID[protocol.GroupID]()) }
	community, shared, notShared := newCommunity(), group(), group()
	c, other := n.connect(socket.Native), n.connect(socket.Native)
	c.open(community, shared)
	other.open(community, notShared)
	n.relay.SetFocus(c.socket, c.caller, protocol.Focus{Only: true}, nil)
	n.publish(event("userOnline", other.userTopic(), community, notShared)) // the community is not in focus
	n.publish(event("userOnline", other.userTopic(), community, shared))
	n.publish(event("userOffline", other.userTopic(), community, notShared, c.userTopic())) // a friend
	n.publish(event("end", c.userTopic()))
	c.expect(`{"n":1,"ev":"userOnline"}`)
	c.expect(`{"n":2,"ev":"userOffline"}`)
	c.expect(`{"n":3,"ev":"end"}`)
}

// A session keeps its last events without moving them for each new one, and frees the list after a burst.
func TestSentEventsAfterBurst(t *testing.T) {
	fs, f := &focusState{}, socket.NewFrame(socket.Event{Payload: []byte("{}")})
	for range maxSentFrames + 1 {
		fs.recordSent(f)
	}
	second := &fs.sent[1]
	fs.recordSent(f)
	if len(fs.sent) != maxSentFrames || fs.sentBytes != 2*maxSentFrames {
		t.Errorf("%d events with %d bytes", len(fs.sent), fs.sentBytes)
	}
	if &fs.sent[0] != second {
		t.Error("the events were moved")
	}
	if fs.dropOldest(len(fs.sent)); cap(fs.sent) != 0 || fs.sentBytes != 0 {
		t.Errorf("after the acknowledgement: capacity %d, %d bytes", cap(fs.sent), fs.sentBytes)
	}
}
