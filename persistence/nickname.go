package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/persistence/fulltext"
	"github.com/rookery-chat/rookery/protocol"
)

var updateNickname = query(`
	UPDATE membership SET nickname = nullif($3, ''), folded_nickname = nullif($4, '') WHERE community_id = $1 AND user_id = $2`)

// nicknameOf is an SQL expression for a user's nickname in a community, or null. Both arguments are SQL expressions.
func nicknameOf(userID, communityID string) string {
	return `(SELECT named.nickname FROM membership named WHERE named.user_id = ` + userID + ` AND named.community_id = ` + communityID + `)`
}

// SetNickname stores a member's nickname. An empty one removes it.
func (db *DB) SetNickname(ctx context.Context, lease Lease, community protocol.CommunityID, user protocol.UserID, nickname string) error {
	return db.fencedExec(ctx, lease, "set nickname", updateNickname, community, user, nickname, fulltext.FoldName(nickname))
}
