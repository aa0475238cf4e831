package discordapi

import (
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func (r *request) setMuted(user protocol.UserID, muted discord.Bool) error {
	if muted {
		return do(r, protocol.ModerationMute, r.moderation(user))
	}
	return do(r, protocol.ModerationUnmute, r.moderation(user))
}

func (r *request) setDeafened(user protocol.UserID, deafened discord.Bool) error {
	if deafened {
		return do(r, protocol.ModerationDeafen, r.moderation(user))
	}
	return do(r, protocol.ModerationUndeafen, r.moderation(user))
}

// moveTo disconnects the user if channel is zero.
func (r *request) moveTo(user protocol.UserID, channel discord.Snowflake) (err error) {
	fields := r.moderation(user)
	if channel == 0 {
		return unless(protocol.ReasonParticipantNotFound, do(r, protocol.VoiceDisconnect, fields))
	}
	if fields["channelId"], err = r.Resolve(discord.KindChannel, channel); err != nil {
		return err
	}
	return do(r, protocol.VoiceMove, fields)
}
