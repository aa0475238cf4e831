package writebehind_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// The writes of each actor are stored, and complete, in the order of Enqueue.
func TestKeepsOrder(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{MaxBatchRows: 50})
	const leases, each = 20, 200
	var senders sync.WaitGroup
	for i := range leases {
		o := pgtest.TakeLease(t, db, "channel", fmt.Sprint(i))
		senders.Go(func() {
			var got results
			for n := range each {
				enqueue(t, w, o, got.done(n), newEntry(o, n))
			}
			got.wait(t)
			if len(got.failed()) > 0 || !slices.Equal(got.order, firstNumbers(each)) {
				t.Errorf("owner %s: failed %v, completed in order %v", o.ID, got.failed(), got.order)
			}
		})
	}
	senders.Wait()
	for i := range leases {
		if got := storedNumbers(t, db, fmt.Sprint(i)); !slices.Equal(got, firstNumbers(each)) {
			t.Errorf("owner %d: stored %v", i, got)
		}
	}
	stats := w.Stats()
	if stats.Rows != leases*each || stats.QueuedRows != 0 || stats.QueuedBytes != 0 {
		t.Errorf("stats %+v", stats)
	}
}

// Rows of several actors that are queued together need one transaction and one execution.
func TestMergesIntoOneCommit(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{Lanes: 1})
	a, b := pgtest.TakeLease(t, db, "channel", "a"), pgtest.TakeLease(t, db, "channel", "b")
	var got results
	release := holdFirstBatch(t, db)
	enqueue(t, w, a, got.done(0), newEntry(a, 0))
	for n := 1; n <= 300; n++ {
		enqueue(t, w, a, got.done(n), newEntry(a, n))
		enqueue(t, w, b, got.done(1000+n), newEntry(b, n))
	}
	release()
	got.wait(t)
	if got.failed() != nil {
		t.Fatalf("failed %v", got.failed())
	}
	// The first batch has the first row, and perhaps some of the others.
	stats := w.Stats()
	if stats.Rows != 601 || stats.Commits > 2 || stats.Executions > 2 {
		t.Errorf("stats %+v, want 601 rows in at most 2 commits with one statement each", stats)
	}
}

// A batch may insert a row and update it several times. The last update wins.
func TestRunsStatementsInOrder(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{Lanes: 1})
	o := pgtest.TakeLease(t, db, "channel", "a")
	var got results
	release := holdFirstBatch(t, db)
	first := newEntry(o, 0)
	enqueue(t, w, o, got.done(0), first)
	for n := 1; n <= 10; n++ {
		e := newEntry(o, n)
		enqueue(t, w, o, got.done(n), e, edit{id: e.id, text: "first"}, edit{id: e.id, text: "second"},
			edit{id: first.id, text: fmt.Sprint("edit ", n)})
	}
	release()
	got.wait(t)
	if got.failed() != nil {
		t.Fatalf("failed %v", got.failed())
	}
	rows, err := db.Pool().Query(t.Context(), `SELECT text FROM entry ORDER BY n`)
	if err != nil {
		t.Fatal(err)
	}
	texts, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	want := append([]string{"edit 10"}, slices.Repeat([]string{"second"}, 10)...)
	if !slices.Equal(texts, want) {
		t.Errorf("texts %q, want %q", texts, want)
	}
}

func isRetryable(err error) bool {
	e, ok := errors.AsType[*protocol.Error](err)
	return ok && e.Retryable()
}

// At the limit of rows or bytes Enqueue refuses writes, and accepts them again after some were stored.
func TestRefusesWhenFull(t *testing.T) {
	t.Parallel()
	for name, cfg := range map[string]writebehind.Config{
		"rows":  {MaxRows: 100},
		"bytes": {MaxBytes: 100 * 64},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			db := newEntryDB(t)
			w := newWriter(t, db, cfg)
			o := pgtest.TakeLease(t, db, "channel", "a")
			var got results
			release := holdFirstBatch(t, db)
			for n := range 100 {
				enqueue(t, w, o, got.done(n), newEntry(o, n))
			}
			if !w.Full() {
				t.Error("the writer does not report that it is full")
			}
			err := w.Enqueue(writebehind.Write{Lease: o, Rows: []persistence.Row{newEntry(o, 100)}, Done: func(error) {
				t.Error("Done was called for a refused write")
			}})
			if !isRetryable(err) {
				t.Errorf("error %v, want a retryable one", err)
			}
			release()
			got.wait(t)
			if got := storedNumbers(t, db, "a"); !slices.Equal(got, firstNumbers(100)) {
				t.Errorf("stored %v", got)
			}
			enqueue(t, w, o, got.done(100), newEntry(o, 100))
			got.wait(t)
			if n := w.Stats().Refused; n != 1 {
				t.Errorf("%d refused in stats, want 1", n)
			}
		})
	}
}

// A write that exceeds the limit by itself fails with an error that is not retryable.
func TestRefusesTooLargeWrite(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{MaxRows: 2})
	o := pgtest.TakeLease(t, db, "channel", "a")
	err := w.Enqueue(writebehind.Write{Lease: o, Rows: []persistence.Row{newEntry(o, 0), newEntry(o, 1), newEntry(o, 2)}})
	if !errors.Is(err, protocol.ErrTooLarge) {
		t.Errorf("error %v, want %v", err, protocol.ErrTooLarge)
	}
}

// Writes without rows, and calls of Flush, count towards the limit too.
func TestRefusesWritesWithoutRowsWhenFull(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{MaxRows: 3})
	o := pgtest.TakeLease(t, db, "channel", "a")
	var got results
	release := holdFirstBatch(t, db)
	enqueue(t, w, o, got.done(0), newEntry(o, 0))
	enqueue(t, w, o, got.done(1))
	enqueue(t, w, o, got.done(2))
	if err := w.Flush(t.Context(), o); !isRetryable(err) {
		t.Errorf("flush: %v, want a retryable error", err)
	}
	if err := w.Enqueue(writebehind.Write{Lease: o}); !isRetryable(err) {
		t.Errorf("a write without rows: %v, want a retryable error", err)
	}
	release()
	got.wait(t)
	if err := w.Flush(t.Context(), o); err != nil {
		t.Errorf("flush after all writes completed: %v", err)
	}
}

// Flush returns after all earlier writes are complete, also when the writer is closed.
func TestFlush(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := writebehind.New(db, writebehind.Config{})
	o := pgtest.TakeLease(t, db, "channel", "a")
	var got results
	for n := range 100 {
		enqueue(t, w, o, got.done(n), newEntry(o, n))
	}
	if err := w.Flush(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	if len(got.order) != 100 {
		t.Errorf("%d of 100 writes completed before Flush returned", len(got.order))
	}
	if got := storedNumbers(t, db, "a"); !slices.Equal(got, firstNumbers(100)) {
		t.Errorf("stored %v", got)
	}
	if err := w.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := w.Flush(t.Context(), o); err != nil {
		t.Errorf("flush after close: %v", err)
	}
}

// Close stores everything that is queued. After it, Enqueue refuses writes.
func TestCloseStoresAll(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := writebehind.New(db, writebehind.Config{})
	var got results
	for i := range 10 {
		o := pgtest.TakeLease(t, db, "channel", fmt.Sprint(i))
		for n := range 500 {
			enqueue(t, w, o, got.done(1000*i+n), newEntry(o, n))
		}
	}
	if err := w.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	if len(got.errs) != 5000 || got.failed() != nil {
		t.Errorf("%d completed, failed %v", len(got.errs), got.failed())
	}
	err := w.Enqueue(writebehind.Write{Lease: persistence.Lease{Kind: "channel", ID: "a", Epoch: 1}})
	if !protocol.HasCode(err, protocol.CodeUnavailable) {
		t.Errorf("enqueue after close: %v", err)
	}
	if err := w.Close(t.Context()); err != nil {
		t.Errorf("second close: %v", err)
	}
}

// When the context of Close ends, Close returns even if the database blocks the writes. They fail.
func TestCloseTimeout(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := writebehind.New(db, writebehind.Config{})
	o := pgtest.TakeLease(t, db, "channel", "a")
	holder, unlock := lockTable(t, db)
	defer unlock()
	var got results
	for n := range 10 {
		enqueue(t, w, o, got.done(n), newEntry(o, n))
	}
	pgtest.AwaitBlocked(t, db, holder)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := w.Close(ctx); err == nil {
		t.Error("Close returned no error, but rows were not stored")
	}
	got.wait(t)
	for n, err := range got.errs {
		if !protocol.HasCode(err, protocol.CodeUnavailable) {
			t.Errorf("write %d: %v, want a retryable error", n, err)
		}
	}
}
