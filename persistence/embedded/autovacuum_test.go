package embedded_test

import (
	"testing"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func TestAutovacuumFollowsWrites(t *testing.T) {
	t.Parallel()
	e := startEmbedded(t, pgtest.Dir(t))
	db, err := persistence.Open(t.Context(), persistence.Config{URL: e.URL()})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	hasInterval := func(want string) bool {
		var interval string
		return db.Pool().QueryRow(t.Context(), `SHOW autovacuum_naptime`).Scan(&interval) == nil && interval == want
	}
	if !hasInterval("10s") {
		t.Fatal("autovacuum isn't frequent after the start")
	}
	pace := e.PaceAutovacuum(db)
	pgtest.Eventually(t, "autovacuum slows down", func() bool {
		pace(t.Context())
		return hasInterval("1min")
	})
	if _, err := db.Pool().Exec(t.Context(), `CREATE TABLE grown AS SELECT generate_series(1, 20000)`); err != nil {
		t.Fatal(err)
	}
	pace(t.Context())
	pgtest.Eventually(t, "autovacuum speeds up", func() bool { return hasInterval("10s") })
}
