package discordapi

import (
	"cmp"
	"crypto/subtle"
	"errors"
	"net/http"
	"time"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/guilds/{guild}/webhooks", handle: listGuildWebhooks},
		route{method: "GET", path: "/channels/{channel}/webhooks", handle: listChannelWebhooks},
		route{method: "POST", path: "/channels/{channel}/webhooks", handle: createWebhook},
		route{method: "GET", path: "/webhooks/{webhook}", handle: asBot(getWebhook)},
		route{method: "PATCH", path: "/webhooks/{webhook}", handle: asBot(editWebhook)},
		route{method: "DELETE", path: "/webhooks/{webhook}", handle: asBot(deleteWebhook)},
		route{method: "GET", path: "/webhooks/{webhook}/{token}", handle: asWebhook(getWebhook), public: true, unversioned: true},
		route{method: "PATCH", path: "/webhooks/{webhook}/{token}", handle: asWebhook(editWebhook), public: true, unversioned: true},
		route{method: "DELETE", path: "/webhooks/{webhook}/{token}", handle: asWebhook(deleteWebhook), public: true, unversioned: true},
	)
}

// webhookLimits allow bursts, because most tools don't retry: a refused alert is lost.
var webhookLimits = []ratelimit.Limit{{Name: "short", Max: 100, Per: 10 * time.Second}, {Name: "medium", Max: 300, Per: time.Minute}}

var errUnsigned = discord.NewError(http.StatusUnauthorized, 0, "This webhook accepts only GitHub's events that are signed with its secret")

var errStopped = discord.ErrMissingAccess.Because(protocol.ErrWebhookStopped.Message)

type webhookHandler func(r *request, w *protocol.Webhook) (any, error)

// asBot passes {webhook} to a handler if the bot may manage it.
func asBot(handle webhookHandler) func(*request) (any, error) {
	return func(r *request) (any, error) {
		id, err := r.id("webhook", discord.KindWebhook)
		if err != nil {
			return nil, err
		}
		w, err := translate.Do[protocol.Webhook](r.View, protocol.WebhookGet, translate.Fields{"webhookId": id})
		if err != nil {
			return nil, err
		}
		return handle(r, &w)
	}
}

// asWebhook runs a handler as the webhook that has the {token}.
func asWebhook(handle webhookHandler) func(*request) (any, error) {
	return func(r *request) (any, error) {
		w, err := r.authenticateWebhook()
		if err == nil {
			err = r.admitWebhook(&w.Webhook)
		}
		switch {
		case err != nil:
			return nil, err
		case w.HasSecret:
			return nil, errUnsigned
		}
		return handle(r, &w.Webhook)
	}
}

// authenticateWebhook checks the {token}, and makes its webhook the caller.
func (r *request) authenticateWebhook() (w persistence.StoredWebhook, err error) {
	if err := r.limitLookup("webhook lookup"); err != nil {
		return w, err
	}
	token := r.params["token"]
	if idText, hasID := r.params["webhook"]; hasID {
		w, err = r.webhookWithID(idText)
	} else {
		w, err = r.api.cfg.Webhooks.WebhookWithToken(r.Ctx, token)
	}
	switch isRight := subtle.ConstantTimeCompare(protocol.HashWebhookToken(token), w.TokenHash) == 1; {
	case err != nil:
		return w, err
	case !isRight && w.Style == protocol.WebhookSemaphore:
		return w, discord.ErrUnknownWebhook
	case !isRight:
		return w, discord.ErrWebhookToken
	}
	w.Token = token
	r.actAs(w.Caller())
	if isOfBot := w.TokenSalt != nil; isOfBot {
		r.Caller.Webhook.Bot = w.CreatedBy
	}
	return w, nil
}

// webhookWithID reads a webhook by its UUID or its snowflake.
func (r *request) webhookWithID(text string) (w persistence.StoredWebhook, err error) {
	id, err := protocol.ParseID[protocol.AnyID](text)
	if err != nil {
		snowflake, _ := discord.ParseSnowflake(text) // no webhook has the ID 0
		if id, err = r.Resolve(discord.KindWebhook, snowflake); err != nil {
			return w, err
		}
	}
	return r.api.cfg.Webhooks.Webhook(r.Ctx, protocol.WebhookID(id))
}

// admitWebhook checks the rate limit first, because it also limits how many refused deliveries are recorded.
func (r *request) admitWebhook(w *protocol.Webhook) error {
	if r.api.cfg.Limiter != nil {
		if err := r.limitBucket("webhook|"+w.ID.String(), "webhook", webhookLimits); err != nil {
			return err
		}
	}
	if w.IsStopped {
		return errStopped
	}
	return nil
}

func listGuildWebhooks(r *request) (any, error) {
	community, err := r.guild()
	if err != nil {
		return nil, err
	}
	list, err := translate.Do[[]protocol.Webhook](r.View, protocol.WebhookListInCommunity, translate.Fields{"communityId": community})
	if err != nil {
		return nil, err
	}
	return r.Webhooks(list...)
}

// webhookChannel resolves {channel}, which must be one that can have webhooks.
func (r *request) webhookChannel() (protocol.ChannelID, error) {
	c, err := r.conversation()
	if err == nil && c.Ref.Kind != discord.KindChannel {
		err = discord.ErrChannelType
	}
	return c.Place.Channel, err
}

func listChannelWebhooks(r *request) (any, error) {
	channel, err := r.webhookChannel()
	if err != nil {
		return nil, err
	}
	list, err := translate.Do[[]protocol.Webhook](r.View, protocol.WebhookList, translate.Fields{"channelId": channel})
	if err != nil {
		return nil, err
	}
	return r.Webhooks(list...)
}

// readWebhookFields returns the fields that webhook.create and webhook.update share, and stores a new avatar.
func (r *request) readWebhookFields(channel protocol.ChannelID, body *discord.WebhookRequest) (translate.Fields, error) {
	payload, err := r.rawBody()
	if err = cmp.Or(err, decode(payload, body)); err != nil {
		return nil, err
	}
	fields := translate.Fields{"channelId": channel, "name": body.Name}
	if body.Avatar.OrZero() != "" {
		purpose := protocol.UploadFile{ResourceType: protocol.FileMessageAvatar}
		if r.Caller.Webhook == nil { // the files of a webhook belong to its community anyway
			purpose.ResourceID = channel.String()
		}
		fields["avatarId"], err = r.storeImage("avatar", body.Avatar.OrZero(), purpose)
	} else if body.Avatar.Given {
		fields["avatarId"] = nil
	}
	return fields, err
}

func createWebhook(r *request) (any, error) {
	channel, err := r.webhookChannel()
	if err != nil {
		return nil, err
	}
	fields, err := r.readWebhookFields(channel, &discord.WebhookRequest{})
	if err != nil {
		return nil, err
	}
	fields["style"] = protocol.WebhookDiscord
	w, err := translate.Do[protocol.Webhook](r.View, protocol.WebhookCreate, fields)
	if e, isRefused := errors.AsType[*protocol.Error](err); isRefused && e.Reason == protocol.ReasonTooManyWebhooks {
		return nil, discord.ErrTooManyWebhooks
	} else if err != nil {
		return nil, err
	}
	return getWebhook(r, &w)
}

func getWebhook(r *request, w *protocol.Webhook) (any, error) {
	list, err := r.Webhooks(*w)
	if err != nil {
		return nil, err
	}
	return list[0], nil
}

func editWebhook(r *request, w *protocol.Webhook) (any, error) {
	var body discord.WebhookRequest
	fields, err := r.readWebhookFields(w.ChannelID, &body)
	if err == nil && body.ChannelID != 0 && r.Caller.Bot {
		fields["newChannelId"], err = r.Resolve(discord.KindChannel, body.ChannelID)
	}
	if err != nil {
		return nil, err
	}
	fields["webhookId"] = w.ID
	changed, err := translate.Do[protocol.Webhook](r.View, protocol.WebhookUpdate, fields)
	if err != nil {
		return nil, err
	}
	changed.Token = w.Token
	return getWebhook(r, &changed)
}

func deleteWebhook(r *request, w *protocol.Webhook) (any, error) {
	return nil, do(r, protocol.WebhookDelete, translate.Fields{"channelId": w.ChannelID, "webhookId": w.ID})
}
