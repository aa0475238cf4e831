package embedded_test

import (
	"bytes"
	"context"
	"log/slog"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/embedded"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// unsynced makes tests fast. The data survives the kill of a process, but not a loss of power.
var unsynced = map[string]string{"fsync": "off"}

const testTimeout = 2 * time.Minute

// startEmbedded starts a server, which is stopped when the test ends.
func startEmbedded(t *testing.T, dir string) *embedded.Postgres {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	e, err := embedded.Start(ctx, embedded.Config{Dir: dir, Settings: unsynced})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stopEmbedded(t, e) })
	return e
}

func stopEmbedded(t *testing.T, e *embedded.Postgres) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	if err := e.Stop(ctx); err != nil {
		t.Error(err)
	}
}

func connect(t *testing.T, dsn string) *pgx.Conn {
	t.Helper()
	c, err := pgx.Connect(t.Context(), dsn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close(context.Background()) })
	return c
}

// After a restart the server has the same data and the same URL. The role is no superuser.
func TestKeepsDataAndPort(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(pgtest.Dir(t), "deep", "er")
	e := startEmbedded(t, dir)
	c := connect(t, e.URL())
	if _, err := c.Exec(t.Context(), `CREATE TABLE kept (n int); INSERT INTO kept VALUES (42)`); err != nil {
		t.Fatal(err)
	}
	var super bool
	var encoding, method string
	err := c.QueryRow(t.Context(), `SELECT rolsuper, pg_encoding_to_char(encoding), current_setting('password_encryption')
		FROM pg_roles, pg_database WHERE rolname = current_user AND datname = current_database()`).Scan(&super, &encoding, &method)
	if err != nil || super || encoding != "UTF8" || method != "scram-sha-256" {
		t.Errorf("superuser %v, encoding %s, passwords %s, %v", super, encoding, method, err)
	}
	stopEmbedded(t, e)
	if e.PID() != 0 {
		t.Error("a stopped server has a process id")
	}
	again := startEmbedded(t, dir)
	if again.URL() != e.URL() {
		t.Errorf("the URL changed from %s to %s", e.URL(), again.URL())
	}
	if url, err := embedded.URL(dir); err != nil || url != again.URL() {
		t.Errorf("URL of the directory: %s, %v", url, err)
	}
	var n int
	if err := connect(t, again.URL()).QueryRow(t.Context(), `SELECT n FROM kept`).Scan(&n); err != nil || n != 42 {
		t.Errorf("read back %d, %v", n, err)
	}
}

// Only root can pass through the parent of the directory, as below /root. The account of the server still creates, upgrades
// and opens the data there.
func TestBelowClosedDirectory(t *testing.T) {
	testenv.Part(t, "packages")
	if runtime.GOOS != "linux" {
		t.Skip("only on Linux, Postgres runs as another user who can still use the directory")
	}
	testenv.Root(t)
	parent := pgtest.Dir(t)
	if err := os.Chmod(parent, 0o700); err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(parent, "data")
	createOldData(t, dir)
	installNext(t, nil)
	if log := startAndCheck(t, dir); !strings.Contains(log, "embedded database upgraded") {
		t.Errorf("not upgraded: %s", log)
	}
}

// Nobody can log in without the password, and no second process can use the directory.
func TestRefusesOthers(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dir := pgtest.Dir(t)
	e := startEmbedded(t, dir)
	st, err := os.Stat(filepath.Join(dir, "password"))
	if err != nil || st.Mode().Perm() != 0o600 {
		t.Errorf("password file: mode %v, %v", st.Mode(), err)
	}
	u, err := url.Parse(e.URL())
	if err != nil {
		t.Fatal(err)
	}
	for _, user := range []*url.Userinfo{url.UserPassword("rookery", "guess"), url.UserPassword("postgres", ""), url.User("rookery")} {
		u.User = user
		if c, err := pgx.Connect(t.Context(), u.String()); err == nil {
			_ = c.Close(t.Context())
			t.Errorf("%s could log in", user)
		}
	}
	_, err = embedded.Start(t.Context(), embedded.Config{Dir: dir})
	if err == nil || !strings.Contains(err.Error(), "in use by another server") || strings.Contains(err.Error(), "\n") {
		t.Errorf("second server: %v", err)
	}
	if _, err := embedded.URL(pgtest.Dir(t)); err == nil {
		t.Error("URL returned no error for an empty directory")
	}
}

// After its process was killed, the server starts again by itself.
func TestRestartsAfterCrash(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	e := startEmbedded(t, pgtest.Dir(t))
	db, err := persistence.Open(t.Context(), persistence.Config{URL: e.URL()})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	before := e.PID()
	if err := syscall.Kill(before, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	pgtest.Eventually(t, "the server runs again", func() bool {
		pid := e.PID()
		return pid != 0 && pid != before && db.CheckWritable(t.Context()) == nil
	})
}

// logWatcher is the output of a log. It closes found when the log has the text.
type logWatcher struct {
	text  string
	found chan struct{}
	once  sync.Once
}

func (w *logWatcher) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte(w.text)) {
		w.once.Do(func() { close(w.found) })
	}
	return len(b), nil
}

// Another process takes the port after a crash of the server. The server must wait for its port, because clients have its
// URL.
func TestWaitsForItsPort(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	log := &logWatcher{text: "another process has taken port", found: make(chan struct{})}
	e, err := embedded.Start(t.Context(), embedded.Config{
		Dir: pgtest.Dir(t), Settings: unsynced, Log: slog.New(slog.NewTextHandler(log, nil)),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { stopEmbedded(t, e) })
	u, err := url.Parse(e.URL())
	if err != nil {
		t.Fatal(err)
	}
	var other net.Listener
	for other == nil { // repeat if the server starts before the test has the port
		before := e.PID()
		if err := syscall.Kill(before, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		pgtest.Eventually(t, "the test or the server has the port", func() bool {
			other, _ = net.Listen("tcp", u.Host)
			return other != nil || e.PID() != before && e.PID() != 0
		})
	}
	select {
	case <-log.found:
	case <-time.After(testTimeout):
		t.Error("the log does not say that the port is taken")
	}
	if err := other.Close(); err != nil {
		t.Fatal(err)
	}
	pgtest.Eventually(t, "the server runs again", func() bool {
		c, err := pgx.Connect(t.Context(), u.String())
		return err == nil && c.Close(t.Context()) == nil
	})
}

// Start returns one line that names the cause if it cannot use the directory.
func TestStartErrors(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	file := filepath.Join(pgtest.Dir(t), "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	old := pgtest.Dir(t)
	writeData(t, old, "PG_VERSION", "99\n")
	other := pgtest.Dir(t)
	writeData(t, other, "holiday.jpg", "")
	damaged := pgtest.Dir(t)
	stopEmbedded(t, startEmbedded(t, damaged))
	if err := os.RemoveAll(filepath.Join(damaged, "pgdata", "pg_wal")); err != nil {
		t.Fatal(err)
	}
	rows := []struct{ name, dir, want string }{
		{"without its write-ahead log", damaged, `"pg_wal" does not exist`},
		{"below a file", filepath.Join(file, "data"), "not a directory"},
		{"other version", old, "made by Postgres 99"},
		{"something else", other, "not empty and not a database cluster"},
	}
	if os.Geteuid() != 0 { // root may write everywhere
		readOnly := pgtest.Dir(t)
		if err := os.Chmod(readOnly, 0o500); err != nil {
			t.Fatal(err)
		}
		rows = append(rows, struct{ name, dir, want string }{"read-only", readOnly, "permission denied"})
	}
	for _, row := range rows {
		e, err := embedded.Start(t.Context(), embedded.Config{Dir: row.dir, Settings: unsynced})
		if err == nil {
			stopEmbedded(t, e)
		}
		if err == nil || !strings.Contains(err.Error(), row.want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v, want one line with %q", row.name, err, row.want)
		}
	}
}

// writeData writes a file into the data directory.
func writeData(t *testing.T, dir, name, text string) {
	t.Helper()
	data := filepath.Join(dir, "pgdata")
	if err := os.MkdirAll(data, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(data, name), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}
