package backup_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestCheckMissing(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		files, missing, allowed int64
		fails                   bool
	}{
		{files: 0},
		{files: 1},
		{files: 1, missing: 1, fails: true},
		{files: 2, missing: 1},
		{files: 19, missing: 2, fails: true},
		{files: 50, missing: 5},
		{files: 50, missing: 6, fails: true},
		{files: 1e6, missing: 10},
		{files: 1e6, missing: 11, fails: true},
		{files: 40, missing: 40, allowed: 40},
		{files: 1e6, missing: 41, allowed: 40, fails: true},
		{files: 1e6, missing: 10, allowed: 1},
	} {
		s := backup.Summary{Files: row.files, Missing: row.missing}
		if err := s.CheckMissing(row.allowed); (err != nil) != row.fails {
			t.Errorf("%+v: %v", row, err)
		}
	}
}

// TestLostFiles: Create counts all missing files, and what it has written by then does not pass for an archive.
func TestLostFiles(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from := newInstance(t, pgtest.New(t))
	from.fill(10)
	wrong := newInstance(t, from.db) // the same database with another directory
	wrong.upload([]byte("the only file here"))
	for allowed, wantsError := range map[int64]bool{0: true, 2: true, 3: false} {
		var output bytes.Buffer
		_, err := backup.Create(t.Context(), backup.Source{DB: wrong.db, Blobs: wrong.blobs, AllowedMissing: allowed}, &output)
		lost, _ := errors.AsType[*backup.MissingFilesError](err)
		if (err != nil) != wantsError || wantsError && (lost == nil || *lost != backup.MissingFilesError{Missing: 3, Files: 4}) {
			t.Errorf("%d allowed: %v", allowed, err)
		}
		name := filepath.Join(t.TempDir(), "archive")
		if err := os.WriteFile(name, output.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
		archive, err := backup.Open(name, nil)
		if err == nil {
			err = archive.Check(t.Context())
			archive.Close()
		}
		if (err != nil) != wantsError {
			t.Errorf("%d allowed: check the output: %v", allowed, err)
		}
	}
}
