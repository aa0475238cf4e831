package persistence

import (
	"cmp"
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	// fileColumns are the columns of protocol.File.
	fileColumns = `f.id, f.filename, f.mime_type, f.file_type, f.size, f.checksum, f.uploaded_by, f.uploaded_at,
	f.deleted_at, f.resource_type, f.user_id, f.community_id, f.message_id, f.storage_type, f.width, f.height, f.memo, f.description,
	` + hasThumbnail + `, coalesce(f.may_have_location, false)`

	// grantColumns are the columns of protocol.FileGrant: a file with the paths of its bytes and of its thumbnail.
	grantColumns = fileColumns + `, f.storage_path, coalesce(f.thumbnail_path, ''), f.may_have_metadata OR ` + mayBeUncheckedPhoto

	// mayBeUncheckedPhoto is an SQL condition. Releases up to 1.2.0 stored TIFF and raw photos as unknown files, or CR3 as a video.
	mayBeUncheckedPhoto = `f.may_have_location IS NULL AND (f.mime_type = '` + protocol.TypeUnknown + `' OR f.filename ILIKE '%.cr3')`
)

// FileAccess is a file with all facts that decide whether a user may read it.
type FileAccess struct {
	protocol.FileGrant

	// The message for which the file was uploaded, and its channel or group. All are false if there is no such message.
	MessageVisible bool // the message exists and is not deleted, nor is its thread
	InChannel      bool // the message is in a channel, not in a group
	ChannelExists  bool // the channel exists
	ChannelPrivate bool // the channel is private
	ChannelMember  bool // the user is a member of the private channel
	ReadsChannel   bool // the user may read the channel
	GroupMember    bool // the user is a member of the group

	HasCommunity    bool // the file belongs to a community, directly or through its channel
	CommunityMember bool // the user is a member of that community

	// Shared is true for a public clip, and for the picture of one of the user's groups. For another clip, or for an
	// attachment that was uploaded before its message, it is true if the user may read a message that shows the file,
	// or was given the file in an interaction. For a cover, it is true for the uploader and those who see the event.
	Shared bool
}

// quotaLeft is an SQL expression: how many more bytes the user u may store. A user and their bots share the user's quota.
// Only u is locked during an upload, so simultaneous uploads can exceed the shared quota together.
const quotaLeft = `least(u.storage_quota_bytes - u.storage_used_bytes - (` + reservedBytes + `up.user_id = u.id), (
	SELECT o.storage_quota_bytes - o.storage_used_bytes - (
		SELECT sum(a.storage_used_bytes)::bigint FROM bot b JOIN app_user a ON a.id = b.user_id WHERE b.owner_id = o.id)
		- (` + reservedBytes + `up.user_id = ANY (o.id || ARRAY (SELECT user_id FROM bot WHERE owner_id = o.id)))
	FROM app_user o WHERE o.id = coalesce((SELECT owner_id FROM bot WHERE user_id = u.id), u.id)))`

var (
	// selectUploadAllowance returns an UploadAllowance. If instance_settings has no row yet, Limit is 500 MiB (524288000 bytes).
	selectUploadAllowance = query(`
		SELECT coalesce((SELECT max(max_file_size_bytes) FROM instance_settings), 524288000), remaining FROM (
			SELECT ` + quotaLeft + ` AS remaining FROM app_user u WHERE u.id = $1
			UNION ALL SELECT ` + webhookQuotaLeft + ` FROM (SELECT ` + webhookCommunity("$1") + ` AS id) AS home WHERE home.id IS NOT NULL
		) AS uploader`)

	// insertFile inserts nothing if the file exceeds the quota. It locks the user, so that simultaneous uploads cannot
	// exceed the quota together. A trigger keeps storage_used_bytes up to date.
	insertFile = query(`
		INSERT INTO file (id, filename, mime_type, file_type, size, checksum, uploaded_by, uploaded_at, resource_type,
			user_id, community_id, message_id, storage_type, storage_path, width, height, memo, description, may_have_location)
		SELECT $1, $2, $3, $4, $5, $6, u.id, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19
		FROM app_user u WHERE u.id = $7 AND $5 <= ` + quotaLeft + ` FOR NO KEY UPDATE`)

	// readsMessageChannel is an SQL condition: the user $1 may read the channel of the message m. Instance owners may read all
	// channels, but no DMs.
	readsMessageChannel = `(` + readsChannel("$1", "m.channel_id") + ` OR ` + isInstanceOwner + ` AND NOT ` + lacksFactor("$1") + `
		AND ` + RowExists(`FROM channel any_channel WHERE any_channel.id = m.channel_id AND any_channel.deleted_at IS NULL
			AND `+isLiveCommunity("any_channel.community_id")) + `)`

	// seesAttachment is an SQL condition: the user $1 may read a message that shows the file f, or the webhook $1 has sent it.
	seesAttachment = `EXISTS (SELECT FROM message_attachment a JOIN message m ON m.id = a.message_id
		WHERE a.file_id = f.id AND m.deleted_at IS NULL AND ` + threadVisible + ` AND (
			EXISTS (SELECT FROM direct_message_group_member s WHERE s.user_id = $1 AND s.group_id = m.direct_message_group_id)
			OR ` + readsMessageChannel + ` OR m.extra ->> 'webhookId' = $1::uuid::text))`

	// showingCommunity is an SQL expression: a community whose picture is the file f. DESC puts those of the user $1 first.
	showingCommunity = `(SELECT o.id FROM community o WHERE o.avatar_file_id = f.id OR o.banner_file_id = f.id
		ORDER BY o.deleted_at IS NULL
			AND EXISTS (SELECT FROM membership s WHERE s.user_id = $1 AND s.community_id = o.id) DESC LIMIT 1)`

	// selectFileAccess returns the fields of FileAccess for the user $1 and the file $2. "home" is the file's community.
	selectFileAccess = query(`
		SELECT ` + grantColumns + `,
			m.id IS NOT NULL AND m.deleted_at IS NULL AND ` + threadVisible + ` AS message_visible,
			m.channel_id IS NOT NULL AS in_channel,
			c.id IS NOT NULL AND c.deleted_at IS NULL AS channel_exists,
			coalesce(` + isGated + `, false) AS channel_private,
			EXISTS (SELECT FROM channel_membership s WHERE s.user_id = $1 AND s.channel_id = m.channel_id) AS channel_member,
			` + readsMessageChannel + ` AS reads_channel,
			EXISTS (SELECT FROM direct_message_group_member s
				WHERE s.user_id = $1 AND s.group_id = m.direct_message_group_id) AS group_member,
			home.id IS NOT NULL AS has_community,
			EXISTS (SELECT FROM membership s JOIN community o ON o.id = s.community_id
				WHERE s.user_id = $1 AND s.community_id = home.id AND o.deleted_at IS NULL) AS community_member,
			(f.resource_type = 'REPLAY_CLIP' OR (f.resource_type = 'MESSAGE_ATTACHMENT' AND f.message_id IS NULL))
				AND (EXISTS (SELECT FROM replay_clip r WHERE r.file_id = f.id AND r.is_public) OR ` + seesAttachment + `
					OR ` + isInInteraction + `)
			OR f.resource_type = 'EVENT_COVER' AND (coalesce(f.uploaded_by = $1, false)
				OR ` + RowExists(`FROM scheduled_event e WHERE e.cover_id = f.id AND `+seesEvent("$1")) + `)
			OR f.resource_type = 'GROUP_AVATAR' AND EXISTS (SELECT FROM direct_message_group g
				JOIN direct_message_group_member s ON s.group_id = g.id AND s.user_id = $1 WHERE g.avatar_file_id = f.id) AS shared
		FROM file f
		LEFT JOIN message m ON m.id = f.message_id
		LEFT JOIN channel c ON c.id = m.channel_id
		LEFT JOIN LATERAL (SELECT coalesce(f.community_id, c.community_id,
			CASE WHEN f.resource_type IN ('COMMUNITY_AVATAR', 'COMMUNITY_BANNER') THEN ` + showingCommunity + ` END) AS id
		) AS home ON true
		WHERE f.id = $2 AND f.deleted_at IS NULL AND NOT ` + isQuarantined)
)

// UploadAllowance is how much a user may upload now, in bytes.
type UploadAllowance struct {
	Limit     int64 // the largest allowed file, by the settings of the instance
	Remaining int64 // the unused part of the user's quota; negative after the quota was reduced
}

// UploadAllowance reads how much a user, or the caller of a webhook, may upload. For an unknown user it returns a protocol.NotFound.
func (db *DB) UploadAllowance(ctx context.Context, user protocol.UserID) (UploadAllowance, error) {
	return readRowOrError(ctx, db, "read quota of user", errNoUser, scanStruct[UploadAllowance], selectUploadAllowance, user)
}

// StoreFile stores the row of an upload, whose bytes are already stored at path. It returns protocol.ErrQuota if the
// file exceeds the quota of its uploader, protocol.ErrFileBlocked if it is quarantined,
// and a protocol.NotFound if its user, community or message does not exist.
func (db *DB) StoreFile(ctx context.Context, f protocol.File, path string) error {
	return TranslateError(storeFile(ctx, db.pool, f, path), "store file")
}

func storeFile(ctx context.Context, poolOrTx querier, f protocol.File, path string) error {
	if isBlocked, err := firstRowOrNil(ctx, poolOrTx, pgx.RowTo[bool], selectIsBlockedFile, f.Checksum); err != nil || *isBlocked {
		return cmp.Or[error](err, protocol.ErrFileBlocked)
	}
	inserted, err := poolOrTx.Exec(ctx, insertFile, f.ID, f.Filename, f.MimeType, f.FileType, f.Size, f.Checksum,
		f.UploadedByID, f.UploadedAt, f.ResourceType, f.UserID, f.CommunityID, f.MessageID, f.StorageType, path,
		f.Width, f.Height, f.Memo, f.Description, f.MayHaveLocation)
	if err != nil || inserted.RowsAffected() > 0 {
		return err
	}
	inserted, err = poolOrTx.Exec(ctx, insertWebhookFile, f.ID, f.Filename, f.MimeType, f.FileType, f.Size, f.Checksum,
		f.UploadedByID, f.UploadedAt, f.ResourceType, f.StorageType, path, f.Width, f.Height)
	if err != nil || inserted.RowsAffected() > 0 {
		return err
	}
	// There is no such user or webhook, or the quota is exceeded.
	allowance, err := firstRowOrNil(ctx, poolOrTx, scanStruct[UploadAllowance], selectUploadAllowance, f.UploadedByID)
	switch {
	case err != nil:
		return err
	case allowance == nil:
		return errNoUser
	}
	return protocol.ErrQuota(allowance.Remaining)
}

// FileAccess reads the FileAccess of a file for a user. For a deleted or quarantined file it returns protocol.ErrFileNotFound.
func (db *DB) FileAccess(ctx context.Context, id protocol.FileID, user protocol.UserID) (FileAccess, error) {
	return readRowOrError(ctx, db, "read file", protocol.ErrFileNotFound, scanStruct[FileAccess], selectFileAccess, user, id)
}

// When a file is deleted, an event is published to the readers of each message that shows it. There may be many such
// messages, so this happens in steps, in the order of their IDs. The column file.untold_after has the ID of the last
// message whose readers have received the event. It is NULL when there is nothing more to publish.
// The beginning and the end of a quarantine are published in the same way.

// recordUnpublishedDeletion is an SQL assignment for statements that mark a file f as deleted. It sets untold_after to
// its first value: the zero ID if messages show the file, and NULL otherwise.
const recordUnpublishedDeletion = `untold_after = CASE
	WHEN EXISTS (SELECT FROM message_attachment a WHERE a.file_id = f.id)
	THEN '00000000-0000-0000-0000-000000000000'::uuid END`

var lockFile = query(`SELECT uploaded_by FROM file
	WHERE id = $1 AND (deleted_at IS NULL OR resource_type = 'MESSAGE_ATTACHMENT' AND ` + IsFileInTrash + `) FOR UPDATE`)

// selectIsSharedFile must run after lockFile: until the file is locked, a community or group can make it its picture.
var selectIsSharedFile = query(`SELECT ` + isSharedFile + ` FROM file f WHERE f.id = $1`)

var markFileDeleted = query(`
	UPDATE file f SET deleted_at = $2, ` + recordUnpublishedDeletion + ` WHERE f.id = $1 RETURNING ` + fileColumns)

// DeleteFile marks a file as deleted and returns it. It returns ErrForeignFile if the user has not uploaded the file,
// and ErrFileInUse while it is a sound, or the picture of a community, group, event or emoji. Pictures of users can always be deleted.
func (db *DB) DeleteFile(ctx context.Context, id protocol.FileID, user protocol.UserID,
	at protocol.Instant) (protocol.File, error) {
	var f protocol.File
	err := db.InTx(ctx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, lockAccount, user); err != nil { // before the file, to avoid a deadlock
			return err
		}
		var uploader protocol.UserID // zero: the account was deleted
		if err := tx.QueryRow(ctx, lockFile, id).Scan(&uploader); err != nil {
			return replaceNoRows(err, protocol.ErrFileNotFound)
		}
		if uploader != user {
			return protocol.ErrForeignFile
		}
		if err := refuseIf(ctx, tx, protocol.ErrFileInUse, selectIsSharedFile, id); err != nil {
			return err
		}
		return tx.QueryRow(ctx, markFileDeleted, id, at).Scan(fieldPointers(&f)...)
	})
	return f, TranslateError(err, "delete file")
}

var selectUnpublishedDeletions = query(`
	SELECT id, untold_after FROM file WHERE untold_after IS NOT NULL AND (deleted_at <= $1 OR deleted_at IS NULL) ORDER BY id LIMIT $2`)

// UnpublishedFileDeletion is a deleted file whose deletion has not been published to all readers yet.
type UnpublishedFileDeletion struct {
	ID    protocol.FileID
	After protocol.MessageID // the readers of all messages up to this one have received the event; zero: nobody has
}

// UnpublishedFileDeletions lists at most limit files that were deleted before the given time. Callers leave out newer
// deletions, because the nodes that made them are still publishing them.
func (db *DB) UnpublishedFileDeletions(ctx context.Context, before protocol.Instant,
	limit int) ([]UnpublishedFileDeletion, error) {
	return listRows(ctx, db, "list deleted files to publish",
		scanStruct[UnpublishedFileDeletion], selectUnpublishedDeletions, before, limit)
}

var updateDeletionProgress = query(`UPDATE file SET untold_after = $2 WHERE id = $1 AND untold_after IS NOT NULL`)

// RecordPublishedFileDeletion records that the readers of all messages up to last have received the event about the
// deletion of a file. If last is nil, all readers have received it, and later calls change nothing.
func (db *DB) RecordPublishedFileDeletion(ctx context.Context, id protocol.FileID, last *protocol.MessageID) error {
	return db.exec(ctx, "record progress of publishing a deleted file", updateDeletionProgress, id, last)
}

// selectUnmeasured must have the same condition as the index file_unmeasured_idx, so that Postgres uses that index.
var selectUnmeasured = query(`
	SELECT ` + grantColumns + ` FROM file f
	WHERE f.file_type IN ('IMAGE', 'VIDEO') AND f.width IS NULL AND f.deleted_at IS NULL ORDER BY f.id LIMIT $1`)

// UnmeasuredFiles lists at most limit images and videos whose width and height were never measured.
func (db *DB) UnmeasuredFiles(ctx context.Context, limit int) ([]protocol.FileGrant, error) {
	return listRows(ctx, db, "list files without size", scanStruct[protocol.FileGrant], selectUnmeasured, limit)
}

var updateDimensions = query(`UPDATE file SET width = $2, height = $3 WHERE id = $1`)

// SetFileDimensions stores the width and height of an image or video in pixels. Zeros mean that it cannot be measured.
func (db *DB) SetFileDimensions(ctx context.Context, id protocol.FileID, width, height int) error {
	return db.exec(ctx, "store size of file", updateDimensions, id, width, height)
}

// PendingUploadsRow sets how many uploads a message waits for. Clients may send a message before they upload its files.
type PendingUploadsRow struct {
	ID    protocol.MessageID
	Count int
}

var updatePending = newStatement(Statement{
	Name: "count pending attachments",
	SQL: `
	UPDATE message m SET pending_attachments = p.count
	FROM unnest($1::uuid[], $2::int[]) AS p (id, count) WHERE m.id = p.id`,
})

// Statement implements Row.
func (*PendingUploadsRow) Statement() *Statement { return updatePending }

// Key implements Keyed.
func (r *PendingUploadsRow) Key() any { return r.ID }

// selectStaleUploads leaves out replies whose thread was deleted, because nobody can see or change them.
var selectStaleUploads = query(`
	SELECT id, channel_id, direct_message_group_id FROM message m WHERE pending_attachments > 0 AND deleted_at IS NULL
		AND ` + threadVisible + ` AND sent_at < $1
		AND NOT EXISTS (SELECT FROM channel c WHERE c.id = m.channel_id AND c.deleted_at IS NOT NULL) ORDER BY sent_at LIMIT $2`)

// StaleUploads lists messages that were sent before a time and still wait for uploads, oldest first.
func (db *DB) StaleUploads(ctx context.Context, before protocol.Instant, limit int) ([]PlacedMessage, error) {
	return listRows(ctx, db, "list pending uploads", scanStruct[PlacedMessage], selectStaleUploads, before, limit)
}

// selectAttachable returns two columns for each existing file of $1: the file as JSON, and whether the user $2 may attach
// it. Users may attach the files that they uploaded as attachments. But they may not attach a file that is older than
// attachWindow (24 hours) and that no message shows, because a job may delete such a file at any moment.
// A webhook names only the files of its own request.
var selectAttachable = query(`
	SELECT (` + attachmentText + `)::json, f.resource_type = 'MESSAGE_ATTACHMENT'
		AND coalesce(f.uploaded_by = $2, f.community_id = ` + webhookCommunity("$2") + `, false)
		AND (f.uploaded_at > now() - ` + attachWindow + ` OR EXISTS (SELECT FROM message_attachment a WHERE a.file_id = f.id))
	FROM file f WHERE f.id = ANY ($1) AND f.deleted_at IS NULL AND NOT ` + isQuarantined)

// StoredFile is a file that is not deleted.
type StoredFile struct {
	protocol.Attachment
	Attachable bool // the user may attach it to a message
}

// StoredFiles reads the files that exist, and whether the user may attach them to a message.
func (db *DB) StoredFiles(ctx context.Context, ids []protocol.FileID, user protocol.UserID) ([]StoredFile, error) {
	return listRows(ctx, db, "read files of "+user.String(), func(row pgx.CollectableRow) (f StoredFile, err error) {
		err = row.Scan(&f.Attachment, &f.Attachable)
		return f, err
	}, selectAttachable, ids, user)
}
