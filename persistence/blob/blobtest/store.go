package blobtest

import (
	"io/fs"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence/blob"
)

// Store is a blob.Store that is closed when its test ends.
type Store struct {
	*blob.Store
	Dir string // where the bytes of new files end up
}

// New opens a store in an empty directory.
func New(t *testing.T) Store {
	t.Helper()
	dir := t.TempDir()
	return Open(t, blob.Config{Dir: dir}, dir)
}

// Open opens a store whose new files end up in dir, such as the directory of an S3 server.
func Open(t *testing.T, cfg blob.Config, dir string) Store {
	t.Helper()
	b, err := blob.Open(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = b.Close() })
	if err := b.CheckAccess(t.Context()); err != nil {
		t.Fatal(err)
	}
	return Store{b, dir}
}

// Write stores bytes at a path.
func (s Store) Write(t *testing.T, path string, content []byte) {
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

// Files lists everything in Dir except markers, including incomplete uploads.
func (s Store) Files() []string {
	var paths []string
	_ = filepath.WalkDir(s.Dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !strings.HasPrefix(d.Name(), "storage-") {
			paths = append(paths, path)
		}
		return nil
	})
	return paths
}
