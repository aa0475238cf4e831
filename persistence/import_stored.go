package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectImportedTexts = query(`
		SELECT m.id IS NOT NULL, m.edited_at IS NOT NULL, coalesce(m.spans, '[]')
		FROM unnest($1::uuid[]) WITH ORDINALITY AS u (id, n)
		LEFT JOIN message m ON m.id = u.id AND m.deleted_at IS NULL ORDER BY u.n`)

	selectImportedCommunityName = query(`SELECT coalesce((SELECT name FROM community WHERE id = $1), '')`)
)

// ImportedText is the current text of an imported message.
type ImportedText struct {
	Exists, IsEdited bool
	Spans            []struct{ Text string }
}

// ImportedTexts returns a text for each ID of a message.
func (db *DB) ImportedTexts(ctx context.Context, ids []protocol.AnyID) ([]ImportedText, error) {
	list, err := collect(ctx, db.pool, pgx.RowToStructByPos[ImportedText], selectImportedTexts, ids)
	return list, translateError(err, "read imported messages")
}

// ImportedCommunityName returns the current name of a community, or "" if it does not exist.
func (db *DB) ImportedCommunityName(ctx context.Context, id protocol.AnyID) (name string, err error) {
	err = db.pool.QueryRow(ctx, selectImportedCommunityName, id).Scan(&name)
	return name, translateError(err, "read the name of an imported community")
}
