package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

var (
	insertMemberMute = query(`
		INSERT INTO community_voice_mute (id, community_id, user_id, moderator_id, created_at) VALUES ($1, $2, $3, $4, $5)
		ON CONFLICT (community_id, user_id) DO NOTHING`)

	deleteMemberMute = query(`DELETE FROM community_voice_mute WHERE community_id = $1 AND user_id = $2`)

	selectMemberMutes = sanctionListQuery("community_voice_mute", "", `b.created_at <= $2`)
)

// MuteMember forbids a user the microphone in all calls of a community. It returns act.ErrIfUnchanged for a muted user.
func (db *DB) MuteMember(ctx context.Context, lease Lease, act ModerationAct) error {
	return db.moderateIfChanged(ctx, lease, act, insertMemberMute,
		protocol.NewRandomID[protocol.AnyID](), act.Community, act.Target, act.Moderator, act.At)
}

// UnmuteMember ends a mute. It returns act.ErrIfUnchanged if there is none.
func (db *DB) UnmuteMember(ctx context.Context, lease Lease, act ModerationAct) error {
	return db.moderateIfChanged(ctx, lease, act, deleteMemberMute, act.Community, act.Target)
}

// MemberMutes lists at most limit voice mutes that began until now, newest first.
func (db *DB) MemberMutes(ctx context.Context, community protocol.CommunityID, now protocol.Instant, after protocol.AnyID,
	limit int) ([]protocol.MemberMute, error) {
	return listRows(ctx, db, "list voice mutes", func(row pgx.CollectableRow) (m protocol.MemberMute, err error) {
		err = scanWithUsers(row, &m.User, &m.Moderator, &m.ID, &m.CommunityID, &m.UserID, &m.ModeratorID, &m.CreatedAt)
		return m, err
	}, selectMemberMutes, community, now, after, limit)
}
