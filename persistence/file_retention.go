package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	// attachWindow is how long after its upload a file can be attached to a message for the first time.
	attachWindow = `interval '24 hours'`

	filesPerStep = 2000 // files that one call of SweepUploads or ExpireFiles checks
)

// isUnused is an SQL condition: at the time $2, the upload f is not an attachment, picture or sound, and is too old to be attached.
//   - The 26 hours exceed attachWindow, because the row that attaches a file may still be in the write-behind queue.
//   - Emoji and video clips are never unused. replay_clip is checked because an imported clip may have any resource_type.
//   - An empty sound file stays, because a later import can add its content and its sound.
//   - Files of an unfinished import count as used, because the rows that refer to them are stored later.
const isUnused = `(f.deleted_at IS NULL AND f.uploaded_at < $2::timestamptz - interval '26 hours'
	AND (f.resource_type = 'SOUNDBOARD_SOUND' AND f.size > 0 OR f.resource_type IN (
		'MESSAGE_ATTACHMENT', 'USER_AVATAR', 'USER_BANNER', 'COMMUNITY_AVATAR', 'COMMUNITY_BANNER', 'GROUP_AVATAR', 'EVENT_COVER',
		'STICKER'))
	AND NOT EXISTS (SELECT FROM message_attachment a WHERE a.file_id = f.id)
	AND NOT EXISTS (SELECT FROM replay_clip r WHERE r.file_id = f.id)
	AND NOT EXISTS (SELECT FROM app_user u WHERE u.avatar_file_id = f.id)
	AND NOT EXISTS (SELECT FROM app_user u WHERE u.banner_file_id = f.id)
	AND NOT EXISTS (SELECT FROM import_row i JOIN import_run r ON r.id = i.run_id
		WHERE i.kind = 'file' AND i.id = f.id AND r.finished_at IS NULL)
	AND NOT ` + isSharedFile + `)`

// isUnusedAvatar is like isUnused, for the avatar of a webhook or its messages. An import would not copy its own again.
var isUnusedAvatar = `(f.deleted_at IS NULL AND f.resource_type = 'MESSAGE_AVATAR' AND f.uploaded_at < $2::timestamptz - interval '26 hours'
	AND NOT EXISTS (SELECT FROM webhook w WHERE w.avatar_file_id = f.id) AND NOT ` + IsImported("file", "f.id") + `
	AND NOT EXISTS (SELECT FROM trash_item i JOIN trash_row t ON t.item_id = i.id
		WHERE i.community_id = f.community_id AND i.kind = 'WEBHOOK' AND t.content ->> 'avatar_file_id' = f.id::text)
	AND NOT EXISTS (SELECT FROM message m WHERE m.extra ->> 'avatarId' IS NOT NULL AND (m.extra ->> 'avatarId')::uuid = f.id))`

// filePeriod is the shortest file retention period of a message's instance, community and channel; NULL if none is set.
const filePeriod = `make_interval(days => least(i.file_retention_days, co.file_retention_days, c.file_retention_days))`

// isExpired is an SQL condition: at the time $2, every message that shows the file f is unpinned and older than its
// filePeriod. It is false for a clip, if a message has no period (inner coalesce), or if no message shows f (outer one).
const isExpired = `(f.deleted_at IS NULL AND f.resource_type = 'MESSAGE_ATTACHMENT'
	AND NOT EXISTS (SELECT FROM replay_clip r WHERE r.file_id = f.id)
	AND coalesce((SELECT bool_and(NOT ` + isKeptPin + ` AND coalesce(m.sent_at < $2::timestamptz - ` + filePeriod + `, false))
		FROM message_attachment a JOIN message m ON m.id = a.message_id CROSS JOIN instance_settings i
		LEFT JOIN channel c ON c.id = m.channel_id LEFT JOIN community co ON co.id = c.community_id
		WHERE a.file_id = f.id AND m.deleted_at IS NULL), false))`

// isExpiredPreview is like isExpired, for the image of a link preview.
const isExpiredPreview = `(f.deleted_at IS NULL AND f.resource_type = 'LINK_PREVIEW'
	AND EXISTS (SELECT FROM message m CROSS JOIN instance_settings i
		LEFT JOIN channel c ON c.id = m.channel_id LEFT JOIN community co ON co.id = c.community_id
		WHERE m.id = f.message_id AND NOT ` + isKeptPin + ` AND m.sent_at < $2::timestamptz - ` + filePeriod + `))`

// isExpiredInTrash is like isExpired, for the files of removed messages.
const isExpiredInTrash = `(f.trash_id IS NOT NULL AND f.resource_type IN ('MESSAGE_ATTACHMENT', 'LINK_PREVIEW')
	AND coalesce((SELECT bool_and(NOT ` + isKeptPin + ` AND coalesce(m.sent_at < $2::timestamptz - ` + filePeriod + `, false))
		FROM message m CROSS JOIN instance_settings i JOIN channel c ON c.id = m.channel_id JOIN community co ON co.id = c.community_id
		WHERE m.id = ANY (ARRAY (SELECT f.message_id UNION ALL SELECT a.message_id FROM message_attachment a WHERE a.file_id = f.id
			UNION ALL SELECT t.message_id FROM trash_message t
			WHERE t.item_id = f.trash_id AND t.saved IS NOT NULL AND f.id = ANY (t.file_ids)))), false))`

var (
	sweepUnused  = newFileSweep(`(` + isUnused + ` OR ` + isUnusedAvatar + `)`)
	sweepExpired = newFileSweep(`(` + isExpired + ` OR ` + isExpiredPreview + ` OR ` + isExpiredInTrash + `)`)

	selectHasRetention = query(`
		SELECT EXISTS (SELECT FROM instance_settings WHERE file_retention_days IS NOT NULL)
			OR EXISTS (SELECT FROM community WHERE file_retention_days IS NOT NULL)
			OR EXISTS (SELECT FROM channel WHERE file_retention_days IS NOT NULL)`)

	// lockUploads skips files that are locked, because another transaction is about to use them.
	lockUploads = query(`SELECT id FROM file WHERE id = ANY ($1) FOR UPDATE SKIP LOCKED`)
)

// fileSweep has the statements that delete the files for which an SQL condition is true. $2 is the present time.
type fileSweep struct {
	selectNext  string // returns the next $3 files after $1: ID, uploader, and whether to delete the file
	markDeleted string // marks those of the files $1 as deleted for which the condition is still true
}

func newFileSweep(condition string) fileSweep {
	return fileSweep{
		selectNext: query(`
			SELECT f.id, f.uploaded_by, ` + condition + `
			FROM (SELECT * FROM file WHERE id > $1 ORDER BY id LIMIT $3) AS f ORDER BY f.id`),
		// recordUnpublishedDeletion notes that clients still need an event for each message that shows the file.
		markDeleted: query(`
			UPDATE file f SET deleted_at = $2, ` + recordUnpublishedDeletion + ` WHERE f.id = ANY ($1) AND ` + condition),
	}
}

// SweepUploads marks unused uploads as deleted, so that they do not count for the quota any more. One call checks up to
// filesPerStep files with IDs greater than after. It returns the ID after which to continue, or zero when all are checked.
func (db *DB) SweepUploads(ctx context.Context, now protocol.Instant,
	after protocol.FileID) (last protocol.FileID, err error) {
	last, err = db.sweepFiles(ctx, sweepUnused, now, after)
	return last, TranslateError(err, "delete unused uploads")
}

// ExpireFiles marks expired files as deleted (see isExpired). Its arguments and results are those of SweepUploads.
func (db *DB) ExpireFiles(ctx context.Context, now protocol.Instant,
	after protocol.FileID) (last protocol.FileID, err error) {
	if after.IsZero() { // most instances have no retention period for files, and need not check them
		if needed, err := readValueOrZero[bool](ctx, db, "look for periods of files", selectHasRetention); err != nil || !needed {
			return last, err
		}
	}
	last, err = db.sweepFiles(ctx, sweepExpired, now, after)
	return last, TranslateError(err, "delete old files")
}

func (db *DB) sweepFiles(ctx context.Context, s fileSweep, now protocol.Instant,
	after protocol.FileID) (last protocol.FileID, err error) {
	type checkedFile struct {
		ID        protocol.FileID
		Uploader  protocol.UserID
		MayDelete bool
	}
	checked, err := Collect(ctx, db.pool, scanStruct[checkedFile], s.selectNext, zeroNotNull(protocol.AnyID(after)), now, filesPerStep)
	if err != nil {
		return last, err
	}
	var files []protocol.FileID     // to delete
	var uploaders []protocol.UserID // of these files
	for _, f := range checked {
		if f.MayDelete {
			files, uploaders = append(files, f.ID), append(uploaders, f.Uploader)
		}
	}
	if len(files) > 0 {
		err = db.markFilesDeleted(ctx, s.markDeleted, files, uploaders, now)
	}
	if len(checked) == filesPerStep { // more files may follow
		last = checked[filesPerStep-1].ID
	}
	return last, err
}

// markFilesDeleted runs the statement markDeleted of a fileSweep. To avoid deadlocks, it locks the uploaders first.
func (db *DB) markFilesDeleted(ctx context.Context, markDeleted string, files []protocol.FileID,
	uploaders []protocol.UserID, now protocol.Instant) error {
	return db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockUsers, uploaders); err != nil {
			return err
		}
		locked, err := Collect(ctx, tx, pgx.RowTo[protocol.FileID], lockUploads, files)
		if err != nil {
			return err
		}
		_, err = tx.Exec(ctx, markDeleted, locked, now)
		return err
	})
}
