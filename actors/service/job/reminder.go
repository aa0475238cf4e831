package job

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/jobs"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	relayName      = "relay" // the actor that sends events to the sockets of a node
	usersPerFanout = 100
)

// fireReminders fires one batch of the reminders of saved messages, and one of an event.
func (w *Worker) fireReminders(ctx context.Context, now protocol.Instant) (more bool, err error) {
	ofMessages, moreOfMessages, err := w.DB.FireMessageReminders(ctx, now, jobs.EnqueueReminderPushes)
	if err != nil {
		return false, err
	}
	for _, r := range ofMessages {
		w.publishReminder(r)
	}
	ofEvent, moreOfEvents, err := w.DB.FireEventReminders(ctx, now, jobs.EnqueueReminderPushes)
	if err != nil {
		return false, err
	}
	for copies := range slices.Chunk(ofEvent, usersPerFanout) {
		w.publishReminder(copies...)
	}
	return moreOfMessages || moreOfEvents, nil
}

// publishReminder sends one reminder to the devices of several users, without loading their actors. If the node dies
// before this, the users still have the push and the entry in their inbox.
func (w *Worker) publishReminder(copies ...persistence.FiredReminder) {
	users, topics := make([]cluster.Key, len(copies)), make([]protocol.Topic, len(copies))
	for i, r := range copies {
		users[i], topics[i] = r.User, protocol.UserTopic(r.User)
	}
	w.Node.Publish(users, relayName, &protocol.Fanout{Event: protocol.EventReminderFired.With(copies[0].Reminder).To(topics...)})
}
