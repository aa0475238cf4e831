package user

import (
	"context"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

func (s *State) markCommunityRead(t turn.Turn, req protocol.MarkCommunityRead) (turn.Outcome, error) {
	return s.readToChannelEnds(t, req.CommunityID, func([]protocol.ReadReceiptUpdated) any { return &protocol.None{} })
}

func (s *State) markChannelsRead(t turn.Turn, req protocol.MarkChannelsRead) (turn.Outcome, error) {
	return s.readToChannelEnds(t, req.CommunityID, func(moved []protocol.ReadReceiptUpdated) any { return &moved })
}

// readToChannelEnds marks the channels of a community as read, at most protocol.MaxChannels.
func (s *State) readToChannelEnds(
	t turn.Turn, community protocol.CommunityID, reply func(moved []protocol.ReadReceiptUpdated) any,
) (turn.Outcome, error) {
	moved := []protocol.ReadReceiptUpdated{}
	var ends []persistence.ReadProgress
	return turn.AwaitResult(func(ctx context.Context) (events []protocol.Event, err error) {
		ends, err = s.db.ChannelEnds(ctx, s.id, community, t.Now)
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
			if stored[i].Moved {
				moved = append(moved, stored[i].Event(end))
			}
			if stored[i].MarkedNotifications == 0 { // see publishRead
				events = append(events, s.toDevices(protocol.EventReadReceiptUpdated.With(stored[i].Event(end))))
			}
		}
		return events, nil
	}, func(t turn.Turn, events []protocol.Event) (turn.Outcome, error) {
		s.forgetReceipts(t.Now)
		for _, end := range ends {
			s.phones.clearAlerts(s.id, end.In.Channel, end.Seq)
		}
		return turn.Outcome{Reply: reply(moved), Events: events}, nil
	})
}
