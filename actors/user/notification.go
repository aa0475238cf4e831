package user

import (
	"context"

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
	return turn.AwaitReply(func(ctx context.Context) (protocol.Notification, error) {
		return s.db.DismissNotification(ctx, s.id, req.ID)
	})
}

func (s *State) deleteNotification(_ turn.Turn, req protocol.DeleteNotification) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteNotification(ctx, s.id, req.ID)
	}, turn.ReplyWith(&protocol.None{}))
}

func (s *State) markAllNotificationsRead(turn.Turn, protocol.ReadAllNotifications) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.Count, error) {
		markedAsRead, err := s.db.ReadNotifications(ctx, s.id)
		return protocol.Count{Count: markedAsRead}, err
	})
}

func (s *State) markThreadNotificationsRead(_ turn.Turn, req protocol.ReadThreadNotifications) (turn.Outcome, error) {
	return turn.AwaitReply(func(ctx context.Context) (protocol.Count, error) {
		markedAsRead, err := s.db.ReadThreadNotifications(ctx, s.id, req.ParentMessageID)
		return protocol.Count{Count: markedAsRead}, err
	})
}

// updateNotificationSettings changes the notification settings. If the user now wants a notification for every message,
// it notifies the user's communities. Their channels may have been creating notifications only for mentions.
func (s *State) updateNotificationSettings(t turn.Turn, req protocol.UpdateNotificationSettings) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (protocol.NotificationSettings, error) {
		return s.db.ChangeNotificationSettings(ctx, s.id, req, t.Now)
	}, func(t turn.Turn, settings protocol.NotificationSettings) (turn.Outcome, error) {
		s.forgetReceipts(t.Now)
		out := turn.Outcome{Reply: &settings, Events: []protocol.Event{s.toDevices(protocol.EventNotificationSettingsUpdated.With(settings))}}
		if settings.DefaultChannelLevel == protocol.LevelAll {
			for _, c := range s.communities {
				m := turn.Message{Kind: protocol.KindCommunity, ID: c.String(), Msg: &protocol.AllMessagesMayNotify{}}
				out.Messages = append(out.Messages, m)
			}
		}
		return out, nil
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
		return turn.Outcome{Events: []protocol.Event{s.toDevices(protocol.EventNotificationLevelUpdated.With(level))}}, nil
	})
}

// followDefaultLevel is called when a community begins to notify of all messages. Reading them must then clear their notifications.
func (s *State) followDefaultLevel(t turn.Turn, _ *protocol.AllMessagesMayNotify) (turn.Outcome, error) {
	s.forgetReceipts(t.Now)
	return turn.Outcome{}, nil
}

// testNotification creates a notification for the caller, who must be an instance owner, to test the devices.
func (s *State) testNotification(t turn.Turn, req protocol.SendTestNotification) (turn.Outcome, error) {
	if !t.Caller.Owner {
		return turn.Outcome{}, protocol.ErrDebugOwners
	}
	return turn.AwaitResult(func(ctx context.Context) (protocol.ShownNotification, error) {
		n, err := s.db.InsertTestNotification(ctx, s.id, req.Type, t.Now)
		if err == nil {
			err = s.sendPush(ctx, n.ID)
		}
		return n, err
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
