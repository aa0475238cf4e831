package push

import (
	"context"
	"strconv"
	"sync"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"
	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	maxRingingCalls = 64   // calls whose pushes a node sends at the same time
	maxSendsPerCall = 8    // at the same time
	maxRings        = 4096 // running calls whose rings a node remembers
)

// ring is a running call for which this node has sent pushes.
type ring struct {
	protocol.CallStarted
	responded sync.Map // has the users who have answered or declined as keys

	sent   chan struct{}                      // closed when all pushes are sent, so that no stop overtakes its ring
	phones map[protocol.AnyID]protocol.UserID // the subscriptions of the Android app that ring; complete once sent is closed
}

// Ring notifies the members of a direct message group that a call has started. It returns immediately and sends in the
// background. It stores nothing and does not retry, because a call rings only briefly.
func (s *Sender) Ring(call protocol.CallStarted) {
	r := &ring{CallStarted: call, sent: make(chan struct{}), phones: map[protocol.AnyID]protocol.UserID{}}
	if s.sendInBackground(&s.ringing, "a call", protocol.RingTime, func(ctx context.Context) error { return s.ring(ctx, r) }) {
		s.rings.Add(call.GroupID, r)
	}
}

// ring sends the pushes for a call, and returns the first error.
func (s *Sender) ring(ctx context.Context, r *ring) error {
	defer close(r.sent)
	recipients, err := s.cfg.DB.CallRecipients(ctx, r.GroupID, r.StartedBy)
	if err != nil {
		return err
	}
	var sends errgroup.Group
	sends.SetLimit(maxSendsPerCall)
	for _, to := range recipients {
		if doNotDisturb(&to.Recipient, time.Now()) {
			continue
		}
		if to.Subscription.IsAndroidApp() {
			r.phones[to.Subscription.ID] = to.Subscription.UserID
		}
		sends.Go(func() error { return s.ringDevice(ctx, r, &to) })
	}
	return sends.Wait()
}

// ringDevice skips the browsers of an active user, whose client rings anyway. The app always rings, since it can be stopped,
// and a phone that was just put away still seems active.
func (s *Sender) ringDevice(ctx context.Context, r *ring, to *persistence.CallRecipient) (err error) {
	defer panics.Log(s.cfg.Log, "send the push for a call")
	words := locales.Match(to.Language).Push()
	p := callPayload(words, r.CallStarted, to.IsGroupDM)
	if to.Subscription.IsAndroidApp() {
		data := r.appData("DM_CALL_RING")
		data["callerId"], data["isGroup"] = r.StartedBy, to.IsGroupDM
		data["expiresAt"] = r.StartedAt + protocol.RingTime.Milliseconds()
		p.Data, p.topic = data, r.topic(&to.Subscription)
	} else if s.isActive(ctx, to.Subscription.UserID) {
		return nil
	}
	_, err = s.send(ctx, &to.Subscription, p)
	return err
}

// StopRing stops the phones that Ring has rung, each at most once. It returns immediately and does not retry.
func (s *Sender) StopRing(stop protocol.RingStop) {
	r, found := s.rings.Get(stop.Group)
	if !found {
		return
	}
	if stop.Reason == protocol.RingEnded {
		s.rings.Remove(stop.Group)
	} else if _, isRepeated := r.responded.LoadOrStore(stop.User, nil); isRepeated {
		return
	}
	s.sendInBackground(&s.ringing, "the end of a ring", 2*protocol.RingTime, func(ctx context.Context) error {
		<-r.sent
		return s.stopRing(ctx, r, stop)
	})
}

func (s *Sender) stopRing(ctx context.Context, r *ring, stop protocol.RingStop) error {
	var ids []protocol.AnyID
	for id, user := range r.phones {
		if _, hasResponded := r.responded.Load(user); user == stop.User || stop.Reason == protocol.RingEnded && !hasResponded {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	phones, err := s.cfg.DB.PushSubscriptionsByID(ctx, ids) // without those that have logged out since
	if err != nil {
		return err
	}
	data := r.appData("DM_CALL_CANCEL")
	data["reason"] = stop.Reason
	var sends errgroup.Group
	sends.SetLimit(maxSendsPerCall)
	for _, to := range phones {
		sends.Go(func() error {
			defer panics.Log(s.cfg.Log, "send the push that stops a ring")
			p := payload{Data: data, topic: r.topic(&to), urgency: webpush.UrgencyHigh, ttl: protocol.RingTime}
			if stop.Reason == protocol.RingEnded { // a phone that is offline shows the missed call later
				p.ttl = defaultTTL
			}
			_, err := s.send(ctx, &to, p)
			return err
		})
	}
	return sends.Wait()
}

// appData returns what a ring and its stop have in common. The app tells the calls of a group apart by their start.
func (r *ring) appData(kind string) map[string]any {
	data := appData(kind)
	data["directMessageGroupId"], data["startedAt"] = r.GroupID, r.StartedAt
	data["callerName"] = nameOf(locales.Match("").Push(), r.Starter.Username, r.Starter.DisplayName)
	return data
}

// topic lets a stop replace its ring while that waits for the phone.
func (r *ring) topic(to *protocol.PushSubscription) string {
	return hashTopic(to.ID, r.GroupID, r.StartedAt)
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
