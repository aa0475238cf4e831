package embedded_test

import (
	"context"
	"log/slog"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/embedded"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// logLines collects the log of a running server.
type logLines struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logLines) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(line)
}

func (l *logLines) await(t *testing.T, text string) {
	t.Helper()
	pgtest.Eventually(t, "the log has "+text, func() bool {
		l.mu.Lock()
		defer l.mu.Unlock()
		return strings.Contains(l.text.String(), text)
	})
}

// The server keeps working while a package manager is halfway through, and while a backup runs. Then it restarts.
func TestRestartsAfterUpdate(t *testing.T) {
	testenv.Part(t, "packages")
	installed := pgtest.CopyInstallation(t)
	t.Setenv("PATH", installed.Path())
	var log logLines
	cfg := embedded.Config{Dir: pgtest.Dir(t), Settings: unsynced, Log: slog.New(slog.NewTextHandler(&log, nil))}
	e, err := embedded.Start(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	defer stopEmbedded(t, e)
	first := e.PID()
	backup := connect(t, e.URL())
	if _, err := backup.Exec(t.Context(), `CREATE TABLE kept (n int); SELECT pg_advisory_lock_shared(1, 0)`); err != nil {
		t.Fatal(err)
	}
	expectOldServerWorks := func(when string) {
		t.Helper()
		if _, err := connect(t, e.URL()).Exec(t.Context(), `DO $$ BEGIN INSERT INTO kept VALUES (1); END $$`); err != nil {
			t.Errorf("%s, a new session can't use plpgsql: %v", when, err)
		}
		if e.PID() != first {
			t.Fatalf("%s, the server has restarted", when)
		}
	}

	installed.Break(installed.Module)
	log.await(t, "have changed and do not work")
	expectOldServerWorks("with a module that can't be loaded")

	if err := os.Remove(installed.Postgres); err != nil {
		t.Fatal(err)
	}
	log.await(t, "no such file")
	expectOldServerWorks("without the program")

	installed.Replace(installed.Module)
	installed.Replace(installed.Postgres)
	log.await(t, "restarts when the running backup")
	expectOldServerWorks("during a backup")

	if err := backup.Close(t.Context()); err != nil {
		t.Fatal(err)
	}
	log.await(t, "runs again")
	conn, err := pgx.Connect(t.Context(), e.URL())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(context.Background())
	var rows int
	if err := conn.QueryRow(t.Context(), `SELECT count(*) FROM kept`).Scan(&rows); err != nil || rows != 3 || e.PID() == first {
		t.Errorf("after the restart: %d rows, want 3; process %d, before %d; %v", rows, e.PID(), first, err)
	}
}
