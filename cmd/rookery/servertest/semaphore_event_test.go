package servertest

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/socketio"
)

// semaphoreEvents has a community on two nodes. Its member alice also has app, a current client of Semaphore Chat.
type semaphoreEvents struct {
	*notificationTest
	app *socketClient
}

func TestSemaphoreEvents(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s := &semaphoreEvents{notificationTest: newNotificationTest(t, pgtest.URL(t))}
	s.app = newClientOfProtocol(t, "alice's app", s.alice.id, s.alice.api.Token, s.nodes[1], 2)
	s.friends()
	s.groups()
	s.notifications()
	s.channels()
	s.aliases()
	s.instanceRoles()
	s.availability()
	s.deliverySize()
	s.alice.call("DELETE", "/api/membership/leave/"+s.community, nil, nil)
	s.expect("memberLeftCommunity", fields{"communityId": s.community, "userId": s.alice.id})
	for _, name := range s.alice.awaitEvent("userKicked", s.community) {
		if _, isOurs := protocol.EventPayloads()[name]; !isOurs {
			t.Errorf("an earlier client got %s", name)
		}
	}
	expectCleanLogs(t, s.nodes...)
}

type fields = map[string]any

// expect waits until the app has an event with these fields, and removes it and all earlier events from the record. It returns
// the names of the earlier ones.
func (s *semaphoreEvents) expect(name string, want fields) (earlier []string) {
	s.t.Helper()
	wantText, _ := json.Marshal(want)
	await(s.t, "the app receives "+name+" with "+string(wantText), func() bool {
		s.app.mu.Lock()
		defer s.app.mu.Unlock()
		i := slices.IndexFunc(s.app.received, func(e receivedEvent) bool {
			var got fields
			_ = json.Unmarshal(e.payload, &got)
			maps.DeleteFunc(got, func(key string, _ any) bool { return want[key] == nil })
			gotText, _ := json.Marshal(got)
			return e.name == name && string(gotText) == string(wantText)
		})
		for _, e := range s.app.received[:max(i, 0)] {
			earlier = append(earlier, e.name)
		}
		s.app.received = s.app.received[i+1:]
		return i >= 0
	})
	for _, ignored := range []string{"friendshipUpdated", "blockUpdated", "dmGroupUpdated", "userKicked"} {
		if slices.Contains(earlier, ignored) {
			s.t.Errorf("the app got %s", ignored)
		}
	}
	return earlier
}

func (s *semaphoreEvents) requestFriend(from, to *socketClient) (id string, payload fields) {
	s.t.Helper()
	var request struct{ ID string }
	from.call("POST", "/api/friends/request/"+to.id, nil, &request)
	payload = fields{"friendshipId": request.ID, "userAId": from.id, "userBId": to.id}
	s.expect("friendRequestSent", payload)
	return request.ID, payload
}

func (s *semaphoreEvents) friends() {
	expectNoAlert := func(why string, names []string) {
		if slices.Contains(names, "friendRequestNotify") {
			s.t.Errorf("the app got an alert about %s", why)
		}
	}
	id, friendship := s.requestFriend(s.bob, s.alice)
	sender := fields{"id": s.bob.id, "username": "bob", "displayName": "bob", "avatarUrl": nil}
	s.expect("friendRequestNotify", fields{"friendshipId": id, "sender": sender})
	s.bob.call("DELETE", "/api/friends/cancel/"+id, nil, nil)
	s.expect("friendRequestCancelled", friendship)

	id, friendship = s.requestFriend(s.bob, s.alice)
	s.alice.call("POST", "/api/friends/accept/"+id, nil, nil)
	expectNoAlert("a repeated request", s.expect("friendRequestAccepted", friendship))
	s.bob.call("DELETE", "/api/friends/"+id, nil, nil)
	s.expect("friendRemoved", friendship)

	s.alice.call("PUT", "/api/notifications/settings", fields{"friendRequestNotifications": false}, nil)
	id, friendship = s.requestFriend(s.owner, s.alice)
	s.alice.call("DELETE", "/api/friends/decline/"+id, nil, nil)
	expectNoAlert("a request despite the setting", s.expect("friendRequestDeclined", friendship))

	_, friendship = s.requestFriend(s.alice, s.carol)
	s.carol.call("POST", "/api/users/block/"+s.alice.id, nil, nil)
	expectNoAlert("its own request", s.expect("friendRequestDeclined", friendship)) // a block looks the same
	s.carol.call("DELETE", "/api/users/block/"+s.alice.id, nil, nil)
	s.alice.call("POST", "/api/users/block/"+s.bob.id, nil, nil)
	if slices.Contains(s.expect("userBlocksChanged", fields{"blockedUserId": s.bob.id, "blocked": true}), "userBlocksChanged") {
		s.t.Error("the app has learned of another user's block")
	}
	s.alice.call("DELETE", "/api/users/block/"+s.bob.id, nil, nil)
	s.expect("userBlocksChanged", fields{"blockedUserId": s.bob.id, "blocked": false})
}

func (s *semaphoreEvents) groups() {
	var pair, group struct{ ID string }
	s.bob.call("POST", "/api/direct-messages", fields{"userIds": []string{s.alice.id}}, &pair)
	s.expect("dmGroupCreated", fields{"groupId": pair.ID, "memberIds": []string{s.bob.id, s.alice.id}})
	s.bob.call("POST", "/api/direct-messages", fields{"userIds": []string{s.alice.id}}, nil)
	s.bob.call("POST", "/api/direct-messages", fields{"userIds": []string{s.carol.id, s.owner.id}}, &group)
	s.bob.call("POST", "/api/direct-messages/"+group.ID+"/members", fields{"userIds": []string{s.alice.id}}, nil)
	if slices.Contains(s.expect("dmGroupMemberAdded", fields{"groupId": group.ID, "userIds": []string{s.alice.id}}), "dmGroupCreated") {
		s.t.Error("the app has learned that bob opened an existing DM, or one with others")
	}
	for _, leaver := range []*socketClient{s.carol, s.alice} {
		leaver.call("DELETE", "/api/direct-messages/"+group.ID+"/members/me", nil, nil)
		s.expect("dmGroupMemberLeft", fields{"groupId": group.ID, "userId": leaver.id})
	}
}

func (s *semaphoreEvents) notifications() {
	s.bob.send(mentionBody(s.general, "look", s.alice.mention()))
	id := s.app.awaitNotification("look").NotificationID
	s.alice.call("POST", "/api/notifications/"+id+"/dismiss", nil, nil)
	s.expect("notificationDismissed", fields{"notificationId": id})
	s.alice.call("DELETE", "/api/notifications/"+id, nil, nil)
	s.expect("notificationDismissed", fields{"notificationId": id})
	s.alice.call("POST", "/api/notifications/read-all", nil, nil)
	s.expect("notificationsRead", fields{"scope": "all"})
	s.alice.call("PUT", "/api/notifications/channels/"+s.general+"/override", fields{"level": "none"}, nil)
	s.expect("channelNotificationLevelUpdated", fields{"channelId": s.general, "level": "none"})
}

func (s *semaphoreEvents) channels() {
	var secret struct{ ID string }
	s.owner.call("POST", "/api/channels", fields{"name": "secret", "communityId": s.community, "type": "TEXT", "isPrivate": true}, &secret)
	s.owner.call("POST", "/api/channel-membership", fields{"channelId": secret.ID, "userId": s.bob.id}, nil)
	s.owner.call("POST", "/api/channel-membership", fields{"channelId": secret.ID, "userId": s.alice.id}, nil)
	ids := fields{"communityId": s.community, "channelId": secret.ID}
	s.expect("privateChannelAdded", ids)
	s.owner.call("DELETE", "/api/channel-membership/channel/"+secret.ID+"/user/"+s.alice.id, nil, nil)
	if slices.Contains(s.expect("privateChannelRemoved", ids), "privateChannelAdded") {
		s.t.Error("the app has learned of another member's access")
	}
}

func (s *semaphoreEvents) aliases() {
	var alias struct{ ID string }
	s.owner.call("POST", "/api/alias-groups/community/"+s.community, fields{"name": "team"}, &alias)
	path, ids := "/api/alias-groups/"+alias.ID, fields{"communityId": s.community, "groupId": alias.ID}
	s.expect("aliasGroupCreated", ids)
	for _, step := range []struct {
		method, path string
		body         any
		event        string
	}{
		{"PUT", "", fields{"name": "crew"}, "aliasGroupUpdated"},
		{"POST", "/members", fields{"userId": s.bob.id}, "aliasGroupMembersUpdated"},
		{"DELETE", "/members/" + s.bob.id, nil, "aliasGroupMembersUpdated"},
		{"PUT", "/members", fields{"memberIds": []string{s.carol.id}}, "aliasGroupMembersUpdated"},
		{"DELETE", "", nil, "aliasGroupDeleted"},
	} {
		s.owner.call(step.method, path+step.path, step.body, nil)
		s.expect(step.event, ids)
	}
}

func (s *semaphoreEvents) instanceRoles() {
	var role struct{ ID string }
	s.owner.call("POST", "/api/roles/instance", fields{"name": "Builder", "actions": []string{"CREATE_COMMUNITY"}}, &role)
	path, ids := "/api/roles/instance/"+role.ID, fields{"userId": s.alice.id, "roleId": role.ID}
	s.owner.call("POST", path+"/assign", fields{"userId": s.alice.id}, nil)
	s.expect("instanceRolesUpdated", ids)
	s.owner.call("PUT", path, fields{"name": "Founder"}, nil)
	s.expect("instanceRolesUpdated", ids)
	s.owner.call("DELETE", path+"/users/"+s.alice.id, nil, nil)
	s.expect("instanceRolesUpdated", ids)
}

func (s *semaphoreEvents) availability() {
	for _, status := range []string{"idle", "online"} {
		s.bob.call("PUT", "/api/presence/availability", fields{"availability": status}, nil)
		s.expect("userOnline", fields{"userId": s.bob.id, "status": status})
	}
}

// deliverySize pins the size of the event for a channel message with one span and a nonce.
func (s *semaphoreEvents) deliverySize() {
	const besidesText = 390
	text := strings.Repeat("x", 200)
	body := load.MessageBody(s.general, text)
	body["clientNonce"] = newID().String()
	s.bob.send(body)
	sizeAt := func(c *socketClient) (size int) {
		await(s.t, c.name+" receives the message", func() bool { return c.hasReceived("newMessage", text) })
		c.mu.Lock()
		defer c.mu.Unlock()
		i := slices.IndexFunc(c.received, func(e receivedEvent) bool { return e.name == "newMessage" && containsText(e.payload, text) })
		return len(socketio.AppendEvent(nil, "newMessage", c.received[i].payload))
	}
	short, full := sizeAt(s.app), sizeAt(s.alice)
	s.t.Logf("a delivery has %d bytes, and %d for earlier clients", short, full)
	if short != besidesText+len(text) {
		s.t.Errorf("the app got %d bytes besides the text, want %d", short-len(text), besidesText)
	}
}
