package persistence

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// savedContent returns an SQL expression: a protocol.SavedContent as JSON, or null unless the user may read the message now.
func savedContent(user, message string) string {
	return `(
		SELECT json_build_object('communityId', c.community_id, 'channelId', c.id, 'directMessageGroupId', m.direct_message_group_id,
			'parentMessageId', m.parent_message_id, 'channelName', c.name, 'threadName', ` + nameOfThread + `,
			'author', (
				SELECT json_build_object('id', a.id, 'username', a.username, 'avatarUrl', a.avatar_file_id,
					'displayName', coalesce(` + nicknameOf("a.id", "c.community_id") + `, a.display_name))
				FROM ` + senderOf("m.author_id", "m.id") + ` AS a),
			'sentAt', ` + iso("m.sent_at") + `, 'spans', m.spans, 'attachments', ` + attachmentList + `, 'extra', ` + describedExtra + `,
			'attachmentCount', (SELECT count(*) FROM message_attachment WHERE message_id = m.id))
		FROM message m LEFT JOIN channel c ON c.id = m.channel_id
		WHERE m.id = ` + message + ` AND m.deleted_at IS NULL AND ` + threadVisible + ` AND CASE
			WHEN m.channel_id IS NULL
				THEN ` + RowExists(`FROM direct_message_group_member g
					WHERE g.group_id = m.direct_message_group_id AND g.user_id = `+user) + `
			WHEN ` + RowExists(`FROM app_user u WHERE u.role = 'OWNER' AND u.id = `+user) + ` AND NOT ` + lacksFactor(user) + `
				THEN c.deleted_at IS NULL AND ` + isLiveCommunity("c.community_id") + `
			ELSE ` + readsChannel(user, "m.channel_id") + ` END)`
}

var (
	savedColumns = `s.message_id, s.saved_at, s.remind_at, ` + savedContent("s.user_id", "s.message_id")

	selectSaved = query(`
		SELECT ` + savedColumns + `
		FROM (SELECT * FROM saved_message WHERE user_id = $1 ORDER BY saved_at DESC, message_id DESC LIMIT $2 OFFSET $3) AS s
		ORDER BY s.saved_at DESC, s.message_id DESC`)

	// upsertSaved returns no row if the user has $5 other saved messages.
	upsertSaved = query(`
		WITH s AS (
			INSERT INTO saved_message (user_id, message_id, saved_at, remind_at)
			SELECT $1, $2, $3, $4 WHERE (SELECT count(*) FROM saved_message WHERE user_id = $1 AND message_id <> $2) < $5
			ON CONFLICT (user_id, message_id) DO UPDATE SET remind_at = excluded.remind_at RETURNING *
		)
		SELECT ` + savedColumns + ` FROM s`)

	deleteSaved = query(`DELETE FROM saved_message WHERE user_id = $1 AND message_id = $2`)

	exportSaved = query(`
		SELECT json_build_object('messageId', message_id, 'savedAt', ` + iso("saved_at") + `, 'remindAt', ` + iso("remind_at") + `)
		FROM saved_message WHERE user_id = $1 ORDER BY saved_at, message_id`)
)

var errTooManySaved = protocol.Conflict(protocol.ReasonTooManySavedMessages,
	fmt.Sprintf("You can save up to %d messages. Remove one first", protocol.MaxSavedMessages))

// SavedMessages reads a page of a user's saved messages.
func (db *DB) SavedMessages(ctx context.Context, user protocol.UserID, offset int) ([]protocol.SavedMessage, error) {
	return listByIndex(ctx, db, "list saved messages", scanStruct[protocol.SavedMessage], selectSaved, user, protocol.SavedPageSize, offset)
}

// SaveMessage saves a message or changes its reminder. Calls for one user must not overlap, or they could exceed the limit.
func (db *DB) SaveMessage(
	ctx context.Context, user protocol.UserID, req protocol.SaveMessage, now protocol.Instant,
) (saved protocol.SavedMessage, err error) {
	b := &pgx.Batch{}
	queueRowOrZero(b, &saved, upsertSaved, user, req.MessageID, now, req.RemindAt, protocol.MaxSavedMessages)
	b.Queue(deleteReminder, user, req.MessageID) // a statement of its own also sees a reminder that has fired in the meantime
	if err = db.pool.SendBatch(ctx, b).Close(); err == nil && saved.MessageID.IsZero() {
		return saved, errTooManySaved
	}
	return saved, TranslateError(err, "save message")
}

// RemoveSaved removes a message from a user's list, and its reminder from the inbox.
func (db *DB) RemoveSaved(ctx context.Context, user protocol.UserID, message protocol.MessageID) error {
	b := &pgx.Batch{}
	b.Queue(deleteSaved, user, message)
	b.Queue(deleteReminder, user, message)
	return TranslateError(db.pool.SendBatch(ctx, b).Close(), "remove saved message")
}
