package voiceroom_test

import (
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestCallRingsOnce checks that only the first user in the call of a group triggers push notifications, and for whom it rings.
func TestCallRingsOnce(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	calls := make(chan protocol.CallStarted, 10)
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, OnCallStarted: func(c protocol.CallStarted) { calls <- c }})
	group := protocol.GroupID{7}
	room := protocol.ChannelID(group)
	_, err := w.db.Pool().Exec(t.Context(), `
		WITH g AS (INSERT INTO direct_message_group (id, is_group) VALUES ($1, true))
		INSERT INTO direct_message_group_member (id, group_id, user_id) SELECT gen_random_uuid(), $1, id FROM app_user`, group)
	if err != nil {
		t.Fatal(err)
	}
	var inCall []protocol.VoiceParticipant
	join := func(user protocol.UserID, event string) {
		t.Helper()
		ticket := w.prepareToken(room, user).Ticket.String()
		inCall = append(inCall, protocol.VoiceParticipant{Identity: user.String(), SID: ticket, JoinedAt: 1, Active: true, Ticket: ticket})
		w.setParticipantsIn(room, inCall...)
		w.askIn(room, &protocol.VoiceHint{AskAtOnce: true})
		w.wantEvent(event)
	}
	join(alice, "dmVoiceCallStarted")
	join(bob, "dmVoiceUserJoined")
	if len(calls) != 1 {
		t.Fatalf("the call rang %d times, want 1", len(calls))
	}
	if call := <-calls; call.GroupID != group || call.StartedBy != alice {
		t.Errorf("call = %+v, want that of alice", call)
	}

	ring := func() *protocol.VoiceRing { return w.askIn(room, &protocol.AskVoice{}).(*protocol.VoiceView).Ring }
	decliner := protocol.UserID{99}
	for range 2 {
		w.askIn(room, &protocol.VoiceHint{User: decliner, HasDeclined: true})
	}
	if got := ring(); got == nil || !slices.Equal(got.Responded, []protocol.UserID{alice, bob, decliner}) {
		t.Errorf("ring = %+v, want one response from each user", got)
	}
	w.askIn(room, &protocol.VoiceHint{User: alice, HasLeft: true})
	w.wantEvent("dmVoiceUserLeft")
	if got := ring(); got != nil {
		t.Errorf("after the caller has left, ring = %+v", got)
	}
}
