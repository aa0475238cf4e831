package voiceroom_test

import (
	"context"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestMuteOneOfSeveral checks that a participant who cannot be muted does not prevent that others
// are muted and that events are published.
func TestMuteOneOfSeveral(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, EmptyTime: time.Hour})
	w.setParticipants(w.participant(alice, "PA_1", 1), w.participant(bob, "PA_2", 2))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	w.wantEvent("voiceChannelUserJoined")
	w.setMedia(notMuting)
	for _, user := range []protocol.UserID{alice, bob} {
		w.ask(&protocol.SetVoiceMuted{User: user, Mute: true})
		w.wantEvent("voiceChannelUserUpdated")
	}
	for deadline := time.After(time.Minute); ; {
		select {
		case got := <-w.setMutedCalls:
			if got != (setMutedCall{bob.String(), true}) {
				continue
			}
		case <-deadline:
			t.Fatal("the second user was not muted")
		}
		break
	}
	w.setParticipants(w.participant(alice, "PA_1", 1))
	w.wantEvent("voiceChannelUserLeft")
}

// TestMute checks that a mute lasts as long as the call, with old and new tokens and during an
// outage of the media server.
func TestMute(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, EmptyTime: time.Hour})
	setMuted := func(on bool) {
		t.Helper()
		w.ask(&protocol.SetVoiceMuted{User: alice, Mute: on})
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	_, err := w.node.Ask(ctx, string(protocol.KindVoiceRoom), lounge.String(), &protocol.SetVoiceMuted{User: alice, Mute: true})
	if err == nil {
		t.Error("a user who is not in the call was muted")
	}
	old := w.participant(alice, "PA_1", 1)
	w.setParticipants(old)
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	setMuted(true)
	w.wantSetMuted(alice, true)
	w.wantEvent("voiceChannelUserUpdated")
	if v := w.users(); len(v) != 1 || !v[0].IsServerMuted {
		t.Errorf("in the call: %+v", v)
	}
	if !w.prepareToken(lounge, alice).Muted {
		t.Error("a new token permits the microphone")
	}
	old.SID = "PA_2" // reconnects with the old token
	w.setParticipants(old)
	w.reconcile()
	w.wantSetMuted(alice, true)
	w.setParticipants() // the mute remains when the call is empty for a moment
	w.reconcile()
	w.wantEvent("voiceChannelUserLeft")
	if !w.prepareToken(lounge, alice).Muted {
		t.Error("a token for the empty call permits the microphone")
	}
	old.SID = "PA_3"
	w.setParticipants(old)
	w.reconcile()
	w.wantSetMuted(alice, true)
	w.wantEvent("voiceChannelUserJoined")
	setMuted(false)
	w.wantSetMuted(alice, false)
	w.wantEvent("voiceChannelUserUpdated")
	if w.prepareToken(lounge, alice).Muted {
		t.Error("a token after the unmute blocks the microphone")
	}
	for _, on := range []bool{true, false} {
		w.setMedia(notMuting)
		setMuted(on) // stored now, carried out later
		w.wantSetMuted(alice, on)
		w.wantEvent("voiceChannelUserUpdated")
		w.setMedia(working)
		w.wantSetMuted(alice, on)
		w.users() // waits until the turn has ended
	}
	// The user reconnects with a token from before the unmute.
	setMuted(true)
	w.wantSetMuted(alice, true)
	w.wantEvent("voiceChannelUserUpdated")
	w.setParticipants()
	w.reconcile()
	w.wantEvent("voiceChannelUserLeft")
	setMuted(false)
	old.SID, old.Muted = "PA_4", true
	w.setParticipants(old)
	w.reconcile()
	w.wantSetMuted(alice, false)
	w.wantEvent("voiceChannelUserJoined")
}

// The media server follows permissions that change during a call.
func TestBlockedDuringCall(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, EmptyTime: time.Hour})
	w.setParticipants(w.participant(alice, "PA_1", 1))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	camera := protocol.NewActionSet(protocol.ActionVideo)
	for _, c := range []struct {
		blocked protocol.ActionSet
		muted   bool
	}{{camera, false}, {protocol.BlockedSources(camera, true), true}, {protocol.ActionSet{}, false}} {
		w.mu.Lock()
		w.blocked = []protocol.ActionSet{c.blocked}
		w.mu.Unlock()
		w.ask(&protocol.VoiceHint{AskAtOnce: true})
		w.wantSetMuted(alice, c.muted)
		w.mu.Lock()
		if p := w.participants[lounge.String()][0]; protocol.BlockedSources(p.Blocked, p.Muted) != c.blocked {
			t.Errorf("want %v blocked: %+v", c.blocked.Names(), p)
		}
		w.mu.Unlock()
	}
}
