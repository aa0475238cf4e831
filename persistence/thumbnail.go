package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// hasThumbnail is an SQL condition: the file f has a stored thumbnail, or protocol.File.IsScalable is true.
const hasThumbnail = `(f.thumbnail_path IS NOT NULL OR f.file_type = 'IMAGE' AND f.mime_type NOT IN ('image/svg+xml', 'image/gif'))`

var (
	selectVideo = query(`
		SELECT ` + grantColumns + ` FROM file f
		WHERE f.id = $1 AND f.deleted_at IS NULL AND f.file_type = 'VIDEO'`)

	setThumbnail = query(`UPDATE file SET thumbnail_path = $2, thumbnail_revision = 2 WHERE id = $1 AND deleted_at IS NULL`)

	// selectMessagesWithFile lists the messages after $2. For the first page $2 is NULL, which becomes the smallest UUID.
	selectMessagesWithFile = query(`
		SELECT a.message_id, m.channel_id, m.direct_message_group_id
		FROM message_attachment a JOIN message m ON m.id = a.message_id
		WHERE a.file_id = $1 AND m.deleted_at IS NULL AND a.message_id > coalesce($2, '00000000-0000-0000-0000-000000000000'::uuid)
		ORDER BY a.message_id LIMIT $3`)

	// selectMissingThumbnails must have the same condition as the index file_thumbnail_missing_idx, so that Postgres
	// uses this index. The server tries five times to make a thumbnail.
	selectMissingThumbnails = query(`
		SELECT id FROM file
		WHERE file_type = 'VIDEO' AND thumbnail_path IS NULL AND deleted_at IS NULL AND thumbnail_tries < 5
		ORDER BY id LIMIT $1`)

	// selectOutdatedThumbnails has the condition of the index file_thumbnail_outdated_idx.
	selectOutdatedThumbnails = query(`
		SELECT id FROM file
		WHERE file_type = 'VIDEO' AND thumbnail_path IS NOT NULL AND thumbnail_revision < 2 AND deleted_at IS NULL
			AND thumbnail_tries < 5
		ORDER BY id LIMIT $1`)

	countThumbnailTry = query(`UPDATE file SET thumbnail_tries = thumbnail_tries + 1 WHERE id = $1 AND thumbnail_tries < 5`)
	setNoMoreTries    = query(`UPDATE file SET thumbnail_tries = 5 WHERE id = $1`)
)

// Video returns a video's row and the paths of its bytes and thumbnail, or ErrFileNotFound. Although this data has the
// type FileGrant, Video checks no permission.
func (db *DB) Video(ctx context.Context, id protocol.FileID) (protocol.FileGrant, error) {
	return readRowOrError(ctx, db, "read video", protocol.ErrFileNotFound, scanStruct[protocol.FileGrant], selectVideo, id)
}

// SetThumbnail stores the path of a file's thumbnail. It returns ErrFileNotFound if the file was deleted.
func (db *DB) SetThumbnail(ctx context.Context, id protocol.FileID, path string) error {
	return TranslateError(execExpectingChange(ctx, db.pool, protocol.ErrFileNotFound, setThumbnail, id, path), "store thumbnail")
}

// MessagesWithFile lists at most limit messages that show a file, sorted by ID.
func (db *DB) MessagesWithFile(ctx context.Context, id protocol.FileID, after protocol.MessageID, limit int) ([]PlacedMessage, error) {
	return listRows(ctx, db, "list messages with file", scanStruct[PlacedMessage], selectMessagesWithFile, id, after, limit)
}

// MissingThumbnails lists at most limit videos that have no thumbnail and have been tried fewer than five times.
func (db *DB) MissingThumbnails(ctx context.Context, limit int) ([]protocol.FileID, error) {
	return listRows(ctx, db, "list videos without thumbnail", pgx.RowTo[protocol.FileID], selectMissingThumbnails, limit)
}

// OutdatedThumbnails lists at most limit videos whose thumbnail may have wrong colors, because an earlier release or
// another server made it.
func (db *DB) OutdatedThumbnails(ctx context.Context, limit int) ([]protocol.FileID, error) {
	return listRows(ctx, db, "list outdated thumbnails", pgx.RowTo[protocol.FileID], selectOutdatedThumbnails, limit)
}

// CountThumbnailTry counts a try to make a thumbnail. allowed is false if there were five tries already. Call it before
// the try: otherwise a video that crashes the server would be tried again after each restart.
func (db *DB) CountThumbnailTry(ctx context.Context, id protocol.FileID) (allowed bool, err error) {
	return db.execAndReportChange(ctx, "count thumbnail", countThumbnailTry, id) // true if the UPDATE changes a row
}

// MarkThumbnailFailed records that no thumbnail can be made of a video, so that the server does not try again.
func (db *DB) MarkThumbnailFailed(ctx context.Context, id protocol.FileID) error {
	return db.exec(ctx, "give up thumbnail", setNoMoreTries, id)
}
