package backup_test

import (
	"archive/tar"
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// releasedArchive was written by the program of release 1fa4d355, with schema 70. Never replace it.
const releasedArchive = "testdata/1fa4d355.tar.zst"

// TestReleasedArchive restores the archive into a database with the newest schema, as a newer package leaves it, and
// migrates it. Every row and file must be there, and the schema must equal that of a new server. If a migration creates
// something that dropNewerSchema does not drop, this test fails.
func TestReleasedArchive(t *testing.T) {
	t.Parallel()
	to := newInstance(t, pgtest.New(t))
	newestSchema := to.schema()
	to.mustRestore(releasedArchive)
	if err := to.db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	expectSame(t, "schema", to.schema(), newestSchema)

	archive, err := backup.Open(releasedArchive, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	if archive.Release != "1fa4d355" || archive.Users() != 51 || archive.Rows("message") != 77 {
		t.Fatalf("this is not the released archive: %+v", archive.Manifest)
	}
	for _, table := range archive.Tables {
		rows, _ := strconv.ParseInt(to.texts(`SELECT count(*)::text FROM ` + table.Name)[0], 10, 64)
		if rows < table.Rows { // migrations may add rows
			t.Errorf("table %s has %d rows, want %d", table.Name, rows, table.Rows)
		}
	}
	if kinds := to.texts(`SELECT DISTINCT coalesce(kind, '') FROM role WHERE is_default`); len(kinds) != 7 || slices.Contains(kinds, "") {
		t.Errorf("the default roles have the kinds %q, want all seven", kinds)
	}
	const text = "tab\t, line\n, \\N and Łódź 👋"
	if !slices.Contains(to.texts(`SELECT coalesce(spans->0->>'text', '') FROM message`), text) {
		t.Errorf("there is no message %q", text)
	}
	files := archivedFiles(t, releasedArchive)
	if len(files) != 15 {
		t.Errorf("the archive has %d files", len(files))
	}
	for path, want := range files {
		if got, err := os.ReadFile(filepath.Join(to.dir, path)); err != nil || !bytes.Equal(got, want) {
			t.Errorf("file %s has %d bytes, want %d: %v", path, len(got), len(want), err)
		}
	}
}

// archivedFiles reads the files of an archive without package backup.
func archivedFiles(t *testing.T, name string) map[string][]byte {
	t.Helper()
	compressed, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	plain, err := unpack(compressed)
	if err != nil {
		t.Fatal(err)
	}
	files, entries := map[string][]byte{}, tar.NewReader(bytes.NewReader(plain))
	for {
		header, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		if err != nil {
			t.Fatal(err)
		}
		if path, ok := strings.CutPrefix(header.Name, "files/"); ok {
			if files[path], err = io.ReadAll(entries); err != nil {
				t.Fatal(err)
			}
		}
	}
}
