package servertest

import (
	"github.com/rookery-chat/rookery/protocol"
)

// testTracks has bob watch from another node how alice publishes and mutes her microphone.
func (s *callScene) testTracks() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	lounge := s.newVoiceChannel(s.owner.Community, "lounge")
	room, _ := alice.enterCall(s.t, "/api/livekit/token", lounge)
	isMuted := func() bool {
		users := bob.participants(s.t, lounge)
		return len(users) == 1 && users[0].Tracks == protocol.VoiceTracks{IsMuted: true}
	}
	await(s.t, "alice has no microphone", isMuted)
	microphone, err := publishMicrophone(s.t, room)
	if err != nil {
		s.t.Fatal(err)
	}
	await(s.t, "alice is unmuted", func() bool { return !isMuted() })
	microphone.SetMuted(true)
	await(s.t, "alice is muted", func() bool {
		s.callAs(alice, "POST", "/api/channels/"+lounge+"/voice-presence/refresh", nil, nil)
		return isMuted()
	})
}

// testCallMessages has alice call bob three times: he misses, answers, and answers while a message is unread.
func (s *callScene) testCallMessages() {
	alice, bob := s.addUser("alice", 0), s.addUser("bob", 1)
	var group protocol.DirectGroup
	s.callAs(alice, "POST", "/api/direct-messages", map[string]any{"userIds": []string{bob.id}}, &group)
	id := group.ID.String()
	call := func(wantUnread int, users ...voiceUser) {
		s.t.Helper()
		for i, user := range users {
			room, _ := user.enterCall(s.t, "/api/livekit/dm-token", id)
			defer room.Disconnect()
			await(s.t, "the user has joined", func() bool { return len(bob.groupParticipants(s.t, id)) == i+1 })
		}
		for _, user := range users {
			s.callAs(user, "POST", "/api/dm-groups/"+id+"/voice-presence/leave", nil, nil)
		}
		await(s.t, "the call has ended", func() bool {
			group.LastMessage = nil
			s.callAs(bob, "GET", "/api/direct-messages/"+id, nil, &group)
			return group.LastMessage.Call.EndedAt != nil && len(bob.groupParticipants(s.t, id)) == 0
		})
		var unread protocol.Unread
		s.callAs(bob, "GET", "/api/read-receipts/unread-count?directMessageGroupId="+id, nil, &unread)
		if got := group.LastMessage.Call; got.Answered != (len(users) > 1) || unread.UnreadCount != wantUnread {
			s.t.Errorf("call = %+v with %+v, want %d users and %d unread", got, unread, len(users), wantUnread)
		}
	}
	call(1, alice)
	missed := group.LastMessage
	if text := *missed.Spans[0].Text; text != "Missed call." || missed.AuthorID.String() != alice.id {
		s.t.Errorf("the message is %q by %s", text, missed.AuthorID)
	}
	call(0, alice, bob)
	s.driver.expect("bob", "newNotification", 0)

	forged := map[string]any{
		"directMessageGroupId": id, "spans": []any{map[string]any{"type": "PLAINTEXT", "text": "Hi"}}, "attachments": []any{},
		"extra": protocol.MessageExtra{Announces: protocol.AnnouncesCall, Call: missed.Call},
	}
	if err := alice.api.Call(within(s.t), "PATCH", "/api/messages/"+missed.ID.String(), forged, nil); !failedWith(err, 403, "") {
		s.t.Errorf("edit the message: %v, want 403", err)
	}
	var sent protocol.Message
	if s.callAs(alice, "POST", "/api/messages", forged, &sent); sent.Extra != nil {
		s.t.Errorf("alice has sent %+v", sent.Extra)
	}
	call(2, alice, bob)
	s.driver.expect("bob", "newDirectMessage", 4)
}
