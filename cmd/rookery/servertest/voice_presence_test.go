package servertest

import (
	"net/http"
	"strings"
	"testing"

	lksdk "github.com/livekit/server-sdk-go/v2"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// presenceTest has alice on the first node, bob on the second, and two voice channels.
type presenceTest struct {
	*callScene
	alice, bob     voiceUser
	lounge, studio string
}

// TestVoicePresence has users enter and leave calls of a real media server. Socket.IO clients on another
// node must receive the events, and the lists of participants must be correct. The steps build on each
// other.
func TestVoicePresence(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	nodes := startCluster(t, pgtest.URL(t), 2, "--livekit-url", "", "--voice", "on")
	s := &presenceTest{callScene: newCallScene(t, nodes)}
	s.alice, s.bob = s.addUser("alice", 0), s.addUser("bob", 1)
	s.lounge, s.studio = s.newVoiceChannel(s.owner.Community, "lounge"), s.newVoiceChannel(s.owner.Community, "studio")
	token := s.enterCall()
	room := s.secondTab(token)
	last := s.muteAlice(room, token)
	bobRoom := s.changeCall()
	s.leaveCall(last)
	s.kick(bobRoom)
	s.claimedPresence()
	expectCleanLogs(t, nodes...)
}

// presencePath is the path of a request about a user's own presence in a call.
func presencePath(channel, operation string) string {
	return "/api/channels/" + channel + "/voice-presence/" + operation
}

// enterCall has alice enter the lounge, and returns the token.
func (s *presenceTest) enterCall() string {
	s.t.Helper()
	_, token := s.alice.enterCall(s.t, "/api/livekit/token", s.lounge)
	if token.Identity.String() != s.alice.id || !strings.HasPrefix(token.URL, "ws://") {
		s.t.Errorf("the token is %+v, want the identity %s and a websocket URL", token, s.alice.id)
	}
	var joined protocol.VoiceJoined
	s.driver.expect("bob", "voiceChannelUserJoined", 1)[0].arg(s.t, &joined)
	if joined.User.ID.String() != s.alice.id || joined.ChannelID.String() != s.lounge || joined.User.Username != "alice" {
		s.t.Errorf("voiceChannelUserJoined has %+v, want alice in the lounge", joined)
	}
	return token.Token
}

// secondTab connects a second tab of alice, which replaces the first. She must not seem to leave.
func (s *presenceTest) secondTab(token string) *lksdk.Room {
	s.t.Helper()
	room := s.alice.connect(s.t, token)
	s.callAs(s.alice, "POST", presencePath(s.lounge, "deafen"), map[string]any{"isDeafened": true}, nil)
	var changed protocol.VoiceChanged
	s.driver.expect("bob", "voiceChannelUserUpdated", 1)[0].arg(s.t, &changed)
	if !changed.User.IsDeafened || changed.UserID.String() != s.alice.id {
		s.t.Errorf("voiceChannelUserUpdated has %+v, want alice deafened", changed)
	}
	if n := len(s.driver.received("bob", "voiceChannelUserLeft")); n != 0 {
		s.t.Errorf("bob received %d voiceChannelUserLeft when alice opened a second tab, want none", n)
	}
	return room
}

// muteAlice mutes alice, who reconnects with an old token, and unmutes her. It returns the new connection.
func (s *presenceTest) muteAlice(room *lksdk.Room, token string) *lksdk.Room {
	s.t.Helper()
	mute := func(on bool) {
		s.t.Helper()
		body := map[string]any{"participantIdentity": s.alice.id, "mute": on}
		await(s.t, "the media server knows alice's new connection", func() bool {
			err := s.ownerUser.api.Call(within(s.t), "POST", "/api/livekit/channels/"+s.lounge+"/mute-participant", body, nil)
			if err != nil && status(err) != http.StatusNotFound {
				s.t.Fatal(err)
			}
			return err == nil
		})
	}
	mute(true)
	var changed protocol.VoiceChanged
	s.driver.expect("bob", "voiceChannelUserUpdated", 2)[1].arg(s.t, &changed)
	if !changed.User.IsServerMuted {
		s.t.Errorf("voiceChannelUserUpdated has %+v, want alice muted", changed)
	}
	await(s.t, "the microphone is blocked", func() bool { return microphoneBlocked(room) })
	room = s.alice.connect(s.t, token)
	await(s.t, "the microphone is blocked on the new connection", func() bool { return microphoneBlocked(room) })
	mute(false)
	await(s.t, "the microphone is allowed", func() bool { return !microphoneBlocked(room) })
	return room
}

// changeCall has bob enter the lounge and then the studio, which removes him from the lounge.
func (s *presenceTest) changeCall() *lksdk.Room {
	s.t.Helper()
	s.bob.enterCall(s.t, "/api/livekit/token", s.lounge)
	s.driver.expect("alice", "voiceChannelUserJoined", 2)
	room, _ := s.bob.enterCall(s.t, "/api/livekit/token", s.studio)
	s.driver.expect("alice", "voiceChannelUserJoined", 3)
	await(s.t, "bob left the lounge", func() bool { return len(s.alice.participants(s.t, s.lounge)) == 1 })
	var own protocol.MyVoice
	s.callAs(s.bob, "GET", "/api/voice-presence/me", nil, &own)
	if len(own.Channels) != 1 || own.Channels[0].String() != s.studio {
		s.t.Errorf("bob is in %v, want only the studio", own.Channels)
	}
	return room
}

// leaveCall has alice's client say that she leaves, before it disconnects.
func (s *presenceTest) leaveCall(room *lksdk.Room) {
	s.t.Helper()
	s.callAs(s.alice, "POST", presencePath(s.lounge, "leave"), nil, nil)
	await(s.t, "alice left the lounge", func() bool { return len(s.bob.participants(s.t, s.lounge)) == 0 })
	room.Disconnect()
}

// kick kicks bob from the community, which disconnects him.
func (s *presenceTest) kick(room *lksdk.Room) {
	s.t.Helper()
	s.callAsOwner("POST", "/api/moderation/kick/"+s.owner.Community+"/"+s.bob.id, map[string]any{}, nil)
	await(s.t, "bob is disconnected", disconnected(room))
	await(s.t, "bob left the studio", func() bool { return len(s.alice.participants(s.t, s.studio)) == 0 })
}

// claimedPresence has alice's client claim that she is in a call, without a connection to the media server.
// The server believes it only as long as nobody is in the call.
func (s *presenceTest) claimedPresence() {
	s.t.Helper()
	if r := s.driver.ask("alice", "voice_presence_refresh", map[string]any{"channelId": s.studio}); string(r.Ack) != `{"success":true,"channelId":"`+s.studio+`"}` {
		s.t.Errorf("voice_presence_refresh was acked with %s, want success", r.Ack)
	}
	await(s.t, "alice is in the studio", func() bool { return len(s.alice.participants(s.t, s.studio)) == 1 })
	s.ownerUser.enterCall(s.t, "/api/livekit/token", s.studio)
	await(s.t, "only the owner is in the studio", func() bool {
		list := s.alice.participants(s.t, s.studio)
		return len(list) == 1 && list[0].ID.String() == s.ownerUser.id
	})
	for _, operation := range []string{"join", "refresh"} {
		s.callAs(s.alice, "POST", presencePath(s.studio, operation), nil, nil)
	}
	s.alice.checkParticipants(s.t, s.studio, s.ownerUser)
}

// TestVoiceRefusesUnsignedWebhooks sends webhooks that no media server has signed.
func TestVoiceRefusesUnsignedWebhooks(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t), "--livekit-url", "", "--voice", "on")
	for _, token := range []string{"", "x"} {
		req, err := http.NewRequestWithContext(within(t), "POST", n.url()+reportPath, strings.NewReader(`{"event":"participant_left"}`))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/webhook+json")
		req.Header.Set("Authorization", token)
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		if res.StatusCode != http.StatusBadRequest {
			t.Errorf("a webhook with the token %q: got %d, want 400", token, res.StatusCode)
		}
	}
}
