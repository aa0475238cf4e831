package user

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// markCommunityRead marks the channels of a community as read one after the other, at most protocol.MaxChannels.
func (s *State) markCommunityRead(t turn.Turn, req protocol.MarkCommunityRead) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (events []protocol.Event, err error) {
		ends, err := s.db.ChannelEnds(ctx, s.id, req.CommunityID, t.Now)
		if err != nil {
			return nil, err
		}
		for _, end := range ends {
			stored, err := s.db.AdvanceReceipt(ctx, end)
			if err != nil {
				return nil, err
			}
			if stored.MarkedNotifications == 0 { // see publishRead
				events = append(events, s.toDevices(protocol.EventReadReceiptUpdated.With(stored.Event(end))))
			}
		}
		return events, nil
	}, func(_ turn.Turn, events []protocol.Event) (turn.Outcome, error) {
		s.forgetReceipts()
		return turn.Outcome{Reply: &protocol.None{}, Events: events}, nil
	})
}
