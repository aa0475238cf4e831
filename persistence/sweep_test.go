package persistence_test

import (
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// SweepLeases deletes old leases of users, communities and channels that were deleted. It keeps leases of existing objects,
// leases that were taken less than a day ago, and leases of actors of other kinds.
func TestSweepLeases(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	user, deleted := protocol.NewID[protocol.AnyID](), protocol.NewID[protocol.AnyID]()
	run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', '')`, user)
	old := time.Now().Add(-48 * time.Hour)
	run(t, db, `INSERT INTO actor_lease (kind, id, epoch, node, taken_at) VALUES ('user', $1, 1, 'n', $3), ('user', $2, 1, 'n', $3),
		('community', $2, 1, 'n', $3), ('channel', $2, 1, 'n', $3), ('instance', 'instance', 1, 'n', $3), ('other', 'x', 1, 'n', $3)`,
		user.String(), deleted.String(), old)
	run(t, db, `INSERT INTO actor_lease (kind, id, epoch, node) VALUES ('community', $1, 1, 'n')`, user.String())
	run(t, db, `INSERT INTO actor_lease (kind, id, epoch, node, taken_at) SELECT 'channel', gen_random_uuid()::text, 1, 'n', $1 FROM generate_series(1, 1500)`, old)
	now := protocol.InstantOf(time.Now())
	for i, want := range []bool{true, false} {
		if more, err := db.SweepLeases(t.Context(), now); err != nil || more != want {
			t.Fatalf("step %d: more %v, %v", i+1, more, err)
		}
	}
	var left []string
	if err := db.Pool().QueryRow(t.Context(), `SELECT array_agg(kind ORDER BY kind) FROM actor_lease`).Scan(&left); err != nil {
		t.Fatal(err)
	}
	if len(left) != 4 || left[0] != "community" || left[1] != "instance" || left[2] != "other" || left[3] != "user" {
		t.Errorf("leases after the sweep: %v", left)
	}
}

// SweepSecrets deletes only expired secrets.
func TestSweepSecrets(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	run(t, db, `INSERT INTO instance_secret (name, value, expires_at) VALUES
		('expired', 'x', now() - interval '1 minute'), ('valid', 'x', now() + interval '1 minute'), ('shared', 'x', NULL)`)
	if err := db.SweepSecrets(t.Context(), protocol.InstantOf(time.Now())); err != nil {
		t.Fatal(err)
	}
	var left []string
	if err := db.Pool().QueryRow(t.Context(), `SELECT array_agg(name ORDER BY name) FROM instance_secret`).Scan(&left); err != nil {
		t.Fatal(err)
	}
	if len(left) != 2 || left[0] != "shared" || left[1] != "valid" {
		t.Errorf("secrets after the sweep: %v", left)
	}
}

// SweepSessions deletes refresh tokens that have expired or were used more than a week ago, expired revocations, and
// sessions that were replaced more than 30 days ago.
func TestSweepSessions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	user := protocol.NewID[protocol.AnyID]()
	now := time.Now()

	run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', '')`, user)
	token := func(device string, expiresIn, consumedAgo time.Duration) {
		var consumedAt *time.Time
		if consumedAgo != 0 {
			consumedAt = new(now.Add(-consumedAgo))
		}
		run(t, db, `INSERT INTO refresh_token (id, user_id, family_id, token_hash, created_at, last_used_at, expires_at, consumed_at, device_name)
			VALUES (gen_random_uuid(), $1, gen_random_uuid(), sha256(convert_to($5, 'UTF8')), $2, $2, $3, $4, $5)`, user, now.Add(-30*24*time.Hour), now.Add(expiresIn), consumedAt, device)
	}
	token("live", time.Hour, 0)
	token("expired", -time.Minute, 0)
	token("used this week", time.Hour, 6*24*time.Hour)
	token("used last week", time.Hour, 8*24*time.Hour)
	run(t, db, `INSERT INTO revoked_token (id, user_id, revoked_at, expires_at) VALUES (gen_random_uuid(), $1, now(), now() - interval '1 minute'),
		(gen_random_uuid(), $1, now(), now() + interval '1 minute')`, user)
	run(t, db, `INSERT INTO replaced_session (user_id, session_id, successor_id, replaced_at) VALUES
		($1, gen_random_uuid(), gen_random_uuid(), now() - interval '29 days'), ($1, gen_random_uuid(), gen_random_uuid(), now() - interval '31 days')`, user)
	if err := db.SweepSessions(t.Context(), protocol.InstantOf(now)); err != nil {
		t.Fatal(err)
	}
	var left []string
	var revoked, replaced int
	err := db.Pool().QueryRow(t.Context(), `SELECT array_agg(device_name ORDER BY device_name), (SELECT count(*) FROM revoked_token),
		(SELECT count(*) FROM replaced_session) FROM refresh_token`).Scan(&left, &revoked, &replaced)
	if err != nil {
		t.Fatal(err)
	}
	if len(left) != 2 || left[0] != "live" || left[1] != "used this week" || revoked != 1 || replaced != 1 {
		t.Errorf("after the sweep there are the tokens %v, %d revocations and %d replaced sessions", left, revoked, replaced)
	}
}
