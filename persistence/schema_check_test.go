package persistence_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"log/slog"
	"regexp"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// A server whose database has a newer schema says in one line whether it can use it.
func TestMigrateNewerSchema(t *testing.T) {
	t.Parallel()
	var log bytes.Buffer
	db, err := persistence.Open(t.Context(), persistence.Config{URL: pgtest.URL(t), Log: slog.New(slog.NewTextHandler(&log, nil))})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	migrate := func(change string) error {
		t.Helper()
		log.Reset()
		run(t, db, change)
		return db.Migrate(t.Context())
	}
	if err := migrate(``); err != nil || log.Len() > 0 {
		t.Errorf("the same schema: %v, logged %s", err, &log)
	}
	if err := migrate(`INSERT INTO schema_migration (version_id, is_applied) VALUES (9999, true)`); err != nil || !strings.Contains(log.String(), "schema=9999") {
		t.Errorf("a newer schema: %v, logged %s", err, &log)
	}
	if err := migrate(`COMMENT ON TABLE schema_migration IS 'oldest compatible schema: 1'`); err != nil || !strings.Contains(log.String(), "can still use it") {
		t.Errorf("a newer schema that supports this server: %v, logged %s", err, &log)
	}
	err = migrate(`COMMENT ON TABLE schema_migration IS 'oldest compatible schema: 9998'`)
	if err == nil || !strings.Contains(err.Error(), "too old") || strings.Contains(err.Error(), "\n") {
		t.Errorf("a newer schema that does not support this server: %v, want one line that says so", err)
	}
}

// A database with tables of another application is refused and stays as it is.
func TestMigrateForeignDatabase(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	for name, c := range map[string]struct {
		tables  string
		refused bool
	}{
		"empty":                               {``, false},
		"Semaphore Chat":                      {`CREATE TABLE "User" (id text); CREATE TABLE _prisma_migrations (id text)`, true},
		"table of our name":                   {`CREATE TABLE app_user (id text)`, true},
		"other program with the same tool":    {`CREATE TABLE schema_migration (version_id bigint); CREATE TABLE customer (id text)`, true},
		"only a view":                         {`CREATE VIEW report AS SELECT 1 AS n`, true},
		"other application in its own schema": {`CREATE SCHEMA shop; CREATE TABLE shop.customer (id text)`, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			db := pgtest.Empty(t)
			run(t, db, c.tables)
			before := describeSchema(t, db)
			err := db.Migrate(t.Context())
			if !c.refused {
				if err != nil {
					t.Error(err)
				}
				return
			}
			if err == nil || !strings.Contains(err.Error(), "rookery import") || strings.Contains(err.Error(), "\n") {
				t.Errorf("got %v, want one line that names rookery import", err)
			}
			if after := describeSchema(t, db); after != before {
				t.Errorf("the database was changed from %s to %s", before, after)
			}
		})
	}
}

// describeSchema lists all columns in the database, except those of Postgres itself.
func describeSchema(t *testing.T, db *persistence.DB) (all string) {
	t.Helper()
	const firstUserOID = 16384 // Postgres reserves the smaller ones for its own tables
	err := db.Pool().QueryRow(t.Context(), `SELECT coalesce(string_agg(attrelid::regclass || '.' || attname, ' ' ORDER BY attrelid, attnum), '')
		FROM pg_attribute WHERE attrelid >= $1`, firstUserOID).Scan(&all)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// firstChecked is the first migration to which the rule of TestRemovalsNameCompatibleSchema applies.
const firstChecked = 47

// A migration that removes or renames a table or column says which servers can still use the schema.
func TestRemovalsNameCompatibleSchema(t *testing.T) {
	t.Parallel()
	removal := regexp.MustCompile(`(?i)\bDROP\s+(TABLE|COLUMN)\b|\bALTER\s+TABLE\s+[^;]*\bRENAME\b`)
	declaration := regexp.MustCompile(`COMMENT ON TABLE schema_migration IS 'oldest compatible schema: \d+';`)
	files, err := fs.Glob(persistence.Migrations(), "*.sql")
	if err != nil {
		t.Fatal(err)
	}
	checked := 0
	for _, name := range files {
		var number int
		if _, err := fmt.Sscanf(name, "%d_", &number); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		sql, err := fs.ReadFile(persistence.Migrations(), name)
		if err != nil {
			t.Fatal(err)
		}
		if number < firstChecked {
			continue
		}
		checked++
		if found := removal.Find(sql); found != nil && !declaration.Match(sql) {
			t.Errorf("%s has %q, but does not name the oldest compatible schema: see migrations/README.md", name, found)
		}
	}
	if checked == 0 {
		t.Error("no migration was checked")
	}
}
