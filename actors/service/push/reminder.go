package push

import (
	"cmp"
	"context"
	"fmt"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// DeliverReminders sends a batch of pushes, and returns those that should be tried again. Active users get them too:
// they have asked for the reminder, and checking would load the actor of every member who is interested in an event.
func (s *Sender) DeliverReminders(ctx context.Context, pushes []persistence.ReminderPush) (failed []persistence.ReminderPush, err error) {
	deliveries, err := s.cfg.DB.ReminderDeliveries(ctx, pushes, protocol.InstantOf(time.Now()))
	if err != nil {
		return nil, err
	}
	recipient := func(d *persistence.ReminderDelivery) *persistence.Recipient { return &d.Recipient }
	unsent, err := sendByUser(deliveries, recipient, func(d *persistence.ReminderDelivery) error { return s.remind(ctx, d) })
	for _, d := range unsent {
		failed = append(failed, persistence.ReminderPush{Reminder: d.ID, FiredAt: d.FiredAt, Subscription: d.Subscription.ID})
	}
	if err != nil {
		s.cfg.Log.Info("some push notifications about reminders have failed", "count", len(failed), "error", err)
	}
	return failed, nil
}

func (s *Sender) remind(ctx context.Context, d *persistence.ReminderDelivery) error {
	defer panics.Log(s.cfg.Log, "send the push for a reminder")
	if doNotDisturb(&d.Recipient, time.Now()) {
		return nil
	}
	release, err := s.limits.start(d.Subscription.UserID, d.Subscription.ID)
	if err != nil {
		return err
	}
	defer release()
	p := reminderPayload(locales.Match(d.Language).Push(), d.Reminder)
	if d.Subscription.IsAndroidApp() { // it shows any type that has this ID and a conversation
		p.Data.(map[string]any)["notificationId"] = d.ID
	}
	_, err = s.send(ctx, &d.Subscription, p)
	return err
}

func eventBody(words locales.Push, reminderKind string) string {
	switch reminderKind {
	case protocol.ReminderEventSoon:
		return words.EventSoon()
	case protocol.ReminderEventMoved:
		return words.EventMoved()
	case protocol.ReminderEventCanceled:
		return words.EventCanceled()
	case protocol.ReminderEventRelocated:
		return words.EventRelocated()
	case protocol.ReminderEventMovedAndRelocated:
		return words.EventMovedAndRelocated()
	case protocol.ReminderEventStarted:
		return words.EventStarted()
	case protocol.ReminderEventChannelDeleted:
		return words.EventChannelDeleted()
	}
	return ""
}

// minEventTTL is how long the news of an event is worth delivering after its start.
const minEventTTL = 15 * time.Minute

func reminderPayload(words locales.Push, r protocol.Reminder) payload {
	data := map[string]any{"type": "REMINDER", "kind": r.Kind}
	p := payload{Tag: fmt.Sprintf("reminder-%s-%d", r.ID, r.FiredAt), Data: data, urgency: webpush.UrgencyHigh}
	if e := r.Event; e != nil {
		data["communityId"], data["channelId"] = e.CommunityID, e.ChannelID
		data["eventId"], data["startsAt"] = r.ID, e.StartsAt
		p.isNotForApp = e.ChannelID == nil
		p.Title, p.Body = protocol.Shorten(e.Name, maxText), eventBody(words, r.Kind)
		p.ttl = min(max(minEventTTL, e.StartsAt.Time().Sub(r.FiredAt.Time())), defaultTTL)
		return p
	}
	m := r.Message
	data["communityId"], data["channelId"] = m.CommunityID, m.ChannelID
	data["messageId"], data["directMessageGroupId"] = r.ID, m.DirectMessageGroupID
	author := protocol.ValueOr(m.Author, protocol.Author{})
	p.Title = words.ReminderTitle()
	text := cmp.Or(describe(words, m.Spans, m.Extra, m.Attachments), words.ReminderSavedMessage())
	p.Body = words.Message(nameOf(words, author.Username, author.DisplayName), text)
	return p
}
