package push

import (
	"context"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// Decisions notifies applicants of the decisions among some events. Like Ring, it returns immediately and does not retry.
func (s *Sender) Decisions(events []persistence.NotificationEvent) {
	decisions := map[protocol.UserID]protocol.StaffMessage{}
	for i := range events {
		m := events[i].StaffMessage
		if m != nil && !m.Message.IsRead && (m.Message.Kind == protocol.StaffApproved || m.Message.Kind == protocol.StaffDeclined) {
			decisions[m.User] = m.Message
		}
	}
	if len(decisions) > 0 {
		s.sendInBackground(&s.reporting, "an application", reportTimeout, func(ctx context.Context) error {
			return s.sendDecisions(ctx, decisions)
		})
	}
}

func (s *Sender) sendDecisions(ctx context.Context, decisions map[protocol.UserID]protocol.StaffMessage) error {
	recipients, err := s.cfg.DB.Recipients(ctx, slices.Collect(maps.Keys(decisions)))
	if err != nil {
		return err
	}
	var sends errgroup.Group
	sends.SetLimit(maxSendsPerCall)
	for _, to := range recipients {
		sends.Go(func() error {
			defer panics.Log(s.cfg.Log, "send the push for an application")
			if doNotDisturb(&to, time.Now()) {
				return nil
			}
			_, err := s.send(ctx, &to.Subscription, decisionPayload(locales.Match(to.Language).Push(), decisions[to.Subscription.UserID]))
			return err
		})
	}
	return sends.Wait()
}

func decisionPayload(words locales.Push, m protocol.StaffMessage) payload {
	p := payload{
		Title: protocol.Shorten(protocol.ValueOr(m.CommunityName, ""), maxName), Body: words.ApplicationDeclined(),
		Tag:  "staff-" + m.ID.String(), // as in an open page, so that only one of them stays
		Data: map[string]any{"type": "APPLICATION"}, isNotForApp: true,
	}
	if m.Kind == protocol.StaffApproved {
		p.Body, p.Data = words.ApplicationApproved(), map[string]any{"type": "APPLICATION", "communityId": m.CommunityID}
	}
	return p
}
