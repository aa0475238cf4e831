package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// The IDs of messages and files in Discord's API have no rows. They are computed from what these queries read.

// messageRefColumns are the fields of protocol.MessageRef.
const messageRefColumns = `m.id, m.channel_id, m.direct_message_group_id, m.parent_message_id, m.author_id, m.seq, m.sent_at, m.pinned,
	m.last_reply_at IS NOT NULL OR m.extra -> 'thread' IS NOT NULL`

func lastMessageWhere(condition string) string {
	return `(SELECT ` + messageRefColumns + ` FROM message m WHERE ` + condition + ` AND m.deleted_at IS NULL ORDER BY m.seq DESC LIMIT 1)`
}

var (
	selectLinkedMessages = query(`
		SELECT ` + messageRefColumns + ` FROM message m WHERE m.id = ANY ($1::uuid[] || ARRAY(SELECT parent_message_id FROM message WHERE id = ANY ($1)))`)

	selectNewestMessages = query(`
		SELECT newest.* FROM unnest($2::uuid[]) AS wanted (id) CROSS JOIN LATERAL (` +
		lastMessageWhere(`m.channel_id = wanted.id AND m.parent_message_id IS NULL`) + ` UNION ALL ` +
		lastMessageWhere(`m.direct_message_group_id = wanted.id AND m.parent_message_id IS NULL`) + ` UNION ALL ` +
		lastMessageWhere(`m.parent_message_id = wanted.id`) + `) AS newest
		WHERE newest.channel_id IS DISTINCT FROM wanted.id OR ` + readsChannel("$1", "newest.channel_id"))

	selectFileSummary = query(`
		SELECT id, resource_type, community_id, CASE WHEN file_type = 'IMAGE' THEN coalesce(width, 0) ELSE 0 END, coalesce(height, 0)
		FROM file WHERE id = $1 AND deleted_at IS NULL`)
)

// MessageRefs describes those of the messages that are stored, and the first messages of their threads.
func (db *DB) MessageRefs(ctx context.Context, ids []protocol.MessageID) ([]protocol.MessageRef, error) {
	return listRows(ctx, db, "read linked messages", scanStruct[protocol.MessageRef], selectLinkedMessages, ids)
}

// LastMessages returns the newest stored message of each channel that the reader can read, and of each group and thread.
func (db *DB) LastMessages(ctx context.Context, reader protocol.UserID, conversations []protocol.AnyID) ([]protocol.MessageRef, error) {
	return listRows(ctx, db, "read last messages", scanStruct[protocol.MessageRef], selectNewestMessages, reader, conversations)
}

// FileSummary returns the zero value if a file doesn't exist.
func (db *DB) FileSummary(ctx context.Context, id protocol.FileID) (protocol.FileSummary, error) {
	found, err := listRows(ctx, db, "read file", scanStruct[protocol.FileSummary], selectFileSummary, id)
	if len(found) == 0 {
		return protocol.FileSummary{}, err
	}
	return found[0], err
}
