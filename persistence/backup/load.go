package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
)

// load creates the schema of the archive, and stores all rows in one transaction. After the last row, it calls beforeCommit
// in the same transaction. It refuses a database that has data.
func (a *Archive) load(ctx context.Context, db *persistence.DB, beforeCommit func(pgx.Tx) error) error {
	if err := inTx(ctx, db, func(tx pgx.Tx) error { return dropNewerSchema(ctx, tx, a.Schema) }); err != nil {
		return err
	}
	if err := db.MigrateTo(ctx, a.Schema); err != nil { // a.Schema is the version of the schema
		return err
	}
	return inTx(ctx, db, func(tx pgx.Tx) error {
		l := loader{tx: tx, archive: a}
		if err := l.prepare(ctx); err != nil {
			return err
		}
		if err := l.copyTables(ctx); err != nil {
			return err
		}
		if err := tx.QueryRow(ctx, selectHasKeyIn, persistence.KeyInSetting).Scan(&a.NeedsEncryptionKey); err != nil {
			return err
		}
		if err := tx.QueryRow(ctx, selectLacksAccessKeys).Scan(&a.LacksAccessKeys); err != nil {
			return err
		}
		if err := beforeCommit(tx); err != nil {
			return err
		}
		return l.completeSchema(ctx)
	})
}

const selectHasKeyIn = `SELECT coalesce((SELECT value::jsonb ->> 'location' = $1 FROM instance_secret WHERE name = 'encryption'), false)`

const selectLacksAccessKeys = `SELECT NOT EXISTS (SELECT FROM instance_secret WHERE NOT (` + persistence.IsNoAccessKey + `))`

type loader struct {
	tx             pgx.Tx
	archive        *Archive
	undoStatements []string // undo the schema changes of prepare; they must run in reverse order
}

// selectSchemaChanges returns pairs of statements to run before and after the rows are copied. Most pairs remove something
// from the schema and restore it. The column "place" only orders the four kinds of pairs.
const selectSchemaChanges = `
	SELECT before, after FROM ( -- foreign keys, because they form cycles
		SELECT 1 AS place, format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname) AS before,
			format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid)) AS after
		FROM pg_constraint WHERE contype = 'f' AND connamespace = current_schema()::regnamespace
		UNION ALL -- indexes, because they are faster to build at the end
		SELECT 2, format('DROP INDEX %s', i.indexrelid::regclass), pg_get_indexdef(i.indexrelid)
		FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid
		WHERE c.relnamespace = current_schema()::regnamespace
			AND NOT EXISTS (SELECT FROM pg_constraint WHERE conindid = i.indexrelid) -- primary keys and unique constraints stay
		UNION ALL -- triggers, because their effects are already in the rows
		SELECT 3, format('ALTER TABLE %s DISABLE TRIGGER USER', t.oid::regclass),
			format('ALTER TABLE %s ENABLE TRIGGER USER', t.oid::regclass)
		FROM pg_class t WHERE t.relnamespace = current_schema()::regnamespace AND t.relkind = 'r' AND t.relhastriggers
		UNION ALL -- identity columns: nothing before; afterwards the sequence continues after the highest value
		SELECT 4, '', format('SELECT setval(%L, coalesce(max(%I), 0) + 1, false) FROM %s',
			pg_get_serial_sequence(attrelid::regclass::text, attname::text), attname, attrelid::regclass)
		FROM pg_attribute JOIN pg_class t ON t.oid = attrelid
		WHERE t.relnamespace = current_schema()::regnamespace AND attidentity <> '' AND NOT attisdropped
	) AS change ORDER BY place`

// prepare locks the tables, so that a starting server waits. It then makes schema changes that completeSchema undoes, and
// deletes the rows that migrations or an earlier start of a server have written.
func (l *loader) prepare(ctx context.Context) error {
	version, err := schemaVersion(ctx, l.tx)
	if err != nil {
		return err
	}
	if version != l.archive.Schema { // load has just created the archive's version
		return errors.New("a server has upgraded the database during the restore: stop it, and run the same command again")
	}
	tables, err := listTables(ctx, l.tx)
	if err != nil {
		return err
	}
	names := make([]string, len(tables))
	for i, t := range tables {
		names[i] = t.quoted()
	}
	l.archive.UnknownTables = nil // tables that no migration creates: the operator of the old server had added them
	for _, t := range l.archive.Tables {
		if !slices.Contains(names, t.quoted()) {
			l.archive.UnknownTables = append(l.archive.UnknownTables, t.Name)
		}
	}
	if _, err := l.tx.Exec(ctx, copySettings+`; LOCK TABLE `+strings.Join(names, ", ")); err != nil {
		return err
	}
	if err := requireUnused(ctx, l.tx); err != nil {
		return err
	}
	var before, after string
	var statements []string
	rows, _ := l.tx.Query(ctx, selectSchemaChanges) // ForEachRow returns the error
	_, err = pgx.ForEachRow(rows, []any{&before, &after}, func() error {
		statements = append(statements, before)
		l.undoStatements = append(l.undoStatements, after)
		return nil
	})
	if err != nil {
		return err
	}
	statements = append(statements, `TRUNCATE `+strings.Join(names, ", ")) // last, because foreign keys would prevent it
	_, err = l.tx.Exec(ctx, strings.Join(statements, ";"))
	return err
}

// copyTables stops at the files, because the transaction would be idle while they are skipped.
func (l *loader) copyTables(ctx context.Context) error {
	errDone := errors.New("all rows are stored")
	copied := &counter{report: l.archive.progress, step: stepRestore, total: l.archive.checked.rowBytes}
	err := l.archive.read(ctx, nil /* no Progress */, func(e entry) error {
		if _, hasRows := e.table(); hasRows {
			defer copied.add(e.size)
			return l.copyRows(ctx, e)
		}
		if strings.HasPrefix(e.name, filesFolder) && copied.done == copied.total {
			return errDone
		}
		return nil
	})
	if errors.Is(err, errDone) {
		return nil
	}
	return err
}

func (l *loader) copyRows(ctx context.Context, e entry) error {
	name, _ := e.table()
	if slices.Contains(l.archive.UnknownTables, name) {
		return nil
	}
	i := slices.IndexFunc(l.archive.Tables, func(t Table) bool { return t.Name == name }) // Archive.Check ensured i >= 0
	if _, err := l.tx.Conn().PgConn().CopyFrom(ctx, e.content, l.archive.Tables[i].copySQL("FROM STDIN")); err != nil {
		return fmt.Errorf("restore table %s: %w", name, err)
	}
	return nil
}

// completeSchema undoes the changes of prepare and collects statistics, without which the first queries would be slow.
func (l *loader) completeSchema(ctx context.Context) error {
	progress := &counter{report: l.archive.progress, step: stepIndexes, total: int64(len(l.undoStatements))}
	for _, statement := range slices.Backward(l.undoStatements) {
		if _, err := l.tx.Exec(ctx, statement); err != nil {
			return fmt.Errorf("%s: %w", statement, err)
		}
		progress.add(1)
	}
	_, err := l.tx.Exec(ctx, `ANALYZE`)
	return err
}
