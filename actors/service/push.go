package service

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.PushKeyGet, (*Service).pushKey)
	atEdge(protocol.PushSubscribe, (*Service).subscribe)
	atEdge(protocol.PushUnsubscribe, (*Service).unsubscribe)
	atEdge(protocol.PushStatusGet, (*Service).pushStatus)
	atEdge(protocol.PushTest, (*Service).testPush)
	atEdge(protocol.PushDebug, (*Service).debugPush)
}

// Pusher sends web push messages. *push.Sender implements it.
type Pusher interface {
	PublicKey() string
	// Check refuses a subscription with an invalid endpoint or keys that are too long.
	Check(s protocol.Subscribe) error
	// Test sends a test message to every browser of a user.
	Test(ctx context.Context, user protocol.UserID) (sent, failed int, err error)
}

// pushKey returns the key with which browsers subscribe to web push.
func (s *Service) pushKey(command[protocol.None]) (protocol.PushKey, error) {
	if s.cfg.Push == nil { // web push is disabled
		return protocol.PushKey{}, nil
	}
	return protocol.PushKey{PublicKey: new(s.cfg.Push.PublicKey()), Enabled: true}, nil
}

// subscribe turns on web push for the caller's browser: it checks and stores the browser's endpoint URL and keys.
func (s *Service) subscribe(c command[protocol.Subscribe]) (done protocol.PushDone, err error) {
	if s.cfg.Push == nil {
		return done, protocol.ErrNoPush
	}
	if err := s.cfg.Push.Check(c.Req); err != nil {
		return done, err
	}
	before, err := s.cfg.DB.PushSubscriptions(c, c.Caller.UserID)
	if err == nil {
		err = s.cfg.DB.SubscribeToPushes(c, c.Caller.UserID, c.Caller.Session, c.Req, now())
	}
	if err == nil && len(before) == 0 { // after a failure, channels find the subscription within a minute
		_, _ = s.cfg.Cluster.Ask(c, string(protocol.KindUser), c.Caller.UserID.String(), &protocol.ListenersChanged{})
	}
	return protocol.PushDone{Success: true, Message: "Successfully subscribed to push notifications"}, err
}

func (s *Service) unsubscribe(c command[protocol.Unsubscribe]) (protocol.PushDone, error) {
	err := s.cfg.DB.UnsubscribeFromPushes(c, c.Caller.UserID, c.Req.Endpoint)
	return protocol.PushDone{Success: true, Message: "Successfully unsubscribed from push notifications"}, err
}

func (s *Service) pushStatus(c command[protocol.None]) (protocol.PushStatus, error) {
	list, err := s.cfg.DB.PushSubscriptions(c, c.Caller.UserID)
	return protocol.PushStatus{Enabled: s.cfg.Push != nil, SubscriptionCount: len(list)}, err
}

// testPush sends a test message to all browsers of the caller.
func (s *Service) testPush(c command[protocol.None]) (protocol.PushTested, error) {
	if s.cfg.Push == nil {
		return protocol.PushTested{}, protocol.ErrNoPushTest
	}
	sent, failed, err := s.cfg.Push.Test(c, c.Caller.UserID)
	message := "No active push subscriptions found"
	if sent > 0 {
		message = fmt.Sprintf("Push notification sent to %d device(s)", sent)
	}
	return protocol.PushTested{Success: sent > 0, Sent: sent, Failed: failed, Message: message}, err
}

// debugPush is testPush for instance owners only.
func (s *Service) debugPush(c command[protocol.None]) (protocol.PushTested, error) {
	if !c.Caller.Owner {
		return protocol.PushTested{}, protocol.ErrDebugOwners
	}
	return s.testPush(c)
}
