package user

import (
	"reflect"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestMemberJoined(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	w.connect("n1")
	nest := w.newCommunity("Nest")
	general := w.newChannel(nest, "general", public)
	version := w.s.topicsVersion
	r := w.run(w.s.joinCommunity(w.turn(), &protocol.MemberJoined{Community: nest, Channels: []protocol.ChannelID{general}}))
	if r.err != nil || w.s.topicsVersion == version {
		t.Fatalf("version %d, result %+v", w.s.topicsVersion, r)
	}
	own := protocol.UserTopic(w.s.user.ID)
	if topic := r.moveSockets[0]; topic.SocketsOf != own || !slices.Equal(topic.Join, []protocol.Topic{protocol.CommunityTopic(nest), protocol.ChannelTopic(general)}) {
		t.Errorf("rooms = %+v", r.moveSockets)
	}
	e := r.events[0]
	p := payload[protocol.MemberAdded](t, e)
	if e.Name != "memberAddedToCommunity" || !slices.Equal(e.Topics, []protocol.Topic{own}) {
		t.Errorf("event = %+v", e)
	}
	if p.UserID != w.s.user.ID || p.CommunityID != nest {
		t.Errorf("event = %+v", e)
	}
	if len(r.messages) != 1 || r.messages[0].ID != nest.String() {
		t.Errorf("the community got no report that the user is online: %+v", r.messages)
	}
	w.run(w.s.joinCommunity(w.turn(), &protocol.MemberJoined{Community: nest})) // a repeated message
}

func TestChannelOpened(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	nest := w.newCommunity("Nest")
	w.activate(w.s.user.ID)
	c := protocol.Channel{ID: w.newChannel(nest, "secret", private), Name: "secret", CommunityID: nest, IsPrivate: true}
	r := w.run(w.s.joinChannel(w.turn(), &protocol.ChannelOpened{Community: nest, Channel: c, Announce: true}))
	if len(r.moveSockets) != 1 || !slices.Equal(r.moveSockets[0].Join, []protocol.Topic{protocol.ChannelTopic(c.ID)}) {
		t.Errorf("rooms = %+v", r.moveSockets)
	}
	if p := payload[protocol.ChannelChanged](t, r.events[0]); r.events[0].Name != "channelCreated" || !reflect.DeepEqual(p.Channel, c) {
		t.Errorf("event = %+v", r.events[0])
	}
	if r := w.run(w.s.joinChannel(w.turn(), &protocol.ChannelOpened{Community: nest, Channel: c})); len(r.events) != 0 || len(r.moveSockets) != 1 {
		t.Errorf("without Announce: %+v", r)
	}
}

func TestLastRead(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	m := &protocol.AuthorHasRead{In: protocol.InChannel(protocol.NewID[protocol.ChannelID]()), Message: protocol.NewID[protocol.MessageID](), Seq: 4, At: w.now}
	if r := w.run(w.s.markReadBySending(w.turn(), m)); len(r.events) != 1 {
		t.Error("sockets that have not registered yet get no event")
	}
	w.now += milliseconds(deadAfter)
	if r := w.run(w.s.markReadBySending(w.turn(), m)); len(r.events) != 0 {
		t.Error("an event without sockets")
	}
	w.connect("n1")
	r := w.run(w.s.markReadBySending(w.turn(), m))
	p := payload[protocol.ReadReceiptUpdated](t, r.events[0])
	if r.events[0].Name != "readReceiptUpdated" ||
		*p.ChannelID != m.In.Channel || p.DirectMessageGroupID != nil || p.LastReadMessageID != m.Message || p.LastReadAt != m.At {
		t.Errorf("event = %+v %+v", r.events[0], p)
	}
}

func TestMemberLeft(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	nest := w.newCommunity("Nest")
	general := w.newChannel(nest, "general", public)
	alias := protocol.NewID[protocol.AliasGroupID]()
	w.activate(w.s.user.ID)
	version := w.s.topicsVersion
	w.exec(`DELETE FROM membership WHERE community_id = $1`, nest)
	r := w.run(w.s.leaveCommunity(w.turn(), &protocol.MemberLeft{
		Community: nest, Channels: []protocol.ChannelID{general}, Aliases: []protocol.AliasGroupID{alias},
	}))
	if r.err != nil || w.s.topicsVersion == version || len(w.s.communities) != 0 || len(r.events) != 0 {
		t.Fatalf("communities %v, result %+v", w.s.communities, r)
	}
	want := []protocol.Topic{protocol.CommunityTopic(nest), protocol.ChannelTopic(general), protocol.AliasTopic(alias)}
	if topic := r.moveSockets[0]; topic.SocketsOf != protocol.UserTopic(w.s.user.ID) || !slices.Equal(topic.Leave, want) {
		t.Errorf("rooms = %+v", r.moveSockets)
	}
}

func TestChannelClosed(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	nest := w.newCommunity("Nest")
	w.activate(w.s.user.ID)
	secret := w.newChannel(nest, "secret", private)
	version := w.s.topicsVersion
	r := w.run(w.s.leaveChannel(w.turn(), &protocol.ChannelClosed{Community: nest, Channel: secret}))
	if w.s.topicsVersion == version || !slices.Equal(r.moveSockets[0].Leave, []protocol.Topic{protocol.ChannelTopic(secret)}) {
		t.Errorf("rooms = %+v", r.moveSockets)
	}
	if p := payload[protocol.ChannelDeleted](t, r.events[0]); r.events[0].Name != "channelDeleted" || p.ChannelID != secret || p.CommunityID != nest {
		t.Errorf("event = %+v", r.events[0])
	}
}

func TestNotMember(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	nest, barn := w.newCommunity("Nest"), w.newCommunity("Barn")
	w.activate(w.s.user.ID)
	w.exec(`UPDATE community SET deleted_at = now() WHERE id = $1`, nest)
	version := w.s.topicsVersion
	w.run(w.s.recheckMembership(w.turn(), &protocol.NotMember{Community: nest}))
	if !slices.Equal(w.s.communities, []protocol.CommunityID{barn}) || w.s.topicsVersion == version {
		t.Errorf("communities = %v", w.s.communities)
	}
	if r := w.run(w.s.recheckMembership(w.turn(), &protocol.NotMember{Community: nest})); len(r.messages) != 0 {
		t.Errorf("messages = %+v", r.messages)
	}
	r := w.run(w.s.recheckMembership(w.turn(), &protocol.NotMember{Community: barn})) // still a member
	if !slices.Equal(w.s.communities, []protocol.CommunityID{barn}) {
		t.Errorf("communities = %v", w.s.communities)
	}
	if len(r.messages) != 1 || r.messages[0].ID != barn.String() || r.messages[0].Msg.(*protocol.ReloadMember).User != w.s.user.ID {
		t.Errorf("messages to a community that missed the membership = %+v", r.messages)
	}
}
