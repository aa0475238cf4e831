package persistence_test

import (
	"errors"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// A ticket is valid for one user in one call, as long as the login session lasts.
func TestVoiceTickets(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	ada, bea := protocol.UserID{1}, protocol.UserID{2}
	run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', ''), ($2, 'bea', '')`, ada, bea)
	room, other := protocol.AnyID{7}, protocol.AnyID{8}
	now := protocol.InstantOf(time.Now())
	ticket := func(u protocol.UserID, room protocol.AnyID, login byte) protocol.AnyID {
		t.Helper()
		id, err := db.VoiceTicket(t.Context(), u, room, protocol.SessionID{login}, now)
		if err != nil {
			t.Fatal(err)
		}
		return id
	}
	first, second, third := ticket(ada, room, 1), ticket(ada, room, 2), ticket(ada, room, 3)
	if again := ticket(ada, room, 1); again != first {
		t.Error("the same session got another ticket")
	}
	if ticket(ada, other, 1) == first || second == first || third == second {
		t.Error("another room or session got the same ticket")
	}
	valid := func(room, ticket protocol.AnyID) bool { // for ada
		t.Helper()
		list, err := db.VoiceUsers(t.Context(), room, []protocol.UserID{ada}, []protocol.AnyID{ticket})
		if err != nil {
			t.Fatal(err)
		}
		return len(list) == 1 && list[0].User.ID == ada
	}
	check := func(what string, room, ticket protocol.AnyID, want bool) {
		t.Helper()
		if valid(room, ticket) != want {
			t.Errorf("%s: valid is %t", what, !want)
		}
	}
	check("own ticket", room, first, true)
	check("own ticket of another room", other, first, false)
	ticketOfBea := ticket(bea, room, 1)
	check("ticket of another user", room, ticketOfBea, false)
	check("no ticket", room, protocol.AnyID{}, false)

	if _, err := db.EndSession(t.Context(), ada, protocol.SessionID{1}, nil, now); err != nil {
		t.Fatal(err)
	}
	check("ticket of a session that has ended", room, first, false)
	check("ticket of another session", room, second, true)
	if _, err := db.VoiceTicket(t.Context(), ada, room, protocol.SessionID{1}, now); !errors.Is(err, protocol.ErrUnauthorized) {
		t.Errorf("new ticket for a session that has ended: %v", err)
	}
	if _, err := db.EndOtherSessions(t.Context(), ada, protocol.SessionID{3}, now); err != nil {
		t.Fatal(err)
	}
	check("ticket of a session that has ended with all others", room, second, false)
	check("ticket of the session that continues", room, third, true)

	if _, err := db.EndOtherSessions(t.Context(), bea, protocol.SessionID{}, now); err != nil {
		t.Fatal(err)
	}
	if list, err := db.VoiceUsers(t.Context(), room, []protocol.UserID{bea}, []protocol.AnyID{ticketOfBea}); err != nil || len(list) != 0 {
		t.Errorf("user without a session: %v, %v", list, err)
	}

	// An expired ticket stays valid while its user is in the call.
	if _, err := db.StoreVoiceMembers(t.Context(), room, []protocol.VoiceUser{{ID: ada, JoinedAt: now}}, nil); err != nil {
		t.Fatal(err)
	}
	elsewhere := ticket(ada, other, 3)
	if err := db.SweepSessions(t.Context(), protocol.InstantOf(now.Time().Add(7*time.Hour))); err != nil {
		t.Fatal(err)
	}
	check("expired ticket of a user in the call", room, third, true)
	check("expired ticket of a user who is not in the call", other, elsewhere, false)
}
