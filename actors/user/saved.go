package user

import (
	"context"
	"fmt"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

var errReminderTime = protocol.BadRequest(protocol.ReasonReminderTimeInvalid,
	fmt.Sprintf("remindAt must be in the future, and at most %d days from now", protocol.MaxReminderDays))

// saveMessage relies on the edge, which has checked that the user can read the message.
func (s *State) saveMessage(t turn.Turn, req protocol.SaveMessage) (turn.Outcome, error) {
	if at := req.RemindAt; at != nil && (*at <= t.Now || at.Time().Sub(t.Now.Time()) > protocol.MaxReminderDays*24*time.Hour) {
		return turn.Outcome{}, errReminderTime
	}
	return turn.AwaitResult(func(ctx context.Context) (protocol.SavedMessage, error) {
		return s.db.SaveMessage(ctx, s.id, req, t.Now)
	}, func(_ turn.Turn, saved protocol.SavedMessage) (turn.Outcome, error) {
		return turn.Outcome{Reply: &saved, Events: []protocol.Event{s.toDevices(protocol.EventMessageSaved.With(saved))}}, nil
	})
}

func (s *State) removeSaved(_ turn.Turn, req protocol.RemoveSaved) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.RemoveSaved(ctx, s.id, req.MessageID)
	}, func(turn.Turn) (turn.Outcome, error) {
		removed := protocol.EventSavedMessageRemoved.With(protocol.SavedMessageRemoved(req))
		return turn.Outcome{Reply: &protocol.None{}, Events: []protocol.Event{s.toDevices(removed)}}, nil
	})
}
