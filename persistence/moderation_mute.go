package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// VoiceSanction is a table of members who are restricted in all calls of a community.
type VoiceSanction struct{ insert, remove, list, hasRank string }

// The members who may not speak, and those who may not listen.
var (
	VoiceMutes   = newVoiceSanction("community_voice_mute")
	VoiceDeafens = newVoiceSanction("community_voice_deafen")
)

func newVoiceSanction(table string) *VoiceSanction {
	return &VoiceSanction{
		insert: query(`
			INSERT INTO ` + table + ` (id, community_id, user_id, moderator_id, created_at) VALUES ($1, $2, $3, $4, $5)
			ON CONFLICT (community_id, user_id) DO NOTHING`),
		remove: query(`DELETE FROM ` + table + ` WHERE community_id = $1 AND user_id = $2`),
		list:   sanctionListQuery(table, "", "''", `b.created_at <= $5`),

		hasRank: sanctionHasRank(table, `b.community_id = $2 AND b.user_id = $3`),
	}
}

// ImposeVoiceSanction mutes or deafens a user. It returns act.ErrIfUnchanged if that is so already.
func (db *DB) ImposeVoiceSanction(ctx context.Context, lease Lease, kind *VoiceSanction, act ModerationAct) error {
	b := &pgx.Batch{}
	queueChange(b, act.ErrIfUnchanged, kind.insert,
		protocol.NewRandomID[protocol.AnyID](), act.Community, act.Target, act.Moderator, act.At)
	return db.moderate(ctx, lease, act, b)
}

// LiftVoiceSanction ends a sanction. It returns act.ErrIfUnchanged if there is none.
func (db *DB) LiftVoiceSanction(ctx context.Context, lease Lease, kind *VoiceSanction, act ModerationAct) error {
	b := act.Limit.batch(kind.hasRank, act.Community, act.Target)
	queueChange(b, act.ErrIfUnchanged, kind.remove, act.Community, act.Target)
	return db.moderate(ctx, lease, act, b)
}

// VoiceSanctions lists a page of sanctions.
func (db *DB) VoiceSanctions(ctx context.Context, kind *VoiceSanction, page SanctionPage) ([]protocol.MemberMute, error) {
	return listRows(ctx, db, "list voice sanctions", func(row pgx.CollectableRow) (m protocol.MemberMute, err error) {
		err = scanWithUsers(row, &m.User, &m.Moderator, &m.ID, &m.CommunityID, &m.UserID, &m.ModeratorID, &m.CreatedAt)
		return m, err
	}, kind.list, page.args()...)
}
