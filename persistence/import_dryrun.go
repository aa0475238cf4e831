package persistence

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// InspectImports returns an Import for a dry run, which may call only the methods that read. It takes no lock.
func (db *DB) InspectImports(ctx context.Context) (*Import, error) {
	pooled, err := db.pool.Acquire(ctx)
	if err != nil {
		return nil, translateError(err, "read earlier imports")
	}
	return &Import{db: db, conn: pooled.Hijack(), Started: protocol.InstantOf(time.Now())}, nil
}

var selectHasImportTables = query(`SELECT to_regclass('import_row') IS NOT NULL`)

// HasImportTables reports whether the schema has the tables of imports. If not, nothing was ever imported.
func (db *DB) HasImportTables(ctx context.Context) (bool, error) {
	return readValue[bool](ctx, db, "look for earlier imports", selectHasImportTables)
}

// Name returns the name of the table.
func (t *ImportTable) Name() string { return t.name }

// ImportRequirement is a row without which another row is refused.
type ImportRequirement struct {
	Table, ID string // ID is empty if the other row lacks the reference
	Reason    string // of the refusal
}

// Requirements lists the rows that must exist before r can be stored.
func (t *ImportTable) Requirements(r *ImportRow) []ImportRequirement {
	var list []ImportRequirement
	for n, c := range t.columns { // computed columns come last, so n is also the position in r.Values
		if c.refTable == "" || c.reference == mayBeMissing || c.reference == mustExistIfSet && r.Values[n] == nil {
			continue
		}
		list = append(list, ImportRequirement{c.refTable, protocol.ValueOr(r.Values[n], ""), c.reasonIfMissing()})
	}
	return list
}

// KnownRows returns those of the IDs that an import would not add to a table: with true if the row exists, and with false
// if it was imported and then deleted. table must not come from an export.
func (i *Import) KnownRows(ctx context.Context, table string, ids []string) (map[string]bool, error) {
	exists := rowExists(`FROM ` + table + ` t WHERE t.id = u.id`)
	known, err := readMap[string, bool](ctx, i.conn, `SELECT u.id::text, `+exists+` FROM unnest($1::text[]::uuid[]) AS u (id)
		WHERE `+exists+` OR `+rowExists(`FROM import_row r WHERE r.kind = $2 AND r.id = u.id`), ids, table)
	return known, translateError(err, "look for rows of table "+table)
}
