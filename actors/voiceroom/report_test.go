package voiceroom_test

import (
	"context"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestReports checks that reports of the media server determine the users while it does not answer, and only then.
func TestReports(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: 10 * time.Millisecond, OutageTolerance: time.Hour, ReconnectTime: time.Millisecond})
	participant := func(u protocol.UserID, sid string) protocol.VoiceParticipant {
		return protocol.VoiceParticipant{Identity: u.String(), SID: sid, Metadata: `{"isDeafened":true}`}
	}
	reportJoined := func(u protocol.UserID, sid string) {
		t.Helper()
		w.ask(&protocol.VoiceReport{HasJoined: true, Participant: participant(u, sid)})
	}
	reportLeft := func(u protocol.UserID, sid string) {
		t.Helper()
		w.ask(&protocol.VoiceReport{HasLeft: true, Participant: participant(u, sid)})
	}
	w.setMedia(notResponding)
	w.ask(&protocol.VoiceHint{User: alice}) // a hint without HasJoined is no claim
	reportJoined(bob, "PA_1")
	w.wantEvent("voiceChannelUserJoined")
	reportJoined(alice, "PA_2")
	w.wantEvent("voiceChannelUserJoined")
	if v := w.users(); len(v) != 2 || v[0].ID != bob || !v[0].IsDeafened || v[1].ID != alice {
		t.Errorf("in the call: %+v", v)
	}
	var in int
	if err := w.db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM voice_member`).Scan(&in); err != nil || in != 2 {
		t.Errorf("%d stored members, %v", in, err)
	}
	reportLeft(alice, "PA_2")
	w.wantEvent("voiceChannelUserLeft")
	w.wantUsers(bob)
	w.ask(&protocol.SetVoiceMuted{User: bob, Mute: true}) // carried out after the outage
	w.wantEvent("voiceChannelUserUpdated")
	w.ask(&protocol.VoiceHint{User: bob, HasLeft: true})
	w.wantEvent("voiceChannelUserLeft")
	reportJoined(alice, "PA_4")
	w.wantEvent("voiceChannelUserJoined")
	w.ask(&protocol.VoiceReport{IsRoomEmpty: true})
	w.wantEvent("voiceChannelUserLeft")

	// When it answers again, only its participants count.
	reportJoined(alice, "PA_5")
	w.wantEvent("voiceChannelUserJoined")
	w.setParticipants(w.participant(bob, "PA_6", 1))
	w.setMedia(working)
	w.wantSetMuted(bob, true)
	w.wantEvent("voiceChannelUserJoined")
	w.wantEvent("voiceChannelUserLeft")
	reportJoined(alice, "PA_5")
	w.awaitReconciliation()
	w.wantUsers(bob)
}

// TestClaims checks that a user who claims to be in the call is shown while the media server lists
// nobody or does not answer, and only then.
func TestClaims(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: 10 * time.Millisecond, OutageTolerance: time.Millisecond, ReconnectTime: 50 * time.Millisecond})
	claim := func(u protocol.UserID) {
		t.Helper()
		w.ask(&protocol.VoiceHint{User: u, HasJoined: true})
	}
	wantUsersToStay := func(want ...protocol.UserID) { // during several reconciliations
		t.Helper()
		w.setParticipants(w.participants[lounge.String()]...) // the same ones; only resets awaitReconciliation
		for range 5 {
			w.awaitReconciliation()
		}
		w.wantNoEvents()
		w.wantUsers(want...)
	}
	claim(alice)
	w.wantEvent("voiceChannelUserJoined")
	w.ask(&protocol.VoiceReport{HasJoined: true, Participant: protocol.VoiceParticipant{Identity: bob.String(), SID: "PA_1", Metadata: `{"isDeafened":true}`}})
	w.wantEvent("voiceChannelUserJoined")
	wantUsersToStay(alice, bob)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if _, err := w.node.Ask(ctx, string(protocol.KindVoiceRoom), lounge.String(), &protocol.SetVoiceMuted{User: bob, Mute: true}); err == nil {
		t.Error("a user whom the media server does not list was muted")
	}
	w.ask(&protocol.VoiceReport{HasLeft: true, Participant: protocol.VoiceParticipant{Identity: bob.String(), SID: "PA_1"}})
	w.wantEvent("voiceChannelUserLeft")
	w.setParticipants(w.participant(bob, "PA_2", 1)) // the media server lists somebody, so alice's claim ends
	w.wantEvent("voiceChannelUserJoined")
	w.wantEvent("voiceChannelUserLeft")
	wantUsersToStay(bob)
	claim(alice)
	wantUsersToStay(bob)

	w.setMedia(notResponding)
	w.wantEvent("voiceChannelUserLeft")
	claim(alice)
	w.wantEvent("voiceChannelUserJoined")
	wantUsersToStay(alice)
	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	w.wantEvent("voiceChannelUserLeft")
	if len(w.removed) != 0 {
		t.Errorf("%s was removed", <-w.removed)
	}
}
