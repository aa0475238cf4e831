package persistence_test

import (
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestTablesSuitLogicalReplication walks all tables, including partitions and those of libraries.
func TestTablesSuitLogicalReplication(t *testing.T) {
	t.Parallel()
	db := pgtest.New(t)
	if err := jobs.Migrate(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	problems, err := persistence.Collect(t.Context(), db.Pool(), pgx.RowTo[string], `
		SELECT relname || ' ' || problem FROM pg_class c, LATERAL (SELECT CASE
			WHEN relpersistence = 'u' AND relname <> 'river_leader' THEN 'is unlogged, so a move would lose its rows'
			WHEN relreplident <> 'f' AND NOT EXISTS (
				SELECT FROM pg_index WHERE indrelid = c.oid AND indimmediate AND (indisreplident OR indisprimary AND relreplident = 'd'))
				THEN 'has no primary key, so a publication would refuse updates and deletions'
			WHEN EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND tgenabled IN ('A', 'R'))
				THEN 'has a trigger that would run again on a subscriber'
			END) AS found (problem)
		WHERE relkind = 'r' AND relnamespace::regnamespace::text NOT IN ('pg_catalog', 'information_schema') AND problem IS NOT NULL`)
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range problems {
		t.Error(problem)
	}
}
