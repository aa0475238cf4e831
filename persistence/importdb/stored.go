package importdb

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectImportedTexts = query(`
		SELECT m.id IS NOT NULL, m.edited_at IS NOT NULL, coalesce(m.spans, '[]')
		FROM unnest($1::uuid[]) WITH ORDINALITY AS u (id, n)
		LEFT JOIN message m ON m.id = u.id AND m.deleted_at IS NULL ORDER BY u.n`)

	selectImportedCommunityName = query(`SELECT coalesce((SELECT name FROM community WHERE id = $1), '')`)
)

// Text is the current text of an imported message.
type Text struct {
	Exists, IsEdited bool
	Spans            []struct{ Text string }
}

// Texts returns a text for each ID of a message.
func Texts(ctx context.Context, db *persistence.DB, ids []protocol.AnyID) ([]Text, error) {
	list, err := persistence.Collect(ctx, db.Pool(), pgx.RowToStructByPos[Text], selectImportedTexts, ids)
	return list, persistence.TranslateError(err, "read imported messages")
}

// CommunityName returns the current name of a community, or "" if it does not exist.
func CommunityName(ctx context.Context, db *persistence.DB, id protocol.AnyID) (name string, err error) {
	err = db.Pool().QueryRow(ctx, selectImportedCommunityName, id).Scan(&name)
	return name, persistence.TranslateError(err, "read the name of an imported community")
}
