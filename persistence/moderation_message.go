package persistence

import (
	"context"
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
)

// HideMessageRow hides a message and its replies from everyone, and unpins it. It deletes their notifications. Hiding a reply
// lowers its thread's count. The TrashMessageRow before it takes the files.
type HideMessageRow struct {
	ID     protocol.MessageID
	At     protocol.Instant
	By     protocol.UserID
	Reason *string
}

// hideMessages stores HideMessageRows. Its parts are:
//
//	deleted       marks the messages. It skips those that are already marked, so a retry does not lower a reply count twice
//	long_threads  leaves threads of over 500 replies to PurgeDeleted, because they would block other writes for too long
//	withdrawnAs   deletes the notifications of the messages and of short threads
//	unindexed     makes a job remove the messages from the search index
//	last UPDATE   lowers reply counts. It skips parents in "deleted", because a statement cannot update a row twice
var hideMessages = newStatement(Statement{
	Name: "remove messages",
	SQL: `
	WITH deleted AS (
		UPDATE message m SET deleted_at = r.at, deleted_by = (SELECT u.id FROM app_user u WHERE u.id = r.by),
			deleted_by_reason = r.reason, pinned = false, pinned_at = NULL, pinned_by = NULL
		FROM unnest($1::uuid[], $2::timestamptz[], $3::uuid[], $4::text[]) AS r (id, at, by, reason)
		WHERE m.id = r.id AND m.deleted_at IS NULL
		RETURNING m.id, m.parent_message_id
	), long_threads AS (
		INSERT INTO removed_thread (message_id)
		SELECT id FROM deleted WHERE EXISTS (SELECT FROM message r WHERE r.parent_message_id = deleted.id OFFSET 500)
		RETURNING message_id AS id
	), short_threads AS (
		SELECT id FROM deleted EXCEPT SELECT id FROM long_threads
	), ` + withdrawnAs(`
			SELECT id FROM notification WHERE message_id = ANY (ARRAY (SELECT id FROM deleted))
			UNION SELECT id FROM notification WHERE parent_message_id = ANY (ARRAY (SELECT id FROM short_threads))`) + `, unindexed AS (` + recordDeletedForSearch + `
	)
	UPDATE message p SET reply_count = greatest(p.reply_count - lost.replies, 0)
	FROM (SELECT parent_message_id AS id, count(*)::int AS replies FROM deleted WHERE parent_message_id IS NOT NULL GROUP BY 1) AS lost
	WHERE p.id = lost.id AND p.id NOT IN (SELECT id FROM deleted)`,
})

// Statement implements Row.
func (*HideMessageRow) Statement() *Statement { return hideMessages }

// Key implements Keyed.
func (r *HideMessageRow) Key() any { return r.ID }

// ModerationRow stores an entry of a community's moderation log about a message. An AuditRow must accompany it.
type ModerationRow struct {
	ID        protocol.AnyID
	Community protocol.CommunityID
	Moderator protocol.UserID
	Message   protocol.MessageID
	Action    string // what the moderator has done, such as DELETE_MESSAGE
	Reason    *string
	Metadata  json.RawMessage // a JSON object; nil: none
	At        protocol.Instant
	Channel   protocol.ChannelID
}

var insertModeration = newStatement(Statement{
	Name: "insert moderation log",
	SQL: `
	INSERT INTO moderation_log (id, community_id, moderator_id, target_message_id, action, reason, metadata, created_at, audited,
		channel_id, was_private)
	SELECT n.id, c.id, (SELECT u.id FROM app_user u WHERE u.id = n.moderator_id), (SELECT m.id FROM message m WHERE m.id = n.message_id),
		n.action, n.reason, n.metadata::jsonb, n.at, true, n.channel_id, (SELECT ch.is_private FROM channel ch WHERE ch.id = n.channel_id)
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::uuid[], $5::text[], $6::text[], $7::json[], $8::timestamptz[], $9::uuid[])
		AS n (id, community_id, moderator_id, message_id, action, reason, metadata, at, channel_id)
	JOIN community c ON c.id = n.community_id
	ON CONFLICT (id) DO NOTHING`,
})

// Statement implements Row.
func (*ModerationRow) Statement() *Statement { return insertModeration }

// MessageRemoved reports whether a message of a conversation exists, but is marked as deleted.
func (db *DB) MessageRemoved(ctx context.Context, in protocol.Place, id protocol.MessageID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for message "+id.String(), messageQueries.forPlace(in).removed, in.ID(), id)
}
