package importdb_test

import (
	"errors"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// importTest has an export of two parts, and a worker.
type importTest struct {
	*testing.T
	db     *persistence.DB
	worker protocol.AnyID
}

func (t *importTest) create() protocol.Import {
	t.Helper()
	i, err := importdb.CreateTask(t.Context(), t.db, protocol.NewID[protocol.AnyID](), protocol.CreateImport{
		Source: "slack", FileName: "export.zip", FileSize: protocol.ImportPartSize + 1, FileModifiedAt: protocol.InstantOf(time.Now()),
	})
	if err != nil {
		t.Fatal(err)
	}
	return i
}

func (t *importTest) upload(id protocol.AnyID) {
	t.Helper()
	for _, part := range []struct{ number, received int }{{1, 0}, {0, 1}, {0, 1}, {1, 2}, {1, 2}} {
		if i, err := importdb.CountPart(t.Context(), t.db, id, part.number); err != nil || i.ReceivedParts != part.received {
			t.Fatalf("after part %d the import is %+v, %v, want %d parts", part.number, i, err, part.received)
		}
	}
}

// expectClaim checks which import the worker gets next; zero: none.
func (t *importTest) expectClaim(id protocol.AnyID, state string, attempts int) {
	t.Helper()
	claim, err := importdb.ClaimTask(t.Context(), t.db, t.worker)
	switch {
	case err != nil:
		t.Fatal(err)
	case claim == nil && id.IsZero():
	case claim == nil || claim.ID != id || claim.State != state || claim.Attempts != attempts:
		t.Fatalf("the worker gets %+v, want %s of %s, attempt %d", claim, state, id, attempts)
	}
}

func (t *importTest) expectState(id protocol.AnyID, state string) protocol.Import {
	t.Helper()
	i, err := importdb.FindTask(t.Context(), t.db, id)
	if err != nil || i.State != state {
		t.Fatalf("the import is %+v, %v, want %s", i, err, state)
	}
	return i
}

// TestImportTask: an import goes through all its states. One worker has it at a time, and another one gets it when the claim expires.
func TestImportTask(t *testing.T) {
	t.Parallel()
	x := &importTest{t, pgtest.New(t), protocol.NewID[protocol.AnyID]()}
	ctx, none := t.Context(), protocol.AnyID{}
	i := x.create()
	if _, err := importdb.StartTask(ctx, x.db, protocol.StartImport{ID: i.ID}, false); err == nil {
		t.Error("an import was started without its export")
	}
	x.expectClaim(none, "", 0)
	x.upload(i.ID)
	x.expectClaim(i.ID, protocol.ImportChecking, 1)
	x.expectClaim(none, "", 0)
	found := []protocol.ImportCount{{Kind: "messages", Count: 2}}
	if err := importdb.FinishTask(ctx, x.db, i.ID, x.worker, importdb.TaskOutcome{State: protocol.ImportReady, Found: found}); err != nil {
		t.Fatal(err)
	}
	if got := x.expectState(i.ID, protocol.ImportReady); len(got.Found) != 1 || got.Found[0] != found[0] {
		t.Errorf("the import has found %+v", got.Found)
	}
	for range 2 { // a repeated request changes nothing
		if _, err := importdb.StartTask(ctx, x.db, protocol.StartImport{ID: i.ID}, false); err != nil {
			t.Fatal(err)
		}
	}
	x.expectClaim(i.ID, protocol.ImportRunning, 1)
	first := x.worker
	if own, err := importdb.ExtendClaim(ctx, x.db, i.ID, first, protocol.ImportProgress{Phase: "IMPORTING", Share: 0.5}); !own || err != nil {
		t.Errorf("the worker has lost its import, %v", err)
	}
	run(t, x.db, `UPDATE import_task SET claimed_until = now() - interval '1 second'`)
	x.worker = protocol.NewID[protocol.AnyID]()
	x.expectClaim(i.ID, protocol.ImportRunning, 2)
	if own, err := importdb.ExtendClaim(ctx, x.db, i.ID, first, protocol.ImportProgress{}); own || err != nil {
		t.Errorf("two workers have the import, %v", err)
	}
	if err := importdb.ReleaseTask(ctx, x.db, i.ID, x.worker, -time.Second /* the column rounds */); err != nil {
		t.Fatal(err)
	}
	x.expectClaim(i.ID, protocol.ImportRunning, 2)
	if err := importdb.DeleteTask(ctx, x.db, i.ID); err == nil {
		t.Error("a running import was deleted")
	}
	result := &protocol.ImportResult{Kinds: []protocol.ImportedKind{{Kind: "messages", Imported: 2}}}
	if err := importdb.FinishTask(ctx, x.db, i.ID, x.worker, importdb.TaskOutcome{State: protocol.ImportDone, Result: result}); err != nil {
		t.Fatal(err)
	}
	if got := x.expectState(i.ID, protocol.ImportDone); len(got.Found) != 1 || got.Result == nil || got.Progress != nil || got.Result.Kinds[0] != result.Kinds[0] {
		t.Errorf("the complete import is %+v", got)
	}
}

// TestImportLimit: owners must complete or delete imports before they can create too many.
func TestImportLimit(t *testing.T) {
	t.Parallel()
	x := &importTest{T: t, db: pgtest.New(t)}
	var last protocol.Import
	for range protocol.MaxImports {
		last = x.create()
	}
	without := protocol.CreateImport{Source: "slack"} // the time of the file is that of files without one: 1970
	if _, err := importdb.CreateTask(t.Context(), x.db, protocol.NewID[protocol.AnyID](), without); err == nil {
		t.Errorf("more than %d imports were created", protocol.MaxImports)
	}
	if err := importdb.DeleteTask(t.Context(), x.db, last.ID); err != nil {
		t.Fatal(err)
	}
	if i, err := importdb.CreateTask(t.Context(), x.db, protocol.NewID[protocol.AnyID](), without); err != nil || i.FileModifiedAt != 0 {
		t.Errorf("an import of a file without a time is %+v, %v", i, err)
	}
}

// TestSweepImports: the uploaded parts of deleted, expired and complete imports are deleted, also one that was not counted.
func TestSweepImports(t *testing.T) {
	t.Parallel()
	x := &importTest{T: t, db: pgtest.New(t)}
	s := blobtest.New(t)
	var ids []protocol.AnyID
	for range 4 {
		i := x.create()
		ids = append(ids, i.ID)
		s.Write(t, blob.ImportPartPath(i.ID, 0), []byte("first"))
		s.Write(t, blob.ImportPartPath(i.ID, 1), []byte("second, not counted"))
		if _, err := importdb.CountPart(t.Context(), x.db, i.ID, 0); err != nil {
			t.Fatal(err)
		}
	}
	kept, deleted, expired, complete := ids[0], ids[1], ids[2], ids[3]
	if err := importdb.DeleteTask(t.Context(), x.db, deleted); err != nil {
		t.Fatal(err)
	}
	run(t, x.db, `UPDATE import_task SET changed_at = now() - interval '8 days' WHERE id = $1`, expired)
	run(t, x.db, `UPDATE import_task SET state = 'DONE' WHERE id = $1`, complete)
	for more := true; more; {
		var err error
		if more, err = importdb.SweepTasks(t.Context(), x.db, s.Store, slog.Default(), protocol.InstantOf(time.Now())); err != nil {
			t.Fatal(err)
		}
	}
	for _, id := range ids {
		for number := range 2 {
			_, err := s.Size(t.Context(), s.NewFileStorageType(), blob.ImportPartPath(id, number))
			if isStored := !errors.Is(err, blob.ErrNotFound); isStored != (id == kept) {
				t.Errorf("part %d of import %s is stored: %v, %v", number, id, isStored, err)
			}
		}
	}
	x.expectState(kept, protocol.ImportUploading)
	x.expectState(complete, protocol.ImportDone)
	if _, err := importdb.FindTask(t.Context(), x.db, expired); err == nil {
		t.Error("an expired import is still listed")
	}
}

// TestSweepLargeImport: one step deletes only some parts of a large export, so that other tasks do not wait.
func TestSweepLargeImport(t *testing.T) {
	t.Parallel()
	x := &importTest{T: t, db: pgtest.New(t)}
	s := blobtest.New(t)
	id := x.create().ID
	for number := range 250 {
		s.Write(t, blob.ImportPartPath(id, number), []byte("part"))
	}
	if err := importdb.DeleteTask(t.Context(), x.db, id); err != nil {
		t.Fatal(err)
	}
	for _, want := range []int{50, 0} {
		more, err := importdb.SweepTasks(t.Context(), x.db, s.Store, slog.Default(), protocol.InstantOf(time.Now()))
		left, _ := filepath.Glob(filepath.Join(s.Dir, "imports", id.String(), "*"))
		if !more || err != nil || len(left) != want {
			t.Fatalf("more %v, %v, %d parts are left, want %d", more, err, len(left), want)
		}
	}
}
