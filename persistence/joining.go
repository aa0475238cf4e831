package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// The trigger membership_pending decides whether a new member is pending.

var (
	selectJoining = query(`
		SELECT c.rules, c.join_channel_id, ARRAY (SELECT user_id FROM membership WHERE community_id = c.id AND pending),
			coalesce(named.users, '{}'), coalesce(named.nicknames, '{}')
		FROM community c, LATERAL (
			SELECT array_agg(user_id) AS users, array_agg(nickname) AS nicknames FROM membership
			WHERE community_id = c.id AND nickname IS NOT NULL
		) AS named WHERE c.id = $1`)

	updateJoining = query(`UPDATE community SET rules = $2, join_channel_id = $3 WHERE id = $1`)
	approveMember = query(`UPDATE membership SET pending = false, unasked = unasked AND user_id IS DISTINCT FROM $3 WHERE community_id = $1 AND user_id = $2`)
	approveAll    = query(`UPDATE membership SET pending = false WHERE community_id = $1 AND pending`)
)

// JoiningRows has a community's settings for new members, and what only some of its members have.
type JoiningRows struct {
	Settings  protocol.JoiningSettings
	Pending   []protocol.UserID
	Named     []protocol.UserID // members who have a nickname
	Nicknames []string          // in the order of Named
}

// UpdateJoining stores the settings. Without rules, no member stays pending.
func (db *DB) UpdateJoining(ctx context.Context, lease Lease, community protocol.CommunityID, s protocol.JoiningSettings) error {
	b := &pgx.Batch{}
	b.Queue(updateJoining, community, s.Rules, s.JoinChannelID) // first, because it waits for users who are joining
	if s.Rules == nil {
		b.Queue(approveAll, community)
	}
	return db.fencedBatch(ctx, lease, "update settings for joining", b)
}

// ApproveMember stores that a member is no longer pending.
func (db *DB) ApproveMember(ctx context.Context, lease Lease, community protocol.CommunityID, user, by protocol.UserID) error {
	return db.fencedExec(ctx, lease, "approve member", approveMember, community, user, by)
}
