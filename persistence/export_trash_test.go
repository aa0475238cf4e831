package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"
)

// RestoreAllRows takes all rows of a table out of the trash.
func RestoreAllRows(ctx context.Context, tx pgx.Tx, table string) error {
	_, err := restoreRows(ctx, tx, table, `true`)
	return err
}
