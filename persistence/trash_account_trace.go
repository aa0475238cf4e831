package persistence

import (
	"strings"
)

// The deletion of an account copies its traces to trash_row if the account is in the trash. A trace is a deleted row, whose
// source is the table, or a link: the ID of a row that has lost its reference to the user. In all statements, $1 is the user.

// link is one way in which rows refer to a user.
type link struct {
	source  string
	keep    string // copies the links that DetachDeletedUser has left
	restore string // restores up to $2
}

var restoredAuthor = columnLink("message.author_id", "true", `,
	indexed AS (
		INSERT INTO search_changed (context_id, seq) SELECT coalesce(channel_id, direct_message_group_id), seq FROM changed m
		WHERE `+mayBeIndexed+` ON CONFLICT (context_id, seq) DO UPDATE SET at = search_changed.at),
	removed_meanwhile AS (
		UPDATE trash_message SET user_id = $1 WHERE message_id = ANY (ARRAY (SELECT target FROM taken)) AND part = 'content'),
	adopted AS (
		DELETE FROM orphaned_post WHERE message_id = ANY (ARRAY (SELECT id FROM changed))
			AND (SELECT erasing_at IS NULL FROM app_user WHERE id = $1))`)

var restoredMentions = link{
	source: "mention", restore: restoreMentions, keep: query(keepMentions(`SELECT message_id FROM message_mention WHERE user_id = $1`)),
}

const (
	// accountItem is an SQL expression: the item of the user $1, or null if their deletion is final.
	accountItem = `(SELECT id FROM trash_account WHERE id = $1 AND NOT is_back)`

	// The contents of traces. email_summary.token would end up in downloaded backups, and outlast a replacement of the keys.
	rowContent  = `to_jsonb(r) - 'token'`
	linkContent = `jsonb_build_object('id', r.id)`
)

// keepTraces returns SQL that stores a trace for each row r of a query.
func keepTraces(source, content, rows string) string {
	return `INSERT INTO trash_row (item_id, source, content)
		SELECT $1::uuid, '` + source + `', ` + content + ` FROM (` + rows + `) AS r WHERE ` + accountItem + ` IS NOT NULL`
}

func keepRows(table, condition string) string {
	return query(keepTraces(table, rowContent, `SELECT * FROM `+table+` WHERE `+condition))
}

// keepingRows makes a DELETE keep its rows.
func keepingRows(table, deletion string) string {
	return query(`
		WITH gone AS (` + deletion + ` RETURNING *), kept AS (` + keepTraces(table, rowContent, `TABLE gone`) + `) SELECT FROM gone`)
}

// keepingLinks makes an UPDATE keep the links that it removes.
func keepingLinks(source, update string) string {
	return query(`
		WITH cut AS (` + update + ` RETURNING id), kept AS (` + keepTraces(source, linkContent, `TABLE cut`) + `) SELECT FROM cut`)
}

// keepRemainingTraces runs right before the user's row is deleted.
var keepRemainingTraces = func() []string {
	statements := []string{
		keepRows("permission_override", `role_id IN (SELECT id FROM role WHERE bot_id = $1)`),
		keepRows("import_row", `kind = 'app_user' AND id = ANY ($1::uuid || ARRAY (
			SELECT id FROM import_row WHERE kind = '`+ClaimedPlaceholder+`' AND foreign_id = $1::uuid::text))`),
		query(`UPDATE trash_account SET groups = groups || ARRAY (` + selectGroupIDs + `) WHERE id = $1`),
	}
	for i := range userReferences {
		if r := &userReferences[i]; r.isLink() {
			statements = append(statements, r.restore.keep)
		} else if r.role != notRestored {
			statements = append(statements, keepRows(r.table, r.column+` = $1`))
		}
	}
	return statements
}()

// restoreLinks returns a statement that takes up to $2 links from the trash, and applies assignments to their rows m that match
// a condition. It leaves the links of locked rows for later, to avoid deadlocks. moreCTEs can use "taken" and "changed".
func restoreLinks(source, table, assignments, condition, moreCTEs string) string {
	target := `SELECT id FROM ` + table + ` WHERE id = (t.content ->> 'id')::uuid`
	return query(`
		WITH taken AS (
			DELETE FROM trash_row WHERE id = ANY (ARRAY (
				SELECT t.id FROM trash_row t WHERE t.item_id = $1 AND t.source = '` + source + `'
					AND ((` + target + ` FOR NO KEY UPDATE SKIP LOCKED) IS NOT NULL OR (` + target + `) IS NULL) LIMIT $2))
			RETURNING (content ->> 'id')::uuid AS target, content),
		changed AS (
			UPDATE ` + table + ` m SET ` + assignments + ` FROM taken WHERE m.id = taken.target AND ` + condition + ` RETURNING m.*
		)` + moreCTEs + `
		SELECT FROM taken`)
}

// columnLink doesn't replace a user whom the column has got meanwhile.
func columnLink(reference, condition, moreCTEs string) link {
	table, column, _ := strings.Cut(reference, ".")
	return link{
		source:  reference,
		keep:    query(keepTraces(reference, linkContent, `SELECT id FROM `+table+` WHERE `+column+` = $1`)),
		restore: restoreLinks(reference, table, column+` = $1`, `m.`+column+` IS NULL AND `+condition, moreCTEs),
	}
}

func threadLink(column, field string) link {
	source := "thread." + field
	return link{
		source: source,
		keep:   query(keepTraces(source, linkContent, `SELECT DISTINCT message_id AS id FROM thread_listing WHERE `+column+` = $1`)),
		restore: restoreLinks(source, "message", `extra = jsonb_set(m.extra::jsonb, '{thread,`+field+`}', to_jsonb($1::uuid))::json`,
			`m.extra -> 'thread' IS NOT NULL AND m.extra -> 'thread' ->> '`+field+`' IS NULL`, ""),
	}
}

// keepMentions keeps only the spans that mention the user, by their position. The rest of the text belongs to someone else.
func keepMentions(messageIDs string) string {
	return keepTraces("mention", linkContent+` || coalesce((
		SELECT jsonb_object_agg(n, s::text) FROM json_array_elements(r.spans) WITH ORDINALITY AS list (s, n)
		WHERE s ->> 'userId' = $1::uuid::text AND s ->> 'type' = 'USER_MENTION'), '{}')`,
		`SELECT id, spans FROM message WHERE id = ANY (ARRAY (`+messageIDs+`))`)
}

// spansWithMentions lists the spans of the message m, each with the kept mention unless an edit has changed the span.
const spansWithMentions = `json_array_elements(m.spans) WITH ORDINALITY AS list (s, n)
	LEFT JOIN LATERAL (SELECT (taken.content ->> n::text)::json) AS kept (mention)
		ON message_spans_without_user(mention, $1)::text = s::text`

var restoreMentions = restoreLinks("mention", "message", `(spans, search_text) = (
		SELECT ('[' || string_agg(coalesce(mention, s)::text, ',' ORDER BY n) || ']')::json, CASE WHEN m.search_text IS NOT NULL
			THEN lower(btrim(string_agg(nullif(coalesce(mention, s) ->> 'text', ''), ' ' ORDER BY n), E' \t\r\n')) END
		FROM `+spansWithMentions+`)`,
	`(SELECT count(mention) FROM `+spansWithMentions+`) > 0`,
	`, listed AS (INSERT INTO message_mention (message_id, user_id) SELECT id, $1 FROM changed ON CONFLICT DO NOTHING)`)

// isTraceOfItem is an SQL condition: the account a took the row k from the item $1 when it went to the trash itself.
const isTraceOfItem = `k.item_id = a.id AND k.source = 'trash_row' AND k.content ->> 'item_id' = $1::uuid::text`

// passToTrashedAccounts returns a statement for the restored item $1: matching traces return to their own table instead of the item.
func passToTrashedAccounts(condition string) string {
	return query(`
		UPDATE trash_row k SET source = k.content ->> 'source', content = k.content -> 'content'
		FROM trash_account a WHERE ` + isTraceOfItem + ` AND ` + condition)
}
