package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/persistence/backup"
)

// TestWrongBackupTarget: a target that cannot become an archive is refused before the work begins.
func TestWrongBackupTarget(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	pipe, link := filepath.Join(dir, "pipe"), filepath.Join(dir, "link")
	if err := errors.Join(syscall.Mkfifo(pipe, 0o600), os.Symlink(dir, link)); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		dir: "is a directory", link: "is a directory", dir + "/new/": "is a directory",
		pipe: "is not a regular file", dir + "/new/archive": "no such file or directory",
	} {
		_, err := createFile(name, func(io.Writer) (*backup.Summary, error) { return nil, errors.New("the work has begun") })
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", name, err, want)
		}
	}
}

func TestBackupThroughLink(t *testing.T) {
	t.Parallel()
	target, link := filepath.Join(t.TempDir(), "archive"), filepath.Join(t.TempDir(), "link")
	if err := errors.Join(os.WriteFile(target, []byte("old"), 0o600), os.Symlink(target, link)); err != nil {
		t.Fatal(err)
	}
	_, err := createFile(link, func(w io.Writer) (*backup.Summary, error) {
		_, err := io.WriteString(w, "new")
		return &backup.Summary{}, err
	})
	if got, _ := os.ReadFile(target); err != nil || string(got) != "new" {
		t.Errorf("the target of the link has %q, %v", got, err)
	}
}

func TestBackupRemovesAbandonedFile(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		age   time.Duration
		stays bool
	}{".a.1.incomplete": {2 * time.Hour, false}, ".a.2.incomplete": {0, true}, ".b.1.incomplete": {2 * time.Hour, true}} {
		dir := t.TempDir()
		path := filepath.Join(dir, name)
		if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Chtimes(path, time.Time{}, time.Now().Add(-c.age))); err != nil {
			t.Fatal(err)
		}
		_, _ = createFile(filepath.Join(dir, "a"), func(io.Writer) (*backup.Summary, error) { return &backup.Summary{}, nil })
		if _, err := os.Stat(path); (err == nil) != c.stays {
			t.Errorf("%s: %v", name, err)
		}
	}
}
