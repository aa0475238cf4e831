package voiceroom_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// The answer to a change of permissions comes after the removal of a participant, also if a reconciliation is running.
func TestRemovalPrecedesAnswer(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	p := w.participant(alice, "PA_1", 1)
	p.Ticket = "revoked"
	for range 20 {
		w.node.Send(string(protocol.KindVoiceRoom), lounge.String(), &protocol.VoiceHint{AskAtOnce: true})
		w.setParticipants(p)
		w.ask(&protocol.VoiceHint{AskAtOnce: true, Await: true})
		if left, _ := w.Participants(t.Context(), "", lounge.String()); len(left) > 0 {
			t.Fatal("the participant is still in the call")
		}
	}
}

func TestLoginEndsWhileChannelIsCutOff(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	loggedOut, other := w.participant(alice, "PA_1", 1), w.participant(bob, "PA_2", 1)
	loggedOut.Ticket = "revoked"
	w.isChannelCutOff.Store(true)
	defer w.isChannelCutOff.Store(false)
	w.setParticipants(loggedOut, other)
	w.node.Send(string(protocol.KindVoiceRoom), lounge.String(), &protocol.VoiceHint{AskAtOnce: true, Await: true})
	w.wantRemoved(alice)
}

func TestConfirmationForgivesOnlyTheMediaServer(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w, srv := newWorldWithServer(t, voiceroom.Config{ReconcileInterval: time.Hour})
	w.setParticipants(w.participant(alice, "PA_1", 1))
	check := func(fault string, want error) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for _, whileReconciling := range []bool{false, true} {
			if whileReconciling {
				w.node.Send(string(protocol.KindVoiceRoom), lounge.String(), &protocol.VoiceHint{AskAtOnce: true})
			}
			_, err := w.node.Ask(ctx, string(protocol.KindVoiceRoom), lounge.String(), &protocol.VoiceHint{AskAtOnce: true, Await: true})
			if !errors.Is(err, want) {
				t.Errorf("%s, while reconciling %v: error = %v, want %v", fault, whileReconciling, err, want)
			}
		}
	}
	w.setMedia(notResponding)
	check("the media server fails", nil)
	w.setMedia(mediaServer{hangs: true})
	check("it hangs", nil)
	w.setMedia(mediaServer{isNodeCutOff: true})
	check("its node is cut off", protocol.ErrNotConfirmed)
	srv.Stop()
	w.setMedia(working)
	check("Postgres is down", protocol.ErrNotConfirmed)
}

func TestOlderCheckDoesNotUnmute(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	muted := w.earlyParticipant(alice, "PA_1", 1)
	muted.Muted = true
	w.setParticipants(muted)
	held := make(chan func(), 1)
	w.heldAnswer.Store(&held)
	w.users() // starts the actor and its first check
	allowSpeaking := <-held
	w.mu.Lock()
	w.blocked = []protocol.ActionSet{protocol.NewActionSet(protocol.ActionSpeak)}
	w.mu.Unlock()
	w.ask(&protocol.VoiceHint{AskAtOnce: true, Await: true})
	allowSpeaking()
	w.wantEvent("voiceChannelUserJoined")
	if len(w.setMutedCalls) > 0 {
		t.Errorf("after the confirmed mute: %+v", <-w.setMutedCalls)
	}
}

func TestRoomLoadsAfterChannelWasDeleted(t *testing.T) {
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	w.setParticipants(w.earlyParticipant(alice, "PA_1", 1))
	if err := w.db.SetVoiceRoomNode(t.Context(), protocol.AnyID(lounge), w.node.ID()); err != nil {
		t.Fatal(err)
	}
	if _, err := w.db.Pool().Exec(t.Context(), `UPDATE channel SET deleted_at = now()`); err != nil {
		t.Fatal(err)
	}
	w.ask(&protocol.VoiceHint{AskAtOnce: true, Await: true})
	if len(w.removed) == 0 {
		t.Error("the call goes on")
	}
}

func TestUserStaysStoredUntilRemoved(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	p := w.participant(alice, "PA_1", 1)
	w.showParticipants([]protocol.VoiceParticipant{p}, "Joined")
	w.setMedia(mediaServer{isNodeCutOff: true})
	w.ask(&protocol.RemoveFromCall{User: alice})
	for range 2 { // the second check starts when the first has ended
		w.setParticipants(p)
		w.reconcile()
		w.awaitReconciliation()
	}
	if calls, err := w.db.CallsOf(t.Context(), alice); len(calls) != 1 {
		t.Errorf("calls = %v, %v; want one", calls, err)
	}
	w.setMedia(working)
	w.wantRemoved(alice)
}
