package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// hasTrashedReplies is an SQL condition: restoring an item can bring back replies to the message m.
var hasTrashedReplies = RowExists(`FROM message r WHERE r.parent_message_id = m.id
	AND ` + isMessageInTrash(`CASE WHEN r.deleted_at IS NULL THEN m.id ELSE r.id END`))

// SpareRepliesRow precedes a DeleteMessageRow. If the message has replies in the trash, it's emptied and hidden for their sake,
// and the deletion skips it. It loses its author, so that an erasure doesn't find it again.
type SpareRepliesRow DeleteMessageRow

var spareReplies = newStatement(Statement{
	Name: "spare replies in the trash",
	SQL: `
	WITH emptied AS (
		SELECT id, $2::timestamptz AS at, false AS in_trash FROM message m WHERE id = ANY ($1::uuid[]) AND ` + hasTrashedReplies + `
	), ` + deleteContent + `, nonces AS (` + recordDeletedNonces + `)
	UPDATE message m SET ` + withoutContent + `, author_id = NULL, spans = '[]', search_text = NULL,
		deleted_at = coalesce(deleted_at, $2::timestamptz), pinned = false, pinned_at = NULL, pinned_by = NULL,
		extra = json_build_object('thread', (coalesce((extra -> 'thread')::jsonb, '{}') - '{automatic,creatorId,namedBy,namedAt}'::text[])
			|| '{"name": "", "emptied": true}')
	WHERE id = ANY (` + emptiedIDs + `)`,
	Args: func(rows []Row) []any {
		return []any{Column(rows, func(r *SpareRepliesRow) protocol.MessageID { return r.ID }), rows[0].(*SpareRepliesRow).At}
	},
})

// Statement implements Row.
func (*SpareRepliesRow) Statement() *Statement { return spareReplies }

var (
	selectHasRepliesToKeep = query(`
		SELECT EXISTS (SELECT FROM message r WHERE r.parent_message_id = $1
			AND CASE WHEN r.deleted_at IS NULL THEN r.author_id IS DISTINCT FROM $2 ELSE ` + isMessageInTrash("r.id") + ` END)`)

	selectIsOwnInTrash = query(`
		SELECT ` + isMessageInTrash("m.id") + ` OR ` + isMessageInTrash("m.parent_message_id") + `
		FROM message m WHERE m.id = $1 AND m.channel_id = $2 AND m.author_id = $3`)

	// takeMessagesToPurge takes few, because each can have up to 500 replies that are deleted with it.
	takeMessagesToPurge = query(`
		WITH taken AS (
			DELETE FROM trash_message WHERE id = ANY (ARRAY (
				SELECT id FROM trash_message WHERE item_id = $1 AND part = 'message' LIMIT least($2::int, 100))) RETURNING message_id
		)
		SELECT ARRAY (SELECT message_id FROM taken), i.channel_id,
			(SELECT coalesce(max(seq), 0) FROM message WHERE channel_id = i.channel_id)
		FROM trash_item i WHERE i.id = $1`)
)

// HasRepliesToKeep reports whether a thread has replies that a user didn't write, or that are in the trash.
func (db *DB) HasRepliesToKeep(ctx context.Context, first protocol.MessageID, user protocol.UserID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for the replies of others", selectHasRepliesToKeep, first, user)
}

// IsOwnInTrash reports whether a user wrote a message that the trash hides.
func (db *DB) IsOwnInTrash(ctx context.Context, id protocol.MessageID, in protocol.ChannelID, user protocol.UserID) (bool, error) {
	return readValueOrZero[bool](ctx, db, "look for a message in the trash", selectIsOwnInTrash, id, in, user)
}

// purgeTrashedMessages deletes some of the messages that an item hides.
func purgeTrashedMessages(ctx context.Context, tx pgx.Tx, item protocol.AnyID, limit int) (found bool, err error) {
	var messages []protocol.MessageID
	keepSeq := &KeepSeqRow{ID: protocol.NewID[protocol.MessageID](), At: protocol.InstantOf(time.Now())}
	err = tx.QueryRow(ctx, takeMessagesToPurge, item, limit).Scan(&messages, &keepSeq.In.Channel, &keepSeq.Seq)
	if err != nil || len(messages) == 0 {
		return false, err
	}
	return true, purgeKeepingSeq(ctx, tx, messages, keepSeq)
}
