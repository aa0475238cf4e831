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

// TestLoginEnds checks that a participant is removed when the login ends by which the user joined,
// and not when another login ends.
func TestLoginEnds(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w := newWorld(t, voiceroom.Config{})
	first, second := protocol.SessionID{1}, protocol.SessionID{2}
	joinWith := func(session protocol.SessionID, sid string, joined protocol.Instant) protocol.VoiceParticipant {
		t.Helper()
		p := w.participant(alice, sid, joined)
		p.Ticket = w.ask(&protocol.PrepareVoiceRoom{User: alice, Session: session}).(*protocol.VoiceGrant).Ticket.String()
		return p
	}
	endLogin := func(session protocol.SessionID) {
		t.Helper()
		if _, err := w.db.EndSession(t.Context(), alice, session, nil, protocol.InstantOf(time.Now())); err != nil {
			t.Fatal(err)
		}
		w.reconcile()
	}
	old := joinWith(first, "PA_1", 1)
	w.setParticipants(joinWith(second, "PA_2", 2))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	endLogin(first)
	w.awaitReconciliation()
	if v := w.users(); len(v) != 1 {
		t.Errorf("in the call: %+v", v)
	}
	w.setParticipants(old) // reconnects with the token of the ended login
	w.reconcile()
	w.wantEvent("voiceChannelUserLeft")
	w.wantRemoved(alice)
	w.setParticipants(joinWith(second, "PA_3", 3))
	w.reconcile()
	w.wantEvent("voiceChannelUserJoined")
	endLogin(second)
	w.wantEvent("voiceChannelUserLeft")
	w.wantRemoved(alice)
}

// TestWithoutTicket checks that participants without a ticket of their own are removed.
func TestWithoutTicket(t *testing.T) {
	t.Parallel()
	w := newWorld(t, voiceroom.Config{})
	bobs := w.participant(bob, "PA_2", 1)
	stolen := w.participant(alice, "PA_1", 1)
	stolen.Ticket = bobs.Ticket
	for _, p := range []protocol.VoiceParticipant{{Identity: alice.String(), SID: "PA_1", JoinedAt: 1, Active: true}, stolen} {
		w.setParticipants(p)
		w.reconcile()
		w.wantRemoved(alice)
	}
	w.wantUsers()
}

// TestConnectWithToken checks that the rights of a user with a token are checked again before the
// user connects, and that only participants can reconnect while Postgres does not answer.
func TestConnectWithToken(t *testing.T) {
	testenv.Part(t, "media")
	t.Parallel()
	w, srv := newWorldWithServer(t, voiceroom.Config{ReconcileInterval: time.Hour})
	connect := func(u protocol.UserID, ticket string) error {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err := w.node.Ask(ctx, string(protocol.KindVoiceRoom), lounge.String(), &protocol.AskVoiceNode{User: u, Ticket: ticket})
		return err
	}
	ticket := w.prepareToken(lounge, alice).Ticket.String()
	if err := connect(alice, ticket); err != nil {
		t.Errorf("alice may not connect: %v", err)
	}
	for name, err := range map[string]error{"without a ticket": connect(alice, ""), "with another's": connect(bob, ticket)} {
		if !errors.Is(err, protocol.ErrForbidden) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if _, err := w.db.EndSession(t.Context(), alice, protocol.SessionID{99}, nil, protocol.InstantOf(time.Now())); err != nil {
		t.Fatal(err)
	}
	if err := connect(alice, ticket); !errors.Is(err, protocol.ErrForbidden) {
		t.Errorf("after the end of the login: %v", err)
	}
	inCall := w.participant(bob, "PA_1", 1)
	w.showParticipants([]protocol.VoiceParticipant{inCall}, "Joined")
	srv.Stop()
	for range 2 { // the media server has restarted; the second check starts when the first has ended
		w.setParticipants()
		w.reconcile()
		w.awaitReconciliation()
	}
	if err := connect(bob, inCall.Ticket); err != nil {
		t.Errorf("a participant, without Postgres: %v", err)
	}
	for name, err := range map[string]error{"an ended login": connect(alice, ticket), "another ticket": connect(bob, ticket)} {
		if !errors.Is(err, protocol.ErrUnavailable) {
			t.Errorf("%s, without Postgres: %v", name, err)
		}
	}
	_, _ = w.node.Ask(t.Context(), string(protocol.KindVoiceRoom), lounge.String(), &protocol.VoiceHint{AskAtOnce: true, Await: true})
	if err := connect(bob, inCall.Ticket); !errors.Is(err, protocol.ErrUnavailable) {
		t.Errorf("after a change of permissions, without Postgres: %v", err)
	}
	srv.Start()
}
