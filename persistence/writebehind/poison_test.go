package writebehind_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// faultyArgs is a row whose statement makes arguments that pgx cannot encode, or panics.
type faultyArgs struct{ panics bool }

var insertFaulty = &persistence.Statement{
	Name: "insert faulty",
	SQL:  `INSERT INTO entry (id) SELECT unnest($1::uuid[])`,
	Args: func(rows []persistence.Row) []any {
		for _, r := range rows {
			if r.(faultyArgs).panics {
				panic("no arguments")
			}
		}
		return []any{"neither an array nor a uuid"}
	},
}

func (faultyArgs) Statement() *persistence.Statement { return insertFaulty }
func (faultyArgs) Size() int                         { return 1 }

// If a few writes of a batch cannot be stored, all others are stored.
func TestRefusesOnlyFaultyWrites(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{Lanes: 1})
	leases := []persistence.Lease{
		pgtest.TakeLease(t, db, "channel", "0"), pgtest.TakeLease(t, db, "channel", "1"), pgtest.TakeLease(t, db, "channel", "2"),
	}
	withZeroByte := newEntry(leases[18%3], 18)
	withZeroByte.text = "\x00"
	faulty := map[int]persistence.Row{
		17: newEntry(leases[17%3], -1), // violates a CHECK
		18: withZeroByte,               // Postgres refuses the text
		50: faultyArgs{},
		51: faultyArgs{panics: true},
	}
	var got results
	release := holdFirstBatch(t, db)
	for n := range 300 {
		o := leases[n%3]
		row := persistence.Row(newEntry(o, n))
		if f := faulty[n]; f != nil {
			row = f
		}
		enqueue(t, w, o, got.done(n), row)
	}
	release()
	got.wait(t)
	wantFailed := []int{17, 18, 50, 51}
	if !slices.Equal(got.failed(), wantFailed) {
		t.Errorf("failed %v, want %v", got.failed(), wantFailed)
	}
	for i, o := range leases {
		var want []int
		for n := i; n < 300; n += 3 {
			if !slices.Contains(wantFailed, n) {
				want = append(want, n)
			}
		}
		if got := storedNumbers(t, db, o.ID); !slices.Equal(got, want) {
			t.Errorf("owner %s: stored %v, want %v", o.ID, got, want)
		}
	}
	if n := w.Stats().Poisoned; n != uint64(len(wantFailed)) {
		t.Errorf("%d poisoned in stats, want %d", n, len(wantFailed))
	}
}

// ON CONFLICT (id) DO NOTHING must not hide the violation of another unique key.
func TestReportsUniqueViolation(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{})
	o := pgtest.TakeLease(t, db, "channel", "a")
	var got results
	enqueue(t, w, o, got.done(0), newEntry(o, 7))
	enqueue(t, w, o, got.done(1), newEntry(o, 7))
	got.wait(t)
	if !slices.Equal(got.failed(), []int{1}) || !strings.Contains(got.errs[1].Error(), "entry_owner_n_key") {
		t.Errorf("errors %v", got.errs)
	}
}

// Users are deleted one after the other while a write that refers to all of them is stored. Only their rows are omitted.
func TestUsersDeletedDuringWrite(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{Lanes: 1})
	channel := protocol.NewID[protocol.ChannelID]()
	if _, err := db.Pool().Exec(t.Context(), `WITH c AS (INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'c') RETURNING id)
		INSERT INTO channel (id, name, community_id) SELECT $1, 'general', id FROM c`, channel); err != nil {
		t.Fatal(err)
	}
	var rows []persistence.Row
	var deletions []pgx.Tx
	for n := range 4 {
		user := protocol.NewID[protocol.UserID]()
		if _, err := db.Pool().Exec(t.Context(), `INSERT INTO app_user (id, username, password_hash) VALUES ($1, $2, '')`, user, user.String()); err != nil {
			t.Fatal(err)
		}
		rows = append(rows, &persistence.ReceiptRow{ID: protocol.AnyID(user), User: user, In: protocol.InChannel(channel), Seq: 1, SentAt: 1, At: 1})
		if n == 3 {
			break // this user stays
		}
		tx, err := db.Pool().Begin(t.Context())
		if err == nil {
			_, err = tx.Exec(t.Context(), `DELETE FROM app_user WHERE id = $1`, user)
		}
		if err != nil {
			t.Fatal(err)
		}
		deletions = append(deletions, tx)
	}
	var got results
	enqueue(t, w, pgtest.TakeLease(t, db, "channel", channel.String()), got.done(0), rows...)
	for _, deletion := range deletions {
		pgtest.Eventually(t, "the write waits for the deletion", func() bool { return len(blockedSessions(t, db)) > 0 })
		if err := deletion.Commit(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	got.wait(t)
	var stored int
	if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM read_receipt`).Scan(&stored); err != nil || got.failed() != nil || stored != 1 {
		t.Errorf("%d receipts are stored, %v, errors %v, want one", stored, err, got.errs)
	}
}
