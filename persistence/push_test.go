package persistence_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// logins is an account that logs in on several devices and subscribes their browsers to pushes.
type logins struct {
	t   *testing.T
	db  *persistence.DB
	ada protocol.UserID
	now protocol.Instant
}

func newLogins(t *testing.T) *logins {
	l := &logins{t: t, db: pgtest.New(t), ada: protocol.UserID{1}, now: protocol.InstantOf(time.Now())}
	l.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'hash')`, l.ada)
	return l
}

func (l *logins) exec(sql string, args ...any) {
	l.t.Helper()
	run(l.t, l.db, sql, args...)
}

// open logs in on a device and, unless browser is empty, subscribes this browser to pushes. replaces has at most one
// element: the session that the login replaces.
func (l *logins) open(session byte, device, browser string, replaces ...protocol.SessionID) {
	l.t.Helper()
	ok, err := l.db.OpenSession(l.t.Context(), persistence.RefreshToken{
		ID: protocol.NewRandomID[protocol.AnyID](), User: l.ada, TokenHash: [32]byte{session}, At: l.now,
		Expires: protocol.InstantOf(l.now.Time().Add(time.Hour)), DeviceName: device, Session: protocol.SessionID{session},
		ReplacedSession: append(replaces, protocol.SessionID{})[0], // zero if replaces is empty
	}, "hash")
	if err != nil || !ok {
		l.t.Fatal(ok, err)
	}
	if browser == "" {
		return
	}
	if err := l.subscribe(session, browser); err != nil {
		l.t.Fatal(err)
	}
}

// subscribe subscribes a browser with the access token of a session.
func (l *logins) subscribe(session byte, browser string) error {
	return l.db.SubscribeToPushes(context.WithoutCancel(l.t.Context()), l.ada, protocol.SessionID{session}, protocol.Subscribe{Endpoint: browser}, l.now)
}

// wantSubscribed checks which browsers are subscribed.
func (l *logins) wantSubscribed(when string, want ...string) {
	l.t.Helper()
	list, err := l.db.PushSubscriptions(l.t.Context(), l.ada)
	if err != nil {
		l.t.Fatal(err)
	}
	var got []string
	for _, s := range list {
		got = append(got, s.Endpoint)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		l.t.Errorf("%s: browsers %q are subscribed, want %q", when, got, want)
	}
}

// If a user ends a session, its browser receives no pushes any more. After a logout it still receives them, because
// browsers do not subscribe again after the next login.
func TestSubscriptionsEndWithLogins(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	l := newLogins(t)
	l.open(1, "laptop", "a")
	l.open(2, "phone", "b")
	l.open(3, "stranger", "c")
	l.open(4, "office", "d")
	l.exec(`INSERT INTO push_subscription (id, user_id, endpoint, keys) VALUES (gen_random_uuid(), $1, 'e', '{"p256dh": "", "auth": ""}')`, l.ada)
	if _, err := l.db.EndSession(t.Context(), l.ada, protocol.SessionID{3}, nil, l.now); err != nil {
		t.Fatal(err)
	}
	l.wantSubscribed("after one session was ended", "a", "b", "d", "e")
	if err := l.subscribe(3, "c"); !errors.Is(err, protocol.ErrUnauthorized) {
		t.Errorf("subscribe with a session that has ended: %v", err)
	}

	if err := l.db.LogOut(t.Context(), l.ada, []protocol.SessionID{{4}}, nil, l.now); err != nil {
		t.Fatal(err)
	}
	l.open(5, "laptop", "", protocol.SessionID{1})
	l.wantSubscribed("after a logout and a new login", "a", "b", "d", "e")
	if err := l.subscribe(1, "f"); err != nil { // the access token of the replaced session is still valid
		t.Error(err)
	}

	if _, err := l.db.EndOtherSessions(t.Context(), l.ada, protocol.SessionID{5}, l.now); err != nil {
		t.Fatal(err)
	}
	l.wantSubscribed("after all other sessions were ended", "a")
	if _, err := l.db.EndOtherSessions(t.Context(), l.ada, protocol.SessionID{}, l.now); err != nil {
		t.Fatal(err)
	}
	l.wantSubscribed("after all sessions were ended")
}

// A new password deletes all push subscriptions. Only a new session can subscribe again.
func TestSubscriptionsEndWithPassword(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	l := newLogins(t)
	l.open(1, "laptop", "a")
	l.open(2, "phone", "b")
	if err := l.subscribe(1, "stranger"); err != nil {
		t.Fatal(err)
	}
	ok, err := l.db.ChangePassword(t.Context(), persistence.PasswordChange{
		User: l.ada, OldHash: "hash", NewHash: "hash" /* which l.open expects */, At: l.now,
	})
	if err != nil || !ok {
		t.Fatal(ok, err)
	}
	l.wantSubscribed("after the new password")
	if err := l.subscribe(2, "b"); !errors.Is(err, protocol.ErrUnauthorized) {
		t.Errorf("subscribe with a session that has ended: %v", err)
	}
	l.open(3, "laptop", "a")
	l.wantSubscribed("after subscribing again", "a")
}

// SubscribeToPushes waits for a transaction that is ending the session, and then returns an error.
func TestSubscribeWhileSessionEnds(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	l := newLogins(t)
	l.open(1, "stranger", "")
	tx, err := l.db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = tx.Rollback(context.WithoutCancel(t.Context())) }()
	for _, sql := range []string{
		`SELECT FROM app_user WHERE id = $1 FOR NO KEY UPDATE`,
		`INSERT INTO revoked_token (id, user_id, revoked_at, expires_at) SELECT family_id, $1, now(), now() + interval '1 hour' FROM refresh_token WHERE user_id = $1`,
	} {
		if _, err := tx.Exec(t.Context(), sql, l.ada); err != nil {
			t.Fatal(err)
		}
	}
	done := make(chan error, 1)
	go func() { done <- l.subscribe(1, "a") }()
	pgtest.AwaitBlocked(t, l.db, tx.Conn())
	if err := tx.Commit(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := <-done; !errors.Is(err, protocol.ErrUnauthorized) {
		t.Errorf("subscribe: %v, want ErrUnauthorized", err)
	}
	l.wantSubscribed("after the refusal")
}

func TestSubscriptionsExpireWithSessions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	l := newLogins(t)
	sweepLater := func() {
		l.now = protocol.InstantOf(l.now.Time().Add(40 * time.Minute))
		if err := l.db.SweepSessions(t.Context(), l.now); err != nil {
			t.Fatal(err)
		}
	}
	l.open(1, "laptop", "a")
	sweepLater()
	l.open(2, "phone", "b")
	l.open(3, "office", "c")
	if err := l.db.LogOut(t.Context(), l.ada, []protocol.SessionID{{3}}, nil, l.now); err != nil {
		t.Fatal(err)
	}
	sweepLater()
	l.wantSubscribed("after one session has expired", "b", "c")
	sweepLater()
	l.wantSubscribed("after the last session has expired")

	l.open(4, "tablet", "d")
	l.exec(`DELETE FROM refresh_token`)
	sweepLater()
	l.wantSubscribed("briefly without a session", "d")
	l.now = protocol.InstantOf(l.now.Time().Add(protocol.RefreshLifetime + time.Hour))
	sweepLater()
	l.wantSubscribed("long without a session")
}
