package persistence_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
)

// statistics says what Postgres knows about the tables. Test servers have no autovacuum, so only the test changes that.
type statistics struct{ name, whileSmall, afterGrowth string }

// forEachStatistics runs a test with each state in which autovacuum, a restore or an admin can leave a real server. The test
// runs whileSmall before it adds many rows, and afterGrowth before it measures.
func forEachStatistics(t *testing.T, test func(*testing.T, statistics)) {
	t.Helper()
	for _, s := range []statistics{
		{name: "never analyzed"},
		{name: "analyzed while small", whileSmall: `VACUUM ANALYZE`},
		{name: "fresh", afterGrowth: `VACUUM ANALYZE`},
	} {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			test(t, s)
		})
	}
}

// reads counts rows and index entries.
type reads struct {
	rows   int
	source string // the kind of plan, and the table or index that it has read most
}

func (r reads) String() string { return fmt.Sprintf("%d rows (%s)", r.rows, r.source) }

// countReads runs f with generic plans and then with custom plans, and returns the worse result. It commits only the second run.
func countReads(t *testing.T, db *persistence.DB, f func(context.Context, pgx.Tx) error) (worst reads) {
	t.Helper()
	ctx := t.Context()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	measure := func(planMode string, end func(pgx.Tx, context.Context) error) {
		tx, err := db.Pool().Begin(ctx)
		check(err)
		defer func() { _ = tx.Rollback(ctx) }()
		_, err = tx.Exec(ctx, `SET LOCAL plan_cache_mode = `+planMode)
		check(err)
		var before, after map[string]int
		check(tx.QueryRow(ctx, selectReads).Scan(&before))
		check(f(ctx, tx))
		check(tx.QueryRow(ctx, selectReads).Scan(&after))
		check(end(tx, ctx))
		sum, most, busiest := 0, 0, ""
		for name, rows := range after {
			rows -= before[name]
			sum += rows
			if rows > most {
				most, busiest = rows, name
			}
		}
		if sum > worst.rows {
			worst = reads{sum, fmt.Sprintf("%s, %d of %s", planMode, most, busiest)}
		}
	}
	measure("force_generic_plan", pgx.Tx.Rollback)
	measure("force_custom_plan", pgx.Tx.Commit)
	return worst
}

// selectReads also counts earlier transactions of the session, until Postgres reports them between two transactions.
const selectReads = `SELECT json_object_agg(relname, pg_stat_get_xact_tuples_returned(oid)) FROM pg_class
	WHERE relnamespace = 'public'::regnamespace`

// countReadsOf is countReads for one statement.
func countReadsOf(t *testing.T, db *persistence.DB, sql string, args ...any) reads {
	t.Helper()
	return countReads(t, db, func(ctx context.Context, tx pgx.Tx) error {
		rows, _ := tx.Query(ctx, sql, args...) // Err returns the error
		rows.Close()
		return rows.Err()
	})
}
