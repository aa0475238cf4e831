package persistence_test

import (
	"context"
	"net/url"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// Open returns one line that names the cause and no password.
func TestOpenErrors(t *testing.T) {
	t.Parallel()
	good := pgtest.URL(t)
	closed, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	rows := []struct {
		name, url string
		want      []string
	}{
		{"not a URL", "postgres://a b:c", []string{"read database URL"}},
		{"invalid port", "postgres://u:secret@127.0.0.1:x/db", []string{"read database URL"}},
		{"refused", "postgres://u:secret@" + closed + "/db", []string{"connect to database", "refused", closed}},
		{"several hosts", "postgres://u:secret@" + closed + "," + closed + "/db", []string{"connect to database", "refused"}},
		{"wrong password", strings.Replace(good, "rookery:", "rookery:secret", 1), []string{"connect to database", "password"}},
		{"no such database", strings.Replace(good, "/test_", "/gone_", 1), []string{"connect to database", "does not exist"}},
	}
	for _, row := range rows {
		db, err := persistence.Open(t.Context(), persistence.Config{URL: row.url})
		if err == nil {
			db.Close()
			t.Errorf("%s: no error", row.name)
			continue
		}
		if strings.ContainsAny(err.Error(), "\n\t") || strings.Contains(err.Error(), "secret") {
			t.Errorf("%s: not one line without secrets: %q", row.name, err)
		}
		for _, want := range row.want {
			if !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %q does not contain %q", row.name, err, want)
			}
		}
	}
}

// Old versions of Postgres and encodings other than UTF-8 are refused.
func TestCheckCompatible(t *testing.T) {
	t.Parallel()
	if err := persistence.CheckCompatible(139999, "13.14", "UTF8"); err == nil || !strings.Contains(err.Error(), "13.14 is too old") {
		t.Errorf("13.14: %v", err)
	}
	if err := persistence.CheckCompatible(140000, "14.0", "SQL_ASCII"); err == nil || !strings.Contains(err.Error(), "encoding is SQL_ASCII") {
		t.Errorf("SQL_ASCII: %v", err)
	}
	if err := persistence.CheckCompatible(140000, "14.0", "UTF8"); err != nil {
		t.Errorf("14.0: %v", err)
	}
}

// Open names the encoding of a database that cannot store all characters.
func TestOpenOtherEncoding(t *testing.T) {
	t.Parallel()
	admin := pgtest.Empty(t)
	run(t, admin, `CREATE DATABASE ascii TEMPLATE template0 ENCODING 'SQL_ASCII' LOCALE 'C'`)
	t.Cleanup(func() { _, _ = admin.Pool().Exec(context.Background(), `DROP DATABASE ascii WITH (FORCE)`) })
	u, err := url.Parse(admin.Pool().Config().ConnString())
	if err != nil {
		t.Fatal(err)
	}
	u.Path = "/ascii"
	if db, err := persistence.Open(t.Context(), persistence.Config{URL: u.String()}); err == nil || !strings.Contains(err.Error(), "encoding is SQL_ASCII") {
		if err == nil {
			db.Close()
		}
		t.Errorf("got %v, want an error that names the encoding", err)
	}
}

// All idle connections of the pool break at once, as at a restart of Postgres. At most one statement may fail because of that.
func TestBrokenConnections(t *testing.T) {
	t.Parallel()
	db := pgtest.Empty(t)
	ctx := t.Context()
	var held []*pgxpool.Conn
	var sessions []uint32
	for range 5 {
		c, err := db.Pool().Acquire(ctx)
		if err != nil {
			t.Fatal(err)
		}
		held, sessions = append(held, c), append(sessions, c.Conn().PgConn().PID())
	}
	admin, err := db.Pool().Acquire(ctx)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range held {
		c.Release()
	}
	if _, err := admin.Exec(ctx, `SELECT pg_terminate_backend(pid, 10000) FROM unnest($1::int[]) AS pid`, sessions); err != nil {
		t.Fatal(err)
	}
	if _, err := db.Pool().Exec(ctx, `SELECT`); err == nil {
		t.Log("the pool has pinged the connection, because this machine is slow")
	}
	pgtest.Eventually(t, "the pool notices a broken connection", db.FoundBrokenConn)
	for i := range 10 {
		if _, err := db.Pool().Exec(ctx, `SELECT`); err != nil {
			t.Errorf("statement %d: %v", i, err)
		}
	}
	admin.Release()
}
