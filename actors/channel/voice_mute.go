package channel

import (
	"slices"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// muteTimeout is longer than the community waits for its channels to acknowledge a change.
const muteTimeout = 20 * time.Second

var errNoParticipant = protocol.NotFound(protocol.ReasonParticipantNotFound, "Failed to mute participant")

// muteVoice has the community mute a participant of this call in all its calls, or lift a mute. authorize has checked
// that the caller may mute others.
func (s *State) muteVoice(t turn.Turn, req protocol.MuteVoice) (turn.Outcome, error) {
	if err := s.checkVoiceChannel(); err != nil {
		return turn.Outcome{}, err
	}
	user, err := protocol.ParseID[protocol.UserID](req.Participant)
	if err != nil {
		return turn.Outcome{}, errNoParticipant
	}
	room := s.call.VoiceRoom.String()
	askCommunity := turn.Outcome{
		Asks: []turn.Ask{{
			Kind: protocol.KindCommunity, ID: s.settings.Community.String(), Timeout: muteTimeout,
			Msg: &protocol.SetMemberMuted{Moderator: t.Caller, User: user, Mute: req.Mute},
		}},
		OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
			if err := answers[0].Err; err != nil {
				return turn.Outcome{}, err
			}
			success := turn.Outcome{Reply: &protocol.VoiceMuted{Success: true}}
			if req.Mute {
				return success, nil
			}
			// The call may also have a mute that an earlier release has stored. The answer "not found" means that it has none.
			inThisCall := &protocol.SetVoiceMuted{User: user}
			return turn.AskThen([]turn.Ask{{Kind: protocol.KindVoiceRoom, ID: room, Msg: inThisCall}}, success), nil
		},
	}
	if !req.Mute {
		return askCommunity, nil
	}
	return turn.Outcome{
		Asks: []turn.Ask{{Kind: protocol.KindVoiceRoom, ID: room, Msg: &protocol.AskVoice{}}},
		OnAnswers: func(_ turn.Turn, answers []turn.Answer) (turn.Outcome, error) {
			if err := answers[0].Err; err != nil {
				return turn.Outcome{}, err
			}
			call, ok := answers[0].Reply.(*protocol.VoiceView)
			if !ok || !slices.ContainsFunc(call.Users, func(u protocol.VoiceUser) bool { return u.ID == user }) {
				return turn.Outcome{}, errNoParticipant
			}
			return askCommunity, nil
		},
	}, nil
}
