package writebehind_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
)

// load enqueues entries of several actors. check verifies that each entry was stored once, and that the entries of each
// actor are in order.
type load struct {
	w       *writebehind.Writer
	leases  []persistence.Lease
	results results
	next    int      // number of the next entry of each actor
	entries []string // "actor/number" of all entries that were enqueued
}

// newLoad takes leases for eight actors.
func newLoad(t *testing.T, db *persistence.DB, w *writebehind.Writer) *load {
	t.Helper()
	l := &load{w: w}
	for i := range 8 {
		l.leases = append(l.leases, pgtest.TakeLease(t, db, "channel", fmt.Sprint(i)))
	}
	return l
}

// enqueue enqueues the next n entries of each actor.
func (l *load) enqueue(t *testing.T, n int) {
	t.Helper()
	for range n {
		for i, o := range l.leases {
			numberOfWrite := i*1_000_000 + l.next // different for each actor and entry
			enqueue(t, l.w, o, l.results.done(numberOfWrite), newEntry(o, l.next))
			l.entries = append(l.entries, fmt.Sprintf("%s/%d", o.ID, l.next))
		}
		l.next++
	}
}

// check waits for all results and compares the table with what was enqueued.
func (l *load) check(t *testing.T, db *persistence.DB) {
	t.Helper()
	l.results.wait(t)
	if l.results.failed() != nil {
		t.Fatalf("failed %v", l.results.errs)
	}
	db.Pool().Reset() // connections from before an outage would return an error first
	rows, err := db.Pool().Query(t.Context(), `SELECT owner || '/' || n FROM entry`)
	if err != nil {
		t.Fatal(err)
	}
	stored, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(stored)
	slices.Sort(l.entries)
	if !slices.Equal(stored, l.entries) {
		t.Errorf("%d entries stored, want %d", len(stored), len(l.entries))
	}
	for _, o := range l.leases {
		if list := storedNumbers(t, db, o.ID); !slices.IsSorted(list) {
			t.Errorf("owner %s: stored in the order %v", o.ID, list)
		}
	}
}

// The writer keeps rows while the server is stopped, and stores them afterwards.
func TestOutage(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	srv := pgtest.NewServer(t)
	db := openEntryDB(t, srv.URL())
	w := newWriter(t, db, writebehind.Config{})
	l := newLoad(t, db, w)
	l.enqueue(t, 50)
	srv.Stop()
	l.enqueue(t, 50)
	retries := w.Stats().Retries
	pgtest.Eventually(t, "the writer retries", func() bool { return w.Stats().Retries >= retries+2 })
	srv.Start()
	l.enqueue(t, 50)
	l.check(t, db)
}

// The server process is killed three times under load.
func TestServerCrashes(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	srv := pgtest.NewServer(t)
	db := openEntryDB(t, srv.URL())
	l := newLoad(t, db, newWriter(t, db, writebehind.Config{}))
	for range 3 {
		l.enqueue(t, 100)
		srv.Kill()
		l.results.wait(t)
		pgtest.Eventually(t, "the server answers again", func() bool {
			db.Pool().Reset() // a connection may answer for a moment after the kill
			return db.CheckWritable(t.Context()) == nil
		})
	}
	l.check(t, db)
}

// PgBouncer is killed and restarted under load. Clients of PgBouncer do not receive the process IDs of their sessions
// on the Postgres server, but random numbers. The writer must still end the sessions that it has lost.
func TestPoolerCrashes(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	url := pgtest.URL(t)
	direct := openEntryDB(t, url)
	pooler := bouncertest.New(t, url, "session")
	w := newWriter(t, open(t, pooler.URL()), writebehind.Config{Lanes: 4})
	l := newLoad(t, direct, w)
	for range 3 { // several times, because a random number may happen to be a valid process ID
		l.enqueue(t, 100)
		pooler.Kill()
		pooler.Start()
		l.results.wait(t)
	}
	pooler.Kill()
	l.enqueue(t, 1)
	pgtest.Eventually(t, "CheckStoring reports the outage", func() bool { return w.CheckStoring() != nil })
	pooler.Start()
	l.check(t, direct)
	pgtest.Eventually(t, "CheckStoring reports no outage", func() bool { return w.CheckStoring() == nil })
}

// After a timeout, the next attempt has more time. So even a slow transaction is stored.
func TestSlowTransaction(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := newEntryDB(t)
	if _, err := db.Pool().Exec(t.Context(), `
		CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(1); RETURN NEW; END';
		CREATE TRIGGER slow BEFORE INSERT ON entry FOR EACH ROW EXECUTE FUNCTION slow()`); err != nil {
		t.Fatal(err)
	}
	w := newWriter(t, db, writebehind.Config{FirstTimeout: 100 * time.Millisecond})
	o := pgtest.TakeLease(t, db, "channel", "1")
	var got results
	enqueue(t, w, o, got.done(1), newEntry(o, 1))
	got.wait(t)
	if failed := got.failed(); len(failed) > 0 || len(storedNumbers(t, db, o.ID)) != 1 {
		t.Errorf("not stored: %v", got.errs)
	}
}

// The connection breaks after the commit, before the writer receives the answer. The writer sends the rows again, but
// each must be stored once.
func TestLostAnswerToCommit(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	direct := openEntryDB(t, url) // not through the proxy
	proxy := pgtest.NewProxy(t, url)
	w := newWriter(t, open(t, proxy.URL()), writebehind.Config{Lanes: 1})
	o := pgtest.TakeLease(t, direct, "channel", "a")
	var got results
	enqueue(t, w, o, got.done(0), newEntry(o, 0)) // opens the connection and prepares the statement
	got.wait(t)
	proxy.DropAnswers(true)
	enqueue(t, w, o, got.done(1), newEntry(o, 1))
	pgtest.Eventually(t, "the row is committed", func() bool { return len(storedNumbers(t, direct, "a")) == 2 })
	enqueue(t, w, o, got.done(2), newEntry(o, 2))
	proxy.DropAnswers(false)
	proxy.CloseConnections()
	got.wait(t)
	if got.failed() != nil {
		t.Errorf("failed %v", got.errs)
	}
	if list := storedNumbers(t, direct, "a"); !slices.Equal(list, firstNumbers(3)) {
		t.Errorf("stored %v", list)
	}
	if w.Stats().Retries == 0 {
		t.Error("the writer has not lost its connection")
	}
}

// The writer loses its connection while the server still runs the transaction. It must end that session before it sends
// the rows again, so that the old transaction cannot commit later.
func TestEndsLostSession(t *testing.T) {
	t.Parallel()
	url := pgtest.URL(t)
	direct := openEntryDB(t, url)
	proxy := pgtest.NewProxy(t, url)
	w := newWriter(t, open(t, proxy.URL()), writebehind.Config{Lanes: 1})
	o := pgtest.TakeLease(t, direct, "channel", "a")
	var got results
	holder, unlock := lockTable(t, direct)
	enqueue(t, w, o, got.done(0), newEntry(o, 0))
	pgtest.AwaitBlocked(t, direct, holder)
	lost := blockedSessions(t, direct)
	proxy.CloseConnections() // the server does not notice, because the session waits for the lock
	pgtest.Eventually(t, "the lost session has ended and a new one waits for the lock", func() bool {
		blocked := blockedSessions(t, direct)
		return len(blocked) > 0 && !slices.ContainsFunc(blocked, func(pid int32) bool { return slices.Contains(lost, pid) })
	})
	unlock()
	got.wait(t)
	if list := storedNumbers(t, direct, "a"); got.failed() != nil || !slices.Equal(list, firstNumbers(1)) {
		t.Errorf("stored %v, failed %v", list, got.errs)
	}
}

// blockedSessions returns the process ids of the sessions that wait for a lock.
func blockedSessions(t *testing.T, db *persistence.DB) []int32 {
	t.Helper()
	var pids []int32
	err := db.Pool().QueryRow(t.Context(), `SELECT coalesce(array_agg(pid), '{}') FROM pg_stat_activity
		WHERE cardinality(pg_blocking_pids(pid)) > 0 AND datname = current_database()`).Scan(&pids)
	if err != nil {
		t.Fatal(err)
	}
	return pids
}
