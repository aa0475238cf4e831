package voiceroom_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/protocol"
)

// The answer to a change of permissions comes after the removal of a participant, also if a reconciliation is running.
func TestRemovalPrecedesAnswer(t *testing.T) {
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
