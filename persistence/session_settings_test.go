package persistence_test

import (
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/bouncertest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestSessionsIgnoreDatabaseDefaults(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	settings := []struct{ name, ofDatabase, want string }{
		{"jit", "on", "off"},
		{"plan_cache_mode", "force_generic_plan", "auto"},
		{"default_transaction_isolation", "serializable", "read committed"},
		{"standard_conforming_strings", "off", "on"},
		{"datestyle", "German", "ISO, MDY"},
		{"timezone", "Asia/Tokyo", "UTC"},
		{"idle_session_timeout", "1h", "0"},
	}
	url := pgtest.URL(t)
	admin := openURL(t, url).Pool()
	database := pgx.Identifier{admin.Config().ConnConfig.Database}.Sanitize()
	for _, s := range settings {
		if _, err := admin.Exec(t.Context(), "ALTER DATABASE "+database+" SET "+s.name+" = '"+s.ofDatabase+"'"); err != nil {
			t.Fatal(err)
		}
	}
	for way, url := range map[string]string{"direct": url, "PgBouncer": bouncertest.New(t, url, "session").URL()} {
		pool := openURL(t, url).Pool()
		for _, s := range settings {
			var got string
			if err := pool.QueryRow(t.Context(), "SHOW "+s.name).Scan(&got); err != nil || got != s.want {
				t.Errorf("%s: %s is %q (%v), want %q", way, s.name, got, err, s.want)
			}
		}
	}
}
