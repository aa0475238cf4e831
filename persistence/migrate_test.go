package persistence_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/pressly/goose/v3"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// Migrate creates all tables, and does nothing when it runs again.
func TestMigrateTwice(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	for range 2 {
		if err := db.Migrate(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	var tables int
	err := db.Pool().QueryRow(t.Context(), `SELECT count(*) FROM pg_tables WHERE schemaname = 'public'`).Scan(&tables)
	if err != nil {
		t.Fatal(err)
	}
	// 85 tables have the data of users, 69 are internal, and one has the versions of the migrations.
	if want := 85 + 69 + 1; tables != want {
		t.Errorf("%d tables, want %d", tables, want)
	}
}

// Nodes may migrate the same database at the same time.
func TestMigrateConcurrently(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	var nodes sync.WaitGroup
	for range 4 {
		nodes.Go(func() {
			if err := db.Migrate(t.Context()); err != nil {
				t.Error(err)
			}
		})
	}
	nodes.Wait()
}

// A migration that waits for a long transaction, such as a backup, does not stop the queries of other nodes.
func TestMigrateDuringBackup(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 60); err != nil {
		t.Fatal(err)
	}
	backup, err := db.Pool().Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := backup.Exec(t.Context(), `SELECT count(*) FROM message`); err != nil {
		t.Fatal(err)
	}
	migrated := make(chan error, 1)
	go func() { migrated <- db.Migrate(t.Context()) }()
	for waits := false; !waits; time.Sleep(10 * time.Millisecond) {
		if err := db.Pool().QueryRow(t.Context(), `SELECT EXISTS (SELECT FROM pg_locks l JOIN pg_database d ON d.oid = l.database
			WHERE d.datname = current_database() AND NOT l.granted)`).Scan(&waits); err != nil {
			t.Fatal(err)
		}
	}
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Second)
	defer cancel()
	if _, err := db.Pool().Exec(ctx, `SELECT count(*) FROM message`); err != nil {
		t.Errorf("a query during the migration: %v", err)
	}
	if err := backup.Rollback(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := <-migrated; err != nil {
		t.Error(err)
	}
}

// No index may use a collation that changes with the operating system, because after such a change it would not find all rows.
// Hash indexes compare bytes, so they are safe.
func TestIndexesSortByCodePoint(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	rows, err := db.Pool().Query(t.Context(), `
		SELECT DISTINCT pg_get_indexdef(x.oid) FROM pg_index i
		JOIN pg_class x ON x.oid = i.indexrelid JOIN pg_am am ON am.oid = x.relam AND am.amname <> 'hash'
		JOIN pg_class r ON r.oid = i.indrelid AND r.relnamespace = 'public'::regnamespace
		CROSS JOIN unnest(i.indcollation) AS used (collation_id) JOIN pg_collation c ON c.oid = used.collation_id
		WHERE c.collname <> 'C'`)
	if err != nil {
		t.Fatal(err)
	}
	list, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	for _, index := range list {
		t.Errorf(`%s: this index needs COLLATE "C"`, index)
	}
}

// Migration 47 changes collations. Nodes of the previous version still run at that time, so their prepared statements must
// keep working. The migration can also be repeated after an interruption.
func TestCollationMigrationKeepsStatements(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	provider := newMigrator(t, db)
	if _, err := provider.UpTo(t.Context(), 46); err != nil {
		t.Fatal(err)
	}
	conn, err := db.Pool().Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Release()
	statements := map[string]string{
		"user":      `SELECT id, username, display_name, email FROM app_user WHERE username = 'ada' ORDER BY username`,
		"community": `SELECT name FROM community ORDER BY name`,
		"channel":   `SELECT name, type FROM channel`,
		"role":      `SELECT name FROM role`,
		"reaction":  `SELECT array_agg(emoji) FROM message_reaction`,
		"file":      `SELECT storage_path FROM file`,
		"invite":    `SELECT code FROM instance_invite`,
		"lease":     `INSERT INTO actor_lease (kind, id, epoch, node) VALUES ('user', 'x', 1, 'n') ON CONFLICT (kind, id) DO UPDATE SET epoch = actor_lease.epoch + 1 RETURNING epoch`,
	}
	execute := func(when string) {
		t.Helper()
		for name := range statements {
			if _, err := conn.Conn().Exec(t.Context(), name); err != nil {
				t.Errorf("%s: %s: %v", when, name, err)
			}
		}
	}
	for name, sql := range statements {
		if _, err := conn.Conn().Prepare(t.Context(), name, sql); err != nil {
			t.Fatal(name, err)
		}
	}
	execute("before")
	for range 2 {
		if _, err := provider.UpTo(t.Context(), 47); err != nil {
			t.Fatal(err)
		}
		execute("after")
		run(t, db, `DELETE FROM schema_migration WHERE version_id = 47`)
	}
	if err := db.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
}

// newMigrator returns a provider that can stop at any version.
func newMigrator(t *testing.T, db *persistence.DB) *goose.Provider {
	t.Helper()
	sqlDB := stdlib.OpenDB(*db.Pool().Config().ConnConfig)
	t.Cleanup(func() { _ = sqlDB.Close() })
	p, err := goose.NewProvider(goose.DialectPostgres, sqlDB, persistence.Migrations(),
		goose.WithTableName("schema_migration"), goose.WithDisableGlobalRegistry(true), goose.WithLogger(goose.NopLogger()))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// Migration 49 normalises names of communities: it removes invisible characters and unnecessary spaces. It keeps a name if the
// normalised one is already in use.
func TestMigrationNormalisesNames(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	provider := newMigrator(t, db)
	if _, err := provider.UpTo(t.Context(), 48); err != nil {
		t.Fatal(err)
	}
	stored := []string{"General ", "General", "Cafe\u0301", " Caf\u00e9", "two\n lines\u200b", "\u200b", "\u0645\u06cc\u200c\u062e"}
	for i, name := range stored {
		run(t, db, `INSERT INTO community (id, name, created_at) VALUES (gen_random_uuid(), $1, '2026-01-01'::timestamptz + make_interval(days => $2))`, name, i)
	}
	if _, err := provider.UpTo(t.Context(), 49); err != nil {
		t.Fatal(err)
	}
	rows, err := db.Pool().Query(t.Context(), `SELECT name FROM community ORDER BY created_at`)
	if err != nil {
		t.Fatal(err)
	}
	list, err := pgx.CollectRows(rows, pgx.RowTo[string])
	want := []string{"General ", "General", "Caf\u00e9", " Caf\u00e9", "two lines", "\u200b", "\u0645\u06cc\u200c\u062e"}
	if err != nil || !slices.Equal(list, want) {
		t.Errorf("%+q, want %+q: %v", list, want, err)
	}
}

// A conversation continues after the highest seq that a user has read, even if that message was deleted without a trace.
func TestMigrationKeepsReadSeqs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 70); err != nil {
		t.Fatal(err)
	}
	user, community := protocol.UserID{1}, protocol.CommunityID{1}
	run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'u', 'x')`, user)
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'c')`, community)
	channels := []struct{ stored, read, want int64 }{{5, 3, 5}, {5, 5, 5}, {5, 7, 7}, {0, 2, 2}}
	for i, c := range channels {
		id := protocol.ChannelID{byte(i + 1)}
		run(t, db, `INSERT INTO channel (id, name, community_id) VALUES ($1, $2, $3)`, id, id.String(), community)
		run(t, db, `INSERT INTO message (id, channel_id, seq) SELECT gen_random_uuid(), $1, generate_series(1, $2::int)`, id, c.stored)
		run(t, db, `INSERT INTO read_receipt (id, user_id, channel_id, last_read_seq, last_read_sent_at)
			VALUES (gen_random_uuid(), $1, $2, $3, now())`, user, id, c.read)
	}
	if _, err := newMigrator(t, db).Up(t.Context()); err != nil {
		t.Fatal(err)
	}
	for i, c := range channels {
		_, log, err := db.ChannelLog(t.Context(), protocol.ChannelID{byte(i + 1)}, persistence.LogScope{MaxMessages: 10, MaxRecentSends: 10, Now: 1})
		if err != nil {
			t.Fatal(err)
		}
		if log.LastSeq != c.want || int64(len(log.Messages)) != c.stored {
			t.Errorf("%+v: last seq %d, %d messages", c, log.LastSeq, len(log.Messages))
		}
	}
}

func TestMigrationKeepsEmailLanguages(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db, user := pgtest.Empty(t), protocol.UserID{1}
	if err := db.MigrateTo(t.Context(), 156); err != nil {
		t.Fatal(err)
	}
	run(t, db, `INSERT INTO app_user (id, username, password_hash) VALUES ($1, 'u', 'x')`, user)
	run(t, db, `INSERT INTO confirmed_email VALUES ($1, 'u@example.test', 'u@example.test', 'de')`, user)
	if _, err := newMigrator(t, db).Up(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got, err := db.Language(t.Context(), user); got != "de" {
		t.Errorf("the account's language is %q: %v", got, err)
	}
}

func TestMigrationDropsSurplusSelectors(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.Empty(t)
	if err := db.MigrateTo(t.Context(), 192); err != nil {
		t.Fatal(err)
	}
	const oversized = `repeat(chr(65039), 9) || 'a' || repeat(chr(65039), 33000) || 'b'`
	run(t, db, `INSERT INTO app_user (id, username, password_hash, bio, status)
		VALUES ($1, 'u', 'x', `+oversized+`, repeat(chr(10084) || chr(65039), 128))`, protocol.UserID{1})
	run(t, db, `INSERT INTO community (id, name) VALUES ($1, 'c')`, protocol.CommunityID{1})
	run(t, db, `INSERT INTO channel (id, name, community_id, forum) VALUES (gen_random_uuid(), 'f', $1,
		jsonb_build_object('tagRequired', true, 'guidelines', `+oversized+`))`, protocol.CommunityID{1})
	if _, err := newMigrator(t, db).Up(t.Context()); err != nil {
		t.Fatal(err)
	}
	var bio, status string
	if err := db.Pool().QueryRow(t.Context(), `SELECT bio, status FROM app_user`).Scan(&bio, &status); err != nil {
		t.Fatal(err)
	}
	if bio != "a\uFE0Fb" || protocol.CountCharacters(status) != 128 || len(status) != 128*6 {
		t.Errorf("the bio is %+.20q, and the status has %d bytes", bio, len(status))
	}
	var forum protocol.Forum
	err := db.Pool().QueryRow(t.Context(), `SELECT forum FROM channel`).Scan(&forum)
	if err != nil || forum.Guidelines != "a\uFE0Fb" || !forum.TagRequired {
		t.Errorf("the guidelines are %+.20q, and tagRequired is %t: %v", forum.Guidelines, forum.TagRequired, err)
	}
}
