package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// insertClip leaves the channel null if it was deleted since the recording.
var insertClip = query(`
	INSERT INTO replay_clip (id, user_id, file_id, channel_id, duration_seconds, captured_at, name)
	VALUES ($1, $2, $3, (SELECT id FROM channel WHERE id = $4), $5, $6, nullif($7, ''))`)

// NewClip describes a clip whose bytes are in the storage already. A clip is a video that a user has cut from the
// recording of a screen share. It stays in the user's library until the user deletes it.
type NewClip struct {
	ID       protocol.AnyID
	User     protocol.UserID
	Channel  protocol.ChannelID // voice channel in which it was recorded; it may no longer exist
	Name     string             // empty: none
	Seconds  int
	File     protocol.FileID
	Filename string
	Size     int64            // bytes
	Checksum string           // SHA-256 in hex
	Storage  string           // type of the storage
	Path     string           // in the storage
	At       protocol.Instant // when the clip was cut
}

// InsertClip stores a clip, private at first. It returns protocol.ErrQuota if the clip exceeds the user's quota.
func (db *DB) InsertClip(ctx context.Context, c NewClip) error {
	f := protocol.File{ // without width and height: a job measures them later
		ID: c.File, Filename: c.Filename, MimeType: "video/mp4", FileType: "VIDEO", Size: c.Size, Checksum: c.Checksum,
		UploadedByID: &c.User, UploadedAt: c.At, ResourceType: protocol.FileClip, StorageType: c.Storage,
		UserID: &c.User, // this user may always read the file
	}
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if err := storeFile(ctx, tx, f, c.Path); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, insertClip, c.ID, c.User, c.File, c.Channel, c.Seconds, c.At, c.Name)
		return err
	})
	return TranslateError(err, "store clip")
}

// selectClipToPost requires that the user $2 owns both the clip and its file: in imported data, the owners may differ.
var selectClipToPost = query(`
	SELECT r.duration_seconds, (` + attachmentText + `)::json FROM replay_clip r JOIN file f ON f.id = r.file_id
	WHERE r.id = $1 AND r.user_id = $2 AND f.user_id = $2 AND f.deleted_at IS NULL`)

// ClipToPost is a clip that its user wants to attach to a message.
type ClipToPost struct {
	Seconds int
	File    protocol.Attachment
}

// ClipToPost reads a clip of the user, or nil if there is none.
func (db *DB) ClipToPost(ctx context.Context, clip protocol.AnyID, user protocol.UserID) (*ClipToPost, error) {
	// Not scanStruct, which expects a column for each field of File: attachmentText selects File as one JSON value.
	return readRowOrNil(ctx, db, "read clip "+clip.String(), pgx.RowToStructByPos[ClipToPost], selectClipToPost, clip, user)
}

const (
	clipColumnsAfterChannel = `r.id, r.file_id, r.duration_seconds, r.is_public, r.captured_at, f.size, f.filename, r.name, ` + hasThumbnail
	clipColumns             = `r.channel_id, ` + clipColumnsAfterChannel
)

var (
	// selectClips returns the clips of the user $5 that follow the clip $4, or only the public ones if $2 is true. $1 is the reader.
	selectClips = query(withReadable + `
		SELECT CASE WHEN r.user_id = $1 OR r.channel_id IN (SELECT id FROM readable) THEN r.channel_id END, ` + clipColumnsAfterChannel + `
		FROM replay_clip r JOIN file f ON f.id = r.file_id
		WHERE r.user_id = $5 AND (r.is_public OR NOT $2) AND f.deleted_at IS NULL
			AND ($4::uuid IS NULL
				OR (r.captured_at, r.id) < (SELECT p.captured_at, p.id FROM replay_clip p WHERE p.id = $4 AND p.user_id = $5))
		ORDER BY r.captured_at DESC, r.id DESC LIMIT $3`)

	selectClip = query(`
		SELECT ` + clipColumns + ` FROM replay_clip r JOIN file f ON f.id = r.file_id
		WHERE r.id = $1 AND r.user_id = $2 AND f.deleted_at IS NULL`)

	updateClip = query(`
		UPDATE replay_clip r SET is_public = coalesce($3, r.is_public), name = nullif(coalesce($4, r.name), '') FROM file f
		WHERE r.id = $1 AND r.user_id = $2 AND f.id = r.file_id AND f.deleted_at IS NULL RETURNING ` + clipColumns)

	deleteClip = query(`DELETE FROM replay_clip WHERE id = $1 AND user_id = $2 RETURNING file_id`)

	// markClipFileDeleted marks the file $1 as deleted. The readers of messages that show the file get an event later.
	markClipFileDeleted = query(`
		UPDATE file f SET deleted_at = $2, ` + recordUnpublishedDeletion + ` WHERE f.id = $1 AND f.deleted_at IS NULL`)
)

func scanClip(row pgx.CollectableRow) (c protocol.Clip, err error) {
	err = row.Scan(&c.ChannelID, &c.ID, &c.FileID, &c.Seconds, &c.IsPublic, &c.CapturedAt, &c.Size, &c.Filename, &c.Name, &c.HasThumbnail)
	c.DownloadURL = protocol.ClipURL(c.FileID)
	return c, err
}

// Clips lists a page of a user's clips, newest first; with publicOnly only those that all users may see.
func (db *DB) Clips(ctx context.Context, reader, user protocol.UserID, publicOnly bool, after protocol.AnyID) ([]protocol.Clip, error) {
	return listRows(ctx, db, "list clips", scanClip, selectClips, reader, publicOnly, protocol.MaxClips, after, user)
}

// Clip reads a clip of the user. It returns ErrNoClip if the user has no such clip.
func (db *DB) Clip(ctx context.Context, clip protocol.AnyID, user protocol.UserID) (protocol.Clip, error) {
	return readRowOrError(ctx, db, "read clip", protocol.ErrNoClip, scanClip, selectClip, clip, user)
}

// UpdateClip sets whether all users may see a clip, and its name; nil changes nothing. It returns ErrNoClip if there is no such clip.
func (db *DB) UpdateClip(ctx context.Context, clip protocol.AnyID, user protocol.UserID,
	public *bool, name *string) (protocol.Clip, error) {
	return readRowOrError(ctx, db, "update clip", protocol.ErrNoClip, scanClip, updateClip, clip, user, public, name)
}

// DeleteClip deletes a clip of the user and marks its file as deleted, so that a job deletes the bytes. It returns the
// file, or ErrNoClip if the user has no such clip.
func (db *DB) DeleteClip(ctx context.Context, clip protocol.AnyID, user protocol.UserID,
	at protocol.Instant) (protocol.FileID, error) {
	var file protocol.FileID
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockAccount, user); err != nil { // lock the user before the file, to avoid a deadlock
			return err
		}
		if err := tx.QueryRow(ctx, deleteClip, clip, user).Scan(&file); err != nil {
			return replaceNoRows(err, protocol.ErrNoClip)
		}
		return execExpectingChange(ctx, tx, protocol.ErrNoClip, markClipFileDeleted, file, at) // fails if the file is marked already
	})
	return file, TranslateError(err, "delete clip")
}

// selectMessagesWithClips returns at most $2 messages that show clips of the user $1.
var selectMessagesWithClips = query(`
	SELECT a.file_id, a.message_id, m.channel_id, m.direct_message_group_id
	FROM file f JOIN message_attachment a ON a.file_id = f.id JOIN message m ON m.id = a.message_id
	WHERE f.user_id = $1 AND f.resource_type = 'REPLAY_CLIP' AND f.deleted_at IS NULL AND m.deleted_at IS NULL LIMIT $2`)

// ShownClip is a clip and a message that shows it.
type ShownClip struct {
	File    protocol.FileID
	Message PlacedMessage // the ID of the message, and its channel or group
}

// MessagesWithClips lists at most 1000 messages that show clips of a user, so that an event can remove the clips when
// the account is deleted. Messages beyond the limit keep showing their clips until their conversations are reloaded.
func (db *DB) MessagesWithClips(ctx context.Context, user protocol.UserID) ([]ShownClip, error) {
	return listRows(ctx, db, "list messages with clips", scanStruct[ShownClip], selectMessagesWithClips, user, 1000 /* limit */)
}
