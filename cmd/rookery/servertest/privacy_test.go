package servertest

import (
	"net/http"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// membershipTest is a community with two members and a user outside, connected to two nodes.
type membershipTest struct {
	t                           *testing.T
	community, general          string
	owner, alice, bob, outsider *socketClient
}

// TestEventsReachOnlyMembers changes who may read a channel and a community. Only users who may read
// something receive events about it. The steps build on each other.
func TestEventsReachOnlyMembers(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := newMembershipTest(t, sharedStage(t))
	news := s.publicChannel()
	s.makePrivate(news)
	s.admitAlice(news)
	s.removeAlice(news)
	s.deleteCommunity()
}

func newMembershipTest(t *testing.T, stage *stage) *membershipTest {
	t.Helper()
	setup := stage.newOwner(t)
	s := &membershipTest{t: t, community: setup.Community, general: setup.General}
	s.owner = newSocketClient(t, "owner", setup.UserID, setup.Token, stage.nodes[0])
	register := func(name, invite string, n *node) *socketClient {
		t.Helper()
		id, token, err := stage.nodes[1].api().Register(within(t), unique(name), invite)
		if err != nil {
			t.Fatal(err)
		}
		return newSocketClient(t, name, id, token, n)
	}
	s.alice = register("alice", setup.Invite, stage.nodes[1])
	s.bob = register("bob", setup.Invite, stage.nodes[0])
	s.outsider = register("outsider", outsiderInvite(t, s.owner.api), stage.nodes[1])
	return s
}

// mustNotContain fails the test if the names of events that a user received contain an unwanted one.
func (s *membershipTest) mustNotContain(user *socketClient, received []string, unwanted ...string) {
	s.t.Helper()
	for _, name := range received {
		if slices.Contains(unwanted, name) {
			s.t.Errorf("%s received %s among %v, want none of %v", user.name, name, received, unwanted)
		}
	}
}

// mustNotSend checks that a user can't send to a channel.
func (s *membershipTest) mustNotSend(user *socketClient, channel string) {
	s.t.Helper()
	if err := user.api.Call(within(s.t), "POST", "/api/messages", load.MessageBody(channel, "x"), nil); status(err) != http.StatusForbidden {
		s.t.Errorf("%s sends without access to the channel: %v, want 403", user.name, err)
	}
}

// publicChannel creates a channel that all members see, and returns its id.
func (s *membershipTest) publicChannel() string {
	s.t.Helper()
	var news struct{ ID string }
	s.owner.call("POST", "/api/channels", map[string]any{"name": "news", "communityId": s.community, "type": "TEXT", "isPrivate": false}, &news)
	for _, user := range []*socketClient{s.owner, s.alice, s.bob} {
		user.awaitEvent("channelCreated", news.ID)
	}
	s.owner.sendText(news.ID, "for all")
	for _, user := range []*socketClient{s.alice, s.bob} {
		user.awaitEvent("newMessage", "for all")
	}
	return news.ID
}

// makePrivate makes the channel private. To the other members it looks deleted.
func (s *membershipTest) makePrivate(news string) {
	s.t.Helper()
	s.owner.call("PATCH", "/api/channels/"+news, map[string]any{"isPrivate": true, "name": "secret news"}, nil)
	s.owner.sendText(news, "for a few")
	s.owner.sendText(s.general, "after the change")
	for _, user := range []*socketClient{s.alice, s.bob} {
		s.mustNotContain(user, user.awaitEvent("channelDeleted", news), "channelUpdated", "newMessage")
		names := user.awaitEvent("newMessage", "after the change")
		s.mustNotContain(user, names[:len(names)-1], "channelUpdated", "newMessage")
		s.mustNotSend(user, news)
	}
	s.owner.awaitEvent("newMessage", "for a few")
}

// admitAlice adds alice to the private channel. Bob does not notice it.
func (s *membershipTest) admitAlice(news string) {
	s.t.Helper()
	s.owner.call("POST", "/api/channel-membership", map[string]any{"userId": s.alice.id, "channelId": news}, nil)
	s.alice.awaitEvent("channelCreated", news)
	s.alice.sendText(news, "thanks")
	s.owner.sendText(s.general, "after alice's message")
	s.alice.awaitEvent("newMessage", "thanks")
	names := s.bob.awaitEvent("newMessage", "after alice's message")
	s.mustNotContain(s.bob, names[:len(names)-1], "channelCreated", "channelUpdated", "newMessage")
}

// removeAlice removes alice from the community. She receives userKicked as her last event.
func (s *membershipTest) removeAlice(news string) {
	s.t.Helper()
	s.owner.call("DELETE", "/api/membership/community/"+s.community+"/user/"+s.alice.id, nil, nil)
	s.alice.awaitEvent("userKicked", s.alice.id)
	s.bob.awaitEvent("userKicked", s.alice.id)
	for _, channel := range []string{s.general, news} {
		s.mustNotSend(s.alice, channel)
	}
	s.owner.sendText(s.general, "without alice")
	s.bob.awaitEvent("newMessage", "without alice")
}

// deleteCommunity deletes the community, of which the outsider is a member by then and alice is not.
func (s *membershipTest) deleteCommunity() {
	t := s.t
	t.Helper()
	s.owner.call("POST", "/api/membership", map[string]any{"userId": s.outsider.id, "communityId": s.community}, nil)
	s.outsider.awaitEvent("memberAddedToCommunity", s.community)
	s.owner.call("DELETE", "/api/community/"+s.community, nil, nil)
	for _, user := range []*socketClient{s.owner, s.bob, s.outsider} {
		user.awaitEvent("communityDeleted", s.community)
	}
	for _, user := range []*socketClient{s.owner, s.bob} {
		err := user.api.Call(within(t), "POST", "/api/messages", load.MessageBody(s.general, "x"), nil)
		if code := status(err); code != http.StatusForbidden && code != http.StatusNotFound {
			t.Errorf("%s sends to a deleted community: %v, want 403 or 404", user.name, err)
		}
	}
	s.alice.mustNotHaveReceived("communityDeleted", "")
	s.alice.mustNotHaveReceived("newMessage", "")
}
