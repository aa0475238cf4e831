package push

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	clearTimeout = time.Minute
	maxClearing  = 256 // batches of reads that a node clears from phones at the same time
)

// recordShown remembers what the Android app is about to show, so that it can be cleared.
func (s *Sender) recordShown(ctx context.Context, d *persistence.Delivery) error {
	place, hasPlace := protocol.PlaceOf(d.Channel, d.Group)
	if !hasPlace || !d.Subscription.IsAndroidApp() {
		return nil
	}
	kind := persistence.ShownChannel
	if d.Group != nil {
		kind = persistence.ShownDirectMessage
	}
	return s.cfg.DB.StoreShownPush(ctx, persistence.ShownPush{
		Subscription: d.Subscription.ID, Subject: place.ID(), Kind: kind, SentAt: d.At, Notification: &d.ID, AlertSeq: d.AlertSeq,
	})
}

// ClearRead removes from phones what some events report as read, dismissed or deleted. That takes at most one query
// for all events. Like Ring, it returns immediately and does not retry.
func (s *Sender) ClearRead(events []persistence.NotificationEvent) {
	var users []protocol.UserID
	for i := range events {
		if !events[i].MayClearPushes {
			continue
		}
		for _, n := range events[i].NoLongerUnread {
			users = append(users, n.User)
		}
	}
	if len(users) > 0 {
		s.sendInBackground(&s.clearing, "read notifications", clearTimeout, func(ctx context.Context) error {
			return s.clearRead(ctx, users)
		})
	}
}

// ClearAlerts is ClearRead for a user who has read a channel up to an alert. An alert has no row, and so no event.
func (s *Sender) ClearAlerts(upTo protocol.PushedAlert) {
	s.sendInBackground(&s.clearing, "read alerts", clearTimeout, func(ctx context.Context) error {
		if err := s.cfg.DB.ReadShownAlerts(ctx, upTo); err != nil {
			return err
		}
		return s.clearRead(ctx, []protocol.UserID{upTo.User})
	})
}

func (s *Sender) clearRead(ctx context.Context, users []protocol.UserID) error {
	cleared, err := s.cfg.DB.TakeReadPushes(ctx, users)
	if err != nil {
		return err
	}
	return s.sendClears(ctx, cleared)
}

// sendClears ignores "do not disturb", because these pushes make no sound.
func (s *Sender) sendClears(ctx context.Context, cleared []persistence.ClearedPush) error {
	recipient := func(c *persistence.ClearedPush) *persistence.Recipient { return &c.Recipient }
	_, err := sendByUser(cleared, recipient, func(c *persistence.ClearedPush) error {
		defer panics.Log(s.cfg.Log, "send the push that clears a notification")
		if !c.Subscription.IsAndroidApp() { // it has subscribed again, with another user agent
			return nil
		}
		_, err := s.send(ctx, &c.Subscription, clearPayload(c))
		return err
	})
	return err
}

// clearPayload has normal urgency: a sleeping phone need not wake for it.
func clearPayload(c *persistence.ClearedPush) payload {
	if c.Kind == persistence.ShownFriendRequest {
		data := appData("FRIEND_REQUEST_WITHDRAWN")
		data["friendshipId"] = c.Subject
		return payload{Data: data, topic: hashTopic(c.Subscription.ID, c.Subject)}
	}
	data := appData("NOTIFICATIONS_READ")
	data["scope"], data["readUpTo"] = c.Kind, int64(c.SentAt)
	if c.Kind == persistence.ShownChannel {
		data["channelId"] = c.Subject
	} else {
		data["directMessageGroupId"] = c.Subject
	}
	return payload{Data: data, topic: hashTopic(c.Subscription.ID, c.Subject)}
}
