package main

import (
	"log/slog"
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestWaitRecord(t *testing.T) {
	t.Parallel()
	dir, db := t.TempDir(), pgtest.New(t)
	w := &waiter{registration: db.NewRegistration("old"), record: newWaitRecord(dir, "old", db), dataDir: dir}
	w.log = slog.New(slog.DiscardHandler)
	defer w.stopAnswering()
	w.onRival(t.Context(), &persistence.Rival{Name: "new"})
	if w.record.exists() {
		t.Error("a short wait is recorded")
	}
	w.registration.Yield()
	w.onRival(t.Context(), &persistence.Rival{Name: "new"})
	if !w.record.exists() {
		t.Error("a long wait isn't recorded")
	}
	if newWaitRecord(dir, "new", db).exists() || newWaitRecord(dir, "old", pgtest.New(t)).exists() {
		t.Error("the record counts for another server or database")
	}
}
