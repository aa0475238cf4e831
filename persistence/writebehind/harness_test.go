package writebehind_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

const testTimeout = 2 * time.Minute

// entryTable is the table to which these tests write. Column ord has the order in which rows were inserted.
const entryTable = `
	CREATE TABLE entry (
		id    uuid PRIMARY KEY,
		ord   bigint GENERATED ALWAYS AS IDENTITY,
		owner text NOT NULL,
		n     integer NOT NULL CHECK (n >= 0),
		text  text NOT NULL,
		UNIQUE (owner, n)
	)`

// entry is a row that inserts the n-th entry of an actor.
type entry struct {
	id    protocol.ID[entry]
	lease string
	n     int
	text  string
}

var insertEntry = &persistence.Statement{
	Name: "insert entry",
	SQL: `INSERT INTO entry (id, owner, n, text) SELECT * FROM unnest($1::uuid[], $2::text[], $3::int[], $4::text[])
		ON CONFLICT (id) DO NOTHING`,
	Args: func(rows []persistence.Row) []any {
		return []any{
			persistence.Column(rows, func(e entry) protocol.ID[entry] { return e.id }),
			persistence.Column(rows, func(e entry) string { return e.lease }),
			persistence.Column(rows, func(e entry) int { return e.n }),
			persistence.Column(rows, func(e entry) string { return e.text }),
		}
	},
}

func (entry) Statement() *persistence.Statement { return insertEntry }
func (e entry) Size() int                       { return 64 + len(e.text) }

func newEntry(o persistence.Lease, n int) entry {
	return entry{id: protocol.NewID[protocol.ID[entry]](), lease: o.ID, n: n}
}

// edit is a row that updates the text of an entry.
type edit struct {
	id   protocol.ID[entry]
	text string
}

var updateEntry = &persistence.Statement{
	Name: "update entry",
	SQL:  `UPDATE entry SET text = e.text FROM unnest($1::uuid[], $2::text[]) AS e (id, text) WHERE entry.id = e.id`,
	Args: func(rows []persistence.Row) []any {
		return []any{
			persistence.Column(rows, func(e edit) protocol.ID[entry] { return e.id }),
			persistence.Column(rows, func(e edit) string { return e.text }),
		}
	},
}

func (edit) Statement() *persistence.Statement { return updateEntry }
func (e edit) Size() int                       { return 48 + len(e.text) }
func (e edit) Key() any                        { return e.id }

// results collects the results of writes. Each write has a number.
type results struct {
	mu      sync.Mutex
	order   []int // numbers in the order of completion
	errs    map[int]error
	pending sync.WaitGroup
}

// done returns a Write.Done that records the result of write n. It panics if it is called twice.
func (r *results) done(n int) func(error) {
	r.pending.Add(1)
	return func(err error) {
		defer r.pending.Done()
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.errs == nil {
			r.errs = map[int]error{}
		}
		if _, repeated := r.errs[n]; repeated {
			panic(fmt.Sprintf("write %d completed twice", n))
		}
		r.errs[n] = err
		r.order = append(r.order, n)
	}
}

// wait waits until all writes are complete.
func (r *results) wait(t *testing.T) {
	t.Helper()
	complete := make(chan struct{})
	go func() {
		r.pending.Wait()
		close(complete)
	}()
	select {
	case <-complete:
	case <-time.After(testTimeout):
		t.Fatal("not every write completed")
	}
}

// failed returns the sorted numbers of the writes that were not stored.
func (r *results) failed() []int {
	var list []int
	for n, err := range r.errs {
		if err != nil {
			list = append(list, n)
		}
	}
	slices.Sort(list)
	return list
}

// newWriter starts a writer, which is closed when the test ends.
func newWriter(t *testing.T, db *persistence.DB, cfg writebehind.Config) *writebehind.Writer {
	t.Helper()
	cfg.LockTimeout = cmp.Or(cfg.LockTimeout, time.Hour) // tests hold batches back with locks
	w := writebehind.New(db, cfg)
	t.Cleanup(func() { closeWriter(t, w) })
	return w
}

func closeWriter(t *testing.T, w *writebehind.Writer) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	if err := w.Close(ctx); err != nil {
		t.Errorf("close: %v", err)
	}
}

// newEntryDB creates a database with the entry table.
func newEntryDB(t *testing.T) *persistence.DB {
	t.Helper()
	db := pgtest.New(t)
	createEntryTable(t, db)
	return db
}

func createEntryTable(t *testing.T, db *persistence.DB) {
	t.Helper()
	if _, err := db.Pool().Exec(t.Context(), entryTable); err != nil {
		t.Fatal(err)
	}
}

// openEntryDB opens the database of a URL, migrates it and creates the entry table.
func openEntryDB(t *testing.T, url string) *persistence.DB {
	t.Helper()
	db := open(t, url)
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	createEntryTable(t, db)
	return db
}

func open(t *testing.T, url string) *persistence.DB {
	t.Helper()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	return db
}

func enqueue(t *testing.T, w *writebehind.Writer, o persistence.Lease, done func(error), rows ...persistence.Row) {
	t.Helper()
	if err := w.Enqueue(writebehind.Write{Lease: o, Rows: rows, Done: done}); err != nil {
		t.Fatal(err)
	}
}

// storedNumbers returns the numbers of an actor's entries, in the order in which they were inserted.
func storedNumbers(t *testing.T, db *persistence.DB, lease string) []int {
	t.Helper()
	rows, err := db.Pool().Query(t.Context(), `SELECT n FROM entry WHERE owner = $1 ORDER BY ord`, lease)
	if err != nil {
		t.Fatal(err)
	}
	list, err := pgx.CollectRows(rows, pgx.RowTo[int])
	if err != nil {
		t.Fatal(err)
	}
	return list
}

// firstNumbers returns the numbers from 0 to n-1.
func firstNumbers(n int) []int {
	list := make([]int, n)
	for i := range list {
		list[i] = i
	}
	return list
}

// lockTable blocks all writes to the entry table until unlock is called. holder is the connection that has the lock.
func lockTable(t *testing.T, db *persistence.DB) (holder *pgx.Conn, unlock func()) {
	t.Helper()
	tx, err := db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tx.Exec(t.Context(), `LOCK TABLE entry IN SHARE MODE`); err != nil {
		t.Fatal(err)
	}
	return tx.Conn(), func() {
		if err := tx.Rollback(context.WithoutCancel(t.Context())); err != nil {
			t.Fatal(err)
		}
	}
}

// holdFirstBatch blocks the first batch of a writer until release is called. So the writes that are enqueued in the
// meantime become one batch. release first waits until the writer is blocked.
func holdFirstBatch(t *testing.T, db *persistence.DB) (release func()) {
	t.Helper()
	holder, unlock := lockTable(t, db)
	return func() {
		pgtest.AwaitBlocked(t, db, holder)
		unlock()
	}
}
