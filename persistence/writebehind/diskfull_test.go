package writebehind_test

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/writebehind"
	"github.com/rookery-chat/rookery/protocol"
)

// TestFullDisk: while Postgres does not run because its disk is full, writes that can be undone fail, and others wait.
func TestFullDisk(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	srv := pgtest.NewServer(t)
	db := openEntryDB(t, srv.URL())
	w := newWriter(t, db, writebehind.Config{Lanes: 1, DiskFull: func() bool { return true }})
	lease := pgtest.TakeLease(t, db, "channel", "1")
	srv.Stop()
	waiting, refused := make(chan error, 1), make(chan error, 1)
	enqueue(t, w, lease, func(err error) { waiting <- err }, newEntry(lease, 1))
	pgtest.Eventually(t, "the writer finds the disk full", w.Full)
	if w.CheckStoring() == nil {
		t.Error("CheckStoring reports no error")
	}
	if err := w.Enqueue(writebehind.Write{Lease: lease, CanUndo: true, Done: func(err error) { refused <- err }, Rows: []persistence.Row{newEntry(lease, 2)}}); err != nil {
		t.Fatal(err)
	}
	if err := <-refused; !protocol.HasCode(err, protocol.CodeUnavailable) {
		t.Errorf("got %v, want an error that suggests a retry", err)
	}
	srv.Start()
	if err := <-waiting; err != nil {
		t.Error(err)
	}
	if got := storedNumbers(t, db, lease.ID); len(got) != 1 || got[0] != 1 {
		t.Errorf("stored %v, want only the first entry", got)
	}
	if w.Full() || w.CheckStoring() != nil {
		t.Error("the writer still believes that the disk is full")
	}
}
