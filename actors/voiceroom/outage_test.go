package voiceroom_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestOutageTolerance checks that users are shown while the media server does not answer, but only for OutageTolerance.
func TestOutageTolerance(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: 10 * time.Millisecond, OutageTolerance: time.Hour})
	w.setParticipants(w.participant(alice, "PA_1", 1))
	w.wantEvent("voiceChannelUserJoined")
	w.setMedia(notListing)
	w.setParticipants(w.participant(bob, "PA_2", 1))
	for range 5 {
		w.awaitReconciliation()
	}
	w.wantNoEvents()
	w.wantUsers(alice)

	w = newWorld(t, voiceroom.Config{ReconcileInterval: 10 * time.Millisecond, OutageTolerance: time.Millisecond})
	w.setParticipants(w.participant(alice, "PA_1", 1))
	w.wantEvent("voiceChannelUserJoined")
	w.setMedia(notListing)
	w.wantEvent("voiceChannelUserLeft")
	w.setMedia(working)
	w.wantEvent("voiceChannelUserJoined")
}

// TestReconnectAfterOutage checks that no events are published while users reconnect after an
// outage of the media server or after its replacement, except when a user says that they leave.
func TestReconnectAfterOutage(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	const tracksChanged = "voiceTracksChanged" // once, for inherited users
	reconcileAndWait := func(w *world) {
		w.t.Helper()
		for len(w.listed) > 0 { // an earlier one would end the outage before the actor has seen it
			<-w.listed
		}
		w.reconcile()
		w.awaitReconciliation()
	}
	joinBoth := func(w *world) {
		w.t.Helper()
		if err := w.db.SetVoiceRoomNode(w.t.Context(), protocol.AnyID(lounge), w.node.ID()); err != nil {
			w.t.Fatal(err)
		}
		w.setParticipants(w.earlyParticipant(alice, "PA_1", 1), w.earlyParticipant(bob, "PA_2", 2))
		w.users()
		w.wantEvent(tracksChanged) // or the track check, which also lists participants, could pass for a reconciliation
	}
	for name, failMediaServer := range map[string]func(*world){
		"its node leaves the cluster": func(w *world) {
			joinBoth(w)
			w.setNodeLeft(true)
			reconcileAndWait(w)
		},
		"its node and the actor fail": func(w *world) { // so the actor knows no connections
			w.setNodeLeft(true)
			reconcileAndWait(w)
		},
		"a reconnecting user finds it lost": func(w *world) {
			joinBoth(w)
			w.setNodeLeft(true)
			w.prepareToken(lounge, alice)
		},
		"it does not answer": func(w *world) {
			joinBoth(w)
			w.setMedia(notListing)
			reconcileAndWait(w)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, LeaveTime: time.Hour, ReconnectTime: time.Hour})
			users := []protocol.VoiceUser{{ID: alice, JoinedAt: 1}, {ID: bob, JoinedAt: 2}}
			if _, err := w.db.StoreVoiceMembers(t.Context(), protocol.AnyID(lounge), users, nil); err != nil {
				t.Fatal(err)
			}
			failMediaServer(w)
			w.setNodeLeft(false)
			w.setMedia(working)
			w.setParticipants()
			reconcileAndWait(w)
			for range 3 { // scheduled by the actor, one per second
				w.awaitReconciliation()
			}
			w.wantNoEvents()
			w.ask(&protocol.VoiceHint{User: bob, HasLeft: true})
			w.wantEvent("voiceChannelUserLeft")
			w.setParticipants(w.participant(alice, "PA_3", 3), w.participant(bob, "PA_4", 4))
			reconcileAndWait(w)
			w.wantEvent("voiceChannelUserJoined")
			w.wantUsers(alice, bob)
			for len(w.events) > 0 {
				w.wantEvent(tracksChanged)
			}
		})
	}
}

// TestPostgresOutage checks that the users stay the same while Postgres does not answer.
func TestPostgresOutage(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w, srv := newWorldWithServer(t, voiceroom.Config{ReconcileInterval: 10 * time.Millisecond, OutageTolerance: time.Millisecond})
	alices, bobs := w.participant(alice, "PA_1", 1), w.participant(bob, "PA_2", 2)
	w.setParticipants(alices)
	w.wantEvent("voiceChannelUserJoined")
	srv.Stop()
	for _, there := range [][]protocol.VoiceParticipant{{alices, bobs}, {}, {bobs}} {
		w.setParticipants(there...)
		for range 5 {
			w.awaitReconciliation()
		}
		w.wantNoEvents()
		w.wantUsers(alice)
	}
	w.setParticipants(alices, bobs)
	srv.Start()
	w.wantEvent("voiceChannelUserJoined")
	if v := w.users(); len(v) != 2 {
		t.Errorf("in the call afterwards: %+v", v)
	}
}
