package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// The table message_forward links each forward to its original. When that is deleted or removed, in whatever way, a
// trigger marks the forward as orphaned. A job then has the forward's conversation clear it. The message with
// the results of a poll counts as a forward of the poll. trash_forward.go has the way back.

// ForwardRow stores that a new message is a forward.
type ForwardRow struct {
	Message protocol.MessageID
	Source  protocol.MessageID // the original, or an earlier forward of it
}

// insertForwards stores a forward as orphaned if its original was deleted in the meantime. The locks order it with a
// deletion that is running: either this statement sees the deletion, or the deletion's trigger sees the forward.
var insertForwards = newStatement(Statement{
	Name:  "insert forwards",
	Stage: 3, // after messages and replies
	SQL: `
	INSERT INTO message_forward (message_id, original_id, thread_id, state)
	SELECT n.id, wanted.id, o.parent_message_id,
		CASE WHEN o.id IS NOT NULL AND (o.parent_message_id IS NULL OR thread.id IS NOT NULL) THEN 'live' ELSE 'orphaned' END
	FROM unnest($1::uuid[], $2::uuid[]) AS n (id, source_id)
	JOIN message m ON m.id = n.id
	CROSS JOIN LATERAL (
		SELECT coalesce((SELECT f.original_id FROM message_forward f WHERE f.message_id = n.source_id), n.source_id) AS id
	) AS wanted
	LEFT JOIN LATERAL (
		SELECT id, parent_message_id FROM message
		WHERE id = wanted.id AND deleted_at IS NULL AND extra -> 'thread' -> 'emptied' IS NULL FOR SHARE
	) AS o ON true
	LEFT JOIN LATERAL (SELECT id FROM message WHERE id = o.parent_message_id AND deleted_at IS NULL FOR SHARE) AS thread ON true
	ON CONFLICT (message_id) DO NOTHING`,
})

// Statement implements Row.
func (*ForwardRow) Statement() *Statement { return insertForwards }

// ClearedForwardRow replaces the text and the extra of a forward, and deletes its mentions and attachments.
type ClearedForwardRow struct {
	Message *protocol.Message
	At      protocol.Instant
}

// clearForwards keeps the files that other messages still show. They are deleted with the last of those. If the original is
// in the trash, the forward's content and files go there too.
var clearForwards = newStatement(Statement{
	Name: "clear forwards",
	SQL: `
	WITH cleared AS (
		UPDATE message m SET spans = c.spans, search_text = c.search_text, extra = c.extra
		FROM unnest($1::uuid[], $2::json[], $3::text[], $4::json[]) AS c (id, spans, search_text, extra) WHERE m.id = c.id
	), trashed AS (
		SELECT f.message_id, o.id AS original_id, ` + itemOfOriginal + ` AS item_id
		FROM message_forward f JOIN message o ON o.id = f.original_id
		WHERE f.message_id = ANY ($1::uuid[]) AND f.state <> 'cleared' AND ` + originalCanReturn + ` FOR KEY SHARE OF o
	), copied AS (
		INSERT INTO trash_forward (message_id, original_id, spans, extra, file_ids)
		SELECT m.id, t.original_id, m.spans, m.extra,
			ARRAY (SELECT file_id FROM message_attachment WHERE message_id = m.id ORDER BY position)
		FROM trashed t JOIN message m ON m.id = t.message_id WHERE m.extra IS NOT NULL AND NOT ` + isEmptied("m") + `
		ON CONFLICT (message_id) DO NOTHING
	), shared AS ( -- these files leave the trash with the original's content
		UPDATE trash_message held SET file_ids = file_ids || ARRAY (
			SELECT a.file_id FROM trashed t JOIN message_attachment a USING (message_id) WHERE t.original_id = held.message_id)
		WHERE held.part = 'content' AND held.message_id = ANY (ARRAY (SELECT original_id FROM trashed))
	), files AS (
		UPDATE file SET deleted_at = coalesce(deleted_at, $5::timestamptz), message_id = NULL,
			trash_id = (SELECT t.item_id FROM trashed t JOIN message_attachment a USING (message_id) WHERE a.file_id = file.id LIMIT 1)
		WHERE resource_type <> 'REPLAY_CLIP' AND id = ANY (ARRAY (` + filesOf(`SELECT unnest($1::uuid[])`) + `))
			AND (trash_id IN (SELECT item_id FROM trashed)) IS NOT TRUE
	), attachments AS (
		DELETE FROM message_attachment WHERE message_id = ANY ($1::uuid[])
	), mentions AS (
		DELETE FROM message_mention WHERE message_id = ANY ($1::uuid[])
	)
	UPDATE message_forward SET state = 'cleared' WHERE message_id = ANY ($1::uuid[])`,
	Args: func(rows []Row) []any {
		return []any{
			Column(rows, func(r *ClearedForwardRow) protocol.MessageID { return r.Message.ID }),
			Column(rows, func(r *ClearedForwardRow) []byte { return protocol.AppendSpans(nil, r.Message.Spans) }),
			Column(rows, func(r *ClearedForwardRow) *string { return r.Message.SearchText }),
			Column(rows, func(r *ClearedForwardRow) []byte { return r.Message.Extra.AppendJSON(nil) }),
			rows[len(rows)-1].(*ClearedForwardRow).At, // for all rows, because their times hardly differ
		}
	},
})

// Statement implements Row.
func (*ClearedForwardRow) Statement() *Statement { return clearForwards }

// Key implements Keyed.
func (r *ClearedForwardRow) Key() any { return r.Message.ID }

const orphanedForwards = `SELECT m.id, m.channel_id, m.direct_message_group_id
	FROM message_forward f JOIN message m ON m.id = f.message_id WHERE f.state = 'orphaned'`

var (
	selectOrphanedForwards   = query(orphanedForwards + ` ORDER BY f.message_id LIMIT $1`)
	selectOrphanedForwardsOf = query(orphanedForwards + ` AND (f.original_id = ANY ($2::uuid[]) OR f.thread_id = ANY ($2::uuid[])) LIMIT $1`)
)

// OrphanedForwards lists up to limit forwards that still have the content of a deleted original. Unless deleted is nil,
// it lists only the forwards of these messages and of the replies in their threads.
func (db *DB) OrphanedForwards(ctx context.Context, deleted []protocol.MessageID, limit int) ([]PlacedMessage, error) {
	const doing = "list forwards of deleted messages"
	if deleted == nil {
		return listRows(ctx, db, doing, scanStruct[PlacedMessage], selectOrphanedForwards, limit)
	}
	return listRows(ctx, db, doing, scanStruct[PlacedMessage], selectOrphanedForwardsOf, limit, deleted)
}

var selectRemovedExtras = query(`
	SELECT m.id, m.extra FROM message m WHERE m.id = ANY ($1) AND (m.deleted_at IS NOT NULL OR NOT ` + threadVisible + `)`)

// RemovedExtras returns the extras of those messages that FindMessages leaves out because a moderator has removed them.
func (db *DB) RemovedExtras(ctx context.Context, ids []protocol.MessageID) (map[protocol.MessageID]*protocol.MessageExtra, error) {
	extras, err := CollectMap[protocol.MessageID, *protocol.MessageExtra](ctx, db.pool, selectRemovedExtras, ids)
	return extras, TranslateError(err, "read removed messages")
}
