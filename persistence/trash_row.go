package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
)

// Rows in the trash leave their table, so no query has to skip them. trash_row has them as JSON. A row with a user_id or
// message_id is deleted with that user or message, which is how erasure and retention reach it.

// trashRows returns a statement that copies the rows r of a table that match a condition to the item $1. Delete them afterward.
func trashRows(table, condition string) string {
	return query(`
		INSERT INTO trash_row (item_id, source, user_id, message_id, content)
		SELECT $1, '` + table + `', (content ->> 'user_id')::uuid, (content ->> 'message_id')::uuid, content
		FROM (SELECT to_jsonb(r) AS content FROM ` + table + ` r WHERE ` + condition + `) AS removed`)
}

// selectRestoredColumns returns three parts of a statement that restores rows of the table $1: its columns, their values, and
// the condition. They apply what has happened to the other rows meanwhile: defaults of new columns, and foreign keys.
var selectRestoredColumns = query(`
	SELECT string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum),
		string_agg(format('CASE WHEN taken.content ? %L THEN %s ELSE %s END', a.attname,
			CASE WHEN k.sets_null THEN k.referenced ELSE format('r.%I', a.attname) END,
			coalesce(pg_get_expr(d.adbin, d.adrelid), 'NULL')), ', ' ORDER BY a.attnum),
		coalesce(string_agg(format('r.%I IS NOT DISTINCT FROM %s', a.attname, k.referenced), ' AND ' ORDER BY a.attnum)
			FILTER (WHERE NOT k.sets_null), 'true')
	FROM pg_attribute a
	LEFT JOIN pg_attrdef d ON (d.adrelid, d.adnum) = (a.attrelid, a.attnum)
	LEFT JOIN LATERAL (
		SELECT k.confdeltype = 'n' AS sets_null,
			format('(SELECT p.%1$I FROM %2$s p WHERE p.%1$I = r.%3$I FOR KEY SHARE)',
				f.attname, k.confrelid::regclass, a.attname) AS referenced
		FROM pg_constraint k JOIN pg_attribute f ON (f.attrelid, f.attnum) = (k.confrelid, k.confkey[1])
		WHERE k.conrelid = a.attrelid AND k.contype = 'f' AND k.conkey = ARRAY[a.attnum] LIMIT 1
	) AS k ON true
	WHERE a.attrelid = $1::text::regclass AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''`)

// restoreRows moves the trash_rows t that match a condition back to their table, and returns how many it has inserted. It drops
// those that a foreign key would have deleted, and those that conflict with a newer row.
func restoreRows(ctx context.Context, tx pgx.Tx, table, condition string, args ...any) (int64, error) {
	var columns, values, referencesExist string
	if err := tx.QueryRow(ctx, selectRestoredColumns, table).Scan(&columns, &values, &referencesExist); err != nil {
		return 0, err
	}
	tag, err := tx.Exec(ctx, fmt.Sprintf(`
		WITH taken AS (DELETE FROM trash_row t WHERE t.source = '%[1]s' AND (%[2]s) RETURNING t.content)
		INSERT INTO %[1]s (%[3]s) OVERRIDING SYSTEM VALUE
		SELECT %[4]s FROM taken, jsonb_populate_record(NULL::%[1]s, taken.content) AS r WHERE %[5]s
		ON CONFLICT DO NOTHING`, table, condition, columns, values, referencesExist), args...)
	return tag.RowsAffected(), err
}
