package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// banCleanupAct is an SQL expression. Older versions have stored no act.
const banCleanupAct = `coalesce(cleanup_act_id, md5(community_id::text || extract(epoch FROM created_at))::uuid)`

var (
	selectBanCleanups = query(`
		SELECT community_id, array_agg(user_id), moderator_id, reason, created_at, delete_messages_since, ` + banCleanupAct + `
		FROM community_ban WHERE delete_messages_since IS NOT NULL AND ($2::uuid IS NULL OR community_id = $2 AND user_id = ANY ($3))
		GROUP BY community_id, moderator_id, reason, created_at, delete_messages_since, cleanup_act_id ORDER BY created_at LIMIT $1`)

	// setBanCleanupAct follows putBans.
	setBanCleanupAct = query(`UPDATE community_ban SET cleanup_act_id = $3 WHERE community_id = $1 AND user_id = ANY ($2)`)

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
	Act       protocol.AnyID
}

// queueBanCleanupAct makes the cleanup of a ban, if it has one, a part of the same act.
func queueBanCleanupAct(ctx context.Context, b *pgx.Batch, in protocol.CommunityID, since protocol.Instant, users ...protocol.UserID) {
	if record := AuditOf(ctx); record != nil && since != 0 {
		b.Queue(setBanCleanupAct, in, users, record.ID)
	}
}

// BanCleanups lists at most limit unfinished cleanups, the oldest first.
func (db *DB) BanCleanups(ctx context.Context, limit int) ([]BanCleanup, error) {
	return listRows(ctx, db, "list bans that delete messages", scanStruct[BanCleanup], selectBanCleanups, limit, nil, nil)
}

// BanCleanupOf returns the cleanup of users who were just banned together, or nil.
func (db *DB) BanCleanupOf(ctx context.Context, in protocol.CommunityID, users []protocol.UserID) (*BanCleanup, error) {
	return readRowOrNil(ctx, db, "read a ban that deletes messages", scanStruct[BanCleanup], selectBanCleanups, 1, in, users)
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
