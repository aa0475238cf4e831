package persistence

import (
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// mention is a mention in a message. Only one of User, Alias and Special is set.
type mention struct {
	Message protocol.MessageID
	User    protocol.UserID
	Alias   protocol.AnyID // an alias group
	// Special is protocol.SpecialHere for members who are online, protocol.SpecialChannel for all members, or the ID of a
	// role for its members. Clients can't pass an ID as a specialKind, because it is too long.
	Special string
}

func appendMentions(list []mention, message protocol.MessageID, spans []protocol.Span) []mention {
	for _, s := range spans {
		if s.UserID != nil {
			list = append(list, mention{Message: message, User: *s.UserID})
		}
		if s.AliasID != nil {
			list = append(list, mention{Message: message, Alias: *s.AliasID})
		}
		if s.RoleID != nil {
			list = append(list, mention{Message: message, Special: s.RoleID.String()})
		}
		if s.SpecialKind != nil {
			list = append(list, mention{Message: message, Special: *s.SpecialKind})
		}
	}
	return list
}

// mentionArgs returns the mentions in rows as SQL arguments: one array for each field of mention. All rows must have type R.
func mentionArgs[R Row](rows []Row, spansOf func(R) (protocol.MessageID, []protocol.Span)) []any {
	var list []mention
	for _, r := range rows {
		id, spans := spansOf(r.(R)) // the message that the row stores
		list = appendMentions(list, id, spans)
	}
	return Columns(list)
}

// insertMentions returns the last part of statements that store messages. It inserts the mentions without duplicates. Its
// WHERE drops mentions of users and alias groups that do not exist. arrayParams is the SQL for the four arrays of
// mentionArgs, such as "$5::uuid[], ...". storedMessages names the WITH query that returns the IDs of the stored messages.
func insertMentions(arrayParams, storedMessages string) string {
	return `
	INSERT INTO message_mention (message_id, user_id, alias_id, special_kind)
	SELECT DISTINCT n.message_id, u.id, a.id, nullif(n.kind, '')
	FROM unnest(` + arrayParams + `) AS n (message_id, user_id, alias_id, kind)
	JOIN ` + storedMessages + ` AS m ON m.id = n.message_id
	LEFT JOIN app_user u ON u.id = n.user_id
	LEFT JOIN alias_group a ON a.id = n.alias_id
	WHERE num_nonnulls(u.id, a.id, nullif(n.kind, '')) = 1`
}

// insertCopiedMentions stores the mentions ($2 to $5, from mentionArgs) of the messages whose IDs are in $1.
var insertCopiedMentions = query(`
	WITH stored AS (SELECT unnest($1::uuid[]) AS id)` + insertMentions(`$2::uuid[], $3::uuid[], $4::uuid[], $5::text[]`, `stored`))

// QueueMentions adds a statement to a batch that stores the mentions of MessageRows, for messages that were stored with COPY.
func QueueMentions(b *pgx.Batch, rows []Row) {
	ids := Column(rows, func(r *MessageRow) protocol.MessageID { return r.Message.ID })
	b.Queue(insertCopiedMentions, append([]any{ids}, mentionArgs(rows, (*MessageRow).spans)...)...)
}

// removeUserMentions removes the ID and the name of a user from mentions. A trigger then has the search index rebuilt.
var removeUserMentions = removeMentions("user_id", `spans = message_spans_without_user(m.spans, $1),
	search_text = message_search_text(message_spans_without_user(m.spans, $1), m.search_text)`,
	`, kept AS (`+keepMentions(`TABLE locked`)+`)`)

// removeMentions returns a statement that removes the mentions of the user or alias group $1 from up to $2 messages, and
// returns the IDs of these messages. It deletes the rows of message_mention that have $1 in column, and applies assignments
// to their messages m. It skips messages that other transactions have locked, because waiting for them could cause a deadlock.
func removeMentions(column, assignments string, moreCTEs ...string) string {
	return query(`
		WITH locked AS (
			SELECT id FROM message WHERE id = ANY (ARRAY (SELECT message_id FROM message_mention WHERE ` + column + ` = $1 LIMIT $2))
			FOR NO KEY UPDATE SKIP LOCKED),
		cleared AS (
			UPDATE message m SET ` + assignments + ` FROM locked WHERE m.id = locked.id RETURNING m.id),
		deleted AS (
			DELETE FROM message_mention x USING cleared WHERE x.message_id = cleared.id AND x.` + column + ` = $1)
		` + strings.Join(moreCTEs, "") + `
		SELECT id FROM cleared`)
}
