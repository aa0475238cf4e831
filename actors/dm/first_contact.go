package dm

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// staysUnnoticed has the changes that don't reach the other user of an empty DM.
var staysUnnoticed = map[string]bool{
	protocol.TypingShow.Name: true, protocol.DirectLeave.Name: true, protocol.ReceiptMark.Name: true, protocol.MessageDelete.Name: true,
	protocol.MessageFind.Name: true, protocol.MessageRange.Name: true, protocol.PollList.Name: true, protocol.CommandList.Name: true,
	protocol.PrivateAnswerList.Name: true, protocol.VoiceLeaveGroup.Name: true,
}

func (s *State) isFirstContact(op *protocol.Operation) bool {
	return s.group.IsUncounted && op.Method != "GET" && !staysUnnoticed[op.Name]
}

// awaitCounting returns the verdict that makes the user's requests wait for countFirstMessage, and fail with its error.
func (s *State) awaitCounting(user protocol.UserID) turn.Verdict {
	return turn.Verdict{
		Key:         user,
		Ask:         &turn.Ask{Kind: protocol.KindDM, ID: s.id.String(), Msg: &protocol.CountFirstMessage{User: user}},
		StoreAnswer: func(turn.Turn, turn.Answer) {},
	}
}

func (s *State) countFirstMessage(_ turn.Turn, m *protocol.CountFirstMessage) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.CountFirstMessage(ctx, s.id, m.User)
	}, func(turn.Turn) (turn.Outcome, error) {
		if s.group != nil {
			s.group.IsUncounted = false
		}
		return turn.Outcome{}, nil
	})
}
