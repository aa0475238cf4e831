package persistence

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// mutedUntil returns an SQL expression: until when the member with the membership h has muted a channel, its category or
// the community. All arguments here are SQL text.
func mutedUntil(channel string) string {
	return `greatest('-infinity', h.muted_until, CASE WHEN h.mutes IS NOT NULL THEN greatest((h.mutes ->> ` + channel + `::text)::timestamptz,
		(h.mutes ->> (SELECT muted.category_id::text FROM channel muted WHERE muted.id = ` + channel + `))::timestamptz) END)`
}

// hasMuted returns an SQL condition. channel may be null.
func hasMuted(user, community, channel string) string {
	return RowExists(`FROM membership h WHERE h.user_id = ` + user + ` AND h.community_id = ` + community + ` AND ` + mutedUntil(channel) + ` > now()`)
}

// hasMutedGroup is hasMuted for a direct message group.
func hasMutedGroup(user, group string) string {
	return RowExists(`FROM direct_message_group_member mute WHERE mute.user_id = ` + user + ` AND mute.group_id = ` + group + ` AND mute.muted_until > now()`)
}

// newMutedUntil is an SQL expression for the arguments of SetMute: $3 is whether there is a mute, and $4 its end or null.
const newMutedUntil = `CASE WHEN $3::boolean THEN coalesce($4::timestamptz, 'infinity') END`

var (
	selectMutes = query(`
		SELECT community_id, NULL::uuid, nullif(muted_until, 'infinity') FROM membership WHERE user_id = $1 AND muted_until > now()
			AND ` + isLiveCommunity("community_id") + `
		UNION ALL
		SELECT NULL, group_id, nullif(muted_until, 'infinity') FROM direct_message_group_member WHERE user_id = $1 AND muted_until > now()`)

	muteCommunity = query(`
		UPDATE membership SET muted_until = ` + newMutedUntil + `
		WHERE user_id = $1 AND community_id = (SELECT id FROM community WHERE id = $2 AND deleted_at IS NULL)`)
	muteGroup = query(`UPDATE direct_message_group_member SET muted_until = ` + newMutedUntil + ` WHERE user_id = $1 AND group_id = $2`)
)

// SetMute mutes or unmutes a community or a group for a user. It returns ErrForbidden if the user is not a member.
func (db *DB) SetMute(ctx context.Context, user protocol.UserID, m protocol.MuteUpdated) error {
	sql, id := muteCommunity, any(m.CommunityID)
	if m.DirectMessageGroupID != nil {
		sql, id = muteGroup, m.DirectMessageGroupID
	}
	return db.changeNoise(ctx, user, sql, id, m.Muted, m.Until)
}
