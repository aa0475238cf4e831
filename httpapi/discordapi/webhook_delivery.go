package discordapi

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/httpapi/webhook"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	const path = "/webhooks/{webhook}/{token}"
	register(
		route{method: "POST", path: path, handle: byToken(createFollowUp, discordFormat.serve), public: true, unversioned: true},
		route{method: "POST", path: path + "/slack", handle: slackFormat.serve, public: true, unversioned: true},
		route{method: "POST", path: path + "/github", handle: gitHubFormat.serve, public: true, unversioned: true},
		route{method: "POST", path: "/hooks/{token}", handle: mattermostFormat.serve, public: true, isAbsolute: true},
	)
}

// WebhookStore is the part of *persistence.DB that the URLs of webhooks need, which documents the methods.
type WebhookStore interface {
	Webhook(ctx context.Context, id protocol.WebhookID) (persistence.StoredWebhook, error)
	WebhookWithToken(ctx context.Context, token string) (persistence.StoredWebhook, error)
	WebhookSecret(w *persistence.StoredWebhook) (string, error)
	WasDelivered(ctx context.Context, id protocol.WebhookID, senderID string) (bool, error)
	RecordWebhookDelivery(ctx context.Context, id protocol.WebhookID, d protocol.WebhookDelivery, senderID string) error
}

const maxGitHubBody = 5 << 20 // bytes

// refusalRecords limits how often a delivery that exceeds the rate limit is recorded, so that a flood writes nothing.
var refusalRecords = []ratelimit.Limit{{Name: "short", Max: 1, Per: 10 * time.Second}}

// delivery is a request that posts to a webhook.
type delivery struct {
	*request
	hook   persistence.StoredWebhook
	record protocol.WebhookDelivery

	senderID string // recognizes a repeat; may be empty
	reply    any    // of a success; nil: none
}

// deliveryFormat is a way to post to a webhook.
type deliveryFormat struct {
	name            string
	post            func(*delivery) error // reads the body, and sends the message
	likeSlack       bool                  // responses are words as plain text
	checksSignature bool                  // post checks the signature
}

var (
	discordFormat    = deliveryFormat{name: protocol.DeliveryDiscord, post: (*delivery).postDiscord}
	gitHubFormat     = deliveryFormat{name: protocol.DeliveryGitHub, post: (*delivery).postGitHub, checksSignature: true}
	slackFormat      = deliveryFormat{name: protocol.DeliverySlack, post: postDecoded(webhook.Slack), likeSlack: true}
	mattermostFormat = deliveryFormat{name: protocol.DeliveryMattermost, post: postDecoded(webhook.Mattermost), likeSlack: true}
)

// serve records a delivery before it answers. The sender doesn't learn if recording fails: it would post the message again.
func (f deliveryFormat) serve(r *request) (any, error) {
	d := &delivery{request: r, record: protocol.WebhookDelivery{At: protocol.InstantOf(time.Now()), Format: f.name, Status: http.StatusNoContent}}
	var err, errRecord error
	if d.hook, err = r.authenticateWebhook(); err == nil {
		err = f.accept(d)
	}
	var failure *discord.Error
	if err != nil {
		failure = r.errorOf(err)
		d.record.Status, d.record.Detail, d.senderID = failure.Status, describeFailure(failure), ""
	}
	word := ""
	if f.likeSlack {
		d.record.Status, word = slackResponse(failure, err)
	}
	if isAuthenticated := r.Caller.Webhook != nil; isAuthenticated {
		errRecord = d.store()
	}
	switch {
	case f.likeSlack:
		if failure != nil && failure.RetryAfter > 0 {
			r.w.Header().Set("Retry-After", strconv.Itoa(int(failure.RetryAfter.Seconds())))
		}
		r.w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		r.w.WriteHeader(d.record.Status)
		_, _ = io.WriteString(r.w, word) // if it fails, the client has disconnected
	case failure != nil:
		writeError(r.w, failure)
	case d.reply != nil:
		err = writeJSON(r.w, d.record.Status, d.reply)
	default:
		r.w.WriteHeader(d.record.Status)
	}
	return nil, cmp.Or(errRecord, err)
}

func (f deliveryFormat) accept(d *delivery) error {
	if err := d.admitWebhook(&d.hook.Webhook); err != nil {
		return err
	}
	if d.hook.HasSecret && !f.checksSignature {
		return errUnsigned
	}
	return f.post(d)
}

func (d *delivery) store() error {
	if d.record.Status == http.StatusTooManyRequests {
		if _, refusal := d.api.cfg.Limiter.Hit(d.Ctx, "webhook refusal|"+d.hook.ID.String(), refusalRecords); refusal != nil {
			return nil //nolint:nilerr // the flood is recorded already
		}
	}
	return d.api.cfg.Webhooks.RecordWebhookDelivery(d.Ctx, d.hook.ID, d.record, d.senderID)
}

// describeFailure returns the message of an error, with the field that it is about.
func describeFailure(e *discord.Error) string {
	if e.Detail == "" {
		return e.Message
	}
	return e.Message + ". " + e.Detail
}

// slackResponse returns the status and the word with which Slack would answer. failure is nil for a success, and cause is
// the error that it translates.
func slackResponse(failure *discord.Error, cause error) (status int, word string) {
	ours, isOurs := errors.AsType[*protocol.Error](cause)
	switch {
	case failure == nil:
		return http.StatusOK, "ok"
	case isOurs && ours.Reason == protocol.ReasonChannelArchived:
		return http.StatusGone, "channel_is_archived"
	case errors.Is(failure, discord.ErrEmptyMessage):
		return failure.Status, "no_text"
	case errors.Is(failure, discord.ErrUnknownWebhook):
		return failure.Status, "no_service"
	case failure.Status == http.StatusUnauthorized:
		return http.StatusForbidden, "invalid_token"
	case failure.Status == http.StatusForbidden:
		return failure.Status, "action_prohibited"
	case failure.Status == http.StatusNotFound:
		return failure.Status, "channel_not_found"
	case failure.Status == http.StatusTooManyRequests:
		return failure.Status, "rate_limited"
	case failure.Status >= http.StatusInternalServerError:
		return failure.Status, "rollup_error"
	}
	return failure.Status, "invalid_payload"
}

// readPayload returns the JSON of a body of any type. It stores the files of a form, and lists them in r.files.
func (r *request) readPayload() (payload []byte, err error) {
	if !r.isMultipart() {
		if payload, err = r.rawBody(); err != nil {
			return nil, err
		}
		payload, err = webhook.Payload(payload, r.http.Header.Get("Content-Type"))
		return payload, refusedPayload(err)
	}
	fields, err := r.receiveForm()
	if err != nil {
		return nil, err
	}
	form := url.Values{}
	for name, value := range fields {
		form.Set(name, value)
	}
	if payload, err = webhook.FormPayload(form); errors.Is(err, webhook.ErrNoPayload) && len(r.files) > 0 {
		return []byte("{}"), nil
	}
	return payload, refusedPayload(err)
}

// refusedPayload translates an error of package webhook, which may be nil.
func refusedPayload(err error) error {
	if err == nil {
		return nil
	}
	return discord.ErrInvalidJSON.Because("The payload is refused because " + err.Error())
}

func (d *delivery) send(req *discord.WebhookMessageRequest) (protocol.Message, error) {
	missing, err := d.chooseAvatar(string(req.AvatarURL))
	if err != nil {
		return protocol.Message{}, err
	}
	m, err := d.sendAsWebhook(&d.hook.Webhook, req, d.senderID)
	if err == nil && missing != nil {
		d.fetchAvatar(*missing, &m)
	}
	d.record.MessageID = m.ID.Ptr()
	return m, err
}

func (d *delivery) postDiscord() error {
	payload, err := d.readPayload()
	if err != nil {
		return err
	}
	req := &discord.WebhookMessageRequest{}
	if err := decode(payload, req); err != nil {
		return err
	}
	if d.hook.Style == protocol.WebhookSemaphore && d.query("wait") == "" && !Owns(d.http.URL.Path) {
		return d.postSemaphore(req)
	}
	m, err := d.send(req)
	if err != nil {
		return d.withFormatHint(err, payload)
	}
	if d.queryBool("wait") {
		d.record.Status = http.StatusOK
		d.reply, err = d.Message(m)
	}
	return err
}

// withFormatHint names the right URL if a message is empty because its payload has another format than Discord's.
func (d *delivery) withFormatHint(err error, payload []byte) error {
	empty := discord.ErrEmptyMessage
	switch {
	case !errors.Is(d.errorOf(err), empty):
	case webhook.IsSlack(payload): // comes first, because Gitea sends GitHub's header with each format
		return empty.Because(empty.Message + ". The payload has Slack's format: add /slack to the URL")
	case d.http.Header.Get("X-GitHub-Event") != "":
		return empty.Because(empty.Message + ". The payload is an event from GitHub: add /github to the URL")
	}
	return err
}

// postSemaphore answers as Semaphore Chat does. It knows only the field content, whose text has no format and notifies nobody.
func (d *delivery) postSemaphore(req *discord.WebhookMessageRequest) (err error) {
	var m protocol.Message
	if len(req.Embeds.OrZero())+len(d.files) > 0 || req.Username != "" || d.query("thread_id") != "" {
		m, err = d.send(req)
	} else {
		d.fitWebhookMessage(&req.MessageRequest)
		spans := []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: new(req.Content.OrZero()), Literal: true}}
		m, err = translate.Do[protocol.Message](d.View, protocol.MessageSend, translate.Fields{
			"channelId": d.hook.ChannelID, "spans": spans, "attachments": []protocol.FileID{}, "rich": protocol.RichContent{Silent: true},
		})
	}
	d.record.Status, d.record.MessageID, d.reply = http.StatusCreated, m.ID.Ptr(), map[string]any{"id": m.ID}
	return err
}

func postDecoded(decode func(payload []byte) (*discord.WebhookMessageRequest, error)) func(*delivery) error {
	return func(d *delivery) error {
		payload, err := d.readPayload()
		if err != nil {
			return err
		}
		req, err := decode(payload)
		if err != nil {
			return refusedPayload(err)
		}
		_, err = d.send(req)
		return err
	}
}

func (d *delivery) postGitHub() error {
	header := d.http.Header
	event := header.Get("X-GitHub-Event")
	body, err := d.x.ReadBody(maxGitHubBody)
	var secret string
	if err == nil && d.hook.HasSecret {
		secret, err = d.api.cfg.Webhooks.WebhookSecret(&d.hook)
	}
	switch {
	case err != nil:
		return err
	case d.hook.HasSecret && !webhook.IsSignedByGitHub(body, header.Get("X-Hub-Signature-256"), secret):
		return errUnsigned
	case event == "":
		return discord.ErrInvalidForm.Because("The header X-GitHub-Event is missing")
	}
	payload, err := webhook.Payload(body, header.Get("Content-Type"))
	if err != nil {
		return refusedPayload(err)
	}
	req, err := webhook.GitHub(event, payload)
	if req == nil {
		d.record.Detail = "This " + event + " event is not shown"
		return refusedPayload(err)
	}
	if id := header.Get("X-GitHub-Delivery"); id != "" {
		sum := sha256.Sum256([]byte(d.hook.ID.String() + id)) // the webhooks of a channel share their nonces
		d.senderID = hex.EncodeToString(sum[:])
		if isRepeat, err := d.api.cfg.Webhooks.WasDelivered(d.Ctx, d.hook.ID, d.senderID); isRepeat || err != nil {
			d.record.Detail = "It repeats an earlier delivery"
			return err
		}
	}
	_, err = d.send(req)
	return err
}
