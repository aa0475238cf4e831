package backup_test

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// scheduled is an instance with three files, which keeps two scheduled backups.
type scheduled struct {
	*instance
	*backup.Scheduler
	to string
}

func newScheduled(t *testing.T, to string) scheduled {
	i := newInstance(t, pgtest.New(t))
	i.fill(10)
	i.exec(`UPDATE app_user SET role = 'OWNER'`)
	return i.schedule(to)
}

func (i *instance) schedule(to string) scheduled {
	return i.scheduleWith(backup.Plan{Destination: blob.Address(to)})
}

func (i *instance) scheduleWith(plan backup.Plan) scheduled {
	plan.Schedule, _ = backup.ParseSchedule("0 0 1 7 *")
	plan.Keep = 2
	to := string(plan.Destination)
	s := scheduled{i, backup.NewScheduler(plan, backup.Source{DB: i.db, Blobs: i.blobs}, slog.New(slog.DiscardHandler)), to}
	i.t.Cleanup(s.Stop)
	s.await(nil)
	return s
}

func (i *instance) must(err error) {
	i.t.Helper()
	if err != nil {
		i.t.Fatal(err)
	}
}

// await waits for the lock of a running backup.
func (s scheduled) await(startErr error) protocol.BackupStatus {
	s.t.Helper()
	s.must(startErr)
	s.exec(`SELECT pg_advisory_xact_lock(x'6261636b'::integer, 1)`)
	status, err := s.Status(s.t.Context())
	s.must(err)
	return status
}

func (s scheduled) makeDue() {
	s.exec(`UPDATE backup_series SET created_at = '2001-01-01'; UPDATE backup_run SET started_at = '2001-01-01', ended_at = '2001-01-01'`)
}

func (s scheduled) night() protocol.BackupStatus {
	s.makeDue()
	return s.await(s.Check(s.t.Context()))
}

func (s scheduled) expectEntries(pattern string, want int) []string {
	s.t.Helper()
	found, _ := filepath.Glob(filepath.Join(s.to, "rookery-*", pattern))
	if len(found) != want {
		s.t.Fatalf("%s: got %v, want %d", pattern, found, want)
	}
	return found
}

func restoreFrom(t *testing.T, source, name string, options persistence.RestoreOptions) (*instance, *backup.Archive) {
	t.Helper()
	to := migrated(t)
	archive, err := backup.Find(t.Context(), blob.Address(source), name, nil)
	to.must(err)
	defer archive.Close()
	archive.Options = options
	archive.AllowedLost = archive.Files
	to.must(archive.Restore(t.Context(), to.db, to.blobs))
	return to, archive
}

func TestRotation(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	first, content := s.night().LastSuccess.Name, s.content()
	path := s.texts(`DELETE FROM file WHERE size = 5 RETURNING storage_path`)[0]
	upload, _ := os.Stat(filepath.Join(s.dir, path))
	if pooled, _ := os.Stat(s.expectEntries("files/"+path, 1)[0]); !os.SameFile(upload, pooled) {
		t.Error("the pool has no hard link")
	}
	s.must(os.Remove(filepath.Join(s.dir, path)))
	for range 7 {
		s.await(s.Start(t.Context(), true))
	}
	s.night()
	s.expectEntries("*.tar.zst", 2+3)

	s.exec(`UPDATE file SET storage_type = 'S3'`)
	for range 3 {
		if status := s.night(); status.Health != protocol.BackupFailed || len(status.Stored) != 5 {
			t.Fatalf("without the storage: %+v", status)
		}
	}
	restored, _ := restoreFrom(t, s.expectEntries(first+".tar.zst", 1)[0], "", persistence.RestoreOptions{})
	expectSame(t, "the first backup", restored.content(), content)

	s.exec(`UPDATE file SET storage_type = 'LOCAL'`)
	if status := s.night(); status.Health != protocol.BackupOK || len(status.Stored) != 2 {
		t.Errorf("after the repair: %+v", status)
	}
	s.expectEntries("2*", 2*2)
	s.expectEntries("files/*/*", 2)
}

func TestUnconfirmedBackupsReplaceOnlyEachOther(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	confirmed := s.await(s.Start(t.Context(), true)).LastSuccess.Name
	for range 4 {
		s.await(s.Start(t.Context(), false))
	}
	s.expectEntries(confirmed+".tar.zst", 1)
	s.expectEntries("*.tar.zst", 1+3)
}

// expectWarning makes a scheduled backup that must be stored, and not be retried.
func (s scheduled) expectWarning(text string) {
	s.t.Helper()
	status := s.night()
	s.exec(`UPDATE backup_run SET ended_at = '2001-01-01'`)
	last := s.await(s.Check(s.t.Context())).LastSuccess
	if status.Health != protocol.BackupFailed || last == nil || *last != *status.LastAttempt || !strings.Contains(last.Error, text) {
		s.t.Fatalf("%s after %+v, and then %+v, want %q", status.Health, status.LastAttempt, last, text)
	}
}

func TestUnmountedDisks(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	s.night()
	s.must(os.RemoveAll(s.expectEntries("", 1)[0]))
	s.expectWarning("earlier backups are gone")

	s.exec(`UPDATE file SET storage_path = storage_path || 'x' WHERE size <> 5`)
	s.expectWarning("2 of 3 files are missing")
	if status := s.night(); status.Health != protocol.BackupOK {
		t.Errorf("with the same files missing: %+v", status.LastAttempt)
	}
	s.exec(`DELETE FROM file WHERE size = 5`)
	s.expectWarning("2 of 2 files are missing")

	s.exec(`DELETE FROM file`)
	if status := s.schedule(t.TempDir()).night(); status.Health != protocol.BackupOK {
		t.Errorf("in another destination: %+v", status.LastAttempt)
	}
}

func TestDeleteAllAfterRestore(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	s.night()
	restored, _ := restoreFrom(t, s.to, "", persistence.RestoreOptions{})
	plan := backup.Plan{Destination: blob.Address(s.to), DataFolder: blob.Address(s.to), IsDefault: true}
	s.must(backup.NewScheduler(plan, backup.Source{DB: restored.db}, nil).DeleteAll(t.Context()))
	s.expectEntries("", 0)
}

func TestNoRotationAfterTakeover(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	s.exec(`INSERT INTO probation (user_id, cause) SELECT id, 'PASSWORD' FROM app_user`)
	for range 4 {
		s.night()
	}
	s.expectEntries("*.tar.zst", 4)
	s.exec(`DELETE FROM probation`)
	s.night()
	s.expectEntries("*.tar.zst", 2)
}

func TestErrorIsRedacted(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	s.exec(`UPDATE file SET storage_path = 'http://127.0.0.1/a?sig=secret' WHERE size = 5`)
	if text := s.night().LastAttempt.Error; !strings.Contains(text, "127.0.0.1/a") || strings.Contains(text, "secret") {
		t.Errorf("got %q", text)
	}
}

func TestSnapshotTimeout(t *testing.T) {
	t.Parallel()
	source := backup.Source{DB: pgtest.New(t), SnapshotTimeout: time.Nanosecond}
	if _, err := backup.Create(t.Context(), source, io.Discard); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v", err)
	}
}

func TestSharedDestination(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	original := newScheduled(t, "")
	original = original.schedule(original.dir) // also its storage of uploads
	first := original.night().LastSuccess.Name
	restored, _ := restoreFrom(t, original.to, "", persistence.RestoreOptions{})
	dumped := newScheduled(t, original.to)
	dumped.exec(`UPDATE backup_series SET id = $1`, original.texts(`SELECT id::text FROM backup_series`)[0])
	dumped.must(dumped.db.RecordBackup(t.Context(), protocol.Backup{Kind: protocol.BackupScheduled, Name: first}))
	original.exec(`DELETE FROM backup_run; DELETE FROM file`) // like a clone of the machine from before that backup
	for _, other := range []scheduled{restored.schedule(original.to), dumped, original} {
		for range 3 {
			other.night()
		}
	}
	original.must(original.blobs.Claim(t.Context(), original.db))
	sweeper := &blob.Sweeper{DB: original.db, Blobs: original.blobs, IsConfirmed: true}
	var err error
	for more := true; more; original.must(err) {
		more, err = sweeper.SweepOrphans(t.Context(), protocol.InstantOf(time.Now().AddDate(0, 0, 2)))
	}
	original.expectEntries("*.tar.zst", 1+3*2)
	original.expectEntries("files/*/*", 3*3)
	if _, err := backup.Find(t.Context(), blob.Address(original.to), "", nil); !errors.Is(err, backup.ErrSeveralSeries) {
		t.Errorf("without a name: %v", err)
	}
	if others := original.await(nil).OtherSeries; others != 3 {
		t.Errorf("%d other series, want 3", others)
	}
}

func TestNodesContinueAfterCrash(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	s.night()
	s.exec(`UPDATE backup_run SET is_running = true, is_stored = false`)
	for _, file := range []string{s.expectEntries("*.tar.zst", 1)[0], s.expectEntries("files/*/*", 3)[0]} {
		s.must(os.Rename(file, file+".1f.tmp"))
	}
	if status := s.await(s.Check(t.Context())); status.Health != protocol.BackupFailed {
		t.Errorf("after the crash: %+v", status)
	}
	s.makeDue()
	var checks sync.WaitGroup
	for _, node := range []scheduled{s, s.schedule(s.to), s.schedule(s.to)} {
		checks.Go(func() { _ = node.Check(t.Context()) })
	}
	checks.Wait()
	s.await(nil)
	s.expectEntries("2*", 2)
	s.expectEntries("files/*/*", 3)
}

func TestDamagedPool(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	s := newScheduled(t, t.TempDir())
	first := s.night().LastSuccess.Name
	files := s.expectEntries("files/*/*", 3)
	s.must(errors.Join(os.Remove(files[0]), os.Remove(files[1]), os.WriteFile(files[1], []byte("damaged"), 0o600)))
	for _, want := range []int64{2, 0} {
		if _, archive := restoreFrom(t, s.to, first, persistence.RestoreOptions{}); archive.Lost != want {
			t.Errorf("%d files are lost, want %d", archive.Lost, want)
		}
		s.night() // stores them again
	}
}

func TestOptionsWithOldestArchive(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, _ := restoreFrom(t, firstArchive, "", persistence.RestoreOptions{EndsSessions: true, IsCopy: true})
	to.must(to.db.Migrate(t.Context()))
	salts, err := to.db.LoadRestoreOptions(t.Context())
	if sessions := to.texts(`SELECT id::text FROM refresh_token`); salts.Access == "" || salts.Cluster == "" || len(sessions) > 0 {
		t.Errorf("got %+v, %v, and sessions %v", salts, err, sessions)
	}
	if err := to.schedule("").Start(t.Context(), true); err == nil || !strings.Contains(err.Error(), "end-copy") {
		t.Errorf("a backup of the copy: %v", err)
	}
	if state, err := to.db.BackupState(t.Context()); err != nil || state.BacksUpToDataFolder {
		t.Errorf("an upgraded server backs up unasked: %v", err)
	}
}
