package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"
)

var (
	updateIcon = query(`UPDATE instance_settings SET icon = $1`)
	selectIcon = query(`SELECT icon FROM instance_settings`)
)

// SetIcon stores the server's icon, a PNG. nil removes it.
func (db *DB) SetIcon(ctx context.Context, png []byte) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, updateIcon, png)
		return err
	}), "store the server's icon")
}

// Icon returns what SetIcon has stored.
func (db *DB) Icon(ctx context.Context) ([]byte, error) {
	return readValueOrZero[[]byte](ctx, db, "read the server's icon", selectIcon)
}
