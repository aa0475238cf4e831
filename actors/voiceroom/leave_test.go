package voiceroom_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/actors/voiceroom"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// TestUserSaysThatTheyLeave checks that the user is shown as left at once.
func TestUserSaysThatTheyLeave(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{LeaveTime: time.Hour})
	w.setParticipants(w.participant(alice, "PA_1", 1), w.participant(bob, "PA_2", 2))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	w.wantEvent("voiceChannelUserJoined")

	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true}) // the user is still connected
	w.wantEvent("voiceChannelUserLeft")
	w.wantUsers(bob)
	w.setParticipants(w.participant(alice, "PA_1", 1))
	w.ask(&protocol.RemoveFromCall{User: bob})
	w.wantEvent("voiceChannelUserLeft")
	w.wantUsers()
}

func TestRepeatedLeaveHidesNobody(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, LeaveTime: time.Hour})
	a := w.participant(alice, "PA_1", 1)
	w.setParticipants(a)
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	w.wantEvent("voiceChannelUserLeft")
	w.ask(&protocol.VoiceHint{User: alice})
	w.wantEvent("voiceChannelUserJoined")

	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	w.setParticipants(a, w.participant(bob, "PA_2", 2))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined") // bob; no event says that alice left
	w.wantUsers(alice, bob)
}

// TestAnotherTabLeaves checks that a user who leaves in one tab but stays in another is shown again.
func TestAnotherTabLeaves(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, LeaveTime: time.Millisecond})
	p := w.participant(alice, "PA_2", 2)
	w.awaitReconciliation() // upon the start of the actor, which finds nobody
	w.setParticipants(p)
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	w.wantEvent("voiceChannelUserLeft")
	w.wantEvent("voiceChannelUserJoined") // found by the scheduled reconciliation
	w.wantUsers(alice)
	// The user has really left.
	w.setParticipants()
	w.reconcile()
	w.wantEvent("voiceChannelUserLeft")

	// A new connection is shown at once.
	w = newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, LeaveTime: time.Hour})
	p = w.participant(alice, "PA_1", 1)
	w.setParticipants(p)
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	w.wantEvent("voiceChannelUserLeft")
	p.SID, p.JoinedAt = "PA_2", 2
	w.setParticipants(p)
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
}

// TestLeaveForAnotherCall checks that a user who left for another call stays there although the
// media server still lists the first connection.
func TestLeaveForAnotherCall(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{ReconcileInterval: time.Hour, LeaveTime: time.Millisecond})
	p := w.participant(alice, "PA_1", 1)
	w.awaitReconciliation()
	w.setParticipants(p)
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	ticket, err := w.db.VoiceTicket(t.Context(), alice, protocol.AnyID(studio), protocol.SessionID{99}, 1)
	if err != nil {
		t.Fatal(err)
	}
	p.SID, p.JoinedAt, p.Ticket = "PA_2", 2, ticket.String()
	w.setParticipantsIn(studio, p)
	if _, err := w.db.StoreVoiceMembers(t.Context(), protocol.AnyID(studio), []protocol.VoiceUser{{ID: alice, JoinedAt: 2}}, nil); err != nil {
		t.Fatal(err)
	}
	w.ask(&protocol.VoiceHint{User: alice, HasLeft: true})
	w.wantEvent("voiceChannelUserLeft")
	w.wantEvent("voiceChannelUserJoined") // shown again, because another tab may use the connection
	w.users()                             // waits until the turn has ended
	b := w.participant(bob, "PA_3", 3)
	b.Ticket = w.prepareToken(studio, bob).Ticket.String()
	w.setParticipantsIn(studio, p, b)
	w.askIn(studio, &protocol.VoiceHint{AskAtOnce: true})
	w.wantEvent("voiceChannelUserJoined") // bob; no event says that alice left
	if len(w.removed) != 0 {
		t.Errorf("%s was removed", <-w.removed)
	}
}
