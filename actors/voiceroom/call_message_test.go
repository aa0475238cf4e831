package voiceroom_test

import (
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// TestCallKeepsItsMessage follows a call from a restart after a long outage, over a lost connection, to the next call.
func TestCallKeepsItsMessage(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, LeaveTime: time.Hour, ReconnectTime: time.Millisecond})
	room := protocol.ChannelID{7}
	stored := persistence.CallMessage{
		ID: protocol.MessageID{1}, IsPosted: true, Users: []protocol.UserID{alice}, SeenAt: protocol.InstantOf(time.Now().Add(-24 * time.Hour)),
	}
	if _, err := w.db.Pool().Exec(t.Context(), `
		WITH g AS (INSERT INTO direct_message_group (id, is_group) VALUES ($1, true))
		INSERT INTO voice_room (id, node, call_message) VALUES ($1, 'n', $2)`, room, stored); err != nil {
		t.Fatal(err)
	}
	connect := func(sid string) {
		ticket := w.prepareToken(room, alice).Ticket.String()
		w.setParticipantsIn(room, protocol.VoiceParticipant{Identity: alice.String(), SID: sid, JoinedAt: 1, Active: true, Ticket: ticket})
		w.askIn(room, &protocol.VoiceHint{AskAtOnce: true})
		w.wantEvent("dmVoiceCallStarted")
	}
	disconnect := func(hangsUp bool) {
		if !hangsUp {
			w.setParticipantsIn(room)
		}
		w.askIn(room, &protocol.VoiceHint{User: alice, HasLeft: hangsUp, AskAtOnce: true})
		w.wantEvent("dmVoiceUserLeft")
		w.wantEvent("dmVoiceCallEnded")
	}
	for i, step := range []struct {
		name            string
		do              func()
		hasEnded, isNew bool
	}{
		{name: "restart", do: func() { w.askIn(room, &protocol.AskVoice{}) }, hasEnded: true},
		{name: "back after the restart", do: func() { connect("a") }},
		{name: "hung up slowly", do: func() { disconnect(true) }, hasEnded: true},
		{name: "still connected", do: func() {
			w.askIn(room, &protocol.VoiceHint{User: alice})
			w.wantEvent("dmVoiceUserJoined") // nothing rings
		}},
		{name: "connection lost", do: func() { disconnect(false) }, hasEnded: true},
		{name: "reconnected", do: func() { connect("b") }},
		{name: "hung up", do: func() { disconnect(true) }, hasEnded: true},
		{name: "next call", do: func() { connect("c") }, isNew: true},
	} {
		step.do()
		select {
		case got := <-w.announced:
			isNew, hasEnded := got.Message != stored.ID, got.EndedAt != nil
			if isNew != step.isNew || got.IsPosted == isNew || hasEnded != step.hasEnded || !slices.Equal(got.Users, stored.Users) {
				t.Fatalf("%s: announced %+v", step.name, got)
			}
			if i == 0 && got.EndedAt.Time().Sub(stored.SeenAt.Time()) > time.Hour {
				t.Errorf("the outage counts as part of the call, which ended at %v", got.EndedAt.Time())
			}
		case <-time.After(time.Minute):
			t.Fatalf("%s: nothing was announced", step.name)
		}
	}
}
