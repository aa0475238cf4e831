package community

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var (
	errMoveRank         = protocol.Forbidden(protocol.ReasonOutranked, "Cannot move or disconnect a user with equal or higher role")
	errMemberCannotJoin = protocol.Conflict(protocol.ReasonMemberCannotJoin, "The member does not have permission to join that channel")
)

// moveParticipant disconnects a member and has their client join another call, which may be on another media server.
func (s *State) moveParticipant(t turn.Turn, req protocol.MoveVoice) (turn.Outcome, error) {
	to, err := s.accessibleChannel(t.Caller, req.ChannelID)
	switch {
	case err != nil:
		return turn.Outcome{}, err
	case to.Type != protocol.ChannelVoice:
		return turn.Outcome{}, protocol.ErrNotVoiceChannel
	case !s.mayInCall(t.Caller, to, protocol.ActionJoinChannel), !s.confinementAllows(t.Caller, to, protocol.ActionMoveParticipant):
		return turn.Outcome{}, protocol.ErrForbidden
	}
	return s.withCallOf(t.Caller, req.UserID, func(from protocol.ChannelID) (turn.Outcome, error) {
		if from == to.ID {
			return turn.Outcome{}, nil
		}
		if !rules.ChannelActions(s.member(req.UserID), s.channelFor(to, req.UserID)).Has(protocol.ActionJoinChannel) {
			return turn.Outcome{}, errMemberCannotJoin
		}
		t.Audit.Add("channel", from, to.ID)
		return turn.Outcome{
			Asks: []turn.Ask{{Kind: protocol.KindVoiceRoom, ID: to.ID.String(), Msg: &protocol.ReserveSeat{User: req.UserID}}},
			OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
				if err := answers[0].Err; err != nil {
					return turn.Outcome{}, err
				}
				return s.removeFromCall(req.UserID, from, &to.ID, nil /* no reply */)
			},
		}, nil
	})
}

func (s *State) disconnectParticipant(t turn.Turn, req protocol.DisconnectVoice) (turn.Outcome, error) {
	return s.withCallOf(t.Caller, req.UserID, func(from protocol.ChannelID) (turn.Outcome, error) {
		t.Audit.Channel = from
		return s.removeFromCall(req.UserID, from, nil, nil /* no reply */)
	})
}

func (s *State) removeParticipant(t turn.Turn, req protocol.RemoveVoice) (turn.Outcome, error) {
	return s.withCallOf(t.Caller, req.UserID, func(from protocol.ChannelID) (turn.Outcome, error) {
		if from != req.ChannelID {
			return turn.Outcome{}, protocol.ErrNoParticipant
		}
		return s.removeFromCall(req.UserID, from, nil, &protocol.Success{Success: true})
	})
}

func (s *State) mayInCall(caller protocol.Caller, c protocol.Channel, action protocol.Action) bool {
	return rules.CallerActions(caller, s.channelActions(caller, c)).Has(action)
}

// withCallOf calls next with the channel from which the mover may take a user. The call of a channel that is closed to
// the mover counts as no call.
func (s *State) withCallOf(
	mover protocol.Caller, user protocol.UserID, next func(protocol.ChannelID) (turn.Outcome, error),
) (turn.Outcome, error) {
	if user != mover.UserID && !s.outranks(mover, user) {
		return turn.Outcome{}, errMoveRank
	}
	if !mover.Owner && !s.roster.has(user) { // only an instance owner can be in a call without being a member
		return turn.Outcome{}, protocol.ErrNoParticipant
	}
	return turn.AwaitResult(func(ctx context.Context) ([]protocol.ChannelID, error) {
		return s.db.VoiceChannelsOf(ctx, user)
	}, func(_ turn.Turn, calls []protocol.ChannelID) (turn.Outcome, error) {
		for _, id := range slices.Backward(calls) { // a user who has just switched is in two for a moment
			if c, ok := s.channelByID(id); ok && s.mayInCall(mover, c, protocol.ActionMoveParticipant) {
				return next(id)
			}
		}
		return turn.Outcome{}, protocol.ErrNoParticipant
	})
}

// removeFromCall replies when the voice room has disconnected a user. If that fails, its next reconciliation finds
// that the user has no ticket.
func (s *State) removeFromCall(user protocol.UserID, from protocol.ChannelID, to *protocol.ChannelID, reply any) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.RevokeVoiceTickets(ctx, from, user)
	}, func(turn.Turn) (turn.Outcome, error) {
		hint := &protocol.VoiceHint{User: user, HasLeft: true, Await: true}
		out := turn.ConfirmThen([]turn.Ask{{Kind: protocol.KindVoiceRoom, ID: from.String(), Msg: hint}}, turn.Outcome{Reply: reply})
		moved := protocol.VoiceMoved{CommunityID: s.id, ChannelID: from, ToChannelID: to}
		out.Events = []protocol.Event{protocol.EventVoiceMoved.With(moved).To(protocol.UserTopic(user))}
		return out, nil
	})
}
