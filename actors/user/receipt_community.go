package user

import (
	"context"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// markCommunityRead marks the channels of a community as read, at most protocol.MaxChannels.
func (s *State) markCommunityRead(t turn.Turn, req protocol.MarkCommunityRead) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (events []protocol.Event, err error) {
		ends, err := s.db.ChannelEnds(ctx, s.id, req.CommunityID, t.Now)
		if err != nil {
			return nil, err
		}
		stored := make([]persistence.AdvanceResult, len(ends))
		var marks errgroup.Group // concurrent marks share their statements
		for i, end := range ends {
			marks.Go(func() (err error) {
				defer panics.Recover(&err)
				stored[i], err = s.db.AdvanceReceipt(ctx, end)
				return err
			})
		}
		if err := marks.Wait(); err != nil {
			return nil, err
		}
		for i, end := range ends {
			if stored[i].MarkedNotifications == 0 { // see publishRead
				events = append(events, s.toDevices(protocol.EventReadReceiptUpdated.With(stored[i].Event(end))))
			}
		}
		return events, nil
	}, func(t turn.Turn, events []protocol.Event) (turn.Outcome, error) {
		s.forgetReceipts(t.Now)
		return turn.Outcome{Reply: &protocol.None{}, Events: events}, nil
	})
}
