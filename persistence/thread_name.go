package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// ThreadRow stores the changed or removed named thread of a message, and the fallback text with its name.
type ThreadRow struct {
	Message *protocol.Message
}

var updateThreads = newStatement(Statement{
	Name: "update named threads",
	SQL: `
	UPDATE message m SET extra = t.extra, search_text = message_search_text(known.spans, t.search_text), spans = coalesce(known.spans, '[]')
	FROM unnest($1::uuid[], $2::json[], $3::text[], $4::json[]) AS t (id, extra, search_text, spans)
	CROSS JOIN LATERAL message_spans_known(t.spans) AS known (spans)
	WHERE m.id = t.id`,
	Args: func(rows []Row) []any {
		return []any{
			Column(rows, func(r *ThreadRow) protocol.MessageID { return r.Message.ID }),
			Column(rows, func(r *ThreadRow) []byte { return (*MessageRow)(r).ExtraJSON() }),
			Column(rows, func(r *ThreadRow) *string { return r.Message.SearchText }),
			Column(rows, func(r *ThreadRow) []byte { return protocol.AppendSpans(nil, r.Message.Spans) }),
		}
	},
})

// Statement implements Row.
func (*ThreadRow) Statement() *Statement { return updateThreads }

// Key implements Keyed.
func (r *ThreadRow) Key() any { return r.Message.ID }

// Size implements Sized.
func (r *ThreadRow) Size() int {
	return messageSize(r.Message.Spans, r.Message.SearchText) + r.Message.Extra.Size()
}

// EmptiedRow deletes what belongs to a message whose thread outlives it: files, reactions, a poll, mentions and
// notifications. A ThreadRow must follow, which replaces the text.
type EmptiedRow struct {
	ID       protocol.MessageID
	At       protocol.Instant
	IsErased bool // the message also loses its author
	InTrash  bool // a TrashMessageRow has saved it all
}

const (
	emptiedIDs     = `ARRAY (SELECT id FROM emptied)`
	withoutContent = `edited_at = NULL, reply_to_id = NULL, reply_notifies = false, pending_attachments = 0`
)

// deleteContent continues a WITH query that has defined "emptied". A permanent deletion also reaches what is in the trash.
var deleteContent = `files AS (` + deleteFilesOf(`SELECT id FROM emptied WHERE NOT in_trash`, `(SELECT max(at) FROM emptied)`) + `
	), saved AS (
		DELETE FROM trash_message WHERE message_id = ANY (ARRAY (SELECT id FROM emptied WHERE NOT in_trash))
			AND (part IN ('content', 'reactions') OR saved -> 'thread' -> 'automatic' IS NOT NULL)
	), forward_copies AS (
		DELETE FROM trash_forward WHERE message_id = ANY (ARRAY (SELECT id FROM emptied WHERE NOT in_trash))
	), attachments AS (
		DELETE FROM message_attachment WHERE message_id = ANY (` + emptiedIDs + `)
	), reactions AS (
		DELETE FROM message_reaction WHERE message_id = ANY (` + emptiedIDs + `)
	), mentions AS (
		DELETE FROM message_mention WHERE message_id = ANY (` + emptiedIDs + `)
	), polls AS (
		DELETE FROM poll WHERE message_id = ANY (` + emptiedIDs + `)
	), notices AS (
		DELETE FROM notice WHERE message_id = ANY (` + emptiedIDs + `)
	), reviewed AS (
		INSERT INTO notification_review (message_id) SELECT id FROM message WHERE id = ANY (` + emptiedIDs + `)
	)`

var emptyMessages = newStatement(Statement{
	Name: "empty first messages",
	SQL: `
	WITH emptied AS (
		SELECT * FROM unnest($1::uuid[], $2::timestamptz[], $3::boolean[], $4::boolean[]) AS e (id, at, is_erased, in_trash)
	), ` + deleteContent + `
	UPDATE message m SET ` + withoutContent + `, author_id = CASE WHEN NOT e.is_erased THEN m.author_id END
	FROM emptied e WHERE m.id = e.id`,
})

// Statement implements Row.
func (*EmptiedRow) Statement() *Statement { return emptyMessages }

// Key implements Keyed.
func (r *EmptiedRow) Key() any { return r.ID }

// replaceThreadCreator returns a statement that changes up to $2 threads whose listing has the user $1 in a column.
// newThread is an SQL expression in which "old" is the thread as jsonb.
func replaceThreadCreator(column, newThread string) string {
	return query(`
		UPDATE message m SET extra = (SELECT jsonb_set(m.extra::jsonb, '{thread}', ` + newThread + `) FROM (SELECT m.extra::jsonb -> 'thread') AS t (old))::json
		WHERE id = ANY (ARRAY (
			SELECT id FROM message WHERE id = ANY (ARRAY (SELECT message_id FROM thread_listing WHERE ` + column + ` = $1 LIMIT $2))
			FOR NO KEY UPDATE SKIP LOCKED))`)
}

// SQL expressions about the message m. threadNamer is protocol.Message.ThreadNamer.
const (
	hasThreadName = `m.extra -> 'thread' ->> 'name' <> ''`
	threadNamer   = `CASE WHEN m.extra -> 'thread' -> 'namedAt' IS NOT NULL THEN (m.extra -> 'thread' ->> 'namedBy')::uuid
		ELSE coalesce((m.extra -> 'thread' ->> 'creatorId')::uuid, m.author_id) END`
	threadNamedAt = `coalesce((m.extra -> 'thread' ->> 'namedAt')::timestamptz, m.sent_at)`

	hasForeignThreadName = hasThreadName + ` AND m.author_id IS DISTINCT FROM ` + threadNamer
	// ownSearchText leaves out the fallback if that has a name which someone else wrote.
	ownSearchText = `CASE WHEN ` + hasForeignThreadName + ` THEN (
			SELECT lower(string_agg(span ->> 'text', ' ' ORDER BY place)) FROM json_array_elements(m.spans) WITH ORDINALITY AS s (span, place)
			WHERE place <= json_array_length(m.spans) - coalesce((m.extra ->> 'fallbackSpans')::int, 0))
		ELSE m.search_text END`
)

// isNamedBy returns an SQL condition: a user wrote the name of the thread below the message m. It leaves out titles that
// were sent with their message. user can be "ANY (...)".
func isNamedBy(user string) string {
	return `m.id = ANY (ARRAY (SELECT message_id FROM thread_listing WHERE namer_id = ` + user + ` OR creator_id = ` + user + `))
		AND ` + hasThreadName + ` AND ` + threadNamer + ` = ` + user
}

var (
	removeThreadCreator = replaceThreadCreator("creator_id", `old - 'creatorId'`)
	moveThreadCreator   = replaceThreadCreator("creator_id", `old || jsonb_build_object('creatorId', $3::uuid)`)
	removeThreadNamer   = replaceThreadCreator("namer_id", `old - 'namedBy'`)

	// lockThreadsOfUser waits for the threads that the statements above would skip.
	lockThreadsOfUser = query(`
		SELECT FROM message WHERE id = ANY (ARRAY (SELECT message_id FROM thread_listing WHERE creator_id = $1 OR namer_id = $1))
		FOR NO KEY UPDATE`)

	selectThreadNamesToErase = query(`
		SELECT m.channel_id, m.id, $1::uuid, '' FROM message m JOIN channel c ON c.id = m.channel_id AND ` + isLiveOrTrashed + `
		WHERE ` + isNamedBy(`$1`) + ` LIMIT $2`)

	// exportThreadNames has the names that the user $1 gave to threads below others' messages. Their own messages have the rest.
	exportThreadNames = query(withReadable + `
		SELECT json_build_object('messageId', m.id, 'channelId', m.channel_id, 'name', m.extra -> 'thread' ->> 'name', ` + channelNames + `)
		FROM message m JOIN readable ON readable.id = m.channel_id
		WHERE ` + isNamedBy(`$1`) + ` AND m.author_id IS DISTINCT FROM $1 ORDER BY m.id`)
)

// PlacedAddition is an addition with the channel of its message.
type PlacedAddition struct {
	Channel protocol.ChannelID
	protocol.Addition
}

// ThreadNamesToErase lists up to limit names that an account has given to threads.
func (db *DB) ThreadNamesToErase(ctx context.Context, user protocol.UserID, limit int) ([]PlacedAddition, error) {
	return listByIndex(ctx, db, "list thread names to erase", scanStruct[PlacedAddition], selectThreadNamesToErase, user, limit)
}
