package importdb

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// Inspect returns an Import for a dry run, which may call only the methods that read. It takes no lock.
func Inspect(ctx context.Context, db *persistence.DB, origin string) (*Import, error) {
	pooled, err := db.Pool().Acquire(ctx)
	if err != nil {
		return nil, persistence.TranslateError(err, "read earlier imports")
	}
	return &Import{db: db, conn: pooled.Hijack(), origin: origin, Started: protocol.InstantOf(time.Now())}, nil
}

var selectHasTable = query(`SELECT to_regclass(quote_ident($1)) IS NOT NULL`)

// HasTables reports whether the schema has the tables of imports. If not, nothing was ever imported.
func HasTables(ctx context.Context, db *persistence.DB) (has bool, err error) {
	err = db.Pool().QueryRow(ctx, selectHasTable, "import_row").Scan(&has)
	return has, persistence.TranslateError(err, "look for earlier imports")
}

// Name returns the name of the table.
func (t *Table) Name() string { return t.name }

// Requirement is a row without which another row is refused.
type Requirement struct {
	Table, ID string // ID is empty if the other row lacks the reference
	Reason    string // of the refusal
}

// Requirements lists the rows that must exist before r can be stored.
func (t *Table) Requirements(r *Row) []Requirement {
	var list []Requirement
	for n, c := range t.columns { // computed columns come last, so n is also the position in r.Values
		if c.refTable == "" || c.reference == mayBeMissing || c.reference == mustExistIfSet && r.Values[n] == nil {
			continue
		}
		list = append(list, Requirement{c.refTable, protocol.ValueOr(r.Values[n], ""), c.reasonIfMissing()})
	}
	return list
}

// KnownRows returns those of the IDs that an import would not add to a table: with true if the row exists, and with false
// if it was imported and then deleted. table must not come from an export.
func (i *Import) KnownRows(ctx context.Context, table string, ids []string) (map[string]bool, error) {
	var hasTable bool // a setting has none, and a dry run does not migrate the database
	if err := i.conn.QueryRow(ctx, selectHasTable, table).Scan(&hasTable); err != nil {
		return nil, persistence.TranslateError(err, "look for table "+table)
	}
	exists := "false"
	if hasTable {
		exists = persistence.RowExists(`FROM ` + table + ` t WHERE t.id = u.id`)
	}
	known, err := persistence.CollectMap[string, bool](ctx, i.conn, `SELECT u.id::text, `+exists+` FROM unnest($1::text[]::uuid[]) AS u (id)
		WHERE `+exists+` OR `+persistence.RowExists(`FROM import_row r WHERE r.kind = $2 AND r.id = u.id`), ids, table)
	return known, persistence.TranslateError(err, "look for rows of table "+table)
}
