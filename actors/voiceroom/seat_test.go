package voiceroom_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

var patientRoom = voiceroom.Config{ReconcileInterval: time.Hour, EmptyTime: time.Hour, SeatTime: time.Hour}

// showParticipants sets the participants, and expects the events of the next reconciliations.
func (w *world) showParticipants(list []protocol.VoiceParticipant, events ...string) {
	w.t.Helper()
	w.setParticipants(list...)
	w.ask(&protocol.VoiceHint{AskAtOnce: true, Await: true})
	for _, e := range events {
		w.wantEvent("voiceChannelUser" + e)
	}
}

// The participants connect without asking the room, as they do to an external media server.
func TestUserLimit(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, patientRoom)
	both := []protocol.VoiceParticipant{w.participant(bob, "PA_2", 2), w.participant(alice, "PA_1", 1)}
	w.mu.Lock()
	w.userLimit = 1
	w.mu.Unlock()
	w.showParticipants(both, "Joined")
	w.wantRemoved(bob)
	w.wantUsers(alice)

	w.showParticipants(nil, "Left") // alice loses her connection, but not her seat
	ask := &protocol.PrepareVoiceRoom{User: bob, Session: protocol.SessionID{99}}
	if _, err := w.node.Ask(t.Context(), string(protocol.KindVoiceRoom), lounge.String(), ask); !protocol.HasCode(err, protocol.CodeConflict) {
		t.Errorf("a token for a held seat: %v", err)
	}
	w.prepareToken(lounge, alice)
	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	w.prepareToken(lounge, bob)
}

func TestLowerLimitRemovesNobody(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, patientRoom)
	both := []protocol.VoiceParticipant{w.participant(alice, "PA_1", 1), w.participant(bob, "PA_2", 2)}
	w.showParticipants(both, "Joined", "Joined")
	w.mu.Lock()
	w.userLimit = 1
	w.mu.Unlock()
	w.showParticipants(append(both, protocol.VoiceParticipant{Identity: bob.String() + "#extra"}))
	if got := <-w.removed; got != bob.String()+"#extra" {
		t.Errorf("removed %s, want only the extra connection", got)
	}
	w.wantUsers(alice, bob)
}

// A hand keeps its place when the actor starts elsewhere and when its user reconnects. Leaving lowers it.
func TestHandOutlastsReconnect(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, patientRoom)
	w.audience = []protocol.UserID{alice}
	connection := func(sid string) []protocol.VoiceParticipant {
		return []protocol.VoiceParticipant{w.earlyParticipant(alice, sid, 1)}
	}
	wantHand := func(when string, want protocol.Instant) {
		t.Helper()
		if users := w.users(); len(users) != 1 || users[0].HandRaisedAt != want {
			t.Errorf("%s: %+v", when, users)
		}
	}
	w.setParticipants(connection("PA_1")...)
	if _, err := w.db.StoreVoiceMembers(t.Context(), protocol.AnyID(lounge), []protocol.VoiceUser{{ID: alice, JoinedAt: 1}}, nil); err != nil {
		t.Fatal(err)
	}
	for _, at := range []protocol.Instant{7, 8} {
		if err := w.db.RaiseHand(t.Context(), lounge, alice, at); err != nil {
			t.Fatal(err)
		}
	}
	w.prepareToken(lounge, alice)
	w.wantEvent("voiceTracksChanged") // once, for inherited users
	wantHand("after the start", 7)
	w.showParticipants(nil, "Left")
	w.showParticipants(connection("PA_2"), "Joined")
	wantHand("after reconnecting", 7)
	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	w.wantEvent("voiceChannelUserLeft")
	w.showParticipants(connection("PA_3"), "Joined")
	wantHand("after leaving", 0)
}
