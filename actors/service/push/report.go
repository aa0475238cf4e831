package push

import (
	"cmp"
	"context"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"
	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	reportInterval = 5 * time.Minute // between two pushes to a browser about one kind of entry in one queue
	reportTimeout  = time.Minute
	maxReporting   = 64     // audiences that a node notifies at the same time
	maxReported    = 10_000 // recent pushes that a node remembers
)

// Report notifies the reviewers of a queue that it has a new entry. Like Ring, it returns immediately and does not retry.
func (s *Sender) Report(a persistence.ReportAudience) {
	s.sendInBackground(&s.reporting, "a report", reportTimeout, func(ctx context.Context) error { return s.report(ctx, a) })
}

func (s *Sender) report(ctx context.Context, a persistence.ReportAudience) error {
	recipients, err := s.cfg.DB.ReportRecipients(ctx, a)
	if err != nil {
		return err
	}
	topic := reportTopic(a.ReportsChanged)
	var sends errgroup.Group
	sends.SetLimit(maxSendsPerCall)
	for _, to := range recipients {
		p := reportPayload(locales.Match(to.Language).Push(), a.ReportsChanged, to.CommunityName)
		sends.Go(func() error { return s.reportTo(ctx, &to.Recipient, topic, p) })
	}
	return sends.Wait()
}

func (s *Sender) reportTo(ctx context.Context, to *persistence.Recipient, topic string, p payload) error {
	defer panics.Log(s.cfg.Log, "send the push for a report")
	if doNotDisturb(to, time.Now()) || s.isActive(ctx, to.Subscription.UserID) {
		return nil
	}
	key := to.Subscription.ID.String() + topic
	if _, isRecent := s.reported.Get(key); isRecent {
		return nil
	}
	s.reported.Add(key, struct{}{})
	_, err := s.send(ctx, &to.Subscription, p)
	return err
}

// reportTopic identifies the kind of entry and its queue.
func reportTopic(change protocol.ReportsChanged) string {
	topic := "report-" + change.Opened + "-"
	if change.CommunityID != nil {
		topic += change.CommunityID.String()
	}
	return topic
}

// reportPayload names no user and quotes nothing, because a locked screen may show it.
func reportPayload(words locales.Push, change protocol.ReportsChanged, communityName string) payload {
	data := map[string]string{"type": "REPORT"}
	if change.CommunityID != nil {
		data["communityId"] = change.CommunityID.String()
	}
	bodyByKind := map[string]string{
		protocol.ReportOfMessage: words.ReportMessage(), protocol.ReportOfUser: words.ReportUser(),
		protocol.ReportOfAutoMod: words.ReportAutoMod(), protocol.ReportOfRaid: words.ReportRaid(),
		protocol.ReportOfRemovals: words.ReportRemovals(),
	}
	p := payload{
		Title: protocol.Shorten(cmp.Or(communityName, words.ReportServerTitle()), maxName), Body: bodyByKind[change.Opened],
		// Browsers replace a notification that has the same tag without a sound.
		Tag: reportTopic(change) + "-" + time.Now().Format("150405"), Data: data, isNotForApp: true,
	}
	if change.Opened == protocol.ReportOfRaid || change.Opened == protocol.ReportOfRemovals {
		p.urgency = webpush.UrgencyHigh
	}
	return p
}
