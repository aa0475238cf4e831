package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectStickers = query(`
		SELECT id, community_id, name, description, keywords, file_id, created_by, created_at FROM sticker
		WHERE community_id = $1 ORDER BY created_at, id`)

	insertSticker = query(`
		INSERT INTO sticker (id, community_id, name, description, keywords, file_id, created_by, created_at)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8)`)

	updateSticker = query(`UPDATE sticker SET name = $2, description = $3, keywords = $4 WHERE id = $1`)
)

// CreateSticker stores a sticker. It returns NotFound if there is no such file.
func (db *DB) CreateSticker(ctx context.Context, lease Lease, s protocol.CommunitySticker) error {
	return db.fencedTx(ctx, lease, "create sticker", func(tx pgx.Tx) error {
		if err := lockSmallImage(ctx, tx, s.FileID, protocol.FileSticker, s.CommunityID, s.CreatedBy); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertSticker, s.ID, s.CommunityID, s.Name, s.Description, s.Keywords, s.FileID, s.CreatedBy, s.CreatedAt)
		return err
	})
}

// UpdateSticker stores the texts of a sticker.
func (db *DB) UpdateSticker(ctx context.Context, lease Lease, s protocol.CommunitySticker) error {
	return db.fencedExec(ctx, lease, "update sticker", updateSticker, s.ID, s.Name, s.Description, s.Keywords)
}
