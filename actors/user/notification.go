package user

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) markNotificationRead(_ turn.Turn, req protocol.ReadNotification) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.Notification, error) {
		return s.db.ReadNotification(ctx, s.id, req.ID)
	})
}

// dismissNotification removes a notification from the list that the user sees.
func (s *State) dismissNotification(_ turn.Turn, req protocol.DismissNotification) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (protocol.Notification, error) {
		return s.db.DismissNotification(ctx, s.id, req.ID)
	}, func(_ turn.Turn, n protocol.Notification) (turn.Outcome, error) {
		return s.notificationRemoved(req.ID, &n), nil
	})
}

func (s *State) notificationRemoved(id protocol.AnyID, reply any) turn.Outcome {
	event := protocol.SemaphoreNotificationDismissed.With(protocol.NotificationWasRead{NotificationID: id})
	return turn.Outcome{Reply: reply, Events: []protocol.Event{s.toDevices(event)}}
}

func (s *State) deleteNotification(_ turn.Turn, req protocol.DeleteNotification) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteNotification(ctx, s.id, req.ID)
	}, func(turn.Turn) (turn.Outcome, error) { return s.notificationRemoved(req.ID, &protocol.None{}), nil })
}

func (s *State) markAllNotificationsRead(turn.Turn, protocol.ReadAllNotifications) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (int, error) {
		return s.db.ReadNotifications(ctx, s.id)
	}, func(_ turn.Turn, markedAsRead int) (turn.Outcome, error) {
		event := protocol.SemaphoreNotificationsRead.With(protocol.NotificationScope{Scope: "all"})
		return turn.Outcome{Reply: &protocol.Count{Count: markedAsRead}, Events: []protocol.Event{s.toDevices(event)}}, nil
	})
}

func (s *State) markThreadNotificationsRead(_ turn.Turn, req protocol.ReadThreadNotifications) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.Count, error) {
		markedAsRead, err := s.db.ReadThreadNotifications(ctx, s.id, req.ParentMessageID)
		return protocol.Count{Count: markedAsRead}, err
	})
}

func (s *State) updateNotificationSettings(t turn.Turn, req protocol.UpdateNotificationSettings) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (protocol.NotificationSettings, error) {
		return s.db.ChangeNotificationSettings(ctx, s.id, req, t.Now)
	}, func(t turn.Turn, settings protocol.NotificationSettings) (turn.Outcome, error) {
		s.forgetReceipts(t.Now)
		event := s.toDevices(protocol.EventNotificationSettingsUpdated.With(settings))
		return afterListenersChanged(turn.Outcome{Reply: &settings}, s.communities, event), nil
	})
}

// publishNotificationLevel publishes the user's notification level for a channel to the user's devices. The new level
// is not in the message but read from Postgres, because messages about two changes may arrive in the wrong order.
func (s *State) publishNotificationLevel(t turn.Turn, m *protocol.ChannelLevelChanged) (turn.Outcome, error) {
	s.forgetReceipts(t.Now)
	return turn.AwaitResult(func(ctx context.Context) (*protocol.ChannelOverride, error) {
		return s.db.ChannelOverride(ctx, s.id, m.Channel)
	}, func(_ turn.Turn, override *protocol.ChannelOverride) (turn.Outcome, error) {
		level := protocol.ChannelLevel{ChannelID: m.Channel}
		if override != nil { // otherwise Level stays nil, which means that the user's default level applies
			level.Level = &override.Level
		}
		out := turn.AskThen([]turn.Ask{outdateListeners(protocol.KindChannel, m.Channel.String())}, turn.Outcome{})
		out.Events = []protocol.Event{s.toDevices(protocol.EventNotificationLevelUpdated.With(level))}
		return out, nil
	})
}

// afterListenersChanged performs next once the communities know that their messages may notify the user differently.
func afterListenersChanged(next turn.Outcome, communities []protocol.CommunityID, events ...protocol.Event) turn.Outcome {
	var asks []turn.Ask
	for _, id := range communities {
		asks = append(asks, outdateListeners(protocol.KindCommunity, id.String()))
	}
	out := turn.AskThen(asks, next)
	out.Events = append(out.Events, events...) // at once, to keep their order
	return out
}

// outdateListeners may fail: channels keep their listeners for only a minute.
func outdateListeners(kind protocol.Kind, id string) turn.Ask {
	return turn.Ask{Kind: kind, ID: id, Msg: &protocol.ListenersChanged{}, Timeout: time.Second}
}

func (s *State) forwardToCommunities(turn.Turn, *protocol.ListenersChanged) (turn.Outcome, error) {
	return afterListenersChanged(turn.Outcome{}, s.communities), nil
}

// testNotification creates a notification for the caller, who must be an instance owner, to test the devices.
func (s *State) testNotification(t turn.Turn, req protocol.SendTestNotification) (turn.Outcome, error) {
	if !t.Caller.Owner {
		return turn.Outcome{}, protocol.ErrDebugOwners
	}
	return turn.AwaitResult(func(ctx context.Context) (protocol.ShownNotification, error) {
		return s.db.InsertTestNotification(ctx, s.id, req.Type, t.Now)
	}, func(_ turn.Turn, n protocol.ShownNotification) (turn.Outcome, error) {
		return turn.Outcome{
			Reply: &protocol.TestNotification{Success: true, Notification: n, Message: "Test " + n.Type + " notification created"},
			Events: []protocol.Event{s.toDevices(protocol.EventNewNotification.With(protocol.NewNotification{
				NotificationID: n.ID, Type: n.Type, AuthorID: n.AuthorID, Author: &n.Author, CreatedAt: n.CreatedAt,
			}))},
		}, nil
	})
}

// clearNotifications deletes the caller's notifications and notification settings. Instance owners use it for debugging.
func (s *State) clearNotifications(t turn.Turn, _ protocol.ClearNotifications) (turn.Outcome, error) {
	if !t.Caller.Owner {
		return turn.Outcome{}, protocol.ErrDebugOwners
	}
	return turn.AwaitReply(func(ctx context.Context) (protocol.ClearedNotifications, error) {
		return s.db.ClearNotifications(ctx, s.id)
	})
}
