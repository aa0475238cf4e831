package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

var updateNickname = query(`
	UPDATE membership SET nickname = nullif($3, ''), folded_nickname = nullif($4, '') WHERE community_id = $1 AND user_id = $2`)

// markOwnNickname turns off the trigger name_changed for one transaction.
var markOwnNickname = query(`SELECT set_config('rookery.own_nickname', 'on', true)`)

// nicknameOf is an SQL expression for a user's nickname in a community, or null. Both arguments are SQL expressions.
func nicknameOf(userID, communityID string) string {
	return `(SELECT named.nickname FROM membership named WHERE named.user_id = ` + userID + ` AND named.community_id = ` + communityID + `)`
}

// SetNickname stores a member's nickname. An empty one removes it. On public pages, past messages get only a nickname
// that is the member's own choice. After any other change, a trigger makes them anonymous permanently.
func (db *DB) SetNickname(
	ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID, nickname string, isOwnChoice bool,
) error {
	b := &pgx.Batch{}
	if isOwnChoice && nickname != "" {
		b.Queue(markOwnNickname)
	}
	b.Queue(updateNickname, community, user, nickname, fulltext.FoldName(nickname))
	return db.fencedBatch(ctx, lease, "set nickname", b)
}
