package persistence

import (
	"context"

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

// MessageRemoved reports whether a message of a conversation exists, but is marked as deleted.
func (db *DB) MessageRemoved(ctx context.Context, in protocol.Place, id protocol.MessageID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for message "+id.String(), messageQueries.forPlace(in).removed, in.ID(), id)
}
