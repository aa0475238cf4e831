package relay

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

func TestMoveOfFewMembers(t *testing.T) {
	n := startNode(t, Config{Shards: 1})
	community, channel := protocol.CommunityTopic(protocol.NewID[protocol.CommunityID]()), newChannel()
	connect := func(topics ...protocol.Topic) *client {
		c := n.connect(socket.Native)
		c.join(topics...)
		return c.greet(nil)
	}
	moved, outsider, others := connect(community), connect(), []*client{connect(community), connect(community)}
	n.publish(&protocol.MoveSockets{
		SocketsOf: community, Only: []protocol.UserID{moved.caller.UserID, outsider.caller.UserID}, Join: []protocol.Topic{channel},
	})
	n.publish(event("news", channel))
	moved.expect(`{"n":1,"ev":"news"}`)
	for _, c := range append(others, outsider) {
		c.expectEnd(0)
	}
}
