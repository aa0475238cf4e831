package servertest

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// callScene is a cluster with a community whose users enter calls. Each user also has a stock client in
// driver, under the user's name.
type callScene struct {
	t         *testing.T
	nodes     []*node
	owner     *load.Owner
	ownerUser voiceUser // the same user as owner
	driver    *driver
	suffix    string // makes the names of users and channels unique
}

func newCallScene(t *testing.T, nodes []*node) *callScene {
	t.Helper()
	owner, err := nodes[0].api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	return &callScene{t: t, nodes: nodes, owner: owner, ownerUser: voiceUser{id: owner.UserID, api: nodes[0].api().WithToken(owner.Token)}, driver: startDriver(t)}
}

// forSubtest returns a scene on the same cluster with a new community.
func (s *callScene) forSubtest(t *testing.T) *callScene {
	t.Helper()
	c := *s
	c.t, c.driver, c.suffix = t, startDriver(t), t.Name()[strings.LastIndexByte(t.Name(), '/')+1:]
	c.owner = &load.Owner{UserID: s.owner.UserID, Token: s.owner.Token, Community: c.newCommunity(c.suffix)}
	var invite struct{ Code string }
	c.callAsOwner("POST", "/api/invite", map[string]any{"communityIds": []string{c.owner.Community}}, &invite)
	c.owner.Invite = invite.Code
	return &c
}

func (s *callScene) newCommunity(name string) (id string) {
	s.t.Helper()
	var c protocol.Community
	s.callAsOwner("POST", "/api/community", map[string]any{"name": name}, &c)
	return c.ID.String()
}

// addUser registers a user and connects the user's client to nodes[at].
func (s *callScene) addUser(name string, at int) voiceUser {
	s.t.Helper()
	id, token, err := s.nodes[at].api().Register(within(s.t), name+s.suffix, s.owner.Invite)
	if err != nil {
		s.t.Fatal(err)
	}
	s.driver.online(name, s.nodes[at], token)
	return voiceUser{id: id, api: s.nodes[at].api().WithToken(token)}
}

// callAsOwner performs a REST request as the owner.
func (s *callScene) callAsOwner(method, path string, body, reply any) {
	s.t.Helper()
	if err := s.ownerUser.api.Call(within(s.t), method, path, body, reply); err != nil {
		s.t.Fatal(err)
	}
}

// callAs performs a REST request as a user.
func (s *callScene) callAs(user voiceUser, method, path string, body, reply any) {
	s.t.Helper()
	if err := user.api.Call(within(s.t), method, path, body, reply); err != nil {
		s.t.Fatal(err)
	}
}

// newVoiceChannel creates a voice channel and returns its id.
func (s *callScene) newVoiceChannel(community, name string) string {
	s.t.Helper()
	var c protocol.Channel
	s.callAsOwner("POST", "/api/channels", map[string]any{"name": name + s.suffix, "communityId": community, "type": "VOICE", "isPrivate": false}, &c)
	return c.ID.String()
}

// memberRole returns the id of the role that all members of a community have.
func (s *callScene) memberRole(community string) string {
	s.t.Helper()
	var list protocol.CommunityRoles
	s.callAsOwner("GET", "/api/roles/community/"+community, nil, &list)
	return list.Roles[slices.IndexFunc(list.Roles, func(r protocol.Role) bool { return r.Kind == protocol.RoleMember })].ID.String()
}

// expectUser waits until a client has received n events of a name, and checks that the last one is about a
// user.
func (s *callScene) expectUser(client, event string, n int, want voiceUser) {
	s.t.Helper()
	var e struct{ User protocol.VoiceUser }
	s.driver.expect(client, event, n)[n-1].arg(s.t, &e)
	if id := e.User.ID.String(); id != want.id {
		s.t.Errorf("%s received %s about %s, want %s", client, event, id, want.id)
	}
}

// participantsByEvents returns the users in the call of a channel, according to the events that a client
// received.
func (s *callScene) participantsByEvents(client, channel string) map[string]bool {
	s.t.Helper()
	s.driver.mu.Lock()
	events := slices.Clone(s.driver.events[client])
	s.driver.mu.Unlock()
	inCall := map[string]bool{}
	for _, e := range events {
		if e.Event != "voiceChannelUserJoined" && e.Event != "voiceChannelUserLeft" {
			continue
		}
		var arg struct {
			ChannelID protocol.ChannelID
			User      protocol.VoiceUser
		}
		if e.arg(s.t, &arg); arg.ChannelID.String() != channel {
			continue
		}
		id, joined := arg.User.ID.String(), e.Event == "voiceChannelUserJoined"
		if inCall[id] == joined {
			s.t.Errorf("%s received %s about %s, who was in the call before: %v", client, e.Event, id, inCall[id])
		}
		if joined {
			inCall[id] = true
		} else {
			delete(inCall, id)
		}
	}
	return inCall
}

// checkTokenRefused checks that a token which has not expired does not open a call any more.
func (s *callScene) checkTokenRefused(name string, token protocol.VoiceToken) {
	s.t.Helper()
	if _, err := lksdk.ConnectToRoomWithToken(token.URL, token.Token, lksdk.NewRoomCallback()); err == nil {
		s.t.Errorf("%s entered the call again with an old token", name)
	}
	if got := getStatus(within(s.t), s.t, "http"+strings.TrimPrefix(token.URL, "ws")+"/rtc/validate?access_token="+token.Token); got != http.StatusForbidden {
		s.t.Errorf("%s validates an old token: got %d, want 403", name, got)
	}
}

// TestVoiceCalls tests calls in a cluster that never polls the media server for participants. So everything
// must follow from webhooks and requests.
func TestVoiceCalls(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2, "--livekit-url", "", "--voice", "on", "--voice-reconcile-interval", "1h")
	s := newCallScene(t, nodes)
	parts := newSubtests(t)
	for name, part := range map[string]func(*callScene){
		"diagnostic": (*callScene).testConnectionTest,

		"tracks": (*callScene).testTracks, "messages": (*callScene).testCallMessages,
		"killed": (*callScene).testKilledParticipant, "tabs": (*callScene).testSecondTab, "direct": (*callScene).testDirectCall,
		"access": (*callScene).testLostAccess, "muted": (*callScene).testMute, "timeout": (*callScene).testTimeout,
		"logout": (*callScene).testLogout, "group": (*callScene).testLeftGroup, "unread": (*callScene).testSpeakWithoutRead,
		"move": (*callScene).testMove, "limit": (*callScene).testUserLimit, "deafen": (*callScene).testDeafen,
		"sources": (*callScene).testSources, "disguise": (*callScene).testDisguisedAudio, "stage": (*callScene).testStage,
	} {
		parts.run(name, func(t *testing.T) {
			part(s.forSubtest(t))
		})
	}
	parts.wait()
	expectCleanLogs(t, nodes...)
}

// testKilledParticipant kills the process of a participant. The server must notice that this user left.
func (s *callScene) testKilledParticipant() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	bob.enterCall(s.t, "/api/livekit/token", lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 1)
	process := alice.joinInProcess(s.t, lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 2)
	if err := process.Kill(); err != nil {
		s.t.Fatal(err)
	}
	killed := time.Now()
	s.expectUser("bob", "voiceChannelUserLeft", 1, alice)
	s.t.Logf("the event arrived after %v", time.Since(killed))
	if got := s.participantsByEvents("bob", lounge); len(got) != 1 || !got[bob.id] {
		s.t.Errorf("according to events %v are in the call, want bob", got)
	}
	bob.checkParticipants(s.t, lounge, bob)
}

// testSecondTab opens a call in a second tab, which replaces the first. The user must not seem to leave.
func (s *callScene) testSecondTab() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	first, token := alice.enterCall(s.t, "/api/livekit/token", lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 1)
	second := alice.connect(s.t, token.Token)
	await(s.t, "the media server disconnects the first tab", disconnected(first))
	first.Disconnect()
	bob.enterCall(s.t, "/api/livekit/token", lounge)
	s.expectUser("bob", "voiceChannelUserJoined", 2, bob)
	bob.checkParticipants(s.t, lounge, alice, bob)
	if n := len(s.driver.received("bob", "voiceChannelUserLeft")); n != 0 {
		s.t.Errorf("bob received %d voiceChannelUserLeft, want none", n)
	}
	second.Disconnect()
	s.expectUser("bob", "voiceChannelUserLeft", 1, alice)
}

// testSpeakWithoutRead gives a user a role that can enter calls, but not read messages. The user must still
// receive the events of the call.
func (s *callScene) testSpeakWithoutRead() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	roles := "/api/roles/community/" + s.owner.Community
	var speaker protocol.Role
	s.callAsOwner("POST", roles, map[string]any{"name": "Speaker", "actions": []string{"READ_CHANNEL", "JOIN_CHANNEL"}}, &speaker)
	s.callAsOwner("POST", roles+"/assign", map[string]string{"userId": bob.id, "roleId": speaker.ID.String()}, nil)
	s.callAsOwner("DELETE", roles+"/users/"+bob.id+"/roles/"+s.memberRole(s.owner.Community), nil, nil)
	bob.enterCall(s.t, "/api/livekit/token", lounge)
	s.driver.expect("alice", "voiceChannelUserJoined", 1)
	room, _ := alice.enterCall(s.t, "/api/livekit/token", lounge)
	s.expectUser("bob", "voiceChannelUserJoined", 2, alice)
	room.Disconnect()
	s.expectUser("bob", "voiceChannelUserLeft", 1, alice)
}

// testDirectCall starts two calls between alice and bob. Each must ring once. Then bob blocks alice, which
// ends a call.
func (s *callScene) testDirectCall() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	var group protocol.DirectGroup
	s.callAs(alice, "POST", "/api/direct-messages", map[string]any{"userIds": []string{bob.id}}, &group)
	for round := 1; round <= 2; round++ {
		s.directCall(alice, bob, group, round)
	}
	aliceRoom, _ := alice.enterCall(s.t, "/api/livekit/dm-token", group.ID.String())
	bobRoom, _ := bob.enterCall(s.t, "/api/livekit/dm-token", group.ID.String())
	s.driver.expect("alice", "dmVoiceUserJoined", 3)
	s.callAs(bob, "POST", "/api/users/block/"+alice.id, nil, nil)
	await(s.t, "alice is disconnected", disconnected(aliceRoom))
	await(s.t, "bob is disconnected", disconnected(bobRoom))
}

// directCall has alice call bob, with two tabs of alice, until both leave. It is the nth call of the group.
func (s *callScene) directCall(alice, bob voiceUser, group protocol.DirectGroup, n int) {
	s.t.Helper()
	id := group.ID.String()
	firstTab, token := alice.enterCall(s.t, "/api/livekit/dm-token", id)
	for _, client := range []string{"alice", "bob"} {
		var call protocol.CallStarted
		s.driver.expect(client, "dmVoiceCallStarted", n)[n-1].arg(s.t, &call)
		if call.GroupID != group.ID || call.StartedBy.String() != alice.id || call.Starter.ID != call.StartedBy || call.Starter.Username != "alice"+s.suffix {
			s.t.Errorf("%s received dmVoiceCallStarted with %+v, want a call by alice in group %s", client, call, id)
		}
	}
	secondTab := alice.connect(s.t, token.Token) // is not another call
	bobRoom, _ := bob.enterCall(s.t, "/api/livekit/dm-token", id)
	s.expectUser("alice", "dmVoiceUserJoined", n, bob)
	checkVoiceUsers(s.t, bob.groupParticipants(s.t, id), alice, bob)
	secondTab.Disconnect()
	s.expectUser("bob", "dmVoiceUserLeft", 2*n-1, alice)
	bobRoom.Disconnect()
	s.expectUser("alice", "dmVoiceUserLeft", 2*n, bob)
	firstTab.Disconnect()
	s.driver.expect("bob", "dmVoiceUserJoined", n)
	s.driver.expect("bob", "dmVoiceCallStarted", n)
}

// testLeftGroup has a user leave a direct message group during a call. The server must disconnect this
// user, and nobody else, and not let the user in again.
func (s *callScene) testLeftGroup() {
	alice, bob, carol := s.addUser("alice", 0), s.addUser("bob", 1), s.addUser("carol", 1)
	var group protocol.DirectGroup
	s.callAs(alice, "POST", "/api/direct-messages", map[string]any{"userIds": []string{bob.id, carol.id}, "isGroup": true}, &group)
	id := group.ID.String()
	aliceRoom, _ := alice.enterCall(s.t, "/api/livekit/dm-token", id)
	s.driver.expect("carol", "dmVoiceCallStarted", 1)
	bobRoom, token := bob.enterCall(s.t, "/api/livekit/dm-token", id)
	s.expectUser("carol", "dmVoiceUserJoined", 1, bob)
	s.callAs(bob, "DELETE", "/api/direct-messages/"+id+"/members/me", nil, nil)
	left := time.Now()
	await(s.t, "bob is disconnected", disconnected(bobRoom))
	s.t.Logf("disconnected after %v", time.Since(left))
	for _, client := range []string{"alice", "carol"} {
		s.expectUser(client, "dmVoiceUserLeft", 1, bob)
	}
	s.checkTokenRefused("bob", token)
	for _, path := range []string{"/api/livekit/dm-token", "/api/dm-groups/" + id + "/voice-presence/refresh"} {
		if err := bob.api.Call(within(s.t), "POST", path, map[string]any{"roomId": id, "identity": "x"}, nil); !failedWith(err, 403, "") {
			s.t.Errorf("POST %s after leaving the group: %v, want 403", path, err)
		}
	}
	checkVoiceUsers(s.t, carol.groupParticipants(s.t, id), alice)
	if disconnected(aliceRoom)() {
		s.t.Error("alice was disconnected when bob left the group")
	}
	await(s.t, "the group says that bob has left", func() bool {
		var page struct{ Messages []protocol.Message }
		s.callAs(carol, "GET", "/api/messages/group/"+id, nil, &page)
		return slices.ContainsFunc(page.Messages, func(m protocol.Message) bool {
			return m.Extra != nil && m.Extra.MemberChange == protocol.GroupMemberLeft
		})
	})
}

// testLostAccess takes away the access to a call in different ways. The server must disconnect the user
// each time.
func (s *callScene) testLostAccess() {
	s.addUser("witness", 1)
	home, second := s.owner.Community, s.newCommunity("second")
	role := s.memberRole(home)
	for i, c := range []struct {
		name      string
		act       func(user voiceUser, channel string)
		noWitness bool // the witness can't see the channel any more either
	}{
		{name: "banned", act: func(user voiceUser, _ string) {
			s.callAsOwner("POST", "/api/moderation/ban/"+home+"/"+user.id, map[string]any{}, nil)
		}},
		{name: "role", act: func(user voiceUser, _ string) {
			s.callAsOwner("DELETE", "/api/roles/community/"+home+"/users/"+user.id+"/roles/"+role, nil, nil)
		}},
		{name: "leaves", act: func(user voiceUser, _ string) { s.callAs(user, "DELETE", "/api/membership/leave/"+home, nil, nil) }},
		{name: "locked", act: func(user voiceUser, _ string) {
			s.callAsOwner("PATCH", "/api/users/admin/"+user.id+"/ban", map[string]any{"banned": true}, nil)
		}},
		{name: "removed", act: func(user voiceUser, _ string) { s.callAsOwner("DELETE", "/api/users/admin/"+user.id, nil, nil) }},
		{name: "private", noWitness: true, act: func(_ voiceUser, channel string) {
			s.callAsOwner("PATCH", "/api/channels/"+channel, map[string]any{"isPrivate": true}, nil)
		}},
		{name: "deleted", noWitness: true, act: func(_ voiceUser, channel string) { s.callAsOwner("DELETE", "/api/channels/"+channel, nil, nil) }},
		{name: "dissolved", noWitness: true, act: func(voiceUser, string) { s.callAsOwner("DELETE", "/api/community/"+second, nil, nil) }},
	} {
		user := s.addUser(c.name, i%len(s.nodes))
		community := home
		if c.name == "dissolved" {
			community = second
			s.callAsOwner("POST", "/api/membership", map[string]any{"userId": user.id, "communityId": community}, nil)
		}
		channel := s.newVoiceChannel(community, c.name)
		room, token := user.enterCall(s.t, "/api/livekit/token", channel)
		s.driver.expect(c.name, "voiceChannelUserJoined", 1)
		user.checkParticipants(s.t, channel, user)
		c.act(user, channel)
		await(s.t, c.name+" is disconnected", disconnected(room))
		s.checkTokenRefused(c.name, token)
		if !c.noWitness {
			await(s.t, "the witness's client shows that "+c.name+" left", func() bool { return len(s.participantsByEvents("witness", channel)) == 0 })
		}
	}
}

// testMute mutes a participant. The media server must refuse the microphone on every connection, until the
// participant is unmuted.
func (s *callScene) testMute() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	mute := func(on bool) {
		s.t.Helper()
		s.callAsOwner("POST", "/api/livekit/channels/"+lounge+"/mute-participant", map[string]any{"participantIdentity": alice.id, "mute": on}, nil)
	}
	first, oldToken := alice.enterCall(s.t, "/api/livekit/token", lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 1)
	cb, received, ended := audioCallbacks()
	bob.connectWithCallbacks(s.t, bob.token(s.t, "/api/livekit/token", lounge).Token, cb)
	microphone, err := publishMicrophone(s.t, first)
	if err != nil {
		s.t.Fatal(err)
	}
	awaitTrack(s.t, "bob receives alice's sound", received, microphone)
	mute(true)
	awaitTrack(s.t, "alice's sound ends", ended, microphone)

	first.Disconnect() // or it could reconnect and replace the next one
	second := alice.connect(s.t, oldToken.Token)
	await(s.t, "the microphone is blocked with an old token", func() bool { return microphoneBlocked(second) })
	if _, err := publishMicrophone(s.t, second); err == nil {
		s.t.Error("a muted participant published a microphone")
	}
	second.Disconnect()
	third, _ := alice.enterCall(s.t, "/api/livekit/token", lounge)
	if !microphoneBlocked(third) {
		s.t.Error("the microphone of a muted participant is allowed with a new token")
	}
	mute(false)
	await(s.t, "the microphone is allowed", func() bool { return !microphoneBlocked(third) })
	if microphone, err = publishMicrophone(s.t, third); err != nil {
		s.t.Fatal(err)
	}
	awaitTrack(s.t, "bob receives alice's sound again", received, microphone)
}

// testTimeout times a participant out in the community. The media server must refuse the microphone, also
// on a new connection, until the timeout is removed.
func (s *callScene) testTimeout() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	timeout := "/api/moderation/timeout/" + s.owner.Community + "/" + alice.id
	first, _ := alice.enterCall(s.t, "/api/livekit/token", lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 1)
	cb, received, ended := audioCallbacks()
	bob.connectWithCallbacks(s.t, bob.token(s.t, "/api/livekit/token", lounge).Token, cb)
	microphone, err := publishMicrophone(s.t, first)
	if err != nil {
		s.t.Fatal(err)
	}
	awaitTrack(s.t, "bob receives alice's sound", received, microphone)
	s.callAsOwner("POST", timeout, map[string]any{"durationSeconds": 600}, nil)
	awaitTrack(s.t, "alice's sound ends", ended, microphone)
	first.Disconnect()
	second, _ := alice.enterCall(s.t, "/api/livekit/token", lounge)
	if !microphoneBlocked(second) {
		s.t.Error("the microphone of a user who is timed out is allowed on a new connection")
	}
	if second.LocalParticipant.Permissions().GetCanPublish() {
		s.t.Error("a user who is timed out may publish a camera or screen")
	}
	s.callAsOwner("DELETE", timeout, nil, nil)
	await(s.t, "the microphone is allowed", func() bool { return !microphoneBlocked(second) })
	if microphone, err = publishMicrophone(s.t, second); err != nil {
		s.t.Fatal(err)
	}
	awaitTrack(s.t, "bob receives alice's sound again", received, microphone)
}

// testLogout ends login sessions of a participant. The server must disconnect the participant when the
// session ends with which the call was entered, and not when another one does.
func (s *callScene) testLogout() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	login := func() voiceUser {
		s.t.Helper()
		token, err := alice.api.Login(within(s.t), "alice"+s.suffix)
		if err != nil {
			s.t.Fatal(err)
		}
		return voiceUser{id: alice.id, api: alice.api.WithToken(token)}
	}
	first := login()
	room, token := first.enterCall(s.t, "/api/livekit/token", lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 1)
	second := login()
	second.token(s.t, "/api/livekit/token", lounge) // does not enter the call
	s.callAs(second, "POST", "/api/auth/logout", nil, nil)
	bob.enterCall(s.t, "/api/livekit/token", lounge)
	s.driver.expect("bob", "voiceChannelUserJoined", 2)
	if n := len(s.driver.received("bob", "voiceChannelUserLeft")); n != 0 || disconnected(room)() {
		s.t.Errorf("the end of another session disconnected alice (%d events)", n)
	}
	s.callAs(first, "POST", "/api/auth/logout", nil, nil)
	loggedOut := time.Now()
	await(s.t, "alice is disconnected", disconnected(room))
	s.t.Logf("disconnected after %v", time.Since(loggedOut))
	s.expectUser("bob", "voiceChannelUserLeft", 1, alice)
	s.checkTokenRefused("alice", token)
	login().enterCall(s.t, "/api/livekit/token", lounge)
	s.expectUser("bob", "voiceChannelUserJoined", 3, alice)
}
