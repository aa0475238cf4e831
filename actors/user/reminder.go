package user

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) markReminderRead(_ turn.Turn, req protocol.ReadReminder) (turn.Outcome, error) {
	return s.readReminders(protocol.ReminderWasRead{ID: &req.ID})
}

func (s *State) markAllRemindersRead(turn.Turn, protocol.ReadAllReminders) (turn.Outcome, error) {
	return s.readReminders(protocol.ReminderWasRead{})
}

func (s *State) dismissReminder(_ turn.Turn, req protocol.DismissReminder) (turn.Outcome, error) {
	return s.readReminders(protocol.ReminderWasRead{ID: &req.ID, IsDismissed: true})
}

func (s *State) readReminders(change protocol.ReminderWasRead) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.ReadReminders(ctx, s.id, change)
	}, func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{Reply: &protocol.None{}, Events: []protocol.Event{s.toDevices(protocol.EventReminderRead.With(change))}}, nil
	})
}
