package persistence

import "github.com/rookery-chat/rookery/protocol"

// MessageRow stores a new message of a channel or group. If the author was deleted, the stored message has no author.
type MessageRow struct {
	Message *protocol.Message
}

// messageByID returns what follows JOIN to look up the message m for each row. With a plain join, a plan that was cached while
// the table was nearly empty reads all messages, until the next ANALYZE.
func messageByID(id string) string {
	return `LATERAL (SELECT * FROM message WHERE id = ` + id + ` OFFSET 0) AS m ON true`
}

// selectNewMessages is shared by the inserts below, which define n, the new messages. A deleted author becomes NULL.
const selectNewMessages = `SELECT n.id, n.channel_id, n.group_id, n.seq, (SELECT u.id FROM app_user u WHERE u.id = n.author_id),
			n.sent_at, n.deleted_at, nullif(n.nonce, ''), n.pending`

// insertMessages stores messages that mention and quote nobody and have no Extra. That is the common case,
// and this statement is faster than insertRichMessages.
var insertMessages = newStatement(Statement{
	Name:  "insert messages",
	Stage: 1, // before replies, reactions and attachments, which refer to messages
	SQL: `
	INSERT INTO message (id, channel_id, direct_message_group_id, seq, author_id, sent_at, deleted_at, nonce, pending_attachments, search_text, spans)
	` + selectNewMessages + `, n.search_text, n.spans
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::bigint[], $5::uuid[], $6::timestamptz[], $7::timestamptz[], $8::text[], $9::int[], $10::text[], $11::json[])
		AS n (id, channel_id, group_id, seq, author_id, sent_at, deleted_at, nonce, pending, search_text, spans)
	ON CONFLICT (id) DO NOTHING`,
	Args: messageArgs,
})

// insertRichMessages stores messages that mention or quote somebody or have an Extra, and insertReplies stores replies in
// threads. They are separate statements, because a reply must be stored after the first message of its thread.
var (
	insertRichMessages = newStatement(Statement{
		Name: "insert messages with mentions or embeds", Stage: 1, SQL: insertAnyMessages, Args: anyMessageArgs,
	})
	insertReplies = newStatement(Statement{Name: "insert replies", Stage: 2, SQL: insertAnyMessages, Args: anyMessageArgs})
)

// insertAnyMessages stores messages of all kinds, and adds replies to the reply count of their thread (WITH query "counted").
// A second run skips the messages that exist, so it neither counts a reply twice nor restores a mention that an edit has
// removed. The database function message_spans_known removes the IDs of deleted users and alias groups, and the names of
// deleted users.
var insertAnyMessages = `
	WITH added AS (
		INSERT INTO message (id, channel_id, direct_message_group_id, seq, author_id, sent_at, deleted_at, nonce, pending_attachments, search_text,
			parent_message_id, spans, extra, reply_to_id, reply_notifies)
		` + selectNewMessages + `, message_search_text(known.spans, n.search_text), n.parent_id, coalesce(known.spans, '[]'), n.extra,
			n.reply_to_id, n.reply_notifies
		FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::bigint[], $5::uuid[], $6::timestamptz[], $7::timestamptz[], $8::text[], $9::int[], $10::text[], $11::json[],
			$12::uuid[], $13::json[], $14::uuid[], $15::boolean[])
			AS n (id, channel_id, group_id, seq, author_id, sent_at, deleted_at, nonce, pending, search_text, spans, parent_id, extra,
				reply_to_id, reply_notifies)
		CROSS JOIN LATERAL message_spans_known(n.spans) AS known (spans)
		ON CONFLICT (id) DO NOTHING
		RETURNING id, parent_message_id, seq, sent_at
	), counted AS (
		UPDATE message p SET reply_count = p.reply_count + c.replies, last_reply_at = c.at
		FROM (SELECT parent_message_id, count(*)::int AS replies, (array_agg(sent_at ORDER BY seq DESC))[1] AS at
			FROM added WHERE parent_message_id IS NOT NULL GROUP BY 1) AS c
		WHERE p.id = c.parent_message_id
	)` + insertMentions(`$16::uuid[], $17::uuid[], $18::uuid[], $19::text[]`, `added` /* only for these messages */)

func anyMessageArgs(rows []Row) []any {
	parents := Column(rows, func(r *MessageRow) *protocol.MessageID { return r.Message.ParentMessageID })
	args := append(messageArgs(rows), parents, Column(rows, (*MessageRow).ExtraJSON),
		Column(rows, func(r *MessageRow) *protocol.MessageID { return r.Message.ReplyToID }),
		Column(rows, func(r *MessageRow) bool { return r.Message.ReplyNotifies }))
	return append(args, mentionArgs(rows, (*MessageRow).spans)...) // $16 to $19, for the rows of the table message_mention
}

// messageArgs returns the arguments $1 to $11 of the statements that insert messages.
func messageArgs(rows []Row) []any {
	return []any{
		Column(rows, func(r *MessageRow) protocol.MessageID { return r.Message.ID }),
		Column(rows, func(r *MessageRow) *protocol.ChannelID { return r.Message.ChannelID }),
		Column(rows, func(r *MessageRow) *protocol.GroupID { return r.Message.DirectMessageGroupID }),
		Column(rows, func(r *MessageRow) int64 { return r.Message.Seq }),
		Column(rows, func(r *MessageRow) *protocol.UserID { return r.Message.AuthorID }),
		Column(rows, func(r *MessageRow) protocol.Instant { return r.Message.SentAt }),
		Column(rows, func(r *MessageRow) *protocol.Instant { return r.Message.DeletedAt }),
		Column(rows, func(r *MessageRow) string { return r.Message.Nonce }),
		Column(rows, func(r *MessageRow) *int { return r.Message.PendingAttachments }),
		Column(rows, func(r *MessageRow) *string { return r.Message.SearchText }),
		Column(rows, func(r *MessageRow) []byte {
			return protocol.AppendSpans(make([]byte, 0, messageSize(r.Message.Spans, nil /* no text */)), r.Message.Spans)
		}),
	}
}

// Statement implements Row.
func (r *MessageRow) Statement() *Statement {
	if r.Message.ParentMessageID != nil {
		return insertReplies
	}
	if r.Message.Extra != nil || r.Message.ReplyToID != nil || len(appendMentions(nil, r.Message.ID, r.Message.Spans)) > 0 {
		return insertRichMessages
	}
	return insertMessages
}

func (r *MessageRow) spans() (protocol.MessageID, []protocol.Span) {
	return r.Message.ID, r.Message.Spans
}

// ExtraJSON returns the value of the column extra.
func (r *MessageRow) ExtraJSON() []byte {
	if r.Message.Extra == nil {
		return nil
	}
	return r.Message.Extra.AppendJSON(nil)
}

// Size implements Sized.
func (r *MessageRow) Size() int {
	return messageSize(r.Message.Spans, r.Message.SearchText) + r.Message.Extra.Size()
}

// EditRow replaces the text of a message.
type EditRow struct {
	ID         protocol.MessageID
	EditedAt   protocol.Instant
	SearchText *string
	Spans      []protocol.Span
}

// updateMessages replaces the text and the mentions of messages.
//   - "old_mentions" deletes only the old mentions, because a statement does not see the rows that it inserts.
//   - "reviewed" makes a job withdraw the notifications of users who are no longer mentioned.
var updateMessages = newStatement(Statement{
	Name: "edit messages",
	SQL: `
	WITH edited AS (
		UPDATE message m SET edited_at = e.edited_at, search_text = message_search_text(known.spans, e.search_text),
			spans = coalesce(known.spans, '[]')
		FROM unnest($1::uuid[], $2::timestamptz[], $3::text[], $4::json[]) AS e (id, edited_at, search_text, spans)
		CROSS JOIN LATERAL message_spans_known(e.spans) AS known (spans)
		WHERE m.id = e.id
		RETURNING m.id
	), old_mentions AS (
		DELETE FROM message_mention WHERE message_id = ANY ($1::uuid[]) RETURNING message_id
	), reviewed AS (
		INSERT INTO notification_review (message_id)
		SELECT message_id FROM old_mentions UNION SELECT id FROM edited WHERE id = ANY ($5::uuid[])
	)` + insertMentions(`$5::uuid[], $6::uuid[], $7::uuid[], $8::text[]`, `edited`),
	Args: func(rows []Row) []any {
		args := []any{
			Column(rows, func(r *EditRow) protocol.MessageID { return r.ID }),
			Column(rows, func(r *EditRow) protocol.Instant { return r.EditedAt }),
			Column(rows, func(r *EditRow) *string { return r.SearchText }),
			Column(rows, func(r *EditRow) []byte { return protocol.AppendSpans(nil, r.Spans) }),
		}
		return append(args, mentionArgs(rows, func(r *EditRow) (protocol.MessageID, []protocol.Span) { return r.ID, r.Spans })...)
	},
})

// Statement implements Row.
func (*EditRow) Statement() *Statement { return updateMessages }

// Size implements Sized.
func (r *EditRow) Size() int { return messageSize(r.Spans, r.SearchText) }

// Key implements Keyed.
func (r *EditRow) Key() any { return r.ID }

// DeleteMessageRow deletes a message with its replies, reactions and notifications, and marks its files as deleted. For
// a reply it decreases the reply count of the thread, unless a moderator's removal of the reply has already done that.
// A message with many replies or notifications is only marked as deleted. PurgeDeleted deletes it later.
type DeleteMessageRow struct {
	ID protocol.MessageID
	At protocol.Instant
}

// deleteMessages deletes the messages $1 at the time $2. EXISTS (... OFFSET n) means that there are more than n rows.
//   - "decided": a message with many replies or notifications is only marked as deleted, because deleting so many rows
//     would delay the conversation's other writes. "to_purge" leaves it to PurgeDeleted.
//   - many_notifications is always false for a reply, so a reply is never marked. PurgeDeleted deletes replies with this
//     statement, and would find a marked reply again and again.
//   - "deleted" lists the other messages and their replies. "unindexed" makes a job remove them from the search index.
//   - "files" detaches their files. Otherwise the foreign key would delete the rows, and no job would find the bytes to
//     delete. A file stays if another message shows it, because two conversations may attach it at the same time.
//     Clips stay in the library of the user who has cut them from a screen share.
//   - withdrawnAs withdraws the notifications at once. If a message has many, "reviewed" leaves that to a job instead.
var deleteMessages = newStatement(Statement{
	Name: "delete messages",
	SQL: `
	WITH found AS (
		SELECT id, EXISTS (SELECT FROM message r WHERE r.parent_message_id = m.id OFFSET 500) AS many_replies,
			m.parent_message_id IS NULL AND EXISTS (SELECT FROM notification n WHERE n.message_id = m.id OFFSET 1000) AS many_notifications
		FROM message m WHERE id = ANY ($1::uuid[]) AND NOT ($3::boolean AND m.deleted_at IS NOT NULL AND ` + hasTrashedReplies + `)
	), decided AS (
		SELECT id, many_replies OR many_notifications AS only_mark FROM found
	), marked AS (
		UPDATE message SET deleted_at = coalesce(deleted_at, $2::timestamptz)
		WHERE id = ANY (ARRAY (SELECT id FROM decided WHERE only_mark)) RETURNING id
	), to_purge AS (
		INSERT INTO buried_thread (message_id) SELECT id FROM marked ON CONFLICT (message_id) DO NOTHING
	), deleted AS (
		SELECT id FROM decided WHERE NOT only_mark
		UNION SELECT id FROM message WHERE parent_message_id = ANY (ARRAY (SELECT id FROM decided WHERE NOT only_mark))
	), files AS (` + deleteFilesOf(`SELECT id FROM deleted`, `$2::timestamptz`) + `
	), parents AS (
		UPDATE message p SET reply_count = greatest(p.reply_count - lost.replies, 0)
		FROM (SELECT parent_message_id AS id, count(*)::int AS replies FROM message
			WHERE id = ANY ($1::uuid[]) AND parent_message_id IS NOT NULL AND deleted_at IS NULL GROUP BY 1) AS lost
		WHERE p.id = lost.id AND p.id <> ALL ($1::uuid[]) -- one statement cannot change a row twice
	), ` + withdrawnAs(`SELECT id FROM notification WHERE message_id = ANY (ARRAY (
		SELECT id FROM deleted UNION SELECT id FROM found WHERE many_replies AND NOT many_notifications))`) + `, reviewed AS (
		INSERT INTO notification_review (message_id) SELECT id FROM found WHERE many_notifications
	), unindexed AS (` + recordDeletedForSearch + `
	), nonces AS (` + recordDeletedNonces + `
	)
	DELETE FROM message WHERE id IN (SELECT id FROM deleted)`,
	Args: func(rows []Row) []any {
		return []any{
			Column(rows, func(r *DeleteMessageRow) protocol.MessageID { return r.ID }),
			rows[len(rows)-1].(*DeleteMessageRow).At, // for all rows, because their times hardly differ
			true,                                     // see SpareRepliesRow
		}
	},
})

// Statement implements Row.
func (*DeleteMessageRow) Statement() *Statement { return deleteMessages }

// deleteFilesOf returns a statement that marks the files of messages as deleted at a time, and detaches them. Clips stay.
func deleteFilesOf(messageIDs, at string) string {
	return deleteFiles(`id IN (`+filesOf(messageIDs)+`)`, messageIDs, at)
}

// deleteFiles is deleteFilesOf for the files f that meet a condition. A file that a removed message also shows goes to its item.
// One that is there already is skipped, or the trigger file_left_trash would take it out.
func deleteFiles(condition, messageIDs, at string) string {
	keeper := `CASE WHEN f.deleted_at IS NULL OR ` + IsFileInTrash + ` THEN item_keeping_file(f.id, ARRAY (` + messageIDs + `)) END`
	return `UPDATE file f SET deleted_at = coalesce(f.deleted_at, ` + at + `), message_id = NULL, trash_id = ` + keeper + `
		WHERE f.resource_type <> 'REPLAY_CLIP' AND ` + condition + ` AND (f.trash_id IS NULL OR f.trash_id IS DISTINCT FROM ` + keeper + `)`
}

// filesOf returns a query for the files to delete together with the messages that the query messageIDs selects: files whose
// message_id is one of these messages, and attachments of these messages that no other message shows.
// It uses UNION, because with OR Postgres would use no index and read all files.
func filesOf(messageIDs string) string {
	return `SELECT f.id FROM file f WHERE f.message_id IN (` + messageIDs + `)
		UNION SELECT a.file_id FROM message_attachment a
		WHERE a.message_id IN (` + messageIDs + `) AND NOT ` + shownByOthers(`a.file_id`, messageIDs)
}

// shownByOthers is an SQL condition: a message that is neither deleted nor selected by messageIDs shows the file.
func shownByOthers(fileID, messageIDs string) string {
	return `EXISTS (SELECT FROM message_attachment sa JOIN message sm ON sm.id = sa.message_id
		WHERE sa.file_id = ` + fileID + ` AND sm.deleted_at IS NULL AND sm.id NOT IN (` + messageIDs + `))`
}

// AttachedRow attaches a file to a message, after the files that the message has already. If the file was uploaded for
// another message, it now belongs to both messages. Users who may read one of the messages may download the file, and
// the file is deleted together with the last message.
type AttachedRow struct {
	ID       protocol.AnyID
	Message  protocol.MessageID
	File     protocol.FileID
	Position int // among the files that are attached at the same time; 0: the first
}

// insertAttachments takes the fields of AttachedRow as $1 to $4. "shared" clears file.message_id if the file
// was uploaded for another message, so that deleting that message does not delete the file.
var insertAttachments = newStatement(Statement{
	Name:  "insert attachments",
	Stage: 3, // after messages and replies
	SQL: `
	WITH shared AS (
		UPDATE file f SET message_id = NULL FROM unnest($2::uuid[], $3::uuid[]) AS n (message_id, file_id)
		WHERE f.id = n.file_id AND f.message_id <> n.message_id
	)
	INSERT INTO message_attachment (id, message_id, file_id, position)
	SELECT n.id, m.id, f.id,
		n.position + coalesce((SELECT max(a.position) + 1 FROM message_attachment a WHERE a.message_id = m.id), 0)
	FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::int[]) AS n (id, message_id, file_id, position)
	JOIN message m ON m.id = n.message_id
	JOIN file f ON f.id = n.file_id
	ON CONFLICT (message_id, file_id) DO NOTHING`,
})

// Statement implements Row.
func (*AttachedRow) Statement() *Statement { return insertAttachments }

// DetachedRow removes a file from a message. A file that no other message shows is marked as deleted, except a clip.
type DetachedRow struct {
	Message protocol.MessageID
	File    protocol.FileID
	At      protocol.Instant
}

const detachedFrom = `SELECT o.message_id FROM detached o WHERE o.file_id = f.id`

var deleteAttachments = newStatement(Statement{
	Name: "delete attachments",
	SQL: `
	WITH detached AS (
		SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::timestamptz[]) AS g (message_id, file_id, at)
	), files AS (` + deleteFiles(`f.id IN (SELECT file_id FROM detached) AND NOT `+shownByOthers(`f.id`, detachedFrom), detachedFrom,
		`(SELECT max(at) FROM detached)`) + `
	)
	DELETE FROM message_attachment a USING detached g WHERE a.message_id = g.message_id AND a.file_id = g.file_id`,
})

// Statement implements Row.
func (*DetachedRow) Statement() *Statement { return deleteAttachments }

// messageSize returns about how many bytes of memory a message uses.
func messageSize(spans []protocol.Span, searchText *string) int {
	n := rowSize * (1 + len(spans))
	for _, s := range spans {
		if s.Text != nil {
			n += len(*s.Text)
		}
	}
	if searchText != nil {
		n += len(*searchText)
	}
	return n
}
