package service

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"net/http"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.WebhookList, listWebhooks[protocol.ListWebhooks])
	afterActor(protocol.WebhookListInCommunity, listWebhooks[protocol.ListCommunityWebhooks])
	afterActor(protocol.WebhookListForBan, (*Service).listWebhooksForBan)
	atEdge(protocol.WebhookListForServerBan, (*Service).listWebhooksForServerBan)
	atEdge(protocol.WebhookGet, (*Service).getWebhook)
	beforeActor(protocol.WebhookCreate, func(s *Service, c command[protocol.CreateWebhook]) error {
		c.Req.Token = s.newWebhookToken(c.Caller, c.Req.Style)
		return nil
	})
	afterActor(protocol.WebhookCreate, func(s *Service, c command[protocol.CreateWebhook], w *protocol.Webhook) (protocol.Webhook, error) {
		return s.withURL(c, *w, c.Req.Token.Text), nil
	})
	beforeActor(protocol.WebhookRenew, func(s *Service, c command[protocol.RenewWebhook]) error {
		c.Req.Token = s.newWebhookToken(c.Caller, protocol.WebhookDiscord)
		return nil
	})
	afterActor(protocol.WebhookRenew, func(s *Service, c command[protocol.RenewWebhook], w *protocol.Webhook) (protocol.Webhook, error) {
		return s.withURL(c, *w, c.Req.Token.Text), nil
	})
	beforeActor(protocol.WebhookUpdate, func(s *Service, c command[protocol.UpdateWebhook]) error {
		if c.Req.NewChannelID == nil {
			return nil
		}
		_, err := s.authorizeWebhooks(c, c.Caller, *c.Req.NewChannelID)
		return err
	})
	afterActor(protocol.WebhookDeliveries, (*Service).listWebhookDeliveries)
	afterActor(protocol.WebhookTest, (*Service).testWebhook)
}

// newWebhookToken returns a token of which only the hash is stored. Bridges expect to find the tokens of their own webhooks in
// the list again, so for a bot it also returns the salt from which, with the server's key, the token follows.
func (s *Service) newWebhookToken(creator protocol.Caller, style string) protocol.WebhookToken {
	salt := make([]byte, sha256.Size)
	_, _ = rand.Read(salt) // never fails
	token := protocol.WebhookToken{Text: protocol.DeriveWebhookToken(s.cfg.WebhookKey(), salt)}
	if creator.Bot {
		token.Salt = salt
	} else if style != protocol.WebhookDiscord {
		token.Text = token.Text[len(protocol.WebhookTokenPrefix):] // as in Semaphore Chat
	}
	token.Hash = protocol.HashWebhookToken(token.Text)
	return token
}

func (s *Service) withURL(ctx context.Context, w protocol.Webhook, token string) protocol.Webhook {
	w.Token, w.URL = token, cmp.Or(protocol.PeerOf(ctx).Origin, s.cfg.PublicURL)+"/api/webhooks/"+w.ID.String()+"/"+token
	return w
}

// shownWebhook returns a webhook as a caller who may manage it sees it.
func (s *Service) shownWebhook(ctx context.Context, caller protocol.Caller, w persistence.StoredWebhook) protocol.Webhook {
	if w.TokenSalt != nil && w.CreatedBy != nil && *w.CreatedBy == caller.UserID {
		token := protocol.DeriveWebhookToken(s.cfg.WebhookKey(), w.TokenSalt)
		if hasSameKey := bytes.Equal(protocol.HashWebhookToken(token), w.TokenHash); hasSameKey {
			return s.withURL(ctx, w.Webhook, token)
		}
	}
	return w.Webhook
}

func listWebhooks[Req any](s *Service, c command[Req], grant *protocol.WebhookGrant) ([]protocol.Webhook, error) {
	stored, err := s.cfg.DB.Webhooks(c, grant.Channels)
	list := make([]protocol.Webhook, len(stored))
	for i, w := range stored {
		list[i] = s.shownWebhook(c, c.Caller, w)
	}
	return list, err
}

func (s *Service) listWebhooksForBan(c command[protocol.ListWebhooksForBan], g *protocol.WebhookGrant) ([]protocol.WebhookSummary, error) {
	return s.cfg.DB.WebhooksForBan(c, g.Channels)
}

func (s *Service) listWebhooksForServerBan(c command[protocol.ListWebhooksForServerBan]) ([]protocol.WebhookSummary, error) {
	return s.cfg.DB.WebhooksForServerBan(c, c.Caller, c.Req.UserIDs)
}

func (s *Service) getWebhook(c command[protocol.GetWebhook]) (protocol.Webhook, error) {
	w, err := s.cfg.DB.Webhook(c, c.Req.WebhookID)
	if err == nil {
		_, err = s.authorizeWebhooks(c, c.Caller, w.ChannelID)
	}
	return s.shownWebhook(c, c.Caller, w), err
}

// authorizeWebhooks fails unless the caller may manage the webhooks of a channel.
func (s *Service) authorizeWebhooks(ctx context.Context, caller protocol.Caller, channel protocol.ChannelID) (*protocol.WebhookGrant, error) {
	in := protocol.Input{Path: map[string]string{"channelId": channel.String()}}
	return cluster.ReplyAs[protocol.WebhookGrant](s.dispatcher.Authorize(ctx, &protocol.WebhookList.Operation, caller, in))
}

// webhookOf reads a webhook, which must belong to the channel.
func (s *Service) webhookOf(ctx context.Context, channel protocol.ChannelID, id protocol.WebhookID) (*protocol.Webhook, error) {
	w, err := s.cfg.DB.Webhook(ctx, id)
	if err == nil && w.ChannelID != channel {
		err = protocol.ErrWebhookNotFound
	}
	return &w.Webhook, err
}

func (s *Service) listWebhookDeliveries(c command[protocol.ListWebhookDeliveries], _ *protocol.WebhookGrant) ([]protocol.WebhookDelivery, error) {
	if _, err := s.webhookOf(c, c.Req.ChannelID, c.Req.WebhookID); err != nil {
		return nil, err
	}
	return s.cfg.DB.WebhookDeliveries(c, c.Req.WebhookID)
}

// testWebhook posts a message as the webhook, and records that as a delivery.
func (s *Service) testWebhook(c command[protocol.TestWebhook], _ *protocol.WebhookGrant) (*protocol.None, error) {
	w, err := s.webhookOf(c, c.Req.ChannelID, c.Req.WebhookID)
	if err != nil {
		return nil, err
	}
	if w.IsStopped {
		return nil, protocol.ErrWebhookStopped
	}
	body, err := json.Marshal(map[string]any{
		"channelId": w.ChannelID, "attachments": []protocol.FileID{}, "spans": []protocol.SpanInput{{Type: protocol.SpanPlaintext, Text: &c.Req.Text}},
	})
	if err != nil {
		return nil, err
	}
	delivery := protocol.WebhookDelivery{At: now(), Format: protocol.DeliveryTest, Status: http.StatusNoContent}
	m, sendErr := cluster.ReplyAs[protocol.Message](s.dispatcher.Do(c, &protocol.MessageSend.Operation, w.Caller(), protocol.Input{Body: body}))
	if refusal, isRefused := errors.AsType[*protocol.Error](sendErr); isRefused {
		delivery.Status, delivery.Detail = refusal.Status(), refusal.Message
	} else if sendErr == nil {
		delivery.MessageID = &m.ID
	}
	return nil, cmp.Or(sendErr, s.cfg.DB.RecordWebhookDelivery(c, w.ID, delivery, ""))
}
