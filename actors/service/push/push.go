package push

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ecdh"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"
	"golang.org/x/sync/errgroup"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/service/outbound"
	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/expiring"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	requestTimeout = 5 * time.Second // from the start of the connection to the end of the response

	defaultTTL = 24 * time.Hour
	recordSize = 2048 // bytes of each encrypted message; Firefox on Android accepts at most 2302

	appRecordSize = 3072 // for the Android app, which gets more names; UnifiedPush accepts 4096

	// While a user seems active, Deliver asks to be retried after activeRetryDelay, until the notification is older than
	// activeWindow. The window must outlast the 85 s (ping interval plus timeout) for which a frozen page seems active.
	activeRetryDelay = 30 * time.Second
	activeWindow     = 2 * time.Minute
)

// Asker sends a message to an actor and waits for the answer. *cluster.Node is one.
type Asker interface {
	Ask(ctx context.Context, kind, id string, msg any) (any, error)
}

// Config holds what a Sender needs. DB, Cluster and Keys are required.
type Config struct {
	DB                    *persistence.DB
	Cluster               Asker
	Keys                  persistence.VAPID
	Guard                 outbound.Guard // decides which endpoints the server may connect to
	AllowPrivateAddresses bool           // allows endpoints with private addresses, for tests
	Log                   *slog.Logger   // nil: no logs
}

// Sender sends web push messages. Use New to create one.
type Sender struct {
	cfg     Config
	client  outbound.Client
	limits  *deliveryLimits
	ringing errgroup.Group // the goroutines of Ring and StopRing
	rings   expiring.Cache[protocol.GroupID, *ring]

	clearing  errgroup.Group                               // the goroutines of ClearRead and ClearAlerts
	requested expiring.Cache[[2]protocol.UserID, struct{}] // sender and recipient; see rules.FriendRequestInterval

	reporting errgroup.Group                   // the goroutines of Report, Decisions and Friendship
	reported  expiring.Cache[string, struct{}] // see reportInterval

	// The refusals that were logged in the last hour. A key is the host of the push service and the HTTP status.
	refusals expiring.Cache[string, struct{}]
}

// NewKeys generates the keys of an instance.
func NewKeys() (persistence.VAPID, error) {
	private, public, err := webpush.GenerateVAPIDKeys()
	return persistence.VAPID{PublicKey: public, PrivateKey: private}, err
}

// New checks the keys and creates a Sender.
func New(cfg Config) (*Sender, error) {
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	cfg.Keys.Subject = FirstValidSubject(cfg.Keys.Subject) // keeps a valid subject, otherwise uses the default
	private, decodeErr := decodeBase64(cfg.Keys.PrivateKey)
	key, keyErr := ecdh.P256().NewPrivateKey(private)
	if err := cmp.Or(decodeErr, keyErr); err != nil {
		return nil, fmt.Errorf("private VAPID key: %w", err)
	}
	public := key.PublicKey().Bytes()
	if given, err := decodeBase64(cfg.Keys.PublicKey); err != nil || !bytes.Equal(given, public) {
		return nil, errors.New("the public VAPID key does not belong to the private one")
	}
	encode := base64.RawURLEncoding.EncodeToString // the form that browsers expect; configured keys may differ
	cfg.Keys.PublicKey, cfg.Keys.PrivateKey = encode(public), encode(private)
	if cfg.AllowPrivateAddresses {
		cfg.Guard.Allow = outbound.Everywhere
	}
	s := &Sender{
		cfg: cfg, client: cfg.Guard.Client(requestTimeout, 0 /* redirects */), limits: newDeliveryLimits(),
		refusals: expiring.New[string, struct{}](maxRefusals, time.Hour),
		reported: expiring.New[string, struct{}](maxReported, reportInterval),

		rings:     expiring.New[protocol.GroupID, *ring](maxRings, defaultTTL),
		requested: expiring.New[[2]protocol.UserID, struct{}](maxReported, rules.FriendRequestInterval),
	}
	s.clearing.SetLimit(maxClearing)
	s.ringing.SetLimit(maxRingingCalls)
	s.reporting.SetLimit(maxReporting)
	return s, nil
}

// decodeBase64 decodes base64 of any form: standard or for URLs, with or without padding.
func decodeBase64(text string) ([]byte, error) {
	text = strings.NewReplacer("+", "-", "/", "_").Replace(strings.TrimRight(text, "="))
	return base64.RawURLEncoding.DecodeString(text)
}

// PublicKey returns the key with which browsers subscribe: an uncompressed point on P-256, in base64url.
func (s *Sender) PublicKey() string { return s.cfg.Keys.PublicKey }

var (
	errEndpoint = protocol.Invalid([]protocol.FieldError{{
		Field: "endpoint", Rule: "isUrl", Message: "endpoint must be an https URL of a public push service",
	}})
	errKeys = protocol.Invalid([]protocol.FieldError{{
		Field: "keys", Rule: "maxLength",
		Message: fmt.Sprintf("keys must not be longer than %d characters", protocol.MaxSubscriptionKey),
	}})
)

// Check refuses a subscription with an invalid endpoint or overlong keys. Deliver detects malformed keys later.
func (s *Sender) Check(sub protocol.Subscribe) error {
	u, err := url.Parse(sub.Endpoint)
	if err != nil || u.Scheme != "https" || u.User != nil || len(sub.Endpoint) > protocol.MaxEndpoint {
		return errEndpoint
	}
	isAllowedHost := s.cfg.AllowPrivateAddresses || s.mayBeAllowed(u.Hostname())
	if u.Hostname() == "" || !isAllowedHost {
		return errEndpoint
	}
	if max(len(sub.Keys.P256DH), len(sub.Keys.Auth)) > protocol.MaxSubscriptionKey {
		return errKeys
	}
	return nil
}

// mayBeAllowed reports whether a host is an allowed IP address, or a name that could resolve to one.
func (s *Sender) mayBeAllowed(host string) bool {
	if address, err := netip.ParseAddr(host); err == nil {
		return s.cfg.Guard.Allows(address)
	}
	return isPublicName(host)
}

// webpushKeys converts the keys of a browser for package webpush. It reports whether they are valid.
func webpushKeys(k protocol.SubscriptionKeys) (keys webpush.Keys, valid bool) {
	point, err := decodeBase64(k.P256DH)
	if err != nil {
		return keys, false
	}
	if _, err := ecdh.P256().NewPublicKey(point); err != nil {
		return keys, false
	}
	auth, err := decodeBase64(k.Auth)
	encode := base64.RawURLEncoding.EncodeToString
	return webpush.Keys{Auth: encode(auth), P256dh: encode(point)}, err == nil && len(auth) == 16 // RFC 8291: 16 bytes
}

// Deliver sends a notification, unless it was deleted or read, or the user is active or does not want to be disturbed.
// Retry after an error; a persistence.RetryLaterError says how long to wait.
func (s *Sender) Deliver(ctx context.Context, push persistence.Push) error {
	delivery, err := s.cfg.DB.PushDelivery(ctx, push.Notification, push.Subscription)
	if err != nil || delivery == nil { // nil: the notification was read or deleted
		return err
	}
	return s.deliver(ctx, delivery)
}

// DeliverAlerts is Deliver for all alerts about a message. It returns the subscriptions that should be tried again.
func (s *Sender) DeliverAlerts(ctx context.Context, push persistence.AlertPush) (remaining []protocol.AnyID, err error) {
	deliveries, err := s.cfg.DB.AlertDeliveries(ctx, push)
	recipient := func(d *persistence.Delivery) *persistence.Recipient { return &d.Recipient }
	failed, _ := sendByUser(deliveries, recipient, func(d *persistence.Delivery) error {
		defer panics.Log(s.cfg.Log, "send the push for a message")
		return s.deliver(ctx, d)
	})
	for _, d := range failed {
		remaining = append(remaining, d.Subscription.ID)
	}
	return remaining, err
}

func (s *Sender) deliver(ctx context.Context, delivery *persistence.Delivery) error {
	if doNotDisturb(&delivery.Recipient, time.Now()) {
		return nil
	}
	var presence protocol.AskOnline
	if delivery.AlertSeq > 0 && delivery.Subscription.IsAndroidApp() {
		presence.Alert = &protocol.PushedAlert{User: delivery.User, Channel: *delivery.Channel, Seq: delivery.AlertSeq}
	}
	if s.askIfActive(ctx, delivery.User, &presence) {
		isTooOld := time.Since(delivery.At.Time()) >= activeWindow
		mayBeSeen := delivery.Type == protocol.NoticeThreadReply      // reading a reply does not mark its notification as read
		if isTooOld || mayBeSeen || protocol.IsAlertID(delivery.ID) { // an alert has sounded in the client
			return nil
		}
		return &persistence.RetryLaterError{After: activeRetryDelay}
	}
	release, err := s.limits.start(delivery.User, delivery.Subscription.ID) // fails for a slow endpoint or too many at once
	if err != nil {
		return err
	}
	defer release()
	if err := s.recordShown(ctx, delivery); err != nil {
		return err
	}
	_, err = s.send(ctx, &delivery.Subscription, payloadOf(delivery))
	return err
}

// sendInBackground runs send in a group of goroutines, unless that is full. It reports whether it does.
func (s *Sender) sendInBackground(group *errgroup.Group, about string, timeout time.Duration, send func(context.Context) error) bool {
	started := group.TryGo(func() error {
		defer panics.Log(s.cfg.Log, "send the pushes about "+about)
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		if err := send(ctx); err != nil {
			s.cfg.Log.Info("some users did not get a push notification", "about", about, "error", err)
		}
		return nil
	})
	if !started {
		s.cfg.Log.Warn("too many push notifications are due at once, so some are not sent", "about", about)
	}
	return started
}

// doNotDisturb reports whether the user's do-not-disturb setting applies now. Its hours are in the user's time zone, or
// in the server's time zone if the user's is unknown.
func doNotDisturb(to *persistence.Recipient, now time.Time) bool {
	now = now.Local()
	if to.TimeZone != nil {
		if zone, err := time.LoadLocation(*to.TimeZone); err == nil {
			now = now.In(zone)
		}
	}
	return rules.DoNotDisturbActive(to.DoNotDisturb, to.DNDStart, to.DNDEnd, now)
}

// isActive reports whether the user is using a client now. It returns false if the user's actor does not answer.
func (s *Sender) isActive(ctx context.Context, user protocol.UserID) bool {
	return s.askIfActive(ctx, user, &protocol.AskOnline{})
}

func (s *Sender) askIfActive(ctx context.Context, user protocol.UserID, question *protocol.AskOnline) bool {
	reply, err := s.cfg.Cluster.Ask(ctx, string(protocol.KindUser), user.String(), question)
	status, err := cluster.ReplyAs[protocol.IsOnline](reply, err)
	return err == nil && status.Active
}

// Test sends a test message to every browser of a user.
func (s *Sender) Test(ctx context.Context, user protocol.UserID) (sent, failed int, err error) {
	list, err := s.cfg.DB.PushSubscriptions(ctx, user)
	if err != nil {
		return 0, 0, err
	}
	language, err := s.cfg.DB.Language(ctx, user)
	if err != nil {
		return 0, 0, err
	}
	words := locales.Match(language).Push()
	p := payload{
		Title: words.TestTitle(), Body: words.TestBody(),
		Tag: "test-" + strconv.FormatInt(time.Now().UnixMilli(), 10), Data: map[string]string{"type": "TEST"},
	}
	var accepted atomic.Int64
	var all sync.WaitGroup
	for i := range list {
		all.Go(func() {
			defer panics.Log(s.cfg.Log, "send a test push")
			if ok, err := s.send(ctx, &list[i], p); ok && err == nil {
				accepted.Add(1)
			}
		})
	}
	all.Wait()
	sent = int(accepted.Load())
	return sent, len(list) - sent, nil
}

// send sends a message to a browser and reports whether the push service accepted it. It returns an error only if
// another attempt may succeed. If the subscription is invalid or has ended, send deletes it.
func (s *Sender) send(ctx context.Context, to *protocol.PushSubscription, p payload) (accepted bool, err error) {
	if s.cfg.DB.IsCopy() || p.isNotForApp && to.IsAndroidApp() {
		return false, nil
	}
	size := uint32(recordSize)
	if to.IsAndroidApp() {
		size = appRecordSize
	}
	text, _ := json.Marshal(p) // cannot fail for these types. Package webpush appends to it, so sends can't share it
	keys, valid := webpushKeys(to.Keys)
	if !valid {
		s.cfg.Log.Warn("deleted a push subscription with invalid keys; the browser must subscribe again",
			"subscription", to.ID.String())
		return false, s.cfg.DB.DropSubscription(ctx, to.ID, to.Endpoint)
	}
	subscription := &webpush.Subscription{Endpoint: to.Endpoint, Keys: keys}
	resp, err := webpush.SendNotificationWithContext(ctx, text, subscription, &webpush.Options{
		Subscriber: strings.TrimPrefix(s.cfg.Keys.Subject, "mailto:"), // package webpush adds "mailto:" again
		HTTPClient: s.client, RecordSize: size, Topic: p.topic,
		TTL: int(cmp.Or(p.ttl, defaultTTL).Seconds()), Urgency: cmp.Or(p.urgency, webpush.UrgencyNormal),
		VAPIDPublicKey: s.cfg.Keys.PublicKey, VAPIDPrivateKey: s.cfg.Keys.PrivateKey,
	})
	if errors.Is(err, outbound.ErrRefused) {
		s.cfg.Log.Warn("deleted a push subscription whose endpoint is not on the public internet",
			"subscription", to.ID.String())
		return false, s.cfg.DB.DropSubscription(ctx, to.ID, to.Endpoint)
	}
	if err != nil {
		return false, fmt.Errorf("send push: %w", outbound.WithoutURL(err)) // the endpoint is secret
	}
	defer resp.Body.Close()
	switch status := resp.StatusCode; {
	case status < 300:
		return true, nil
	case status == http.StatusNotFound, status == http.StatusGone: // the subscription has ended
		return false, s.cfg.DB.DropSubscription(ctx, to.ID, to.Endpoint)
	case status == http.StatusTooManyRequests, status >= 500:
		return false, fmt.Errorf("push service answers %d", status)
	default:
		s.logRefusal(resp)
		return false, nil
	}
}

// Limits on logging refusals. Users choose the endpoints, so without limits they could flood the log.
const (
	maxRefusals   = 20  // different refusals that are logged in an hour
	maxLoggedBody = 300 // bytes of a response that are logged
)

// logRefusal logs that a push service has permanently refused a message, at most once an hour per service and status.
// It logs only the host of the endpoint, because the full URL is secret.
func (s *Sender) logRefusal(resp *http.Response) {
	service := resp.Request.URL.Host
	refusal := service + " " + resp.Status
	if _, isLogged := s.refusals.Get(refusal); isLogged || s.refusals.Len() >= maxRefusals {
		return
	}
	s.refusals.Add(refusal, struct{}{})
	answer, _ := io.ReadAll(io.LimitReader(resp.Body, maxLoggedBody)) // an incomplete answer is still useful
	s.cfg.Log.Warn("a push service refuses messages; the users do not get these notifications",
		"service", service, "status", resp.StatusCode, "answer", string(answer))
}
