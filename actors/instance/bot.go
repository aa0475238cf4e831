package instance

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// deleteBot deletes a bot of the caller like any other account.
func (s *State) deleteBot(t turn.Turn, req protocol.DeleteBot) (turn.Outcome, error) {
	deletion := persistence.AccountDeletion{User: req.BotID, By: t.Caller.UserID, At: t.Now}
	return turn.Await(func(ctx context.Context) error {
		if _, err := s.db.OwnBot(ctx, req.BotID, t.Caller.UserID); err != nil {
			return err
		}
		isOnProbation, err := s.db.IsOnProbation(ctx, t.Caller) // see closeOwnAccount
		if err != nil {
			return err
		}
		deletion.UsesTrash = isOnProbation
		return s.db.BeginAccountDeletion(ctx, t.Lease, deletion)
	}, func(t turn.Turn) (turn.Outcome, error) {
		return s.deleteClosedAccount(t, req.BotID, &protocol.Success{Success: true}), nil
	})
}

func notifyBotsOf(changed protocol.Invite) (messages []turn.Message) {
	for _, c := range changed.DefaultCommunities {
		messages = append(messages, turn.Message{Kind: protocol.KindCommunity, ID: c.CommunityID.String(), Msg: &protocol.NotifyBots{OfInvites: true}})
	}
	return messages
}
