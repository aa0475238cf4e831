package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectEmoji = query(`
		SELECT id, community_id, name, file_id, created_by, created_at FROM custom_emoji WHERE community_id = $1`)

	insertEmoji = query(`
		INSERT INTO custom_emoji (id, community_id, name, file_id, created_by, created_at) VALUES ($1, $2, $3, $4, $5, $6)`)

	renameEmoji = query(`UPDATE custom_emoji SET name = $2 WHERE id = $1`)
)

// CreateEmoji stores a custom emoji. It returns a conflict if the name is taken, and NotFound if there is no such file.
func (db *DB) CreateEmoji(ctx context.Context, lease Lease, e protocol.CustomEmoji) error {
	return db.fencedTx(ctx, lease, "create emoji", func(tx pgx.Tx) error {
		if err := lockSmallImage(ctx, tx, e.FileID, protocol.FileEmoji, e.CommunityID, e.CreatedBy); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertEmoji, e.ID, e.CommunityID, e.Name, e.FileID, e.CreatedBy, e.CreatedAt)
		return err
	})
}

// RenameEmoji returns a conflict if the name is taken.
func (db *DB) RenameEmoji(ctx context.Context, lease Lease, id protocol.EmojiID, name string) error {
	return db.fencedExec(ctx, lease, "rename emoji", renameEmoji, id, name)
}
