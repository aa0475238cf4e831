package user

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) addWord(_ turn.Turn, req protocol.AddWord) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.None, error) {
		return protocol.None{}, s.db.AddWord(ctx, s.id, req.Word)
	})
}

func (s *State) removeWord(_ turn.Turn, req protocol.RemoveWord) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.None, error) {
		return protocol.None{}, s.db.RemoveWord(ctx, s.id, req.Word)
	})
}
