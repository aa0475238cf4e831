package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	// lockUploadFor returns whether the file $1 has the resource type $2 and the community $3, and its longer side in pixels.
	lockUploadFor = query(`
		SELECT resource_type = $2 AND community_id IS NOT DISTINCT FROM $3, coalesce(greatest(width, height), 0)
		FROM file WHERE id = $1 AND deleted_at IS NULL FOR SHARE`)
)

// lockCommunityFile checks and locks the file of a new emoji, sound or cover. For an image, it returns the longer side in pixels.
func lockCommunityFile(ctx context.Context, tx pgx.Tx, file protocol.FileID, resourceType string,
	community protocol.CommunityID, creator *protocol.UserID) (side int, err error) {
	if _, err := tx.Exec(ctx, lockAccount, creator); err != nil { // before the file, to avoid a deadlock
		return 0, err
	}
	var matches bool
	if err := tx.QueryRow(ctx, lockUploadFor, file, resourceType, community).Scan(&matches, &side); err != nil {
		return 0, replaceNoRows(err, protocol.ErrFileNotFound)
	}
	if !matches {
		return 0, protocol.BadRequest(protocol.ReasonUploadTargetNotAllowed, "The file was not uploaded as a "+resourceType+" of this community")
	}
	return side, nil
}

var errHugeImage = protocol.BadRequest(protocol.ReasonImageTooLarge,
	fmt.Sprintf("An emoji or sticker must not be wider or higher than %d pixels", protocol.MaxEmojiSide))

// lockSmallImage is lockCommunityFile for an emoji or sticker.
func lockSmallImage(ctx context.Context, tx pgx.Tx, file protocol.FileID, resourceType string,
	community protocol.CommunityID, creator *protocol.UserID) error {
	side, err := lockCommunityFile(ctx, tx, file, resourceType, community, creator)
	if side > protocol.MaxEmojiSide {
		return errHugeImage
	}
	return err
}
