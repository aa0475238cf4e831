package persistence_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// retentionScene is a server with a community that ada owns.
type retentionScene struct {
	t       *testing.T
	db      *persistence.DB
	now     protocol.Instant
	ada     protocol.UserID
	channel protocol.Channel
}

func newRetentionScene(t *testing.T) retentionScene {
	s := retentionScene{t: t, db: pgtest.New(t), now: protocol.InstantOf(time.Now())}
	s.ada = addUser(t, s.db, "ada")
	c := newCommunity("Nest", s.ada, s.now)
	s.must(s.db.CreateCommunity(t.Context(), pgtest.TakeLease(t, s.db, "community", c.Community.ID.String()), c))
	s.channel = c.Channels[0]
	run(t, s.db, `INSERT INTO instance_settings (id) VALUES (gen_random_uuid())`)
	run(t, s.db, `UPDATE community SET owner_id = $1`, s.ada)
	run(t, s.db, `UPDATE role SET actions = '{READ_CHANNEL,READ_MESSAGE}'`)
	return s
}

func (s retentionScene) must(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s retentionScene) text(sql string) (value string) {
	s.t.Helper()
	s.must(s.db.Pool().QueryRow(s.t.Context(), `SELECT coalesce((`+sql+`)::text, 'NULL')`).Scan(&value))
	return value
}

func (s retentionScene) pass(interval string) {
	run(s.t, s.db, `UPDATE pending_retention SET waiting_since = waiting_since - $1::text::interval`, interval)
	run(s.t, s.db, `UPDATE outgoing_email SET created_at = created_at - $1::text::interval`, interval)
	s.must(s.db.AdvancePendingRetention(s.t.Context(), s.now))
}

// write appends messages with an age in days.
func (s retentionScene) write(count, age int) {
	run(s.t, s.db, `INSERT INTO message (id, channel_id, seq, sent_at)
		SELECT gen_random_uuid(), $1, n + (SELECT coalesce(max(seq), 0) FROM message), now() - make_interval(days => $3)
		FROM generate_series(1, $2) AS n`, s.channel.ID, count, age)
}

// The test writes and reads the columns directly, because no statement may skip the wait.
func TestShorterRetentionWaits(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newRetentionScene(t)
	play := func(table, kind, steps, want string) {
		for step := range strings.FieldsSeq("NULL " + steps) {
			switch {
			case step == "delete" || step == "undelete":
				run(t, s.db, `UPDATE channel SET deleted_at = CASE WHEN $1 THEN now() END`, step == "delete")
			case strings.HasSuffix(step, "h"):
				s.pass(step)
			default:
				run(t, s.db, `UPDATE `+table+` SET `+kind+`_retention_days = `+step)
			}
		}
		if got := s.text(`SELECT min(` + kind + `_retention_days) FROM ` + table); got != want {
			t.Errorf("%s of %s after %s: %s days apply, want %s", kind, table, steps, got, want)
		}
	}
	for table, kinds := range map[string]string{
		"instance_settings": "message file log", "community": "message file log", "channel": "message file",
	} {
		for kind := range strings.FieldsSeq(kinds) {
			play(table, kind, "7 47h", "NULL")
			play(table, kind, "7 49h", "7")
		}
	}
	for steps, want := range map[string]string{
		"7 49h 30":                 "30",
		"30 49h 7 30 49h":          "30",
		"365 47h 1 47h":            "NULL",
		"365 47h 1 49h":            "1",
		"7 47h 7 2h":               "7",
		"7 47h 30 2h":              "30",
		"1 47h 365 1 2h":           "NULL",
		"7 47h NULL 7 2h":          "NULL",
		"7 -9000h 49h":             "7",
		"7 delete 49h undelete 2h": "NULL",
		"7 delete 1h undelete 49h": "7",
	} {
		play("channel", "message", steps, want)
	}
	s.must(s.db.InTx(t.Context(), func(tx pgx.Tx) error { return persistence.PauseDeletionAfterRestore(t.Context(), tx) }))
	play("channel", "message", "7 49h", "NULL")
}

func TestOwnersLearnOfShorterRetention(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newRetentionScene(t)
	bob, olga := addUser(t, s.db, "bob"), addUser(t, s.db, "olga")
	run(t, s.db, `UPDATE app_user SET role = CASE WHEN id = $1 THEN 'OWNER' ELSE 'USER' END`, olga)
	run(t, s.db, `INSERT INTO confirmed_email (user_id, address, folded_address, language)
		SELECT id, username, username, 'en' FROM app_user`)
	s.db.EnableEmail(func(context.Context, pgx.Tx, protocol.AnyID) error { return nil })
	expectEmails := func(after, want string) {
		t.Helper()
		s.pass(after)
		if got := s.text(`SELECT string_agg(address, ' ' ORDER BY address) FROM outgoing_email`); got != want {
			t.Errorf("emails went to %s, want %s", got, want)
		}
	}
	run(t, s.db, `UPDATE instance_settings SET log_retention_days = 1`)
	expectEmails("1 minute", "olga")
	expectEmails("1 minute", "olga")
	run(t, s.db, `UPDATE channel SET file_retention_days = 1 WHERE id = $1`, s.channel.ID)
	expectEmails("1 minute", "ada olga")
	expectEmails("1 hour", "ada olga olga")
	expectEmails("2 hours", "ada olga olga")

	s.must(s.db.RecordClock(t.Context(), s.now))
	nextYear := protocol.InstantOf(s.now.Time().AddDate(1, 0, 0))
	for want, user := range []protocol.UserID{bob, s.ada, olga} {
		status, err := s.db.RetentionStatus(t.Context(), protocol.Caller{UserID: user, Owner: user == olga}, nextYear)
		if err != nil || len(status.Pending) != want || (status.Pause == nil) != (user == bob) {
			t.Errorf("status %+v, %v, want %d changes", status, err, want)
		}
	}
}
