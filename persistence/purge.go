package persistence

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// Channels, groups, communities and long threads are only marked as deleted at first. PurgeDeleted deletes their rows
// later, in steps that are small enough not to slow down other users. Clips of screen shares stay in users' libraries.
// Channels and communities wait in the trash before that: see trash.go.

// purge has the statements that delete one kind of object, such as channels, after it was marked as deleted. In them, $1 is
// the ID of the object, and $2 the maximum number of rows for one step.
type purge struct {
	kind     string   // for errors
	next     string   // selects the ID of the next object to delete; takes no arguments
	rows     []string // run first, in order: each deletes or changes the rows of one table that refer to the object
	messages string   // selects messages of the object, which are deleted next; empty: it has none
	self     string   // deletes the object after its rows and messages; takes only $1

	// first runs before all of these, until it finds nothing. It may be nil.
	first func(ctx context.Context, tx pgx.Tx, id protocol.AnyID, limit int) (found bool, err error)
}

// purges run in this order. Notifications are deleted before messages: otherwise a foreign key would delete all
// notifications of a message in one huge step. The newest messages are deleted first, so replies go before their parent.
// A step locks its channel or community, because an import can reuse the ID as soon as another node has ended the purge.
var purges = []purge{
	{
		// The table removed_thread lists threads with over 500 replies that a moderator has removed. The replies
		// lose their notifications. They lose their files only if an older version has removed them, without the trash.
		kind: "removed thread",
		next: query(`SELECT message_id FROM removed_thread LIMIT 1 FOR UPDATE`),
		rows: []string{
			withdrawBatch(`SELECT id FROM notification WHERE parent_message_id = $1 LIMIT $2`),
			query(`UPDATE file SET deleted_at = now() WHERE NOT ` + isMessageInTrash("$1") + ` AND id IN (
				SELECT id FROM file WHERE deleted_at IS NULL AND resource_type <> 'REPLAY_CLIP' AND id IN (` + filesOf(threadReplies) + `) LIMIT $2)`),
		},
		self: query(`DELETE FROM removed_thread WHERE message_id = $1`),
	},
	{
		kind:  "trash item",
		next:  query(`SELECT id FROM trash_item WHERE kept_until IS NULL LIMIT 1 FOR NO KEY UPDATE`),
		first: purgeTrashedMessages,
		rows:  []string{deleteRows("trash_row", "item_id"), deleteRows("trash_message", "item_id")},
		self:  purgeTrashItem,
	},
	{
		kind: "channel",
		next: query(`SELECT id FROM channel WHERE deleted_at IS NOT NULL AND kept_until IS NULL
			ORDER BY deleted_at, id LIMIT 1 FOR NO KEY UPDATE`),
		rows: []string{
			withdrawBatch(`SELECT id FROM notification WHERE channel_id = $1 LIMIT $2`),
			deleteRows("read_receipt", "channel_id"),
			deleteRows("post_read", "channel_id"),
			deleteRows("channel_notification_override", "channel_id"),
			deleteRows("channel_membership", "channel_id"),
		},
		messages: query(`SELECT id FROM message WHERE channel_id = $1 ORDER BY seq DESC LIMIT $2`),
		self:     query(`DELETE FROM channel WHERE id = $1`),
	},
	{
		kind: "direct message group",
		next: query(`SELECT id FROM direct_message_group WHERE deleted_at IS NOT NULL ORDER BY deleted_at, id LIMIT 1`),
		rows: []string{
			withdrawBatch(`SELECT id FROM notification WHERE direct_message_group_id = $1 LIMIT $2`),
			deleteRows("read_receipt", "direct_message_group_id"),
		},
		messages: query(`SELECT id FROM message WHERE direct_message_group_id = $1 ORDER BY seq DESC LIMIT $2`),
		self:     query(`DELETE FROM direct_message_group WHERE id = $1`),
	},
	{
		kind: "community", // has no messages any more, because its deleted channels are purged first
		next: query(`SELECT id FROM community WHERE deleted_at IS NOT NULL AND kept_until IS NULL
			ORDER BY deleted_at, id LIMIT 1 FOR NO KEY UPDATE`),
		rows: []string{
			query(`UPDATE file SET deleted_at = coalesce(deleted_at, now()), community_id = NULL
				WHERE id IN (SELECT id FROM file WHERE community_id = $1 LIMIT $2)`),
			query(`UPDATE file f SET deleted_at = now() WHERE f.deleted_at IS NULL AND NOT ` + isSharedFile + `
				AND f.id IN (SELECT unnest(ARRAY[avatar_file_id, banner_file_id]) FROM community WHERE id = $1 LIMIT $2)`),
			deleteRows("role_assignment", "community_id"),
			query(`DELETE FROM alias_group_member WHERE id IN (SELECT a.id FROM alias_group g
				JOIN alias_group_member a ON a.alias_group_id = g.id WHERE g.community_id = $1 LIMIT $2)`),
			deleteRows("audit_entry", "community_id"),
			deleteRows("moderation_log", "community_id"),
			deleteRows("community_ban", "community_id"),
			deleteRows("community_timeout", "community_id"),
			deleteRows("community_voice_mute", "community_id"),
			deleteRows("community_voice_deafen", "community_id"),
			deleteRows("membership", "community_id"),
			deleteRows("member_join", "community_id"),
			deleteRows("ended_name", "community_id"),
			deleteRows("member_note", "community_id"),
			deleteRows("staff_message", "community_id"),
			deleteReportsOfCommunity,
		},
		self: query(`DELETE FROM community WHERE id = $1`),
	},
}

const threadReplies = `SELECT id FROM message WHERE parent_message_id = $1`

var (
	// selectDeletedThread returns the parent message of a deleted thread, its place, and the highest seq in that place.
	selectDeletedThread = query(`
		SELECT m.id, m.channel_id, m.direct_message_group_id, greatest(
			(SELECT max(seq) FROM message WHERE channel_id = m.channel_id),
			(SELECT max(seq) FROM message WHERE direct_message_group_id = m.direct_message_group_id))
		FROM buried_thread b JOIN message m ON m.id = b.message_id LIMIT 1`)

	selectRepliesToPurge     = query(threadReplies + ` ORDER BY seq DESC LIMIT $2`)
	purgeParentNotifications = withdrawBatch(`SELECT id FROM notification WHERE message_id = $1 LIMIT $2`)

	// purgeMessageFiles marks the files of messages as deleted, except clips, and detaches them. The foreign key
	// would delete the rows of attached files with their messages, and blob.Sweeper would not know which bytes to delete.
	purgeMessageFiles = query(deleteFilesOf(`SELECT unnest($1::uuid[])`, `now()`))

	purgeMessages = query(`DELETE FROM message WHERE id = ANY ($1)`)
)

// PurgeDeleted deletes up to limit rows of one table that belong to a deleted thread, channel, group or community, and
// the rows that refer to them. It marks files as deleted; blob.Sweeper deletes their bytes. Several nodes may call it at
// the same time. more reports whether there may be other rows: then call it again.
func (db *DB) PurgeDeleted(ctx context.Context, limit int) (more bool, err error) {
	anyDue := `SELECT EXISTS (` + selectDeletedThread + `)` // saves an idle server a transaction for each kind
	for _, p := range purges {
		anyDue += ` OR EXISTS (` + p.next + `)`
	}
	if err := db.pool.QueryRow(ctx, anyDue).Scan(&more); err != nil || !more {
		return false, TranslateError(err, "look for deleted things")
	}
	if found, err := db.purgeDeletedThread(ctx, limit); found || err != nil {
		return err == nil, TranslateError(err, "purge thread") // after a successful step, there may be more
	}
	for _, p := range purges {
		var id protocol.AnyID
		err := pgx.BeginFunc(ctx, db.pool, func(tx pgx.Tx) error {
			if err := tx.QueryRow(ctx, p.next).Scan(&id); err != nil {
				return replaceNoRows(err, nil)
			}
			return purgeStep(ctx, tx, p, id, limit)
		})
		if err != nil || !id.IsZero() {
			return err == nil, TranslateError(err, "purge "+p.kind)
		}
	}
	return false, nil
}

// purgeStep deletes some of the rows or messages of an object or, when there are none left, the object itself.
func purgeStep(ctx context.Context, tx pgx.Tx, p purge, id protocol.AnyID, limit int) error {
	if p.first != nil {
		if found, err := p.first(ctx, tx, id, limit); found || err != nil {
			return err
		}
	}
	for _, sql := range p.rows {
		tag, err := tx.Exec(ctx, sql, id, limit)
		if err != nil || tag.RowsAffected() > 0 { // a step ends with the first statement that changes rows
			return err
		}
	}
	if p.messages != "" {
		messages, err := Collect(ctx, tx, pgx.RowTo[protocol.MessageID], p.messages, id, limit)
		if err != nil {
			return err
		}
		if len(messages) > 0 {
			b := &pgx.Batch{}
			b.Queue(purgeMessageFiles, messages)
			b.Queue(purgeMessages, messages)
			return tx.SendBatch(ctx, b).Close()
		}
	}
	_, err := tx.Exec(ctx, p.self, id)
	return err
}

// purgeDeletedThread deletes up to limit replies of a deleted thread or, when there are none left, their parent.
// It takes the thread from buried_thread, which lists the deleted threads with over 500 replies or over 1000
// notifications. found is false if that table is empty.
func (db *DB) purgeDeletedThread(ctx context.Context, limit int) (found bool, err error) {
	err = db.InTx(ctx, func(tx pgx.Tx) error {
		var parent protocol.MessageID
		now := protocol.InstantOf(time.Now())
		// If this step deletes the newest message of the place, keepSeq stores an empty one, so that its seq is not reused.
		keepSeq := &KeepSeqRow{ID: protocol.NewID[protocol.MessageID](), At: now}
		err := tx.QueryRow(ctx, selectDeletedThread).Scan(&parent, &keepSeq.In.Channel, &keepSeq.In.Group, &keepSeq.Seq)
		if err != nil {
			return replaceNoRows(err, nil)
		}
		found = true
		messages, err := Collect(ctx, tx, pgx.RowTo[protocol.MessageID], selectRepliesToPurge, parent, limit)
		if err != nil {
			return err
		}
		if len(messages) == 0 {
			// Only the parent is left. deleteMessages would keep it if it had over 1000 notifications, so they go first.
			withdrawn, err := tx.Exec(ctx, purgeParentNotifications, parent, limit)
			if err != nil || withdrawn.RowsAffected() > 0 {
				return err
			}
			messages = append(messages, parent)
		}
		return purgeKeepingSeq(ctx, tx, messages, keepSeq)
	})
	return found && err == nil, err
}

func purgeKeepingSeq(ctx context.Context, tx pgx.Tx, messages []protocol.MessageID, keepSeq *KeepSeqRow) error {
	b := &pgx.Batch{}
	b.Queue(disableTableScans)
	b.Queue(deleteMessages.SQL, messages, keepSeq.At, false /* spares no replies */)
	b.Queue(keepSeqs.SQL, keepSeqs.Args([]Row{keepSeq})...)
	return tx.SendBatch(ctx, b).Close()
}
