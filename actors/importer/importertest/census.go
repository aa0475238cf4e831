package importertest

import (
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
)

// CheckImportAnew leaves all communities to the purge. It fails unless importAgain then fills every column of every table
// with as many values as before.
func CheckImportAnew(t *testing.T, db *persistence.DB, importAgain func()) {
	t.Helper()
	before := census(t, db)
	if _, err := db.Pool().Exec(t.Context(), `UPDATE community SET deleted_at = now(); UPDATE channel SET deleted_at = now()`); err != nil {
		t.Fatal(err)
	}
	importAgain()
	after := census(t, db)
	isSame := func(count string) bool { return slices.Contains(before, count) && slices.Contains(after, count) }
	if changed := slices.DeleteFunc(slices.Concat(before, []string{"became"}, after), isSame); len(changed) > 1 {
		t.Errorf("the counts %q", changed)
	}
}

// census leaves out deleted files, logs, queues and the imports' own tables.
func census(t *testing.T, db *persistence.DB) []string {
	t.Helper()
	var sql string
	err := db.Pool().QueryRow(t.Context(), `
		SELECT string_agg(format($$SELECT concat_ws(' ', %1$L, c.key, count(*)) FROM %1$I t, jsonb_each_text(to_jsonb(t)) AS c
			WHERE c.value NOT IN ('', '0', 'false') %2$s GROUP BY c.key$$,
			tablename, CASE tablename WHEN 'file' THEN 'AND t.deleted_at IS NULL' END), ' UNION ALL ')
		FROM pg_tables WHERE schemaname = current_schema() AND tablename !~ '^(import_|actor_lease|audit_|notification_)'`).Scan(&sql)
	if err != nil {
		t.Fatal(err)
	}
	counts, err := persistence.Collect(t.Context(), db.Pool(), pgx.RowTo[string], sql)
	if err != nil {
		t.Fatal(err)
	}
	return counts
}
