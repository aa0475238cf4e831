package blob_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func run(t *testing.T, db *persistence.DB, sql string, args ...any) {
	t.Helper()
	if _, err := db.Pool().Exec(t.Context(), sql, args...); err != nil {
		t.Fatal(err)
	}
}

// SweepDeleted deletes the bytes and rows of deleted files, also if the bytes are missing. SweepOrphans deletes old bytes
// without a row. Neither deletes anything else.
func TestFileSweep(t *testing.T) {
	testenv.Part(t, "packages")
	onStorages(t, func(t *testing.T, s blobtest.Store) {
		db := pgtest.New(t)
		ada := protocol.NewID[protocol.UserID]()
		run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, ada)
		now := protocol.InstantOf(time.Now())
		store := func(bytes []byte) protocol.File {
			f := protocol.File{ID: protocol.NewRandomID[protocol.FileID](), Filename: "a", MimeType: "video/mp4", FileType: "VIDEO", Size: 10,
				Checksum: "x", UploadedByID: &ada, UploadedAt: now, ResourceType: protocol.FileAttachment, StorageType: s.NewFileStorageType()}
			path := blob.NewPath()
			if bytes != nil {
				s.Write(t, path, bytes)
			}
			if err := db.StoreFile(t.Context(), f, path); err != nil {
				t.Fatal(err)
			}
			return f
		}
		kept, deleted, withoutBytes := store([]byte("kept")), store([]byte("deleted")), store(nil)
		s.Write(t, blob.ThumbnailPath(deleted.ID), []byte("thumbnail"))
		if err := db.SetThumbnail(t.Context(), deleted.ID, blob.ThumbnailPath(deleted.ID)); err != nil {
			t.Fatal(err)
		}
		orphan := blob.NewPath()
		s.Write(t, orphan, []byte("orphan"))
		s.Write(t, "foreign/notes.txt", []byte("a file of the operator"))
		for _, f := range []protocol.File{deleted, withoutBytes} {
			if _, err := db.DeleteFile(t.Context(), f.ID, ada, now); err != nil {
				t.Fatal(err)
			}
		}
		var used int64
		if err := db.Pool().QueryRow(t.Context(), `SELECT storage_used_bytes FROM app_user`).Scan(&used); err != nil || used != 10 {
			t.Errorf("%d bytes used, %v, want only the 10 bytes of the kept file", used, err)
		}
		sweeper := &blob.Sweeper{DB: db, Blobs: s.Store}
		runAll := func(step func(context.Context, protocol.Instant) (bool, error), at protocol.Instant) {
			t.Helper()
			for more := true; more; {
				var err error
				if more, err = step(t.Context(), at); err != nil {
					t.Fatal(err)
				}
			}
		}
		exists := func(path string) bool {
			_, err := s.Size(t.Context(), s.NewFileStorageType(), path)
			if err != nil && !errors.Is(err, blob.ErrNotFound) {
				t.Fatal(err)
			}
			return err == nil
		}
		runAll(sweeper.SweepDeleted, now)
		var rows int
		if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM file`).Scan(&rows); err != nil || rows != 1 || exists(blob.ThumbnailPath(deleted.ID)) {
			t.Errorf("%d rows of files, want 1; thumbnail exists: %v; %v", rows, exists(blob.ThumbnailPath(deleted.ID)), err)
		}
		runAll(sweeper.SweepOrphans, now)
		if !exists(orphan) {
			t.Error("new bytes without a row were deleted; they may belong to an upload")
		}
		runAll(sweeper.SweepOrphans, protocol.InstantOf(time.Now().Add(48*time.Hour)))
		var path string
		if err := db.Pool().QueryRow(t.Context(), `SELECT storage_path FROM file WHERE id = $1`, kept.ID).Scan(&path); err != nil {
			t.Fatal(err)
		}
		if exists(orphan) || !exists(path) || !exists("foreign/notes.txt") {
			t.Errorf("these exist: orphan %v, kept file %v, file of the operator %v", exists(orphan), exists(path), exists("foreign/notes.txt"))
		}
	})
}

// The server has no storage for the first of 450 files, so its bytes cannot be deleted. SweepDeleted still deletes the other
// files, in several steps, and the last step returns the error.
func TestFileSweepReportsErrors(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	run(t, db, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_type, storage_path, deleted_at)
		SELECT lpad(n::text, 32, '0')::uuid, 'f', 'f/f', 'OTHER', 1, '', 'MESSAGE_ATTACHMENT', CASE n WHEN 1 THEN 'S3' ELSE 'LOCAL' END, 'p' || n, now()
		FROM generate_series(1, 450) AS n`)
	sweeper := &blob.Sweeper{DB: db, Blobs: blobtest.New(t).Store}
	var err error
	steps := 0
	for more := true; more; steps++ {
		more, err = sweeper.SweepDeleted(t.Context(), 0)
	}
	if err == nil || !strings.Contains(err.Error(), "no storage of type S3") {
		t.Errorf("error after %d steps: %v", steps, err)
	}
	var left int
	if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM file`).Scan(&left); err != nil || left != 1 {
		t.Errorf("%d files are left, want 1, %v", left, err)
	}
}
