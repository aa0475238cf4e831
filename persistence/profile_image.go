package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	lockProfileImages = query(`SELECT avatar_file_id, banner_file_id FROM app_user WHERE id = $1 FOR NO KEY UPDATE`)

	// removeProfileImages takes the files $1 off all profiles, marks them as deleted, and returns the users.
	removeProfileImages = query(`
		WITH changed AS (
			UPDATE app_user SET avatar_file_id = CASE WHEN avatar_file_id <> ALL ($1) THEN avatar_file_id END,
				banner_file_id = CASE WHEN banner_file_id <> ALL ($1) THEN banner_file_id END
			WHERE avatar_file_id = ANY ($1) OR banner_file_id = ANY ($1) RETURNING id
		), deleted AS (
			UPDATE file SET deleted_at = $2 WHERE id = ANY ($1) AND resource_type IN ('USER_AVATAR', 'USER_BANNER') AND deleted_at IS NULL
		)
		SELECT id FROM changed`)

	selectProfileUser = query(`SELECT ` + publicUserColumns + ` FROM app_user u WHERE u.id = $1`)
)

// RemoveProfileImage deletes a user's avatar or banner. It returns NotFound if there is no such user.
func (db *DB) RemoveProfileImage(ctx context.Context, lease Lease, req protocol.RemoveProfileImage, at protocol.Instant) error {
	return db.fencedTx(ctx, lease, "remove image of profile", func(tx pgx.Tx) error {
		var image, banner protocol.FileID
		if err := tx.QueryRow(ctx, lockProfileImages, req.ID).Scan(&image, &banner); err != nil {
			return replaceNoRows(err, errNoUser)
		}
		if req.Image == "banner" {
			image = banner
		}
		if image.IsZero() {
			return nil
		}
		_, err := tx.Exec(ctx, removeProfileImages, []protocol.FileID{image}, at)
		return err
	})
}

// ProfileToPublish reads a profile with those who get its changes. The user's ID is zero if there is no such user.
func (db *DB) ProfileToPublish(ctx context.Context, id protocol.UserID) (p Profile, err error) {
	b := &pgx.Batch{}
	queueRowOrZero(b, &p.User, selectProfileUser, id)
	p.queueAudience(b, id)
	err = db.pool.SendBatch(ctx, b).Close()
	return p, TranslateError(err, "read profile")
}
