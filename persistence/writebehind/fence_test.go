package writebehind_test

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
)

// Writes of actors that do not have their lease are refused. Other writes of the same batch are stored.
func TestRefusesLeasesWithoutLease(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	w := newWriter(t, db, writebehind.Config{Lanes: 1})
	other := pgtest.TakeLease(t, db, "channel", "other")
	oldLease := pgtest.TakeLease(t, db, "channel", "a")
	newLease := pgtest.TakeLease(t, db, "channel", "a")
	neverLease := persistence.Lease{Kind: "channel", ID: "never", Epoch: 1}
	var got results
	release := holdFirstBatch(t, db)
	enqueue(t, w, other, got.done(0), newEntry(other, 0))
	enqueue(t, w, oldLease, got.done(1), newEntry(oldLease, 1))
	enqueue(t, w, other, got.done(2), newEntry(other, 2))
	enqueue(t, w, newLease, got.done(3), newEntry(newLease, 3))
	enqueue(t, w, oldLease, got.done(4), newEntry(oldLease, 4))
	enqueue(t, w, neverLease, got.done(5), newEntry(neverLease, 5))
	release()
	got.wait(t)
	if want := []int{1, 4, 5}; !slices.Equal(got.failed(), want) {
		t.Errorf("failed %v, want %v", got.failed(), want)
	}
	for _, n := range got.failed() {
		if !errors.Is(got.errs[n], persistence.ErrFenced) {
			t.Errorf("write %d: %v, want ErrFenced", n, got.errs[n])
		}
	}
	if got := storedNumbers(t, db, "a"); !slices.Equal(got, []int{3}) {
		t.Errorf("stored for a: %v", got)
	}
	if got := storedNumbers(t, db, "other"); !slices.Equal(got, []int{0, 2}) {
		t.Errorf("stored for other: %v", got)
	}
	if n := w.Stats().Fenced; n != 3 {
		t.Errorf("%d fenced in stats, want 3", n)
	}
}

// An actor moves to another node while its old actor still writes. The new actor must see everything that the old one
// stores, and nothing of the old one may be stored after that.
func TestTakeoverDuringWrites(t *testing.T) {
	t.Parallel()
	db := newEntryDB(t)
	const actors = 6 // each has two writers, and each writer keeps one of the 16 connections of the pool
	var all sync.WaitGroup
	for i := range actors {
		all.Go(func() { takeOverDuringWrites(t, db, fmt.Sprint(i)) })
	}
	all.Wait()
}

func takeOverDuringWrites(t *testing.T, db *persistence.DB, id string) {
	oldWriter, newWriter := writebehind.New(db, writebehind.Config{Lanes: 1}), writebehind.New(db, writebehind.Config{Lanes: 1})
	defer closeWriter(t, oldWriter)
	defer closeWriter(t, newWriter)
	oldLease := pgtest.TakeLease(t, db, "channel", id)
	started, stopped := make(chan struct{}), make(chan struct{})
	var oldResults results
	go func() {
		defer close(stopped)
		writeUntilRefused(t, oldWriter, oldLease, &oldResults, started)
	}()
	<-started
	newLease := pgtest.TakeLease(t, db, "channel", id)
	before := storedNumbers(t, db, id)
	var newResults results
	for n := range 50 {
		enqueue(t, newWriter, newLease, newResults.done(n), newEntry(newLease, len(before)+n))
	}
	<-stopped
	oldResults.wait(t)
	newResults.wait(t)
	if newResults.failed() != nil {
		t.Errorf("actor %s: writes of the new owner failed: %v", id, newResults.errs)
	}
	if got := storedNumbers(t, db, id); !slices.Equal(got, firstNumbers(len(before)+50)) {
		t.Errorf("actor %s: stored %v, %d of them before the takeover", id, got, len(before))
	}
	succeeded := 0
	for _, err := range oldResults.errs {
		if err == nil {
			succeeded++
		} else if !errors.Is(err, persistence.ErrFenced) {
			t.Errorf("actor %s: the old owner received %v", id, err)
		}
	}
	if succeeded != len(before) {
		t.Errorf("actor %s: %d writes of the old owner succeeded, but the new owner has seen %d", id, succeeded, len(before))
	}
}

// writeUntilRefused enqueues entries until one fails. It closes started after the first 50.
func writeUntilRefused(t *testing.T, w *writebehind.Writer, o persistence.Lease, got *results, started chan<- struct{}) {
	refused := make(chan struct{}, 1)
	for n := 0; ; n++ {
		record := got.done(n)
		enqueue(t, w, o, func(err error) {
			record(err)
			if err != nil {
				select {
				case refused <- struct{}{}:
				default:
				}
			}
		}, newEntry(o, n))
		if n == 50 {
			close(started)
		}
		select {
		case <-refused:
			return
		default:
		}
		if n%20 == 19 { // so that the queue stays short
			if err := w.Flush(t.Context(), o); err != nil {
				t.Error(err)
			}
		}
	}
}
