package dispatch

import (
	"context"
	"fmt"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

const defaultNotificationLimit = 50 // notifications in a page if the request contains no limit

func (d *Dispatcher) listNotifications(c command[protocol.ListNotifications]) (protocol.NotificationPage, error) {
	unreadOnly := !slices.Contains([]string{"", "false", "0"}, c.Req.UnreadOnly) // any other text means true
	limit, offset := protocol.ValueOr(c.Req.Limit, defaultNotificationLimit), protocol.ValueOr(c.Req.Offset, 0)
	return d.cfg.DB.Notifications(c, c.Caller.UserID, unreadOnly, limit, offset)
}

// debugSubscriptions lists the caller's own web push subscriptions. Only instance owners may call it.
func (d *Dispatcher) debugSubscriptions(c command[protocol.None]) (protocol.DebugSubscriptions, error) {
	if !c.Caller.Owner {
		return protocol.DebugSubscriptions{}, protocol.ErrDebugOwners
	}
	list, err := d.cfg.DB.PushSubscriptions(c, c.Caller.UserID)
	return protocol.DebugSubscriptions{
		Subscriptions: append([]protocol.PushSubscription{}, list...), // an empty list is [] in JSON, not null
		Count:         len(list), PushEnabled: d.cfg.Push != nil,
	}, err
}

// setNotificationLevel stores which messages of a channel notify the caller. This level overrides the caller's default.
func (d *Dispatcher) setNotificationLevel(c command[protocol.SetChannelOverride], _ *protocol.OverrideGrant) (protocol.ChannelOverride, error) {
	override, err := d.cfg.DB.SetChannelOverride(c, c.Caller.UserID, c.Req.ChannelID, c.Req.Level, now())
	if err == nil {
		d.publishLevel(c, c.Caller.UserID, c.Req.ChannelID)
	}
	return override, err
}

// deleteNotificationLevel resets the caller's level for a channel to the default. It has no reply.
func (d *Dispatcher) deleteNotificationLevel(c command[protocol.DeleteChannelOverride], _ *protocol.OverrideGrant) (any, error) {
	err := d.cfg.DB.DeleteChannelOverride(c, c.Caller.UserID, c.Req.ChannelID)
	if err == nil {
		d.publishLevel(c, c.Caller.UserID, c.Req.ChannelID)
	}
	return nil, err
}

// publishLevel sends a changed level to the user's devices. A failure is only logged, because the level is already stored.
func (d *Dispatcher) publishLevel(ctx context.Context, user protocol.UserID, channel protocol.ChannelID) {
	_, err := d.cfg.Cluster.Ask(ctx, string(protocol.KindUser), user.String(), &protocol.ChannelLevelChanged{Channel: channel})
	if err != nil {
		d.cfg.Log.Warn("devices of a user show an old notification level until they connect again",
			"user", user, "channel", channel, "error", err)
	}
}

// pushKey returns the key with which browsers subscribe to web push.
func (d *Dispatcher) pushKey(command[protocol.None]) (protocol.PushKey, error) {
	if d.cfg.Push == nil { // web push is disabled
		return protocol.PushKey{}, nil
	}
	return protocol.PushKey{PublicKey: new(d.cfg.Push.PublicKey()), Enabled: true}, nil
}

// subscribe turns on web push for the caller's browser: it checks and stores the browser's endpoint URL and keys.
func (d *Dispatcher) subscribe(c command[protocol.Subscribe]) (done protocol.PushDone, err error) {
	if d.cfg.Push == nil {
		return done, protocol.ErrNoPush
	}
	if err := d.cfg.Push.Check(c.Req); err != nil {
		return done, err
	}
	err = d.cfg.DB.SubscribeToPushes(c, c.Caller.UserID, c.Caller.Session, c.Req, now())
	return protocol.PushDone{Success: true, Message: "Successfully subscribed to push notifications"}, err
}

func (d *Dispatcher) unsubscribe(c command[protocol.Unsubscribe]) (protocol.PushDone, error) {
	err := d.cfg.DB.UnsubscribeFromPushes(c, c.Caller.UserID, c.Req.Endpoint)
	return protocol.PushDone{Success: true, Message: "Successfully unsubscribed from push notifications"}, err
}

func (d *Dispatcher) pushStatus(c command[protocol.None]) (protocol.PushStatus, error) {
	list, err := d.cfg.DB.PushSubscriptions(c, c.Caller.UserID)
	return protocol.PushStatus{Enabled: d.cfg.Push != nil, SubscriptionCount: len(list)}, err
}

// testPush sends a test message to all browsers of the caller.
func (d *Dispatcher) testPush(c command[protocol.None]) (protocol.PushTested, error) {
	if d.cfg.Push == nil {
		return protocol.PushTested{}, protocol.ErrNoPushTest
	}
	sent, failed, err := d.cfg.Push.Test(c, c.Caller.UserID)
	message := "No active push subscriptions found"
	if sent > 0 {
		message = fmt.Sprintf("Push notification sent to %d device(s)", sent)
	}
	return protocol.PushTested{Success: sent > 0, Sent: sent, Failed: failed, Message: message}, err
}

// debugPush is testPush for instance owners only.
func (d *Dispatcher) debugPush(c command[protocol.None]) (protocol.PushTested, error) {
	if !c.Caller.Owner {
		return protocol.PushTested{}, protocol.ErrDebugOwners
	}
	return d.testPush(c)
}
