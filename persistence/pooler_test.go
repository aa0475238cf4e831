package persistence_test

import (
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// openURL opens a database, which is closed when the test ends.
func openURL(t *testing.T, url string) *persistence.DB {
	t.Helper()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Close)
	return db
}

// The timeout that ends the transaction of an unresponsive writer also works through PgBouncer.
func TestTakeLeaseThroughPooler(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	takeLeaseFromUnresponsiveWriter(t, openURL(t, bouncertest.New(t, pgtest.URL(t), "session").URL()))
}

// Open refuses a pooler that shares sessions or has too few, and names the remedy. So it does at the next start.
func TestOpenRefusesSharedSessions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	direct := pgtest.URL(t)
	for _, row := range []struct{ mode, settings, want string }{
		{"transaction", "", "pool_mode=session"},
		{"transaction", "server_round_robin = 1", "pool_mode=session"},
		{"transaction", "server_round_robin = 1\ndefault_pool_size = 2", "pool_mode=session"},
		{"transaction", "default_pool_size = 1", "pool_mode=session"},
		{"statement", "server_round_robin = 1", "pool_mode=session"},
		{"session", "default_pool_size = 1\nquery_wait_timeout = 2", "default_pool_size"},
	} {
		url := bouncertest.New(t, direct, row.mode, row.settings).URL()
		if row.mode != "session" {
			fillPooler(t, url)
		}
		for range 2 {
			db, err := persistence.Open(t.Context(), persistence.Config{URL: url})
			if err == nil {
				db.Close()
			}
			if err == nil || !strings.Contains(err.Error(), row.want) {
				t.Errorf("%q: %v", row, err)
			}
		}
	}
}

// fillPooler makes a pooler open several sessions.
func fillPooler(t *testing.T, url string) {
	t.Helper()
	for range 3 {
		c, err := pgconn.Connect(t.Context(), url)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close(t.Context())
		defer c.Exec(t.Context(), `SELECT pg_sleep(0.2)`).Close()
	}
}

// The mode of a pooler can change after Open. Then prepared statements are missing, or exist twice.
func TestSharedSessionErrorsNameRemedy(t *testing.T) {
	for _, code := range []string{"26000", "42P05"} {
		if err := persistence.TranslateError(&pgconn.PgError{Code: code}, "read"); !strings.Contains(err.Error(), "pool_mode=session") {
			t.Error(err)
		}
	}
}
