package persistence

import "github.com/rookery-chat/rookery/protocol"

// ReactionRow stores the reaction of a user to a message. It changes nothing if the message or the user was deleted.
type ReactionRow struct {
	ID      protocol.AnyID // of the reaction
	Message protocol.MessageID
	Emoji   string
	User    protocol.UserID
	At      protocol.Instant
}

var insertReactions = newStatement(Statement{
	Name:  "insert reactions",
	Stage: 3, // after messages and replies
	SQL: `
	INSERT INTO message_reaction (id, message_id, emoji, user_id, created_at)
	SELECT n.id, m.id, n.emoji, u.id, n.at
	FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::uuid[], $5::timestamptz[]) AS n (id, message_id, emoji, user_id, at)
	JOIN message m ON m.id = n.message_id
	JOIN app_user u ON u.id = n.user_id
	ON CONFLICT (message_id, emoji, user_id) DO NOTHING`,
})

// Statement implements Row.
func (*ReactionRow) Statement() *Statement { return insertReactions }

// DeleteReactionRow deletes the reaction of a user to a message.
type DeleteReactionRow struct {
	Message protocol.MessageID
	Emoji   string
	User    protocol.UserID
}

var deleteReactions = newStatement(Statement{
	Name: "delete reactions",
	SQL: `
	DELETE FROM message_reaction r
	USING unnest($1::uuid[], $2::text[], $3::uuid[]) AS d (message_id, emoji, user_id)
	WHERE r.message_id = d.message_id AND r.emoji = d.emoji AND r.user_id = d.user_id`,
})

// Statement implements Row.
func (*DeleteReactionRow) Statement() *Statement { return deleteReactions }

// ClearReactionsRow deletes the reactions to a message with one emoji.
type ClearReactionsRow struct {
	Message protocol.MessageID
	Emoji   string
	User    *protocol.UserID // nil: of all users
	Item    protocol.AnyID   // of the trash, which gets them; may be zero
}

var clearReactions = newStatement(Statement{
	Name: "clear reactions",
	SQL: `
	WITH cleared AS (
		DELETE FROM message_reaction r
		USING unnest($1::uuid[], $2::text[], $3::uuid[], $4::uuid[]) AS d (message_id, emoji, user_id, item_id)
		WHERE r.message_id = d.message_id AND r.emoji = d.emoji AND (d.user_id IS NULL OR r.user_id = d.user_id)
		RETURNING d.item_id, r.user_id, r.message_id, to_jsonb(r)
	), saved AS (
		INSERT INTO trash_row (source, item_id, user_id, message_id, content)
		SELECT 'message_reaction', * FROM cleared WHERE item_id IS NOT NULL
	)
	UPDATE trash_item i SET count = i.count + (SELECT count(*) FROM cleared WHERE item_id = i.id)
	WHERE i.id = ANY ($4::uuid[]) AND i.kind = 'REACTIONS'`,
})

// Statement implements Row.
func (*ClearReactionsRow) Statement() *Statement { return clearReactions }
