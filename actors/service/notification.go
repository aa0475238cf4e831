package service

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.NotificationSettingsGet, (*Service).notificationSettings)
	atEdge(protocol.NotificationList, (*Service).listNotifications)
	atEdge(protocol.NotificationCount, (*Service).countUnreadNotifications)
	atEdge(protocol.NotificationSubscriptions, (*Service).debugSubscriptions)
	atEdge(protocol.NotificationOverrideList, (*Service).listNotificationLevels)
	beforeActor(protocol.NotificationSettingsUpdate, (*Service).normalizeNotificationSettings)
	afterActor(protocol.NotificationOverrideGet, (*Service).getNotificationLevel)
	afterActor(protocol.NotificationOverrideSet, (*Service).setNotificationLevel)
	afterActor(protocol.NotificationOverrideDelete, (*Service).deleteNotificationLevel)
}

const defaultNotificationLimit = 50 // notifications in a page if the request contains no limit

func (s *Service) listNotifications(c command[protocol.ListNotifications]) (protocol.NotificationPage, error) {
	unreadOnly := !slices.Contains([]string{"", "false", "0"}, c.Req.UnreadOnly) // any other text means true
	limit, offset := protocol.ValueOr(c.Req.Limit, defaultNotificationLimit), protocol.ValueOr(c.Req.Offset, 0)
	withDismissed := c.Req.IncludeDismissed == "true" || (c.Req.IncludeDismissed == "" && c.Caller.UsesFlags)
	return s.cfg.DB.Notifications(c, c.Caller.UserID, unreadOnly, withDismissed, limit, offset)
}

// normalizeNotificationSettings replaces the forms of Semaphore Chat by those that the user's actor knows.
func (*Service) normalizeNotificationSettings(c command[protocol.UpdateNotificationSettings]) error {
	if c.Req.DNDTimezone.Given && !c.Req.TimeZone.Given {
		c.Req.TimeZone = c.Req.DNDTimezone
	}
	for _, field := range []*protocol.Patch[string]{&c.Req.DNDStartTime, &c.Req.DNDEndTime, &c.Req.TimeZone} {
		if protocol.ValueOr(field.Value, "") == "" {
			field.Value = nil
		}
	}
	return nil
}

// notificationSettings inserts the defaults on the first read. Postgres prevents duplicates, so no actor is needed.
func (s *Service) notificationSettings(c command[protocol.None]) (protocol.NotificationSettings, error) {
	return s.cfg.DB.NotificationSettings(c, c.Caller.UserID, now())
}

func (s *Service) countUnreadNotifications(c command[protocol.None]) (protocol.Count, error) {
	n, err := s.cfg.DB.UnreadNotifications(c, c.Caller.UserID)
	return protocol.Count{Count: n}, err
}

func (s *Service) getNotificationLevel(c command[protocol.GetChannelOverride], _ *protocol.OverrideGrant) (*protocol.ChannelOverride, error) {
	return s.cfg.DB.ChannelOverride(c, c.Caller.UserID, c.Req.ChannelID)
}

func (s *Service) listNotificationLevels(c command[protocol.None]) ([]protocol.ChannelOverride, error) {
	return s.cfg.DB.ChannelOverrides(c, c.Caller.UserID)
}

// debugSubscriptions lists the caller's own web push subscriptions. Only instance owners may call it.
func (s *Service) debugSubscriptions(c command[protocol.None]) (protocol.DebugSubscriptions, error) {
	if !c.Caller.Owner {
		return protocol.DebugSubscriptions{}, protocol.ErrDebugOwners
	}
	list, err := s.cfg.DB.PushSubscriptions(c, c.Caller.UserID)
	return protocol.DebugSubscriptions{
		Subscriptions: append([]protocol.PushSubscription{}, list...), // an empty list is [] in JSON, not null
		Count:         len(list), PushEnabled: s.cfg.Push != nil,
	}, err
}

// setNotificationLevel stores which messages of a channel notify the caller. This level overrides the caller's default.
func (s *Service) setNotificationLevel(c command[protocol.SetChannelOverride], _ *protocol.OverrideGrant) (protocol.ChannelOverride, error) {
	override, err := s.cfg.DB.SetChannelOverride(c, c.Caller.UserID, c.Req.ChannelID, c.Req.Level, now())
	if err == nil {
		s.publishLevel(c, c.Caller.UserID, c.Req.ChannelID)
	}
	return override, err
}

// deleteNotificationLevel resets the caller's level for a channel to the default. It has no reply.
func (s *Service) deleteNotificationLevel(c command[protocol.DeleteChannelOverride], _ *protocol.OverrideGrant) (any, error) {
	err := s.cfg.DB.DeleteChannelOverride(c, c.Caller.UserID, c.Req.ChannelID)
	if err == nil {
		s.publishLevel(c, c.Caller.UserID, c.Req.ChannelID)
	}
	return nil, err
}

// publishLevel sends a changed level to the user's devices. A failure is only logged, because the level is already stored.
func (s *Service) publishLevel(ctx context.Context, user protocol.UserID, channel protocol.ChannelID) {
	_, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindUser), user.String(), &protocol.ChannelLevelChanged{Channel: channel})
	if err != nil {
		s.cfg.Log.Warn("devices of a user show an old notification level until they connect again",
			"user", user, "channel", channel, "error", err)
	}
}
