package persistence

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var errByServerStaff = protocol.Forbidden(protocol.ReasonRemovedByServerStaff,
	"The server's staff removed this, so only they can restore it")

var (
	markRestoring = query(`UPDATE trash_item SET restoring = true WHERE id = $1 AND kept_until IS NOT NULL
		RETURNING by_server_staff, ` + isOwner("deleter_id") + `,
			user_id IS NOT DISTINCT FROM $2 OR ` + RowExists(`FROM `+messagesOfUserInItem+` AS own`))

	// stopRemoving ends the job of the act $1, in all channels.
	stopRemoving = query(`WITH threads AS (DELETE FROM cleared_thread WHERE ` + clearedThreadAct + ` = $1) ` + deleteCleanup)

	selectRestoringItems = query(`
		SELECT id, channel_id, user_id FROM trash_item
		WHERE restoring AND (channel_id IS NOT NULL OR kind = 'SERVER_BAN') AND ($1::uuid IS NULL OR id = $1)
		ORDER BY deleted_at DESC LIMIT $2`)

	selectMessagesToRestore = query(`SELECT DISTINCT message_id FROM trash_message WHERE item_id = $1 ORDER BY 1 DESC LIMIT $2`)
)

// messagesOfUserInItem is a subquery: the messages in the item $1 that the user $2 has written, or whose thread they have named.
const messagesOfUserInItem = `(SELECT t.message_id FROM trash_message t JOIN message m ON m.id = t.message_id
	WHERE t.item_id = $1 AND (t.part IN ('content', 'name') AND t.user_id = $2 OR t.part = 'message' AND m.author_id = $2))`

// inBatch is an SQL condition: the row t belongs to the item $1 and one of the messages $2.
const inBatch = `t.item_id = $1 AND t.message_id = ANY ($2::uuid[])`

// restoreColumns returns a statement that changes the messages m of a batch's parts t. was has their earlier columns.
func restoreColumns(part MessagePart, assignments, condition string) string {
	return query(`UPDATE message m SET ` + assignments + ` FROM trash_message t, jsonb_populate_record(NULL::message, t.old_values) AS was
		WHERE m.id = t.message_id AND ` + inBatch + ` AND t.part = '` + string(part) + `' AND ` + condition)
}

const (
	// showMessage counts the replies anew, because hiding a message together with replies doesn't lower its count.
	showMessage = `deleted_at = NULL, deleted_by = NULL, deleted_by_reason = NULL,
		reply_count = (SELECT count(*) FROM message r WHERE r.parent_message_id = m.id AND r.deleted_at IS NULL)`

	// firstMessagesOfBatch is an SQL array: for each restored text, its message or the first one of its thread.
	firstMessagesOfBatch = `ARRAY (SELECT coalesce(r.parent_message_id, r.id) FROM trash_message t JOIN message r ON r.id = t.message_id
		WHERE ` + inBatch + ` AND t.part IN ('message', 'content'))`
)

// restoreStatements run in this order, with the arguments of inBatch.
var restoreStatements = []string{
	query(`
		WITH shown AS (` + restoreColumns(PartMessage, showMessage, `m.parent_message_id IS NOT NULL`) + `
			RETURNING m.parent_message_id, m.sent_at)
		UPDATE message p SET reply_count = p.reply_count + s.replies, last_reply_at = greatest(p.last_reply_at, s.at)
		FROM (SELECT parent_message_id, count(*), max(sent_at) FROM shown GROUP BY 1) AS s (id, replies, at) WHERE p.id = s.id`),
	restoreColumns(PartMessage, showMessage, `m.parent_message_id IS NULL`),
	// An emptied message is hidden only while it has no replies, unless someone has removed it.
	query(`
		UPDATE message m SET ` + showMessage + ` WHERE m.id = ANY (` + firstMessagesOfBatch + `)
			AND m.deleted_at IS NOT NULL AND m.deleted_by IS NULL AND ` + isEmptiedMessage + ` AND NOT ` + isMessageInTrash("m.id") + `
			AND NOT EXISTS (SELECT FROM buried_thread b WHERE b.message_id = m.id)`),
	restoreColumns(PartContent, `author_id = coalesce(m.author_id, t.user_id), edited_at = was.edited_at,
		reply_to_id = was.reply_to_id, reply_notifies = was.reply_notifies`, isEmptiedMessage),
	restoreColumns(PartPin, `pinned = true, pinned_at = was.pinned_at, pinned_by = t.user_id`, `m.deleted_at IS NULL`),
	restoreColumns(PartFollowers, `last_reply_at = greatest(m.last_reply_at, was.last_reply_at)`, `true`),
	// Accounts in the trash get their part when they return.
	query(`
		UPDATE trash_row k SET source = 'message.author_id', content = jsonb_build_object('id', t.message_id)
		FROM trash_account a, trash_message t WHERE ` + inBatch + ` AND t.part = 'content'
			AND k.item_id = a.id AND k.source = 'trash_message.user_id' AND k.content ->> 'id' = t.id::text`),
	passToTrashedAccounts(`(k.content ->> 'message_id')::uuid = ANY ($2::uuid[])
		AND k.content ->> 'source' IN ('message_reaction', 'poll_vote', 'thread_subscriber')`),
	// A poll that has run out in the meantime must not announce its results.
	query(`
		UPDATE trash_row t SET content = content || jsonb_build_object('ended_at', content -> 'ends_at')
		WHERE ` + inBatch + ` AND source = 'poll' AND content ->> 'ended_at' IS NULL AND (content ->> 'ends_at')::timestamptz < now()`),
}

// tablesOfParts are in the order of their foreign keys.
var tablesOfParts = []string{
	"message_attachment", "message_reaction", "message_mention", "poll", "poll_vote", "thread_subscriber", "unfollowed_thread",
}

var (
	selectTablesOfBatch = query(`SELECT DISTINCT source FROM trash_row t WHERE ` + inBatch)

	// selectSavedParts also returns the messages of SpareRepliesRows, which lack their fallback text.
	selectSavedParts = query(`
		SELECT m.id, m.spans, m.extra,
			(SELECT json_object_agg(t.part, t.saved) FROM trash_message t WHERE t.item_id = $1 AND t.message_id = m.id
				AND t.saved IS NOT NULL AND m.id = ANY ($2::uuid[])),
			EXISTS (SELECT FROM trash_message t JOIN message a ON a.id = (t.saved -> 'thread' ->> 'answerId')::uuid
				WHERE t.item_id = $1 AND t.message_id = m.id AND t.part = 'state'
					AND (a.deleted_at IS NULL OR EXISTS (SELECT FROM trash_message o WHERE o.item_id = $1 AND o.message_id = a.id)))
		FROM message m WHERE m.id = ANY (ARRAY (SELECT t.message_id FROM trash_message t WHERE ` + inBatch + ` AND t.saved IS NOT NULL
			UNION SELECT m.id FROM message m WHERE m.id = ANY (` + firstMessagesOfBatch + `)
				AND ` + isEmptiedMessage + ` AND m.search_text IS NULL))
		FOR NO KEY UPDATE OF m`)

	// finishBatch restores a file whichever item has it, because several messages can show it. It deletes broadcasts, which
	// would notify the members who were away. "deleted" lists the messages to index again.
	finishBatch = query(`
		WITH taken AS (
			DELETE FROM trash_message t WHERE ` + inBatch + ` RETURNING message_id, part
		), deleted AS (
			SELECT message_id AS id FROM taken WHERE part IN ('message', 'content')
		), shown AS (
			SELECT id FROM message m WHERE id = ANY (ARRAY (SELECT id FROM deleted)) AND NOT ` + isEmptiedMessage + `
			UNION SELECT id FROM message
			WHERE parent_message_id = ANY (ARRAY (SELECT message_id FROM taken WHERE part = 'message')) AND deleted_at IS NULL
		), files AS (
			UPDATE file SET deleted_at = NULL, untold_after = NULL WHERE ` + IsFileInTrash + ` AND id = ANY (ARRAY (
				SELECT f.id FROM shown JOIN file f ON f.message_id = shown.id
				UNION SELECT a.file_id FROM shown JOIN message_attachment a ON a.message_id = shown.id))
		), broadcasts AS (
			DELETE FROM broadcast WHERE message_id = ANY (ARRAY (SELECT id FROM shown))
		), long_threads AS (
			DELETE FROM removed_thread WHERE message_id = ANY (ARRAY (SELECT message_id FROM taken WHERE part = 'message'))
		)` + recordDeletedForSearch)
)

var errOwnMessages = protocol.Forbidden(protocol.ReasonOwnMessages, "Someone else must restore your own messages")

// Restorer is who asks for removed messages to come back.
type Restorer struct {
	User            protocol.UserID
	IsServerStaff   bool
	MayRestoreOwn   bool
	OutranksRemover bool // as a member, so it says nothing about a server owner who is none
}

// BeginRestoringMessages leaves an item of a channel to RestoreMessages, and stops the job that may still be adding to it.
func (db *DB) BeginRestoringMessages(ctx context.Context, lease Lease, item TrashItemRow, by Restorer) error {
	return db.fencedTx(ctx, lease, "begin to restore messages", func(tx pgx.Tx) error {
		var byServerStaff, byServerOwner, hasOwn bool
		if err := tx.QueryRow(ctx, markRestoring, item.ID, by.User).Scan(&byServerStaff, &byServerOwner, &hasOwn); err != nil {
			return replaceNoRows(err, protocol.ErrNotInTrash)
		}
		if byServerStaff && !by.IsServerStaff {
			return errByServerStaff
		}
		if hasOwn && !by.MayRestoreOwn && (byServerOwner || !by.OutranksRemover) {
			return errOwnMessages
		}
		_, err := tx.Exec(ctx, stopRemoving, item.Act)
		return err
	})
}

// RestoringItem is an item whose messages are coming back.
type RestoringItem struct {
	ID      protocol.AnyID
	Channel protocol.ChannelID // zero for the item of a server ban
	User    protocol.UserID
}

// RestoringItems lists up to limit unfinished items: the one with an ID, or any if that is zero.
func (db *DB) RestoringItems(ctx context.Context, id protocol.AnyID, limit int) ([]RestoringItem, error) {
	return listRows(ctx, db, "list items that are being restored", scanStruct[RestoringItem], selectRestoringItems, id, limit)
}

// RestoredText is the current text and extra of a message, with the parts that come back.
type RestoredText struct {
	ID        protocol.MessageID
	Spans     []protocol.Span
	Extra     *protocol.MessageExtra
	Parts     map[MessagePart]*SavedPart
	HasAnswer bool // the accepted answer of PartState still exists
}

// RestoreMessages restores a batch of an item's messages, and deletes the item with the last one. The channel must not
// change old messages in the meantime.
func (db *DB) RestoreMessages(ctx context.Context, lease Lease, item protocol.AnyID,
	merge func(RestoredText) protocol.Message) (more bool, err error) {
	err = db.fencedTx(ctx, lease, "restore messages", func(tx pgx.Tx) error {
		var ids []protocol.MessageID
		b := &pgx.Batch{}
		b.Queue(disableTableScans)
		queueList(b, &ids, pgx.RowTo[protocol.MessageID], selectMessagesToRestore, item, protocol.MaxErased)
		if err := tx.SendBatch(ctx, b).Close(); err != nil {
			return err
		}
		more = len(ids) == protocol.MaxErased
		if err := restoreBatch(ctx, tx, item, ids, merge); err != nil || more {
			return err
		}
		if _, err := tx.Exec(ctx, liftRemovals, item); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, deleteTrashItem, item)
		return err
	})
	return more, err
}

func restoreBatch(ctx context.Context, tx pgx.Tx, item protocol.AnyID, ids []protocol.MessageID,
	merge func(RestoredText) protocol.Message) error {
	var tables []string
	var texts []RestoredText
	b := &pgx.Batch{}
	for _, sql := range restoreStatements {
		b.Queue(sql, item, ids)
	}
	queueList(b, &tables, pgx.RowTo[string], selectTablesOfBatch, item, ids)
	queueList(b, &texts, pgx.RowToStructByPos[RestoredText], selectSavedParts, item, ids)
	if err := tx.SendBatch(ctx, b).Close(); err != nil {
		return err
	}
	for _, table := range tablesOfParts {
		if !slices.Contains(tables, table) {
			continue
		}
		if _, err := restoreRows(ctx, tx, table, inBatch, item, ids); err != nil {
			return err
		}
	}
	var merged []Row
	for _, text := range texts {
		merged = append(merged, &ThreadRow{Message: new(merge(text))})
	}
	b = &pgx.Batch{}
	b.Queue(updateThreads.SQL, updateThreads.Args(merged)...)
	b.Queue(finishBatch, item, ids)
	return tx.SendBatch(ctx, b).Close()
}
