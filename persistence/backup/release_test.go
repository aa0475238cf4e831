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

	"filippo.io/age"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// releasedArchive describes an archive in testdata, which the program of a release has written. Never replace one.
type releasedArchive struct {
	release         string
	users, messages int64
	files           int
	text            string // of one message
}

func (r releasedArchive) path() string { return filepath.Join("testdata", r.release+".tar.zst") }

var releasedArchives = []releasedArchive{
	{"1fa4d355", 51, 77, 15, "tab\t, line\n, \\N and Łódź 👋"},
	{"1ae122e4", 87, 108, 10, "Grüße aus Łódź 👋 v1.2.3"},
	{"d4d70ccd", 87, 124, 11, "Grüße aus Łódź 👋 v1.2.3"},
	{"7659a20f", 87, 133, 12, "Grüße aus Łódź 👋 v1.2.3"},
	{"bb377a4b", 90, 143, 17, "Grüße aus Łódź 👋 v1.2.3"},
	{"574b68456", 92, 143, 17, "Grüße aus Łódź 👋 v1.2.3"},
}

// TestReleasedArchive restores each archive into a database with the newest schema, as a newer package leaves it, and
// migrates it. Every row and file must be there, and the schema must equal that of a new server. If a migration creates
// something that dropNewerSchema does not drop, this test fails.
func TestReleasedArchive(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, r := range releasedArchives {
		t.Run(r.release, func(t *testing.T) { r.check(t, r.path()) })
	}
}

// TestReleasedScheduledBackup does the same with the destination of scheduled backups, which has the same data as the archive.
func TestReleasedScheduledBackup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, r := range releasedArchives[3:] { // 1.0.0 introduced them
		t.Run(r.release, func(t *testing.T) { r.check(t, filepath.Join("testdata", r.release+"-scheduled")) })
	}
}

// TestReleasedEncryptedBackup does the same with an encrypted archive and an encrypted destination.
func TestReleasedEncryptedBackup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for _, r := range releasedArchives[4:] { // 1.1.0 introduced them
		keys, err := backup.ReadIdentities(filepath.Join("testdata", r.release+"-key.txt"))
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{r.release + ".tar.zst.age", r.release + "-encrypted"} {
			t.Run(name, func(t *testing.T) { r.check(t, filepath.Join("testdata", name), keys...) })
		}
	}
}

func (r releasedArchive) check(t *testing.T, source string, keys ...age.Identity) {
	t.Parallel()
	archive, err := backup.Find(t.Context(), blob.Address(source), "", nil, keys...)
	if err != nil {
		t.Fatal(err)
	}
	defer archive.Close()
	to := newInstance(t, pgtest.New(t))
	newestSchema := to.schema()
	if err := archive.Restore(t.Context(), to.db, to.blobs); err != nil {
		t.Fatal(err)
	}
	if err := to.db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	expectSame(t, "schema", to.schema(), newestSchema)

	if archive.Users() != r.users || archive.Rows("message") != r.messages {
		t.Fatalf("this is not the released archive: %+v", archive.Manifest)
	}
	for _, table := range archive.Tables {
		if table.Rows == 0 { // a migration may have dropped it
			continue
		}
		rows, _ := strconv.ParseInt(to.texts(`SELECT count(*)::text FROM ` + table.Name)[0], 10, 64)
		if rows < table.Rows { // migrations may add rows
			t.Errorf("table %s has %d rows, want %d", table.Name, rows, table.Rows)
		}
	}
	if kinds := to.texts(`SELECT DISTINCT coalesce(kind, '') FROM role WHERE is_default`); len(kinds) != 7 || slices.Contains(kinds, "") {
		t.Errorf("the default roles have the kinds %q, want all seven", kinds)
	}
	if !slices.Contains(to.texts(`SELECT coalesce(spans->0->>'text', '') FROM message`), r.text) {
		t.Errorf("there is no message %q", r.text)
	}
	files := archivedFiles(t, r.path())
	if len(files) != r.files {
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
