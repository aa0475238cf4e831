package persistence

import (
	"context"
	"strconv"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// friendIDsOf returns a query. user is SQL text.
func friendIDsOf(user string) string {
	return `(SELECT user_b_id FROM friendship WHERE user_a_id = ` + user + ` AND status = 'ACCEPTED'
		UNION ALL SELECT user_a_id FROM friendship WHERE user_b_id = ` + user + ` AND status = 'ACCEPTED')`
}

// knows returns an SQL condition: the other user is no stranger to the user. It takes an act of the user, who can't be made an
// acquaintance by being added, and whom a published channel or an invite to the server doesn't introduce to anyone.
func knows(user, other string) string {
	return `(` + RowExists(`FROM membership joined JOIN community circle ON circle.id = joined.community_id
		JOIN membership fellow ON fellow.community_id = circle.id AND fellow.user_id = `+other+` AND NOT fellow.pending
		WHERE joined.user_id = `+user+` AND NOT joined.unasked AND circle.audience = 'KNOWN' AND circle.deleted_at IS NULL
			AND NOT `+RowExists(`FROM channel WHERE community_id = circle.id AND publication IS NOT NULL`)+`
			AND NOT `+RowExists(`FROM membership crowd WHERE crowd.community_id = circle.id
				ORDER BY crowd.user_id OFFSET `+hiddenCount(strconv.Itoa(protocol.MaxAcquaintedMembers)))) + `
		OR ` + RowExists(`FROM instance_invite_usage accepted JOIN instance_invite personal ON personal.id = accepted.invite_id
			WHERE accepted.user_id = `+user+` AND personal.created_by = `+other+` AND personal.max_uses = 1`) + `)`
}

var selectKnownUsers = query(`SELECT asked.id FROM unnest($2::uuid[]) AS asked (id) WHERE ` + knows("$1", "asked.id"))

// KnownUsers answers protocol.UserAcquaintances.
func (db *DB) KnownUsers(ctx context.Context, user protocol.UserID, others []protocol.UserID) ([]protocol.UserID, error) {
	return listRows(ctx, db, "list acquaintances", pgx.RowTo[protocol.UserID], selectKnownUsers, user, others)
}

// selectStrangers counts a DM as answered if the user $1 wrote its first message or one of the last 50.
var selectStrangers = query(`
	SELECT own.group_id, other.user_id,
		ARRAY (SELECT shared.community_id FROM membership shared WHERE shared.user_id = other.user_id
			AND ` + isLiveCommunity("shared.community_id") + `
			AND shared.community_id IN (` + permittedCommunities("$1", protocol.ActionReadMember) + `) ORDER BY 1),
		ARRAY (` + friendIDsOf("$1") + ` INTERSECT ` + friendIDsOf("other.user_id") + ` ORDER BY 1 LIMIT 10)
	FROM (SELECT group_id FROM direct_message_group_member WHERE user_id = $1 ORDER BY joined_at DESC LIMIT 100) AS own
	JOIN direct_message_group g ON g.id = own.group_id AND NOT g.is_group
	JOIN direct_message_group_member other ON other.group_id = g.id AND other.user_id <> $1
	WHERE other.user_id NOT IN ` + friendIDsOf("$1") + ` AND NOT ` + knows("$1", "other.user_id") + `
		AND other.user_id = (SELECT author_id FROM message WHERE direct_message_group_id = g.id ORDER BY seq LIMIT 1)
		AND NOT ` + RowExists(`FROM (SELECT author_id FROM message WHERE direct_message_group_id = g.id ORDER BY seq DESC LIMIT 50) AS m WHERE m.author_id = $1`))

// Strangers answers protocol.DirectStrangers.
func (db *DB) Strangers(ctx context.Context, user protocol.UserID) ([]protocol.Stranger, error) {
	return listRows(ctx, db, "list strangers", scanStruct[protocol.Stranger], selectStrangers, user)
}
