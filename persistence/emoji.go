package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectEmoji = query(`
		SELECT id, community_id, name, file_id, created_by, created_at FROM custom_emoji WHERE community_id = $1`)

	// lockEmojiFile returns whether the file $1 was uploaded as an emoji of the community $2, and its longer side in pixels.
	lockEmojiFile = query(`
		SELECT resource_type = 'CUSTOM_EMOJI' AND community_id IS NOT DISTINCT FROM $2, coalesce(greatest(width, height), 0)
		FROM file WHERE id = $1 AND deleted_at IS NULL FOR SHARE`)

	insertEmoji = query(`
		INSERT INTO custom_emoji (id, community_id, name, file_id, created_by, created_at) VALUES ($1, $2, $3, $4, $5, $6)`)

	renameEmoji = query(`UPDATE custom_emoji SET name = $2 WHERE id = $1`)
	deleteEmoji = query(`DELETE FROM custom_emoji WHERE id = $1`)

	lockUploader = query(`SELECT FROM app_user WHERE id = (SELECT uploaded_by FROM file WHERE id = $1) FOR NO KEY UPDATE`)
)

var (
	errNoEmojiFile = protocol.BadRequest(protocol.ReasonUploadTargetNotAllowed, "The file was not uploaded as an emoji of this community")
	errHugeEmoji   = protocol.BadRequest(protocol.ReasonImageTooLarge,
		fmt.Sprintf("An emoji must not be wider or higher than %d pixels", protocol.MaxEmojiSide))
)

// CreateEmoji stores a custom emoji. It returns a conflict if the name is taken, and NotFound if there is no such file.
func (db *DB) CreateEmoji(ctx context.Context, lease Lease, e protocol.CustomEmoji) error {
	return db.fencedTx(ctx, lease, "create emoji", func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockAccount, e.CreatedBy); err != nil { // before the file, to avoid a deadlock
			return err
		}
		var isEmojiFile bool
		var side int
		switch err := tx.QueryRow(ctx, lockEmojiFile, e.FileID, e.CommunityID).Scan(&isEmojiFile, &side); {
		case err != nil:
			return replaceNoRows(err, protocol.ErrFileNotFound)
		case !isEmojiFile:
			return errNoEmojiFile
		case side > protocol.MaxEmojiSide:
			return errHugeEmoji
		}
		_, err := tx.Exec(ctx, insertEmoji, e.ID, e.CommunityID, e.Name, e.FileID, e.CreatedBy, e.CreatedAt)
		return err
	})
}

// RenameEmoji returns a conflict if the name is taken.
func (db *DB) RenameEmoji(ctx context.Context, lease Lease, id protocol.EmojiID, name string) error {
	return db.fencedExec(ctx, lease, "rename emoji", renameEmoji, id, name)
}

// DeleteEmoji deletes a custom emoji, and marks its file as deleted unless something else shows it.
func (db *DB) DeleteEmoji(ctx context.Context, lease Lease, e protocol.CustomEmoji, now protocol.Instant) error {
	b := &pgx.Batch{}
	b.Queue(lockUploader, e.FileID) // a trigger changes the uploader's used storage; users are locked before files
	b.Queue(deleteEmoji, e.ID)
	b.Queue(markUnusedImagesDeleted, []protocol.FileID{e.FileID}, now)
	return db.fencedBatch(ctx, lease, "delete emoji", b)
}
