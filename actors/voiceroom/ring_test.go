package voiceroom_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/protocol"
)

// TestCallRingsOnce checks that only the first user in the call of a group triggers push notifications.
func TestCallRingsOnce(t *testing.T) {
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
}
