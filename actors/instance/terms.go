package instance

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) setTerms(t turn.Turn, req protocol.Terms) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		err := t.Base.MergeRead(&req, func() (any, error) {
			stored, err := s.db.Terms(ctx)
			return protocol.Terms{Text: stored.Text}, err
		})
		if err != nil {
			return err
		}
		return s.db.SetTerms(ctx, t.Lease, req.Text)
	}, func(turn.Turn) (turn.Outcome, error) {
		s.rows.HasTerms = req.Text != ""
		return turn.Outcome{Reply: &req}, nil
	})
}
