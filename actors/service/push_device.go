package service

import (
	"net/url"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.PushDeviceList, (*Service).listPushDevices)
	atEdge(protocol.PushDeviceRemove, (*Service).removePushDevice)
	atEdge(protocol.PushMarkRead, (*Service).readPushedNotification)
}

func (s *Service) listPushDevices(c command[protocol.None]) ([]protocol.PushDevice, error) {
	subscriptions, err := s.cfg.DB.PushSubscriptions(c, c.Caller.UserID)
	devices := make([]protocol.PushDevice, len(subscriptions))
	for i, sub := range subscriptions {
		devices[i] = protocol.PushDevice{ID: sub.ID, UserAgent: sub.UserAgent, CreatedAt: sub.CreatedAt, UpdatedAt: sub.UpdatedAt}
		if endpoint, err := url.Parse(sub.Endpoint); err == nil {
			devices[i].EndpointHost = endpoint.Host
		}
	}
	return devices, err
}

func (s *Service) removePushDevice(c command[protocol.RemovePushDevice]) (protocol.PushDone, error) {
	return protocol.PushDone{Success: true, Message: "Push subscription removed"}, s.cfg.DB.RemovePushSubscription(c, c.Caller.UserID, c.Req.ID)
}

func (s *Service) readPushedNotification(c command[protocol.ReadPushedNotification]) (done protocol.PushDone, err error) {
	subscription, notification := protocol.ParseMarkReadToken(c.Req.Token)
	user, err := s.cfg.DB.PushSubscriber(c, subscription)
	switch {
	case err != nil:
		return done, err
	case user.IsZero():
		return done, protocol.NotFound(protocol.ReasonNotificationNotFound, "Notification not found")
	}
	in := protocol.Input{Path: map[string]string{"id": notification.String()}}
	_, err = s.dispatcher.Do(c, &protocol.NotificationRead.Operation, protocol.Caller{UserID: user}, in)
	return protocol.PushDone{Success: true, Message: "Notification marked as read"}, err
}
