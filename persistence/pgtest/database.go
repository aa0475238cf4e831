package pgtest

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/rookery-chat/rookery/persistence"
)

// templateLock ("pgtest" in ASCII) is the key of the advisory lock that a test binary holds while it makes the template,
// because several binaries may share a server.
const templateLock = 0x706774657374

const insufficientPrivilege = "42501" // SQLSTATE

// New creates and opens a database with the newest schema. It is closed and dropped when the test ends.
func New(t testing.TB) *persistence.DB {
	t.Helper()
	return open(t, URL(t))
}

// Empty creates and opens a database without any tables. It is closed and dropped when the test ends.
func Empty(t testing.TB) *persistence.DB {
	t.Helper()
	return open(t, cloneDatabase(t, "template1")) // the default template of Postgres, which has no tables
}

// URL creates a database with the newest schema and returns its URL. It is dropped when the test ends.
func URL(t testing.TB) string {
	t.Helper()
	template, err := migratedTemplate()
	if err != nil {
		t.Fatalf("make template database: %v", err)
	}
	return cloneDatabase(t, template)
}

// FewConnections limits the pool size in a URL, because opening a connection costs Postgres more CPU time than most tests
// need. It leaves a URL unchanged if it already has a limit or has no query parameters.
func FewConnections(url string) string {
	if !strings.Contains(url, "?") || strings.Contains(url, "pool_max_conns") {
		return url
	}
	return url + "&pool_max_conns=8"
}

func open(t testing.TB, dsn string) *persistence.DB {
	t.Helper()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: dsn, MaxConns: 16}) // few: many tests share the server
	if err != nil {
		t.Fatalf("open test database: %v", err)
	}
	t.Cleanup(func() {
		closed := make(chan struct{})
		go func() {
			db.Close()
			close(closed)
		}()
		select {
		case <-closed:
		case <-time.After(time.Minute):
			t.Error("close test database: the test has not returned all connections to the pool")
		}
	})
	return db
}

// cloneDatabase clones a template database and returns the URL of the clone.
func cloneDatabase(t testing.TB, template string) string {
	t.Helper()
	name := "test_" + randomName()
	err := withAdmin(func(ctx context.Context, c *pgx.Conn) error {
		sql := "CREATE DATABASE " + name + " TEMPLATE " + template
		major, _, _ := strings.Cut(c.PgConn().ParameterStatus("server_version"), ".")
		if version, err := strconv.Atoi(major); err == nil && version >= 15 {
			sql += " STRATEGY FILE_COPY" // four times faster for these small databases than the default
		}
		_, err := c.Exec(ctx, sql)
		return err
	})
	if err != nil {
		t.Fatalf("create test database: %v", err)
	}
	t.Cleanup(func() {
		if err := withAdmin(func(ctx context.Context, c *pgx.Conn) error { return drop(ctx, c, name) }); err != nil {
			t.Errorf("drop test database: %v", err)
		}
	})
	dsn, err := databaseURL(name)
	if err != nil {
		t.Fatalf("create test database: %v", err)
	}
	return dsn
}

// drop drops a database and ends its sessions. Only a superuser may end an autovacuum, so Postgres can refuse with
// insufficientPrivilege. Then drop tries again until the autovacuum is complete.
func drop(ctx context.Context, c *pgx.Conn, name string) error {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for {
		_, err := c.Exec(ctx, "DROP DATABASE "+name+" WITH (FORCE)")
		pgErr, ok := errors.AsType[*pgconn.PgError](err)
		if hasAutovacuum := ok && pgErr.Code == insufficientPrivilege; !hasAutovacuum {
			return err
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return err
		}
	}
}

// migratedTemplate makes the migrated database that URL clones, unless it exists, and returns its name. The name has a
// checksum of the migrations. So a server that has templates of earlier versions never provides an old schema.
var migratedTemplate = sync.OnceValues(func() (string, error) {
	sum, err := migrationsChecksum()
	if err != nil {
		return "", err
	}
	name := "template_" + sum
	return name, withAdmin(func(ctx context.Context, c *pgx.Conn) error {
		if _, err := c.Exec(ctx, "SELECT pg_advisory_lock($1)", int64(templateLock)); err != nil {
			return err
		}
		defer func() { _ = c.Close(ctx) }() // releases the lock
		const query = "SELECT exists(SELECT FROM pg_database WHERE datname = $1)"
		var exists bool
		if err := c.QueryRow(ctx, query, name).Scan(&exists); err != nil || exists {
			return err
		}
		return makeTemplate(ctx, c, name)
	})
})

// compactCatalogs removes the dead rows that the migrations leave, which every clone would copy and clean up again.
const compactCatalogs = `VACUUM (FULL, ANALYZE) pg_attribute, pg_class, pg_constraint, pg_depend, pg_index, pg_proc, pg_trigger, pg_type`

// makeTemplate migrates a database under a temporary name and renames it when it is complete.
func makeTemplate(ctx context.Context, c *pgx.Conn, name string) error {
	draft := "draft_" + randomName()
	if _, err := c.Exec(ctx, "CREATE DATABASE "+draft); err != nil {
		return err
	}
	dsn, err := databaseURL(draft)
	if err != nil {
		return err
	}
	db, err := persistence.Open(ctx, persistence.Config{URL: dsn})
	if err != nil {
		return err
	}
	if err = db.Migrate(ctx); err == nil {
		_, err = db.Pool().Exec(ctx, compactCatalogs)
	}
	if err == nil { // a new session stores the cache of the catalogs, which every clone would otherwise have to build
		db.Pool().Reset()
		err = db.Pool().Ping(ctx)
	}
	db.Close()
	if err != nil {
		return err
	}
	_, err = c.Exec(ctx, "ALTER DATABASE "+draft+" RENAME TO "+name)
	return err
}

func migrationsChecksum() (string, error) {
	h := sha256.New()
	err := fs.WalkDir(persistence.Migrations(), ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := fs.ReadFile(persistence.Migrations(), path)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(h, "%s %d %s", path, len(b), b)
		return err
	})
	return hex.EncodeToString(h.Sum(nil)[:8]), err
}

var adminPool = sync.OnceValues(func() (*pgxpool.Pool, error) {
	dsn, err := sharedServer()
	if err != nil {
		return nil, err
	}
	return pgxpool.New(context.Background(), dsn)
})

// withAdmin runs f on a connection to the shared server, for creating and dropping databases.
func withAdmin(f func(context.Context, *pgx.Conn) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	pool, err := adminPool()
	if err != nil {
		return err
	}
	return pool.AcquireFunc(ctx, func(c *pgxpool.Conn) error { return f(ctx, c.Conn()) })
}

// databaseURL returns the URL of another database on the shared server.
func databaseURL(name string) (string, error) {
	dsn, err := sharedServer()
	if err != nil {
		return "", err
	}
	u, err := url.Parse(dsn)
	if err != nil {
		return "", fmt.Errorf("read server URL: %w", err)
	}
	u.Path = "/" + name
	return u.String(), nil
}

func randomName() string { return strings.ToLower(rand.Text()) }
