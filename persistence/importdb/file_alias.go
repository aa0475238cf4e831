package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	insertFileAlias = query(`
		INSERT INTO import_row (kind, id, run_id, foreign_id) VALUES ('alias of a file', $1, 0, $2::uuid::text) ON CONFLICT DO NOTHING`)
	selectFileAlias = query(`SELECT (SELECT foreign_id::uuid FROM import_row WHERE kind = 'alias of a file' AND id = $1)`)
)

// FileAlias is a second ID of a file, which can be derived from a link to it. It outlives the file, so that a link doesn't
// bring back a file that was deleted here.
type FileAlias struct{ Alias, File protocol.AnyID }

// Store may precede the file.
func (a FileAlias) Store(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, insertFileAlias, a.Alias, a.File)
	return persistence.TranslateError(err, "store the alias of a file")
}

// AliasedFile returns zero for an unknown alias.
func (i *Import) AliasedFile(ctx context.Context, alias protocol.AnyID) (file protocol.AnyID, err error) {
	err = i.conn.QueryRow(ctx, selectFileAlias, alias).Scan(&file)
	return file, persistence.TranslateError(err, "find the file of a link")
}
