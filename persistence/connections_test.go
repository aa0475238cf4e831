package persistence_test

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// The pool and the two connections outside of it stay within pool_max_conns. Config.MaxConns is the size of the pool alone.
func TestConnectionLimit(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	dsn := pgtest.URL(t)
	for _, row := range []struct {
		parameter string
		explicit  int
		want      int // size of the pool; 0: Open must fail
	}{
		{"", 0, 18},
		{"&pool_max_conns=30", 0, 28},
		{"&pool_max_conns=5", 0, 3},
		{"&pool_max_conns=4", 0, 0},
		{"&pool_max_conns=many", 0, 0},
		{"&pool_max_conns=30", 7, 7},
	} {
		db, err := persistence.Open(t.Context(), persistence.Config{URL: dsn + row.parameter, MaxConns: row.explicit})
		if err != nil {
			if row.want != 0 || !strings.Contains(err.Error(), "pool_max_conns") {
				t.Errorf("%q: %v", row.parameter, err)
			}
			continue
		}
		if got := int(db.Pool().Config().MaxConns); got != row.want || db.Connections() != row.want+2 {
			t.Errorf("%q: a pool of %d and %d connections in total, want a pool of %d", row.parameter, got, db.Connections(), row.want)
		}
		db.Close()
	}
}

// The name of a session begins with the application_name of the URL, so that an operator recognises it.
func TestApplicationName(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: pgtest.URL(t) + "&application_name=chat"})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	var name string
	if err := db.Pool().QueryRow(t.Context(), `SELECT current_setting('application_name')`).Scan(&name); err != nil || !strings.HasPrefix(name, "chat/") {
		t.Errorf("%q, %v", name, err)
	}
}

// CheckWritable fails if the database answers but is read-only.
func TestCheckWritable(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db, err := persistence.Open(t.Context(), persistence.Config{URL: pgtest.URL(t), MaxConns: 1}) // SET changes only one connection
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.CheckWritable(t.Context()); err != nil {
		t.Errorf("a database that accepts writes: %v", err)
	}
	run(t, db, `SET default_transaction_read_only = on`)
	if err := db.CheckWritable(t.Context()); err == nil {
		t.Error("a read-only database: no error")
	}
}
