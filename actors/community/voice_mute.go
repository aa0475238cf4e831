package community

import (
	"context"
	"errors"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errMuteRank      = protocol.Forbidden(protocol.ReasonOutranked, "Cannot mute or unmute a user with equal or higher role")
	errMuteUnchanged = protocol.Conflict(protocol.ReasonConflict, "The mute is already as requested")
)

func (s *State) unmuteMember(t turn.Turn, req protocol.UnmuteMember) (turn.Outcome, error) {
	return s.setMemberMuted(t, &protocol.SetMemberMuted{Moderator: t.Caller, User: req.UserID})
}

// setMemberMuted stores a voice mute or its end. Voice rooms read mutes from Postgres, which they do at once when their
// channel's permissions change. A repeated request succeeds without a second entry in the log.
func (s *State) setMemberMuted(t turn.Turn, m *protocol.SetMemberMuted) (turn.Outcome, error) {
	if !s.outranks(m.Moderator, m.User) {
		return turn.Outcome{}, errMuteRank
	}
	t.Caller = m.Moderator
	entry, store := s.logEntry(t, m.User, protocol.LogRemoveTimeout, nil /* reason */), s.db.UnmuteMember
	record := protocol.NewAuditRecord(protocol.ModerationUnmute.Name, m.Moderator) // a channel's message has none of its own
	record.Community, record.User, record.Subject = s.id, m.User, protocol.AuditMember
	if m.Mute {
		record.Kind = protocol.VoiceMute.Name
		entry.Action, entry.ErrIfOwner, store = protocol.LogTimeout, errMuteRank, s.db.MuteMember
	}
	entry.Metadata, entry.ErrIfUnchanged = protocol.LogDetails{VoiceMute: true}.JSON(), errMuteUnchanged
	return turn.Await(func(ctx context.Context) error {
		if err := store(persistence.WithAudit(ctx, record), t.Lease, entry); !errors.Is(err, errMuteUnchanged) {
			return err
		}
		return nil
	}, func(t turn.Turn) (turn.Outcome, error) {
		success := turn.Outcome{Reply: moderationReply("Voice mute updated successfully")}
		return s.invalidateAccess(t, []protocol.UserID{m.User}, replyIfAcknowledged(success))
	})
}
