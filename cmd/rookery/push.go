package main

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/actors/service/push"
	"github.com/rookery-chat/rookery/persistence"
)

// openPush creates the sender of web push. It needs VAPID keys (RFC 8292), which identify this instance to push services.
// If the settings have no keys, it uses those in the database. The first node that starts generates and stores them.
func (s *server) openPush(ctx context.Context) error {
	keys := persistence.VAPID{PublicKey: s.cfg.vapidPublic, PrivateKey: s.cfg.vapidPrivate}
	if keys.PublicKey == "" || keys.PrivateKey == "" {
		proposed, err := push.NewKeys()
		if err != nil {
			return fmt.Errorf("generate VAPID keys: %w", err)
		}
		if keys, err = s.db.AgreeVAPID(ctx, proposed); err != nil { // stores proposed only if no keys are stored yet
			return err
		}
	}
	// The subject is a URL at which push services can contact the operator. If none of the three candidates is valid,
	// FirstValidSubject returns the web page of the Rookery project.
	configured := s.cfg.vapidSubject
	stored := keys.Subject // empty unless the keys come from the database
	keys.Subject = push.FirstValidSubject(configured, s.cfg.publicURL, stored)
	if configured != "" && keys.Subject != configured {
		s.log.Warn("$VAPID_SUBJECT is not used, as Apple would refuse all messages: it must be an https or mailto URL with "+
			"a public host name",
			"given", configured, "used", keys.Subject)
	}
	var err error
	s.push, err = push.New(push.Config{DB: s.db, Cluster: s.node, Keys: keys, AllowPrivateAddresses: s.cfg.privatePush,
		Guard: s.cfg.outbound.guard(), Log: s.log})
	return err
}

// oncePushing returns a method of s.push for actors. It does nothing while the server starts.
func oncePushing[T any](s *server, send func(*push.Sender, T)) func(T) {
	return func(about T) {
		if s.noticeService.Load() != nil { // actors run before s.push is set; the notice service starts after that
			send(s.push, about)
		}
	}
}

// pushNotificationEvents sends the pushes that follow from events about notifications.
func (s *server) pushNotificationEvents(events []persistence.NotificationEvent) {
	s.push.Decisions(events)
	s.push.ClearRead(events)
}
