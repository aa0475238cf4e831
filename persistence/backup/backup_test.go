package backup_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/persistence/s3test"
	"github.com/rookery-chat/rookery/protocol"
)

// TestRestore: a restored instance has the same rows, files and schema, and can go on. The messages need several parts.
func TestRestore(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, to := newInstance(t, pgtest.New(t)), empty(t)
	from.fill(25_000)
	name, summary := from.backUp(nil)
	if summary.Rows("message") != 25_000 || summary.Files != 3 || summary.Missing != 0 {
		t.Errorf("the summary has %d messages, %d files, %d missing", summary.Rows("message"), summary.Files, summary.Missing)
	}
	to.mustRestore(name)
	expectSame(t, "content", to.content(), from.content())
	expectSame(t, "schema", to.schema(), from.schema())
	expectSame(t, "epochs", to.texts(`SELECT epoch::text FROM actor_lease`), []string{"1000007"})
	expectSame(t, "calls", to.texts(`SELECT id::text FROM voice_room`), nil)
	expectSame(t, "next number", to.texts(`INSERT INTO notification_event (users) VALUES (3) RETURNING id::text`), []string{"3"})
	if err := to.db.Migrate(t.Context()); err != nil {
		t.Error(err)
	}
}

// TestOtherStorage: the files of a directory can be restored into a bucket.
func TestOtherStorage(t *testing.T) {
	testenv.Part(t, "packages")
	url, _ := s3test.Start(t)
	from, to := newInstance(t, pgtest.New(t)), withBlobs(t, pgtest.Empty(t), blob.Config{Dir: t.TempDir(), URL: url})
	from.fill(10)
	name, _ := from.backUp(nil)
	to.mustRestore(name)
	expectSame(t, "content", to.content(), from.content())
	again, summary := to.backUp(nil)
	if summary.Files != 3 || summary.Missing != 0 {
		t.Errorf("the bucket has %d files, %d are missing", summary.Files, summary.Missing)
	}
	third := migrated(t)
	third.mustRestore(again)
	expectSame(t, "content after the way back", third.content(), from.content())
}

// TestBrokenBucketConnection: when the connection to a bucket breaks in the middle of a file, the backup continues there.
func TestBrokenBucketConnection(t *testing.T) {
	testenv.Part(t, "packages")
	bucket, _ := s3test.Start(t)
	options, endpoint, _ := strings.Cut(bucket, "endpoint=")
	proxy := pgtest.NewProxy(t, endpoint)
	from := withBlobs(t, pgtest.New(t), blob.Config{Dir: t.TempDir(), URL: options + "endpoint=" + proxy.URL()})
	from.fill(1)
	content := make([]byte, 40<<20) // more than the buffers between the server and the backup can have
	_, _ = rand.NewChaCha8([32]byte{}).Read(content)
	from.upload(content)
	broken := 0
	name, summary := from.backUp(func(step string, done, _ int64) {
		if step == "files" && broken < 2 && done > int64(broken+1)<<20 {
			broken++
			proxy.CloseConnections()
		}
	})
	if broken != 2 || summary.Missing != 0 {
		t.Errorf("%d connections were broken, %d files are missing", broken, summary.Missing)
	}
	to := migrated(t)
	to.mustRestore(name)
	expectSame(t, "content", to.content(), from.content())
}

// TestDamagedArchive: an archive with a wrong bit or without its end is refused, and nothing has changed.
func TestDamagedArchive(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, to := newInstance(t, pgtest.New(t)), empty(t)
	from.fill(200)
	name, _ := from.backUp(nil)
	whole, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	random := rand.New(rand.NewPCG(1, 2))
	expectRefusal := func(what string, at int, content []byte) {
		t.Helper()
		if err := os.WriteFile(name, content, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := to.restore(t.Context(), name, nil); err == nil || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s at %d of %d: %v, want an error of one line", what, at, len(whole), err)
		}
	}
	plain, err := unpack(whole)
	if err != nil {
		t.Fatal(err)
	}
	unused := 0
	for range 50 {
		at := random.IntN(len(whole))
		damaged := append([]byte(nil), whole...)
		damaged[at] ^= 1 << random.IntN(8)
		if content, err := unpack(damaged); err == nil && bytes.Equal(content, plain) {
			unused++ // the padding of zstd: nothing is damaged
		} else {
			expectRefusal("wrong bit", at, damaged)
		}
		at = random.IntN(len(whole))
		expectRefusal("end", at, whole[:at])
	}
	if unused > 5 {
		t.Errorf("%d of 50 wrong bits change nothing", unused)
	}
	to.expectEmpty()
	if err := os.WriteFile(name, whole, 0o600); err != nil {
		t.Fatal(err)
	}
	to.mustRestore(name)
}

func unpack(archive []byte) ([]byte, error) {
	plain, err := zstd.NewReader(bytes.NewReader(archive))
	if err != nil {
		return nil, err
	}
	defer plain.Close()
	return io.ReadAll(plain)
}

// TestInterruptedRestore: after an interruption at any time the database is empty, and restore can begin again.
func TestInterruptedRestore(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, to := newInstance(t, pgtest.New(t)), migrated(t)
	from.fill(2000)
	name, _ := from.backUp(nil)
	for _, step := range []string{"checking the archive", "restoring rows", "building indexes"} {
		ctx, cancel := context.WithCancel(t.Context())
		err := to.restore(ctx, name, func(now string, done, total int64) {
			if now == step && done == total {
				cancel()
			}
		})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("interrupted while %s: %v", step, err)
		}
		if err := backup.RequireUnused(t.Context(), to.db); err != nil {
			t.Errorf("interrupted while %s: %v", step, err)
		}
	}
	to.mustRestore(name)
	expectSame(t, "content", to.content(), from.content())
}

// TestNothingIsOverwritten: restore refuses a database with data, and a storage with another file of the same name.
func TestNothingIsOverwritten(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, used := newInstance(t, pgtest.New(t)), newInstance(t, pgtest.New(t))
	from.fill(10)
	name, _ := from.backUp(nil)
	used.exec(`INSERT INTO instance_secret (name, value) VALUES ('a', 'b')`)
	used.exec(`INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'imported before the setup')`)
	if err := used.restore(t.Context(), name, nil); err == nil || !strings.Contains(err.Error(), "does not overwrite") {
		t.Errorf("a database with data: %v", err)
	}
	expectSame(t, "secrets", used.texts(`SELECT value FROM instance_secret`), []string{"b"})
	old := empty(t)
	if err := old.db.MigrateTo(t.Context(), 1); err != nil {
		t.Fatal(err)
	}
	old.exec(`INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'ada', 'x')`, ada)
	if err := old.restore(t.Context(), name, nil); err == nil || !strings.Contains(err.Error(), "does not overwrite") {
		t.Errorf("a database of an earlier release with data: %v", err)
	}
	expectSame(t, "schema", old.texts(`SELECT max(version_id)::text FROM schema_migration`), []string{"1"})
	for _, other := range []string{"other", "SMALL"} {
		to := migrated(t)
		path := from.texts(`SELECT storage_path FROM file WHERE size = 5`)[0]
		to.write(path, []byte(other))
		if err := to.restore(t.Context(), name, nil); err == nil || !strings.Contains(err.Error(), "another file") {
			t.Errorf("a file of the same name: %v", err)
		}
		if text, err := os.ReadFile(filepath.Join(to.dir, path)); err != nil || string(text) != other {
			t.Errorf("the file is %q, %v", text, err)
		}
	}
}

// TestFilesDuringBackup: files that are uploaded or deleted during a backup do not disturb it. A deleted one is in the
// archive, and its bytes are deleted after the backup. A file that the storage has lost is listed.
func TestFilesDuringBackup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	from, to := newInstance(t, pgtest.New(t)), migrated(t)
	from.fill(10)
	before := from.texts(`SELECT storage_path FROM file ORDER BY 1`)
	lost := from.texts(`SELECT storage_path FROM file WHERE size = 0`)[0]
	if err := from.blobs.Delete(t.Context(), protocol.StorageLocal, lost); err != nil {
		t.Fatal(err)
	}
	sweeper := &blob.Sweeper{DB: from.db, Blobs: from.blobs}
	sweep := func() {
		t.Helper()
		if more, err := sweeper.SweepDeleted(t.Context(), protocol.InstantOf(time.Now())); more || err != nil {
			t.Errorf("sweep: more %v, %v", more, err)
		}
	}
	changed := false
	name, summary := from.backUp(func(string, int64, int64) {
		if changed {
			return
		}
		changed = true
		from.upload([]byte("new"))
		from.exec(`UPDATE file SET deleted_at = now() WHERE size = 5`)
		sweep()
	})
	if summary.Files != 3 || summary.Missing != 1 {
		t.Errorf("%d files, %d missing", summary.Files, summary.Missing)
	}
	pgtest.Eventually(t, "the sweep deletes the file", func() bool { // Postgres may release the lock of the backup a little later
		sweep()
		return len(from.texts(`SELECT id::text FROM file WHERE deleted_at IS NOT NULL`)) == 0
	})
	expectSame(t, "files after the sweep", from.texts(`SELECT size::text FROM file ORDER BY file.size`), []string{"0", "3", "120000"})
	to.mustRestore(name)
	expectSame(t, "files in the archive", to.texts(`SELECT storage_path FROM file WHERE deleted_at IS NULL ORDER BY 1`), before)
	for _, path := range before {
		if _, err := os.Stat(filepath.Join(to.dir, path)); (err == nil) == (path == lost) {
			t.Errorf("file %s: %v", path, err)
		}
	}
}

// TestVerify: an archive is restored into a temporary database, which Verify deletes at the end, also through PgBouncer.
func TestVerify(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	server := pgtest.NewServer(t) // because the temporary database has a fixed name
	db, err := persistence.Open(t.Context(), persistence.Config{URL: server.URL()})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	from := newInstance(t, db)
	from.fill(5000)
	from.exec(`CREATE TABLE of_the_operator AS SELECT 1 AS n`)
	pooler := bouncertest.New(t, server.URL(), "session") // keeps its connections to the temporary database open
	for name, url := range map[string]string{releasedArchives[0].path(): server.URL(), first(from.backUp(nil)): pooler.URL()} {
		archive, err := backup.Open(name, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer archive.Close()
		if err := archive.Verify(t.Context(), url); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if name == releasedArchives[0].path() {
			continue
		}
		expectSame(t, "unknown tables", archive.UnknownTables, []string{"of_the_operator"})
		for _, url := range []string{bouncertest.NewForDatabase(t, server.URL(), "rookery").URL(), server.URL() + "&dbname=rookery"} {
			if err := archive.Verify(t.Context(), url); !errors.Is(err, backup.ErrNoTemporaryDatabase) {
				t.Errorf("an address that leads only to the server's database: %v", err)
			}
		}
	}
	expectSame(t, "databases", from.texts(`SELECT datname::text FROM pg_database WHERE datname LIKE 'rookery%'`), []string{"rookery"})
}

func first(name string, _ *backup.Summary) string { return name }

// firstArchive is an archive of format 1 with schema 58. It lacks 44 of its 45 files. Never replace it.
const firstArchive = "testdata/format1.tar.zst"

// TestFirstArchive restores the oldest archive and migrates it.
func TestFirstArchive(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to := newInstance(t, pgtest.New(t)) // with a newer schema than the archive's
	to.mustRestore(firstArchive)
	if err := to.db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	counts := to.texts(`SELECT count(*)::text FROM app_user UNION ALL SELECT count(*)::text FROM message UNION ALL SELECT count(*)::text FROM file`)
	expectSame(t, "numbers of users, messages and files", counts, []string{"49", "71", "45"})
	expectSame(t, "users", to.texts(`SELECT count(*)::text FROM app_user WHERE username IS NOT NULL AND password_hash LIKE '$%'`), []string{"49"})
	if size, err := to.blobs.Size(t.Context(), protocol.StorageLocal, "dd/66165b1953d38caae50c6b4ddf5266"); size != 70 || err != nil {
		t.Errorf("the file has %d bytes, %v", size, err)
	}
}
