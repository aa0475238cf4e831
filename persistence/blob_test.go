package persistence_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// storage is an open storage. files lists everything in it, including incomplete uploads.
type storage struct {
	*persistence.Blobs
	files func() []string
}

func filesIn(dir string) []string {
	var paths []string
	_ = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			paths = append(paths, path)
		}
		return nil
	})
	return paths
}

// openStorage opens a storage whose files are in dir.
func openStorage(t *testing.T, cfg persistence.BlobConfig, dir string) storage {
	t.Helper()
	b, err := persistence.OpenBlobs(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = b.Close() })
	if err := b.CheckAccess(t.Context()); err != nil {
		t.Fatal(err)
	}
	return storage{b, func() []string { return filesIn(dir) }}
}

// onStorages runs a test with a directory and with an S3 server.
func onStorages(t *testing.T, f func(t *testing.T, s storage)) {
	t.Helper()
	t.Run("disk", func(t *testing.T) {
		dir := t.TempDir()
		f(t, openStorage(t, persistence.BlobConfig{Dir: dir}, dir))
	})
	t.Run("s3", func(t *testing.T) {
		url, dir := s3test.Start(t)
		f(t, openStorage(t, persistence.BlobConfig{Dir: t.TempDir(), URL: url}, dir))
	})
}

// write stores bytes at a path.
func write(t *testing.T, s storage, path string, content []byte) {
	t.Helper()
	w, err := s.Create(t.Context(), s.NewFileStorageType(), path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(content); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
}

// Bytes can be written, read from any offset, and deleted.
func TestBlobs(t *testing.T) {
	onStorages(t, func(t *testing.T, s storage) {
		content := make([]byte, 12<<20) // several parts
		_, _ = rand.Read(content)
		path := persistence.NewBlobPath()
		if _, err := s.Size(t.Context(), s.NewFileStorageType(), path); !errors.Is(err, persistence.ErrNoBlob) {
			t.Fatalf("size of a blob before it was written: %v, want ErrNoBlob", err)
		}
		if _, err := s.Open(t.Context(), s.NewFileStorageType(), path, 0, 1); !errors.Is(err, persistence.ErrNoBlob) {
			t.Errorf("open a blob that does not exist: %v", err)
		}
		if _, err := s.Open(t.Context(), "ELSEWHERE", path, 0, 1); !errors.Is(err, protocol.ErrFileUnsupported) {
			t.Errorf("open a blob of an unknown storage: %v", err)
		}
		write(t, s, path, content)
		if n, err := s.Size(t.Context(), s.NewFileStorageType(), path); n != int64(len(content)) || err != nil {
			t.Errorf("size = %d, %v", n, err)
		}
		r, err := s.Open(t.Context(), s.NewFileStorageType(), path, 5, int64(len(content)))
		if err != nil {
			t.Fatal(err)
		}
		defer r.Close()
		for _, from := range []int{5, 0, len(content) - 10, 6 << 20} {
			if _, err := r.Seek(int64(from), io.SeekStart); err != nil {
				t.Fatal(err)
			}
			got := make([]byte, min(1000, len(content)-from))
			if _, err := io.ReadFull(r, got); err != nil || !bytes.Equal(got, content[from:from+len(got)]) {
				t.Errorf("from %d: %v", from, err)
			}
		}
		if _, err := r.Seek(0, io.SeekStart); err != nil {
			t.Fatal(err)
		}
		if all, err := io.ReadAll(r); err != nil || !bytes.Equal(all, content) {
			t.Errorf("%d bytes, %v", len(all), err)
		}
		for range 2 { // the second time there is nothing to delete, which is no error
			if err := s.Delete(t.Context(), s.NewFileStorageType(), path); err != nil {
				t.Error(err)
			}
		}
		if files := s.files(); len(files) != 0 {
			t.Errorf("files after the deletion: %q", files)
		}
	})
}

// When the context ends before Close, a directory keeps nothing of the upload.
func TestAbortedUpload(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s := openStorage(t, persistence.BlobConfig{Dir: dir}, dir)
	ctx, cancel := context.WithCancel(t.Context())
	w, err := s.Create(ctx, s.NewFileStorageType(), persistence.NewBlobPath())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(make([]byte, 1<<20)); err != nil || len(s.files()) != 1 {
		t.Fatal(err, s.files())
	}
	cancel()
	if err := w.Close(); err == nil || len(s.files()) != 0 {
		t.Errorf("%v, files: %q", err, s.files())
	}
}

// Invalid addresses of buckets are refused.
func TestInvalidBucketURLs(t *testing.T) {
	t.Parallel()
	for url, want := range map[string]string{"ftp://x": "a bucket is", "\x00": "is not a URL", "s3": "a bucket is"} {
		if _, err := persistence.OpenBlobs(t.Context(), persistence.BlobConfig{Dir: t.TempDir(), URL: url}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", url, err)
		}
	}
}

// With a bucket, files that are in the directory from before can still be read. With a file:// URL, only that directory is
// used.
func TestFilesFromBeforeTheBucket(t *testing.T) {
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	dir, path := t.TempDir(), persistence.NewBlobPath()
	write(t, openStorage(t, persistence.BlobConfig{Dir: dir}, dir), path, []byte("old"))
	for url, readable := range map[string]bool{"s3://bucket?region=us-east-1&endpoint=http://127.0.0.1:9": true, "file://" + t.TempDir(): false} {
		b, err := persistence.OpenBlobs(t.Context(), persistence.BlobConfig{Dir: dir, URL: url})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := b.Size(t.Context(), protocol.StorageLocal, path); readable && err != nil || !readable && !errors.Is(err, persistence.ErrNoBlob) {
			t.Errorf("%s: the old file can be read: want %v, but %v", url, readable, err)
		}
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	}
}

// SweepDeleted deletes the bytes and rows of deleted files, also if the bytes are missing. SweepOrphans deletes old bytes
// without a row. Neither deletes anything else.
func TestFileSweep(t *testing.T) {
	onStorages(t, func(t *testing.T, s storage) {
		db := pgtest.New(t)
		ada := addUser(t, db, "ada")
		now := protocol.InstantOf(time.Now())
		store := func(bytes []byte) protocol.File {
			f := protocol.File{ID: protocol.NewRandomID[protocol.FileID](), Filename: "a", MimeType: "video/mp4", FileType: "VIDEO", Size: 10,
				Checksum: "x", UploadedByID: &ada, UploadedAt: now, ResourceType: protocol.FileAttachment, StorageType: s.NewFileStorageType()}
			path := persistence.NewBlobPath()
			if bytes != nil {
				write(t, s, path, bytes)
			}
			if err := db.StoreFile(t.Context(), f, path); err != nil {
				t.Fatal(err)
			}
			return f
		}
		kept, deleted, withoutBytes := store([]byte("kept")), store([]byte("deleted")), store(nil)
		write(t, s, persistence.ThumbnailPath(deleted.ID), []byte("thumbnail"))
		if err := db.SetThumbnail(t.Context(), deleted.ID, persistence.ThumbnailPath(deleted.ID)); err != nil {
			t.Fatal(err)
		}
		orphan := persistence.NewBlobPath()
		write(t, s, orphan, []byte("orphan"))
		write(t, s, "foreign/notes.txt", []byte("a file of the operator"))
		for _, f := range []protocol.File{deleted, withoutBytes} {
			if _, err := db.DeleteFile(t.Context(), f.ID, ada, now); err != nil {
				t.Fatal(err)
			}
		}
		var used int64
		if err := db.Pool().QueryRow(t.Context(), `SELECT storage_used_bytes FROM app_user`).Scan(&used); err != nil || used != 10 {
			t.Errorf("%d bytes used, %v, want only the 10 bytes of the kept file", used, err)
		}
		sweeper := &persistence.FileSweeper{DB: db, Blobs: s.Blobs}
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
			if err != nil && !errors.Is(err, persistence.ErrNoBlob) {
				t.Fatal(err)
			}
			return err == nil
		}
		runAll(sweeper.SweepDeleted, now)
		var rows int
		if err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM file`).Scan(&rows); err != nil || rows != 1 || exists(persistence.ThumbnailPath(deleted.ID)) {
			t.Errorf("%d rows of files, want 1; thumbnail exists: %v; %v", rows, exists(persistence.ThumbnailPath(deleted.ID)), err)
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
	dir := t.TempDir()
	run(t, db, `INSERT INTO file (id, filename, mime_type, file_type, size, checksum, resource_type, storage_type, storage_path, deleted_at)
		SELECT lpad(n::text, 32, '0')::uuid, 'f', 'f/f', 'OTHER', 1, '', 'MESSAGE_ATTACHMENT', CASE n WHEN 1 THEN 'S3' ELSE 'LOCAL' END, 'p' || n, now()
		FROM generate_series(1, 450) AS n`)
	sweeper := &persistence.FileSweeper{DB: db, Blobs: openStorage(t, persistence.BlobConfig{Dir: dir}, dir).Blobs}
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
