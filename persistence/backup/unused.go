package backup

import (
	"context"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
)

// contentTables are the tables to which everything belongs that people create or import. If they are empty, the other
// tables have only what a server writes by itself when it starts, such as keys and leases.
var contentTables = []string{"app_user", "community", "direct_message_group", "file"}

// RequireUnused returns an error if a database has data that Restore does not overwrite: users and their content, or rows
// in a table that is not Rookery's.
func RequireUnused(ctx context.Context, db *persistence.DB) error {
	return inTx(ctx, db, func(tx pgx.Tx) error { return requireUnused(ctx, tx) })
}

func requireUnused(ctx context.Context, tx pgx.Tx) error {
	tables, err := listTables(ctx, tx)
	if err != nil {
		return err
	}
	own, err := createdByMigrations("TABLE")
	if err != nil {
		return err
	}
	for _, t := range tables {
		if slices.Contains(own, t.Name) && !slices.Contains(contentTables, t.Name) {
			continue
		}
		used := false
		if err := tx.QueryRow(ctx, `SELECT EXISTS (SELECT FROM `+t.quoted()+`)`).Scan(&used); err != nil {
			return err
		}
		if used {
			return fmt.Errorf("the database has data, and restore does not overwrite data: "+
				"choose another --data or an empty database, or move DATA/postgres aside (table %s has rows)", t.Name)
		}
	}
	return nil
}

const selectFunctions = `
	SELECT oid::regprocedure::text FROM pg_proc WHERE pronamespace = current_schema()::regnamespace AND proname = ANY ($1)`

// dropNewerSchema drops the schema of an unused database if its version is higher than the given one. Migrations cannot be
// undone, and the rows of an archive must pass through those that are newer than the archive.
func dropNewerSchema(ctx context.Context, tx pgx.Tx, version int64) error {
	current, err := schemaVersion(ctx, tx)
	if err != nil || current <= version {
		return err
	}
	tables, err := listTables(ctx, tx)
	if err != nil {
		return err
	}
	ownTables, err := createdByMigrations("TABLE")
	if err != nil {
		return err
	}
	for _, t := range tables {
		if !slices.Contains(ownTables, t.Name) { // the migrations would then refuse the database as another application's
			return fmt.Errorf("the database has a newer schema than the archive, and table %s, which this release does not "+
				"know: choose another --data or an empty database", t.Name)
		}
	}
	if _, err := tx.Exec(ctx, `LOCK TABLE `+strings.Join(contentTables, ", ")); err != nil {
		return err
	}
	if err := requireUnused(ctx, tx); err != nil {
		return err
	}
	ownFunctions, err := createdByMigrations("FUNCTION")
	if err != nil {
		return err
	}
	rows, _ := tx.Query(ctx, selectFunctions, ownFunctions) // CollectRows returns the error
	functions, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		return err
	}
	// Without CASCADE, so that a view of the operator prevents this instead of disappearing.
	_, err = tx.Exec(ctx, `DROP TABLE IF EXISTS schema_migration, `+strings.Join(ownTables, ", ")+
		`; DROP FUNCTION `+strings.Join(functions, ", "))
	return err
}

// createdByMigrations returns the names of the objects of a kind, TABLE or FUNCTION, that the migrations create. The
// catalog of Postgres cannot tell them from those that the operator has added.
func createdByMigrations(kind string) ([]string, error) {
	statement := regexp.MustCompile(`(?m)^\s*CREATE (?:OR REPLACE |UNLOGGED )?` + kind + ` (?:IF NOT EXISTS )?(\w+)`)
	files, err := fs.ReadDir(persistence.Migrations(), ".")
	if err != nil {
		return nil, fmt.Errorf("read migrations: %w", err)
	}
	var names []string
	for _, file := range files {
		text, err := fs.ReadFile(persistence.Migrations(), file.Name())
		if err != nil {
			return nil, fmt.Errorf("read migrations: %w", err)
		}
		for _, match := range statement.FindAllSubmatch(text, -1) {
			names = append(names, string(match[1]))
		}
	}
	return names, nil
}
