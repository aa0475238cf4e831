package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// A replaced icon, banner or cover waits in an item that no list shows. Setting it again, as undoing does, takes it out.

var (
	trashPicture = query(`
		WITH replaced AS (
			UPDATE file f SET deleted_at = $4, trash_id = gen_random_uuid()
				WHERE f.id = $1 AND f.deleted_at IS NULL AND NOT ` + isSharedFile + `
			RETURNING trash_id)
		INSERT INTO trash_item (id, act_id, kind, community_id, target_id, deleted_at, kept_until)
		SELECT trash_id, trash_id, 'PICTURE', $2, $3, $4, $4 + ` + trashPeriod + ` FROM replaced`)

	takeBackPicture = query(`
		WITH item AS (
			DELETE FROM trash_item WHERE id = (SELECT trash_id FROM file WHERE id = $1 AND resource_type = $3)
				AND kind = 'PICTURE' AND target_id = $2 AND kept_until IS NOT NULL RETURNING id)
		UPDATE file SET deleted_at = NULL, untold_after = NULL FROM item WHERE file.id = $1`)
)

// pictureChange replaces a picture of a community, or of something in it.
type pictureChange struct {
	community protocol.CommunityID
	of        protocol.AnyID
	purpose   string
	old, new  *protocol.FileID
}

// check runs checkUpload for a new picture, unless that comes back from the trash.
func (c pictureChange) check(ctx context.Context, tx pgx.Tx, checkUpload func() error) error {
	if c.new == nil || sameFile(c.old, c.new) {
		return nil
	}
	if restored, err := tx.Exec(ctx, takeBackPicture, c.new, c.of, c.purpose); err != nil || restored.RowsAffected() > 0 {
		return err
	}
	return checkUpload()
}

// queueTrash must follow the change.
func (c pictureChange) queueTrash(b *pgx.Batch, at protocol.Instant) {
	if c.old != nil {
		b.Queue(trashPicture, c.old, c.community, c.of, at)
	}
}
