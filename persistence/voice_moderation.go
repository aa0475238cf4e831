package persistence

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/protocol"
)

// voiceStandingColumns are the fields of protocol.VoiceStanding for the user u in the call $1. Only the channel knows who
// is in the audience, so here it is those with a raised hand.
const voiceStandingColumns = `
	u.role <> 'OWNER' AND EXISTS (
		SELECT FROM channel c JOIN community_voice_deafen d ON d.community_id = c.community_id WHERE c.id = $1 AND d.user_id = u.id),
	h.raised_at IS NOT NULL, h.user_id IS NOT NULL AND h.raised_at IS NULL, h.raised_at`

const joinVoiceHand = ` LEFT JOIN voice_hand h ON h.user_id = u.id AND h.room_id = $1 `

var (
	// putVoiceHand lets an invitation replace a raised hand. Raising a hand again changes neither.
	putVoiceHand = query(`
		INSERT INTO voice_hand (user_id, room_id, raised_at)
		SELECT user_id, room_id, $3 FROM voice_member WHERE room_id = $1 AND user_id = $2 FOR KEY SHARE
		ON CONFLICT (user_id, room_id) DO UPDATE SET raised_at = CASE WHEN excluded.raised_at IS NOT NULL THEN voice_hand.raised_at END`)

	deleteVoiceHand        = query(`DELETE FROM voice_hand WHERE room_id = $1 AND user_id = $2`)
	deleteVoiceHandsExcept = query(`DELETE FROM voice_hand WHERE room_id = $1 AND user_id <> ALL ($2)`)
	deleteVoiceTickets     = query(`DELETE FROM voice_ticket WHERE room_id = $1 AND user_id = $2 AND ended_at IS NULL`)

	_ = auditSubject(protocol.AuditSpeaker, `
		SELECT count(h.raised_at) > 0 AS "handRaised", count(*) > count(h.raised_at) AS "invitedToSpeak"
		FROM voice_hand h WHERE h.room_id = target.id AND h.user_id = target.user_id`)
)

// RaiseHand stores that a user asks to speak. It returns protocol.ErrNoParticipant unless the user is in the call.
func (db *DB) RaiseHand(ctx context.Context, channel protocol.ChannelID, user protocol.UserID, now protocol.Instant) error {
	return db.putHand(ctx, channel, user, &now)
}

// InviteToSpeak stores that a user may speak. It returns protocol.ErrNoParticipant unless the user is in the call.
func (db *DB) InviteToSpeak(ctx context.Context, channel protocol.ChannelID, user protocol.UserID) error {
	return db.putHand(ctx, channel, user, nil)
}

func (db *DB) putHand(ctx context.Context, channel protocol.ChannelID, user protocol.UserID, raisedAt *protocol.Instant) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		done, err := tx.Exec(ctx, putVoiceHand, channel, user, raisedAt)
		if err == nil && done.RowsAffected() == 0 {
			return protocol.ErrNoParticipant
		}
		return err
	}), "store a raised hand or a speaker")
}

// MoveToAudience undoes RaiseHand and InviteToSpeak.
func (db *DB) MoveToAudience(ctx context.Context, channel protocol.ChannelID, user protocol.UserID) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, deleteVoiceHand, channel, user)
		return err
	}), "move a user to the audience")
}

// RevokeVoiceTickets invalidates the tokens that a user has for a call. The user can get new ones.
func (db *DB) RevokeVoiceTickets(ctx context.Context, channel protocol.ChannelID, user protocol.UserID) error {
	return TranslateError(db.InTx(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, deleteVoiceTickets, channel, user)
		return err
	}), "revoke the tickets for a call")
}
