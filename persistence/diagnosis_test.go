package persistence_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestDiagnose examines a database that is in order, and one that allows few connections.
func TestDiagnose(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	db := pgtest.New(t)
	d, err := db.Diagnose(t.Context())
	if err != nil || !d.HasTables || d.TablesOfOthers != 0 || d.MaxConnections < 50 || d.ClockAhead > 0 ||
		!strings.HasPrefix(d.Version, strconv.Itoa(d.MajorVersion)+".") {
		t.Errorf("%+v, %v", d, err)
	}
	var name string
	if err := db.Pool().QueryRow(t.Context(), `SELECT current_database()`).Scan(&name); err != nil {
		t.Fatal(err)
	}
	run(t, db, `ALTER DATABASE `+name+` CONNECTION LIMIT 17`)
	if d, err := db.Diagnose(t.Context()); err != nil || d.MaxConnections != 17 {
		t.Errorf("with a limit of 17 connections: %+v, %v", d, err)
	}
}
