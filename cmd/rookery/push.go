package main

import (
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/actors/service/push"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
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

// ringByPush sends the push notifications for a call in a direct message group. Voice room actors call it.
func (s *server) ringByPush(call protocol.CallStarted) {
	if s.noticeService.Load() != nil { // actors run before s.push is set; the notice service starts after that
		s.push.Ring(call)
	}
}

// pushReport is ringByPush for a new report or alert.
func (s *server) pushReport(a persistence.ReportAudience) {
	if s.noticeService.Load() != nil {
		s.push.Report(a)
	}
}
