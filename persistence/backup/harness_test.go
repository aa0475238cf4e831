package backup_test

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/backup"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// instance is a database and the storage of its files.
type instance struct {
	t     testing.TB
	db    *persistence.DB
	blobs *blob.Store
	dir   string // of the files
}

func newInstance(t testing.TB, db *persistence.DB) *instance {
	t.Helper()
	return withBlobs(t, db, blob.Config{Dir: t.TempDir()})
}

func withBlobs(t testing.TB, db *persistence.DB, cfg blob.Config) *instance {
	t.Helper()
	blobs, err := blob.Open(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = blobs.Close() })
	return &instance{t, db, blobs, cfg.Dir}
}

func (i *instance) exec(sql string, args ...any) {
	i.t.Helper()
	if _, err := i.db.Pool().Exec(i.t.Context(), sql, args...); err != nil {
		i.t.Fatalf("%s: %v", sql, err)
	}
}

// texts returns the rows of a query with one column.
func (i *instance) texts(sql string) []string {
	i.t.Helper()
	rows, _ := i.db.Pool().Query(i.t.Context(), sql)
	list, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		i.t.Fatalf("%s: %v", sql, err)
	}
	return list
}

// ada uploads all files.
var ada = protocol.NewID[protocol.AnyID]()

// fill writes users, channels, messages and files into a new database. Users and files refer to each other.
func (i *instance) fill(messages int) {
	i.t.Helper()
	i.exec(`INSERT INTO app_user (id, username, password_hash, display_name, bio) VALUES ($1, 'ada', 'x', E'tab\t, line\n, \\N and Łódź 👋', ''),
		(gen_random_uuid(), 'bob', 'x', NULL, NULL)`, ada)
	i.exec(`INSERT INTO community (id, name) VALUES (gen_random_uuid(), 'Rooks')`)
	i.exec(`INSERT INTO channel (id, name, community_id) SELECT gen_random_uuid(), 'general', id FROM community`)
	i.exec(`INSERT INTO message (id, channel_id, seq, author_id, search_text)
		SELECT gen_random_uuid(), c.id, n, $1, 'message ' || n || repeat(md5(n::text), 10) FROM channel c, generate_series(1, $2) AS n`, ada, messages)
	i.exec(`UPDATE message SET parent_message_id = (SELECT id FROM message WHERE seq = 1) WHERE seq = 2`)
	i.exec(`INSERT INTO notification_event (users) VALUES (1), (2)`)
	i.exec(`INSERT INTO instance_secret (name, value) VALUES ('shared/jwt', 'secret')`)
	i.exec(`INSERT INTO actor_lease (kind, id, epoch, node) VALUES ('user', $1, 7, 'n')`, ada.String())
	i.exec(`INSERT INTO voice_room (id, node) SELECT id, 'n' FROM channel`)
	avatar := i.upload(bytes.Repeat([]byte("avatar"), 20_000))
	i.exec(`UPDATE app_user SET avatar_file_id = $1 WHERE username = 'ada'`, avatar)
	i.upload([]byte("small"))
	i.upload(nil)
}

// upload stores a file and its row.
func (i *instance) upload(content []byte) protocol.FileID {
	i.t.Helper()
	id, path := protocol.NewID[protocol.FileID](), blob.NewPath()
	i.write(path, content)
	i.exec(`INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, resource_type, storage_type, storage_path)
		VALUES ($1, 'a', 'text/plain', 'OTHER', $2, '', $3, 'CUSTOM_EMOJI', $4, $5)`, id, len(content), ada, i.blobs.NewFileStorageType(), path)
	return id
}

func (i *instance) write(path string, content []byte) {
	i.t.Helper()
	w, err := i.blobs.Create(i.t.Context(), i.blobs.NewFileStorageType(), path)
	if err != nil {
		i.t.Fatal(err)
	}
	if _, err := w.Write(content); err != nil {
		i.t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		i.t.Fatal(err)
	}
}

// backUp writes an archive and returns its path.
func (i *instance) backUp(progress backup.Progress) (name string, s *backup.Summary) {
	i.t.Helper()
	name = filepath.Join(i.t.TempDir(), "archive.tar.zst")
	f, err := os.Create(name)
	if err != nil {
		i.t.Fatal(err)
	}
	defer f.Close()
	s, err = backup.Create(i.t.Context(), backup.Source{DB: i.db, Blobs: i.blobs, Progress: progress}, f)
	if err != nil {
		i.t.Fatal(err)
	}
	return name, s
}

// restore fills the instance from an archive.
func (i *instance) restore(ctx context.Context, name string, progress backup.Progress) error {
	i.t.Helper()
	archive, err := backup.Open(name, progress)
	if err != nil {
		return err
	}
	defer archive.Close()
	return archive.Restore(ctx, i.db, i.blobs)
}

func (i *instance) mustRestore(name string) {
	i.t.Helper()
	if err := i.restore(i.t.Context(), name, nil); err != nil {
		i.t.Fatal(err)
	}
}

// content returns everything that archives contain: the rows of all tables as texts, and the files. It leaves out the epochs
// of leases, the storage types of files and the record of a restore, because Restore changes them. It also leaves out the
// signing key, which some backups lack.
func (i *instance) content() []string {
	i.t.Helper()
	var list []string
	for _, table := range i.texts(`SELECT relname::text FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'
		AND relname NOT IN ('schema_migration', 'storage_claim', 'voice_room', 'backup_run', 'backup_series') ORDER BY relname`) {
		list = append(list, i.texts(`SELECT '`+table+` ' || (to_jsonb(t) - '{epoch,storage_type}'::text[])::text FROM `+table+` t
			WHERE NOT to_jsonb(t) @> '{"name":"restoration"}' AND NOT to_jsonb(t) @> '{"name":"clock"}'
				AND NOT to_jsonb(t) @> '{"name":"shared/jwt"}' ORDER BY 1`)...)
	}
	for _, path := range i.texts(`SELECT storage_path FROM file WHERE deleted_at IS NULL ORDER BY 1`) {
		size, err := i.blobs.Size(i.t.Context(), i.blobs.NewFileStorageType(), path)
		if err != nil {
			i.t.Fatalf("file %s: %v", path, err)
		}
		r, err := i.blobs.Open(i.t.Context(), i.blobs.NewFileStorageType(), path, 0, size)
		if err != nil {
			i.t.Fatal(err)
		}
		text, err := io.ReadAll(r)
		r.Close()
		if err != nil {
			i.t.Fatal(err)
		}
		list = append(list, path+" "+string(text))
	}
	return list
}

// schema returns all constraints, indexes and triggers.
func (i *instance) schema() []string {
	i.t.Helper()
	return i.texts(`
		SELECT conrelid::regclass || ' ' || conname || ' ' || pg_get_constraintdef(oid) || ' ' || convalidated FROM pg_constraint WHERE connamespace = 'public'::regnamespace
		UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
		UNION ALL SELECT tgrelid::regclass || ' ' || tgname || ' ' || tgenabled::text FROM pg_trigger WHERE NOT tgisinternal
		ORDER BY 1`)
}

// expectSame compares two lists.
func expectSame(t testing.TB, what string, got, want []string) {
	t.Helper()
	if len(got) != len(want) {
		t.Errorf("%s: %d entries, want %d", what, len(got), len(want))
		return
	}
	for n := range got {
		if got[n] != want[n] {
			t.Errorf("%s: got %.300q, want %.300q", what, got[n], want[n])
			return
		}
	}
}

// expectEmpty fails the test if a restore has changed a new database or its directory of files.
func (i *instance) expectEmpty() {
	i.t.Helper()
	if tables := i.texts(`SELECT relname::text FROM pg_class WHERE relnamespace = 'public'::regnamespace`); len(tables) > 0 {
		i.t.Errorf("the database has %v", tables)
	}
	if files, err := os.ReadDir(i.dir); err != nil || len(files) > 0 {
		i.t.Errorf("there are files %v, %v", files, err)
	}
}

// empty returns an instance without a schema.
func empty(t testing.TB) *instance {
	t.Helper()
	return newInstance(t, pgtest.Empty(t))
}

// migrated returns an unused instance with the newest schema, which spares a restore all migrations.
func migrated(t testing.TB) *instance {
	t.Helper()
	return newInstance(t, pgtest.New(t))
}
