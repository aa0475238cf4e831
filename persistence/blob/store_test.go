package blob_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/blob/blobtest"
	_ "github.com/rookery-chat/rookery/persistence/blob/buckets"
	"github.com/rookery-chat/rookery/persistence/cloudtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// onStorages runs a test with a directory and with an S3 server, and in make soak with the emulators of other clouds.
func onStorages(t *testing.T, f func(t *testing.T, s blobtest.Store)) {
	t.Helper()
	t.Run("disk", func(t *testing.T) {
		f(t, blobtest.New(t))
	})
	t.Run("s3", func(t *testing.T) {
		url, dir := s3test.Start(t)
		f(t, blobtest.Open(t, blob.Config{Dir: t.TempDir(), URL: url}, dir))
	})
	if testenv.IsSoak() {
		cloudtest.Run(t, func(t *testing.T, url string) {
			dir := t.TempDir()
			f(t, blobtest.Open(t, blob.Config{Dir: dir, URL: url}, dir))
		})
	}
}

// Bytes can be written, read from any offset, and deleted.
func TestBlobs(t *testing.T) {
	testenv.Part(t, "packages")
	onStorages(t, func(t *testing.T, s blobtest.Store) {
		content := make([]byte, 12<<20) // several parts
		_, _ = rand.Read(content)
		path := blob.NewPath()
		if _, err := s.Size(t.Context(), s.NewFileStorageType(), path); !errors.Is(err, blob.ErrNotFound) {
			t.Fatalf("size of a blob before it was written: %v, want ErrNotFound", err)
		}
		if _, err := s.Open(t.Context(), s.NewFileStorageType(), path, 0, 1); !errors.Is(err, blob.ErrNotFound) {
			t.Errorf("open a blob that does not exist: %v", err)
		}
		if _, err := s.Open(t.Context(), "ELSEWHERE", path, 0, 1); !errors.Is(err, protocol.ErrFileUnsupported) {
			t.Errorf("open a blob of an unknown storage: %v", err)
		}
		s.Write(t, path, content)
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
		if _, err := s.Size(t.Context(), s.NewFileStorageType(), path); !errors.Is(err, blob.ErrNotFound) {
			t.Errorf("size after the deletion: %v, want ErrNotFound", err)
		}
		if files := s.Files(); len(files) != 0 {
			t.Errorf("files after the deletion: %q", files)
		}
	})
}

// When the context ends before Close, a directory keeps nothing of the upload.
func TestAbortedUpload(t *testing.T) {
	t.Parallel()
	s := blobtest.New(t)
	ctx, cancel := context.WithCancel(t.Context())
	w, err := s.Create(ctx, s.NewFileStorageType(), blob.NewPath())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(make([]byte, 1<<20)); err != nil || len(s.Files()) != 1 {
		t.Fatal(err, s.Files())
	}
	cancel()
	if err := w.Close(); err == nil || len(s.Files()) != 0 {
		t.Errorf("%v, files: %q", err, s.Files())
	}
}

// Invalid addresses of buckets are refused.
func TestInvalidBucketURLs(t *testing.T) {
	t.Parallel()
	for url, want := range map[string]string{"ftp://x": "a bucket is", "\x00": "is not a URL", "s3": "a bucket is"} {
		if _, err := blob.Open(t.Context(), blob.Config{Dir: t.TempDir(), URL: url}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v", url, err)
		}
	}
}

// With a bucket, files that are in the directory from before can still be read. With a file:// URL, only that directory is
// used.
func TestFilesFromBeforeTheBucket(t *testing.T) {
	t.Setenv("AWS_EC2_METADATA_DISABLED", "true")
	dir, path := t.TempDir(), blob.NewPath()
	blobtest.Open(t, blob.Config{Dir: dir}, dir).Write(t, path, []byte("old"))
	for url, readable := range map[string]bool{"s3://bucket?region=us-east-1&endpoint=http://127.0.0.1:9": true, "file://" + t.TempDir(): false} {
		b, err := blob.Open(t.Context(), blob.Config{Dir: dir, URL: url})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := b.Size(t.Context(), protocol.StorageLocal, path); readable && err != nil || !readable && !errors.Is(err, blob.ErrNotFound) {
			t.Errorf("%s: the old file can be read: want %v, but %v", url, readable, err)
		}
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	}
}
