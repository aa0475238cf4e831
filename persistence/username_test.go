package persistence_test

import (
	"net/http"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *claimScene) rename(user protocol.UserID, name string) error {
	_, err := s.db.ChangeUsername(s.t.Context(), user, name, s.now)
	return err
}

func (s *claimScene) register(n persistence.NewUser) (string, error) {
	n.ID, n.At = protocol.NewID[protocol.UserID](), s.now
	r, err := s.db.RegisterUser(s.t.Context(), s.instance, n)
	return r.User.Username, err
}

func TestFormerUsernameIsReserved(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	wren := addUser(t, s.db, "Wren-Bot")
	for _, err := range []error{s.rename(wren, "robin"), s.link(s.community.Community.ID)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, code := range []string{"", "token"} {
		_, err := s.register(persistence.NewUser{Username: "wren-bot", InviteCode: code})
		expectStatus(t, "a registration with the code "+code, err, http.StatusConflict)
	}
	expectStatus(t, "another user", s.rename(s.ada, "wren-bot"), http.StatusConflict)
	name, err := s.register(persistence.NewUser{SSO: &protocol.SSOProfile{Issuer: "i", Subject: "s", Username: "wren-bot"}})
	if name != "wren-bot_2" || err != nil {
		t.Errorf("single sign-on gets %q, %v", name, err)
	}
	bot := persistence.NewBot{ID: protocol.NewID[protocol.UserID](), Owner: s.ada, Usernames: []string{"wren-bot", "other-bot"}, At: s.now}
	if err := s.db.CreateBot(t.Context(), bot); err != nil || s.count(`SELECT count(*) FROM app_user WHERE username = 'other-bot'`) != 1 {
		t.Errorf("a bot doesn't get its second name: %v", err)
	}
	found, err := s.db.AdminUsers(t.Context(), persistence.AccountFilter{Part: "Wren"}, 10)
	if err != nil || !slices.ContainsFunc(found.Users, func(u protocol.AdminUser) bool { return u.ID == wren }) {
		t.Errorf("admins don't find the former name: %v, %v", found.Users, err)
	}

	run(t, s.db, `UPDATE former_username SET expires_at = now() - interval '1 hour'`)
	if _, err := s.register(persistence.NewUser{Username: "wren-bot"}); err != nil {
		t.Errorf("after the reservation: %v", err)
	}
	if err := s.db.SweepSecrets(t.Context(), s.now); err != nil || s.count(`SELECT count(*) FROM former_username`) != 0 {
		t.Errorf("the former username stays: %v", err)
	}
}

// A writer that began before the change was committed doesn't get the name either.
func TestUsernameIsReservedDuringItsChange(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	tx, err := s.db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(t.Context()) }()
	if _, err := tx.Exec(t.Context(), `
		WITH renamed AS (UPDATE app_user SET username = 'lovelace' WHERE id = $1)
		INSERT INTO former_username (user_id, username, expires_at) VALUES ($1, 'ada', 'infinity')`, s.ada); err != nil {
		t.Fatal(err)
	}
	bot := persistence.NewBot{ID: protocol.NewID[protocol.UserID](), Owner: addUser(t, s.db, "eve"), Usernames: []string{"ada"}, At: s.now}
	created := make(chan error, 1)
	go func() { created <- s.db.CreateBot(t.Context(), bot) }()
	const waiting = `SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'transactionid'`
	for s.count(waiting) == 0 && len(created) == 0 {
		continue
	}
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	expectStatus(t, "the waiting writer", <-created, http.StatusConflict)
}

func TestUsernamesCannotBeHoarded(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newClaimScene(t)
	run(t, s.db, `UPDATE app_user SET display_name = username`)
	for _, step := range []struct {
		name      string
		isRefused bool
	}{{"one", false}, {"one", false}, {"two", false}, {"three", false}, {"four", true}, {"ada", false}, {"four", true}} {
		if err := s.rename(s.ada, step.name); protocol.HasReason(err, protocol.ReasonTooManyUsernames) != step.isRefused {
			t.Errorf("%s: %v", step.name, err)
		}
	}
	s.now += protocol.Instant((protocol.UsernameReservationDays * day).Milliseconds())
	if p, err := s.db.ChangeUsername(t.Context(), s.ada, "four", s.now); err != nil || *p.User.DisplayName != "four" {
		t.Errorf("after the reservations: %+v, %v", p.User, err)
	}
}
