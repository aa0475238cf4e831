package user

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// updateBot changes this user, who is a bot. Package service has checked that the caller is its owner.
func (s *State) updateBot(t turn.Turn, req protocol.UpdateBot) (turn.Outcome, error) {
	stored := map[string]any{"name": s.user.DisplayName, "description": s.user.Bio, "avatar": s.user.AvatarID}
	// Only Postgres has isPublic. A change of a switch never conflicts, whatever is stored.
	if err := t.Base.Merge(&req, stored); err != nil {
		return turn.Outcome{}, err
	}
	avatar, err := rules.PictureID(req.Avatar)
	if err != nil {
		return turn.Outcome{}, err
	}
	change := persistence.ProfileChange{
		DisplayName: protocol.Patch[string]{Given: req.Name != nil, Value: req.Name},
		Avatar:      avatar, Bio: trimmed(req.Description), BotOwner: t.Caller.UserID, At: t.Now,
	}
	var bot protocol.Bot
	return turn.AwaitResult(func(ctx context.Context) (persistence.Profile, error) {
		profile, err := s.db.ChangeProfile(ctx, s.id, change)
		if err == nil && req.IsPublic != nil {
			err = s.db.SetBotIsPublic(ctx, s.id, *req.IsPublic)
		}
		if err == nil {
			bot, err = s.db.Bot(ctx, s.id)
		}
		return profile, err
	}, func(t turn.Turn, profile persistence.Profile) (turn.Outcome, error) {
		out := s.publishProfile(profile)
		out.Reply = &bot
		return out, nil
	})
}

func (s *State) setBotToken(t turn.Turn, m *protocol.SetBotToken) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.SetBotToken(ctx, s.id, m.Hash, t.Now)
	}, func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{InvalidateAccounts: []protocol.UserID{s.id}}, nil
	})
}
