package voiceroom_test

import (
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestConnectionIsReplaced replaces a connection. For a moment the media server lists neither. The
// user must not be shown as left, and a change of the user during this time must take effect.
func TestConnectionIsReplaced(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{})
	older, newer := w.participant(alice, "PA_1", 1), w.participant(alice, "PA_2", 2)
	w.setParticipants(older)
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")

	w.setParticipants()
	w.reconcile()
	w.awaitReconciliation()
	w.setParticipants(newer)
	w.awaitReconciliation() // scheduled by the actor
	w.ask(&protocol.SetDeafened{User: alice, Deafened: true})
	w.wantEvent("voiceChannelUserUpdated")
	if v := w.users(); len(v) != 1 || !v[0].IsDeafened {
		t.Errorf("in the call: %+v", v)
	}

	w.setParticipants()
	w.reconcile()
	w.wantEvent("voiceChannelUserLeft")
	w.wantUsers()
}

// TestReceiversOfEvents checks that users in a call get the events about it, also if they may not read the channel.
func TestReceiversOfEvents(t *testing.T) {
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, LeaveTime: time.Hour})
	wantEventFor := func(event string, by ...protocol.UserID) {
		t.Helper()
		want := []protocol.Topic{protocol.ChannelTopic(lounge)}
		for _, u := range by {
			want = append(want, protocol.UserTopic(u))
		}
		if e := w.wantEvent(event); !slices.Equal(e.Topics, want) {
			t.Errorf("%s is for %v, want %v", event, e.Topics, want)
		}
	}
	alices, bobs := w.participant(alice, "PA_1", 1), w.participant(bob, "PA_2", 2)
	w.setParticipants(alices)
	w.reconcile()
	wantEventFor("voiceChannelUserJoined", alice)
	w.setParticipants(alices, bobs)
	w.reconcile()
	wantEventFor("voiceChannelUserJoined", alice, bob)
	w.ask(&protocol.SetDeafened{User: alice, Deafened: true})
	wantEventFor("voiceChannelUserUpdated", alice, bob)
	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	wantEventFor("voiceChannelUserLeft", bob, alice)
}

// TestRemovedDuringReconciliation removes a user while the media server is being asked.
func TestRemovedDuringReconciliation(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	p := w.participant(alice, "PA_1", 1)
	w.awaitReconciliation() // upon the start of the actor
	w.setParticipants(p)
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")

	w.mu.Lock() // delays the answer of the media server
	left := &protocol.VoiceReport{HasLeft: true, Participant: protocol.VoiceParticipant{Identity: alice.String(), SID: "PA_0"}}
	w.node.Send(string(protocol.KindVoiceRoom), lounge.String(), left)
	w.node.Send(string(protocol.KindVoiceRoom), lounge.String(), &protocol.RemoveFromCall{User: alice})
	w.ask(&protocol.AskVoice{}) // answered after both messages
	w.mu.Unlock()
	w.wantRemoved(alice)
	w.wantEvent("voiceChannelUserLeft")
	w.wantUsers()
	w.wantNoEvents()
}

// TestDeafenedBeforeJoining checks that a user is shown as deafened although the media server lists
// the user only later.
func TestDeafenedBeforeJoining(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{})
	w.ask(&protocol.SetDeafened{User: alice, Deafened: true})
	w.awaitReconciliation()
	w.setParticipants(w.participant(alice, "PA_1", 1))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	if v := w.users(); len(v) != 1 || !v[0].IsDeafened {
		t.Errorf("in the call: %+v", v)
	}
}

// TestEmptyCallEnds checks that a call ends after it was empty for EmptyTime, and its mutes with it.
func TestEmptyCallEnds(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: 10 * time.Millisecond, EmptyTime: time.Millisecond})
	w.setParticipants(w.earlyParticipant(alice, "PA_1", 1)) // so that the call does not end before
	w.users()
	w.wantEvent("voiceChannelUserJoined")
	w.ask(&protocol.SetVoiceMuted{User: alice, Mute: true})
	w.wantEvent("voiceChannelUserUpdated")
	w.setParticipants()
	w.wantEvent("voiceChannelUserLeft")
	clock := time.NewTicker(10 * time.Millisecond)
	defer clock.Stop()
	for deadline := time.Now().Add(time.Minute); ; <-clock.C {
		there, err := w.db.HasVoiceRoom(t.Context(), protocol.AnyID(lounge))
		switch {
		case err != nil:
			t.Fatal(err)
		case there && time.Now().After(deadline):
			t.Fatal("the call does not end")
		case there:
			continue
		}
		break
	}
	if w.prepareToken(lounge, alice).Muted {
		t.Error("muted in the next call")
	}
}

// TestHints checks that the media server is not asked for every hint of clients.
func TestHints(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	w.setParticipants(w.participant(alice, "PA_1", 1))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	w.setParticipants(w.participant(alice, "PA_1", 1))
	const many = 200
	for range many {
		w.ask(&protocol.VoiceHint{User: bob, HasLeft: true})
	}
	if n := len(w.listed); n != 0 {
		t.Errorf("%d reconciliations for a user who leaves but is not in the call", n)
	}
	for range many {
		w.ask(&protocol.VoiceHint{User: alice}) // shown, so only the tracks are checked (TestTracks)
		w.ask(&protocol.VoiceHint{User: bob})
	}
	if n := len(w.listed); n >= many {
		t.Errorf("%d requests to the media server for %d hints of each user", n, many)
	}
	w.awaitReconciliation()
	w.ask(&protocol.VoiceHint{User: bob, HasLeft: true}) // of a user who was never shown
	w.wantNoEvents()
}

// TestJoinAnotherCall checks that a user who joins another call is removed from the first.
func TestJoinAnotherCall(t *testing.T) {
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour})
	w.setParticipants(w.participant(alice, "PA_1", 1), w.participant(bob, "PA_2", 2))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	w.wantEvent("voiceChannelUserJoined")
	p := w.participant(alice, "PA_3", 3)
	p.Ticket = w.prepareToken(studio, alice).Ticket.String()
	w.setParticipantsIn(studio, p)
	w.askIn(studio, &protocol.VoiceHint{AskAtOnce: true})
	w.wantEvent("voiceChannelUserJoined")
	w.wantRemoved(alice)
	w.wantEvent("voiceChannelUserLeft")
	if v := w.users(); len(v) != 1 || v[0].ID != bob {
		t.Errorf("in the first call: %+v", v)
	}
	if v := w.askIn(studio, &protocol.AskVoice{}).(*protocol.VoiceView).Users; len(v) != 1 || v[0].ID != alice {
		t.Errorf("in the other call: %+v", v)
	}
}
