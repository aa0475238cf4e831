package push

import (
	"context"
	"strconv"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"
	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	maxRingingCalls = 64 // calls whose pushes a node sends at the same time
	maxSendsPerCall = 8  // at the same time
)

// Ring notifies the members of a direct message group that a call has started. It returns immediately and sends in the
// background. It stores nothing and does not retry, because a call rings only briefly.
func (s *Sender) Ring(call protocol.CallStarted) {
	s.sendInBackground(&s.ringing, "a call", protocol.RingTime, func(ctx context.Context) error { return s.ring(ctx, call) })
}

// ring sends the pushes for a call, and returns the first error. It skips active users, whose clients ring anyway.
func (s *Sender) ring(ctx context.Context, call protocol.CallStarted) error {
	recipients, err := s.cfg.DB.CallRecipients(ctx, call.GroupID, call.StartedBy)
	if err != nil {
		return err
	}
	var sends errgroup.Group
	sends.SetLimit(maxSendsPerCall)
	for _, to := range recipients {
		p := callPayload(locales.Match(to.Language).Push(), call, to.IsGroupDM)
		sends.Go(func() error { return s.ringBrowser(ctx, &to.Recipient, p) })
	}
	return sends.Wait()
}

func (s *Sender) ringBrowser(ctx context.Context, to *persistence.Recipient, p payload) error {
	defer panics.Log(s.cfg.Log, "send the push for a call")
	if doNotDisturb(to, time.Now()) || s.isActive(ctx, to.Subscription.UserID) {
		return nil
	}
	_, err := s.send(ctx, &to.Subscription, p)
	return err
}

// callPayload returns the notification for a call. A click opens the group, where the user can join the call.
func callPayload(words locales.Push, call protocol.CallStarted, isGroupDM bool) payload {
	title := words.CallTitle
	if isGroupDM {
		title = words.CallGroupTitle
	}
	return payload{
		Title: title(nameOf(words, call.Starter.Username, call.Starter.DisplayName)), Body: words.CallBody(),
		// Browsers replace a notification that has the same tag without a sound, so each call has its own.
		Tag:     "call-" + call.GroupID.String() + "-" + strconv.FormatInt(time.Now().UnixMilli(), 10),
		Data:    map[string]string{"type": "CALL", "directMessageGroupId": call.GroupID.String()},
		urgency: webpush.UrgencyHigh, ttl: protocol.RingTime,
	}
}
