package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	selectBanCleanups = query(`
		SELECT community_id, array_agg(user_id), moderator_id, reason, created_at, delete_messages_since FROM community_ban
		WHERE delete_messages_since IS NOT NULL
		GROUP BY community_id, moderator_id, reason, created_at, delete_messages_since ORDER BY created_at LIMIT $1`)

	// selectMessagesOfBanned spares what the user has written after an unban.
	selectMessagesOfBanned = query(`
		SELECT m.id, m.channel_id, m.direct_message_group_id FROM message m
		JOIN channel c ON c.id = m.channel_id AND c.community_id = $1 AND ` + isLiveOrTrashed + `
		WHERE m.author_id = ANY ($2) AND m.deleted_at IS NULL AND m.sent_at >= $3
			AND m.sent_at < coalesce((SELECT joined_at FROM membership WHERE community_id = $1 AND user_id = m.author_id), 'infinity')
		ORDER BY m.sent_at DESC LIMIT $4`)

	// selectAdditionsOfBanned is selectMessagesOfBanned for thread names and reactions.
	selectAdditionsOfBanned = query(`
		SELECT a.channel_id, a.id, a.user_id, a.emoji FROM (
			SELECT m.channel_id, m.id, ` + threadNamer + ` AS user_id, '' AS emoji, ` + threadNamedAt + ` AS at
			FROM message m WHERE ` + isNamedBy(`ANY ($2)`) + `
			UNION ALL SELECT m.channel_id, m.id, r.user_id, r.emoji, r.created_at
			FROM message_reaction r JOIN message m ON m.id = r.message_id WHERE r.user_id = ANY ($2)
		) AS a JOIN channel c ON c.id = a.channel_id AND c.community_id = $1 AND ` + isLiveOrTrashed + `
		WHERE a.at >= $3 AND a.at < coalesce((SELECT joined_at FROM membership WHERE community_id = $1 AND user_id = a.user_id), 'infinity')
		LIMIT $4`)

	// finishBanCleanup changes nothing if the user was banned again in the meantime.
	finishBanCleanup = query(`
		UPDATE community_ban SET delete_messages_since = NULL WHERE community_id = $1 AND user_id = ANY ($2) AND created_at = $3`)
)

// BanCleanup is a ban whose users' recent messages are being deleted.
type BanCleanup struct {
	Community protocol.CommunityID
	Users     []protocol.UserID // who were banned together
	Moderator protocol.UserID   // zero if the account was deleted
	Reason    *string
	BannedAt  protocol.Instant
	Since     protocol.Instant // older messages stay
}

// BanCleanups lists at most limit unfinished cleanups, the oldest first.
func (db *DB) BanCleanups(ctx context.Context, limit int) ([]BanCleanup, error) {
	return listRows(ctx, db, "list bans that delete messages", scanStruct[BanCleanup], selectBanCleanups, limit)
}

// MessagesOfBanned lists at most limit messages and thread replies that a cleanup has yet to delete, the newest first.
func (db *DB) MessagesOfBanned(ctx context.Context, c BanCleanup, limit int) ([]PlacedMessage, error) {
	return listByIndex(ctx, db, "list messages of a banned user", scanStruct[PlacedMessage], selectMessagesOfBanned,
		c.Community, c.Users, c.Since, limit)
}

// AdditionsOfBanned lists at most limit thread names and reactions that a cleanup has yet to remove.
func (db *DB) AdditionsOfBanned(ctx context.Context, c BanCleanup, limit int) ([]PlacedAddition, error) {
	return listByIndex(ctx, db, "list thread names and reactions of a banned user", scanStruct[PlacedAddition], selectAdditionsOfBanned,
		c.Community, c.Users, c.Since, limit)
}

// FinishBanCleanup records that a cleanup has no messages left.
func (db *DB) FinishBanCleanup(ctx context.Context, c BanCleanup) error {
	return db.exec(ctx, "finish deleting the messages of a banned user", finishBanCleanup, c.Community, c.Users, c.BannedAt)
}
