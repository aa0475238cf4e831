package community

import (
	"context"
	"errors"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errMuteRank      = protocol.Forbidden(protocol.ReasonOutranked, "Cannot mute or deafen a user with equal or higher role")
	errMuteUnchanged = protocol.Conflict(protocol.ReasonConflict, "The mute is already as requested")
)

// voiceSanction is a change of whether a member is muted, or deafened.
type voiceSanction struct {
	user   protocol.UserID
	deafen bool
	lift   bool
}

func (s *State) muteMember(t turn.Turn, req protocol.MuteMember) (turn.Outcome, error) {
	return s.changeVoiceSanction(t, voiceSanction{user: req.UserID})
}

func (s *State) unmuteMember(t turn.Turn, req protocol.UnmuteMember) (turn.Outcome, error) {
	return s.changeVoiceSanction(t, voiceSanction{user: req.UserID, lift: true})
}

func (s *State) deafenMember(t turn.Turn, req protocol.DeafenMember) (turn.Outcome, error) {
	return s.changeVoiceSanction(t, voiceSanction{user: req.UserID, deafen: true})
}

func (s *State) undeafenMember(t turn.Turn, req protocol.UndeafenMember) (turn.Outcome, error) {
	return s.changeVoiceSanction(t, voiceSanction{user: req.UserID, deafen: true, lift: true})
}

// setMemberMuted handles the message of a channel, which has neither a caller nor an audit record of its own.
func (s *State) setMemberMuted(t turn.Turn, m *protocol.SetMemberMuted) (turn.Outcome, error) {
	t.Caller = m.Moderator
	kind := protocol.ModerationUnmute.Name
	if m.Mute {
		kind = protocol.VoiceMute.Name
	}
	out, err := s.changeVoiceSanction(t, voiceSanction{user: m.User, lift: !m.Mute})
	return s.loggedMemberChange(out, m.User, protocol.NewAuditRecord(kind, m.Moderator)), err
}

// changeVoiceSanction stores a change. Voice rooms read sanctions from Postgres, which they do at once when their
// channel's permissions change. A repeated request succeeds without a second entry in the log.
func (s *State) changeVoiceSanction(t turn.Turn, change voiceSanction) (turn.Outcome, error) {
	botDeafensItself := t.Caller.Bot && change.deafen && change.user == t.Caller.UserID // music bots do, and hear nothing either way
	if !botDeafensItself && !s.outranks(t.Caller, change.user) {
		return turn.Outcome{}, errMuteRank
	}
	act := s.newAct(t, change.user, protocol.LogRemoveTimeout, nil /* reason */)
	store := s.db.LiftVoiceSanction
	if !change.lift {
		if !s.roster.has(change.user) {
			return s.refuseToModerateNonMember(change.user, errMuteRank)
		}
		act.Action = protocol.LogTimeout
		act.ErrIfOwner = errMuteRank
		store = s.db.ImposeVoiceSanction
	}
	kind := persistence.VoiceMutes
	if change.deafen {
		kind = persistence.VoiceDeafens
	}
	act.ErrIfUnchanged = errMuteUnchanged
	return turn.Await(func(ctx context.Context) error {
		if err := store(ctx, t.Lease, kind, act); !errors.Is(err, errMuteUnchanged) {
			return err
		}
		return nil
	}, func(t turn.Turn) (turn.Outcome, error) {
		success := turn.Outcome{Reply: moderationReply("Voice mute updated successfully")}
		return s.invalidateAccess(t, []protocol.UserID{change.user}, replyIfAcknowledged(success))
	})
}
