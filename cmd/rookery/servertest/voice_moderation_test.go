package servertest

import (
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/livekit/protocol/livekit"
	lksdk "github.com/livekit/server-sdk-go/v2"
	"github.com/pion/webrtc/v4"

	"github.com/rookery-chat/rookery/protocol"
)

// These are parts of TestVoiceCalls.

const channelTokenPath = "/api/livekit/token"

// callListener is a participant who knows of which tracks packets are arriving.
type callListener struct {
	t       *testing.T
	room    *lksdk.Room
	flowing sync.Map // *webrtc.TrackRemote -> the track's SID
}

func (u voiceUser) listen(t *testing.T, token protocol.VoiceToken) *callListener {
	t.Helper()
	l, callbacks := &callListener{t: t}, lksdk.NewRoomCallback()
	callbacks.OnTrackSubscribed = func(track *webrtc.TrackRemote, pub *lksdk.RemoteTrackPublication, _ *lksdk.RemoteParticipant) {
		defer l.flowing.Delete(track)
		for _, _, err := track.ReadRTP(); err == nil; _, _, err = track.ReadRTP() {
			l.flowing.Store(track, pub.SID())
		}
	}
	l.room = u.connectWithCallbacks(t, token.Token, callbacks)
	return l
}

// receives waits until packets of exactly these tracks arrive.
func (l *callListener) receives(when string, tracks ...string) {
	l.t.Helper()
	await(l.t, "the right packets arrive "+when, func() bool {
		var got []string
		for _, sid := range l.flowing.Range {
			got = append(got, sid.(string))
		}
		slices.Sort(got)
		return slices.Equal(got, slices.Sorted(slices.Values(tracks)))
	})
}

// publish waits for the permission, and returns the SID of a new track.
func (s *callScene) publish(room *lksdk.Room, source livekit.TrackSource) string {
	s.t.Helper()
	await(s.t, source.String()+" is allowed", func() bool {
		p := room.LocalParticipant.Permissions()
		return p.CanPublish && (len(p.CanPublishSources) == 0 || slices.Contains(p.CanPublishSources, source))
	})
	publish := publishAudio
	if source == livekit.TrackSource_CAMERA || source == livekit.TrackSource_SCREEN_SHARE {
		publish = publishVideo
	}
	track, err := publish(s.t, room, source)
	if err != nil {
		s.t.Fatalf("publish %v, while %v with %v: %v", source, room.ConnectionState(), room.LocalParticipant.Permissions(), err)
	}
	return track.SID()
}

func (s *callScene) moderationPath(action string, u voiceUser) string {
	return "/api/moderation/" + action + "/" + s.owner.Community + "/" + u.id
}

func (s *callScene) denyEveryone(channel string, actions ...string) {
	s.t.Helper()
	override := protocol.Override{TargetType: protocol.TargetEveryone, Allow: []string{}, Deny: append([]string{}, actions...)}
	s.callAsOwner("PUT", "/api/channels/"+channel+"/overwrites", map[string]any{"preset": "CUSTOM", "overwrites": []any{override}}, nil)
}

func (s *callScene) checkRefusal(want string, u voiceUser, method, path string, body any) {
	s.t.Helper()
	if err := u.api.Call(within(s.t), method, path, body, nil); err == nil || !strings.Contains(err.Error(), want) {
		s.t.Errorf("%s %s: got %v, want %q", method, path, err, want)
	}
}

// awaitCaller waits until a call lists a user, with a standing that matches if one is given.
func (s *callScene) awaitCaller(channel string, u voiceUser, matches ...func(protocol.VoiceUser) bool) {
	s.t.Helper()
	await(s.t, "the call lists the user", func() bool {
		return slices.ContainsFunc(s.ownerUser.participants(s.t, channel), func(v protocol.VoiceUser) bool {
			return v.ID.String() == u.id && (len(matches) == 0 || matches[0](v))
		})
	})
}

func (s *callScene) checkAudited(kind string, want int) {
	s.t.Helper()
	var log protocol.AuditLog
	if s.callAsOwner("GET", "/api/audit-log/community/"+s.owner.Community+"?kinds="+kind, nil, &log); len(log.Entries) != want {
		s.t.Errorf("the audit log has %d entries of %s, want %d", len(log.Entries), kind, want)
	}
}

// testMove moves alice into a full channel, and then disconnects her. Her client knows nothing of moves.
func (s *callScene) testMove() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge, booth := s.newVoiceChannel(s.owner.Community, "lounge"), s.newVoiceChannel(s.owner.Community, "booth")
	s.callAsOwner("PATCH", "/api/channels/"+booth, map[string]int{"userLimit": 1}, nil)
	carol := s.addUser("carol", 1)
	carol.enterCall(s.t, channelTokenPath, booth)
	s.awaitCaller(booth, carol)
	listener := bob.listen(s.t, bob.token(s.t, channelTokenPath, lounge))
	room, token := alice.enterCall(s.t, channelTokenPath, lounge)
	listener.receives("before the move", s.publish(room, livekit.TrackSource_MICROPHONE))
	s.awaitCaller(lounge, alice)

	move, toBooth := s.moderationPath("move", alice), map[string]string{"channelId": booth}
	hidden := s.newVoiceChannel(s.owner.Community, "hidden")
	s.denyEveryone(hidden, "READ_CHANNEL")
	s.checkRefusal("permission to join", s.ownerUser, "POST", move, map[string]string{"channelId": hidden})
	s.callAsOwner("POST", move, toBooth, nil)
	newRoom, newToken := alice.enterCall(s.t, channelTokenPath, booth)
	var moved protocol.VoiceMoved
	if s.driver.expect("alice", "voiceMoved", 1)[0].arg(s.t, &moved); moved.ChannelID.String() != lounge || moved.ToChannelID.String() != booth {
		s.t.Errorf("voiceMoved has %+v", moved)
	}
	await(s.t, "alice has left the lounge", disconnected(room))
	listener.receives("after the move")
	s.checkTokenRefused("alice", token)
	s.awaitCaller(booth, alice)

	s.callAsOwner("POST", s.moderationPath("disconnect", alice), nil, nil)
	await(s.t, "alice is disconnected", disconnected(newRoom))
	s.callAsOwner("PATCH", "/api/channels/"+booth, map[string]int{"userLimit": 0}, nil)
	alice.enterCall(s.t, channelTokenPath, booth)
	s.checkTokenRefused("alice", newToken)
	if len(s.driver.received("bob", "voiceMoved")) > 0 {
		s.t.Error("bob has learned where alice went")
	}
	s.checkRemoval(bob, listener.room, lounge, booth)
	s.checkAudited("voice.move", 1)
	s.checkAudited("voice.disconnect", 1)
}

// checkRemoval disconnects a user as the clients of Semaphore Chat do, which name the call.
func (s *callScene) checkRemoval(u voiceUser, room *lksdk.Room, channel, otherChannel string) {
	path := func(channel string) string { return "/api/livekit/channels/" + channel + "/remove-participant" }
	body := map[string]string{"participantIdentity": u.id}
	s.awaitCaller(channel, u)
	s.checkRefusal("not in the call", s.ownerUser, "POST", path(otherChannel), body)
	var reply protocol.Success
	if s.callAsOwner("POST", path(channel), body, &reply); !reply.Success {
		s.t.Error("the removal reports no success")
	}
	await(s.t, "the user is removed", disconnected(room))
	s.checkAudited("voice.remove", 1)
}

// testUserLimit has users on two nodes race for one seat, with tokens from before the limit.
func (s *callScene) testUserLimit() {
	users := []voiceUser{s.addUser("alice", 0), s.addUser("bob", 1)}
	booth := s.newVoiceChannel(s.owner.Community, "booth")
	tokens := []protocol.VoiceToken{users[0].token(s.t, channelTokenPath, booth), users[1].token(s.t, channelTokenPath, booth)}
	s.callAsOwner("PATCH", "/api/channels/"+booth, map[string]int{"userLimit": 1}, nil)
	var race sync.WaitGroup
	var entered [2]bool
	for i, token := range tokens {
		race.Go(func() {
			if room, err := lksdk.ConnectToRoomWithToken(token.URL, token.Token, lksdk.NewRoomCallback(), longConnectTimeout); err == nil {
				entered[i] = true
				s.t.Cleanup(room.Disconnect)
			}
		})
	}
	if race.Wait(); entered[0] == entered[1] {
		s.t.Fatalf("entered: %v, want exactly one", entered)
	}
	if entered[1] {
		slices.Reverse(users)
	}
	winner, loser := users[0], users[1]
	s.awaitCaller(booth, winner)
	s.checkRefusal("is full", loser, "POST", channelTokenPath, map[string]string{"roomId": booth, "identity": "x"})
	winner.enterCall(s.t, channelTokenPath, booth)  // another tab
	s.ownerUser.token(s.t, channelTokenPath, booth) // a mover
}

// testDeafen deafens bob in a call, and has him return to it with an old token after leaving the community.
func (s *callScene) testDeafen() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	room, _ := alice.enterCall(s.t, channelTokenPath, lounge)
	voice, token := s.publish(room, livekit.TrackSource_MICROPHONE), bob.token(s.t, channelTokenPath, lounge)
	listener := bob.listen(s.t, token)
	listener.receives("at first", voice)
	s.callAsOwner("POST", s.moderationPath("deafen", bob), nil, nil)
	listener.receives("while deafened")
	s.awaitCaller(lounge, bob, func(u protocol.VoiceUser) bool { return u.IsServerDeafened })

	s.callAsOwner("POST", s.moderationPath("mute", bob), nil, nil)
	s.callAsOwner("POST", s.moderationPath("kick", bob), map[string]any{}, nil)
	await(s.t, "bob is disconnected", disconnected(listener.room))
	s.callAsOwner("POST", "/api/membership", map[string]string{"communityId": s.owner.Community, "userId": bob.id}, nil)
	listener = bob.listen(s.t, token)
	if p := listener.room.LocalParticipant.Permissions(); p.CanSubscribe || !microphoneBlocked(listener.room) {
		s.t.Errorf("an old token has joined with %v", p)
	}
	s.callAsOwner("DELETE", s.moderationPath("deafen", bob), nil, nil)
	listener.receives("afterward", voice)
}

// testSources takes each permission away during a call, and returns it.
func (s *callScene) testSources() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	listener := bob.listen(s.t, bob.token(s.t, channelTokenPath, lounge))
	room, _ := alice.enterCall(s.t, channelTokenPath, lounge)
	listener.receives("with SPEAK", s.publish(room, livekit.TrackSource_MICROPHONE), s.publish(room, livekit.TrackSource_SCREEN_SHARE_AUDIO))
	s.denyEveryone(lounge, "SPEAK")
	listener.receives("without SPEAK")

	s.denyEveryone(lounge, "VIDEO")
	voice := s.publish(room, livekit.TrackSource_MICROPHONE)
	listener.receives("with SPEAK again", voice, s.publish(room, livekit.TrackSource_SCREEN_SHARE))
	s.denyEveryone(lounge, "SCREEN_SHARE")
	listener.receives("without SCREEN_SHARE", voice) // a track published while LiveKit removes another may get no answer
	listener.receives("with VIDEO again", voice, s.publish(room, livekit.TrackSource_CAMERA))
	s.denyEveryone(lounge, "VIDEO")
	listener.receives("without VIDEO", voice)
	listener.receives("with SCREEN_SHARE again", voice, s.publish(room, livekit.TrackSource_SCREEN_SHARE))
}

// testDisguisedAudio has a muted user send audio as a camera, and ask for a second connection.
func (s *callScene) testDisguisedAudio() {
	alice := s.addUser("alice", 1)
	s.callAsOwner("POST", s.moderationPath("mute", alice), nil, nil)
	room, token := alice.enterCall(s.t, channelTokenPath, s.newVoiceChannel(s.owner.Community, "lounge"))
	if got := getStatus(within(s.t), s.t, s.nodes[0].url()+"/rtc/validate?publish=x&access_token="+token.Token); got != http.StatusUnauthorized {
		s.t.Errorf("a second connection: got %d, want 401", got)
	}
	if _, err := publishAudio(s.t, room, livekit.TrackSource_CAMERA); err == nil {
		s.t.Error("the media server accepts audio as a camera")
	}
	s.publish(room, livekit.TrackSource_CAMERA)
}

func (s *callScene) testStage() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	stage := s.newVoiceChannel(s.owner.Community, "stage")
	s.callAsOwner("PUT", "/api/channels/"+stage+"/overwrites", map[string]string{"preset": protocol.PresetStage}, nil)
	hand, speaker := "/api/channels/"+stage+"/voice-presence/hand", "/api/channels/"+stage+"/voice-presence/speakers/"+alice.id
	raise := map[string]bool{"raised": true}
	s.checkRefusal("not in the call", alice, "PUT", hand, raise)
	listener := bob.listen(s.t, bob.token(s.t, channelTokenPath, stage))
	_, token := alice.enterCall(s.t, channelTokenPath, stage)
	s.awaitCaller(stage, alice, func(u protocol.VoiceUser) bool { return u.IsAudience })
	s.callAs(alice, "PUT", hand, raise, nil)
	s.awaitCaller(stage, alice, func(u protocol.VoiceUser) bool { return u.HandRaisedAt != 0 })
	s.callAsOwner("PUT", speaker, map[string]bool{"speaker": true}, nil)
	s.awaitCaller(stage, alice, func(u protocol.VoiceUser) bool {
		return u.VoiceStanding == protocol.VoiceStanding{IsInvitedToSpeak: true}
	})

	room := alice.connect(s.t, token.Token)
	for _, sanction := range []string{"mute", "timeout"} {
		listener.receives("before the "+sanction, s.publish(room, livekit.TrackSource_MICROPHONE))
		s.callAsOwner("POST", s.moderationPath(sanction, alice), map[string]int{"durationSeconds": 3600}, nil)
		listener.receives("during the " + sanction)
		await(s.t, "alice knows it", func() bool { return microphoneBlocked(room) })
		s.callAsOwner("DELETE", s.moderationPath(sanction, alice), nil, nil)
	}
	listener.receives("from a speaker", s.publish(room, livekit.TrackSource_MICROPHONE))
	s.callAsOwner("PUT", speaker, map[string]bool{"speaker": false}, nil)
	listener.receives("from the audience")
	s.checkAudited("voice.setSpeaker", 2)
}
