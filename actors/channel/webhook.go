package channel

import (
	"cmp"
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The channel keeps no webhooks in memory: the edge reads a webhook from Postgres when it checks its token.

var errMentionEveryone = protocol.Forbidden(protocol.ReasonForbidden, "You can't let a webhook mention everyone, because you may not do so yourself")

func registerWebhooks(k *turn.Kind[State]) {
	turn.On(k, protocol.WebhookList, grantWebhooks[protocol.ListWebhooks])
	turn.On(k, protocol.WebhookDeliveries, grantWebhooks[protocol.ListWebhookDeliveries])
	turn.On(k, protocol.WebhookTest, (*State).grantWebhookTest)
	turn.On(k, protocol.WebhookCreate, (*State).createWebhook, turn.Structural)
	turn.On(k, protocol.WebhookUpdate, (*State).updateWebhook, turn.Structural)
	turn.On(k, protocol.WebhookRenew, (*State).renewWebhook, turn.Structural)
	turn.On(k, protocol.WebhookDelete, (*State).deleteWebhook, turn.Structural, turn.RunsOnce)
}

func grantWebhooks[Req any](s *State, _ turn.Turn, _ Req) (turn.Outcome, error) {
	return turn.Outcome{Reply: &protocol.WebhookGrant{Community: s.settings.Community, Channels: []protocol.ChannelID{s.id}}}, s.CheckExists()
}

func (s *State) grantWebhookTest(t turn.Turn, req protocol.TestWebhook) (turn.Outcome, error) {
	if err := s.CheckChange(t); err != nil { // such as a timeout
		return turn.Outcome{}, err
	}
	return grantWebhooks(s, t, req)
}

func (s *State) createWebhook(t turn.Turn, req protocol.CreateWebhook) (turn.Outcome, error) {
	w := protocol.Webhook{
		ID: req.ID, ChannelID: s.id, CommunityID: s.settings.Community, Name: req.Name, AvatarID: req.AvatarID, AvatarURL: req.AvatarURL,
		Style: cmp.Or(req.Style, protocol.WebhookSemaphore), CreatedBy: new(t.Caller.UserID), CreatedAt: t.Now,
	}
	return turn.AwaitResult(func(ctx context.Context) (protocol.Webhook, error) {
		return s.db.CreateWebhook(ctx, t.Lease, w, req.Token)
	}, s.announceWebhook(protocol.EventWebhookCreated))
}

func (s *State) updateWebhook(t turn.Turn, req protocol.UpdateWebhook) (turn.Outcome, error) {
	if protocol.ValueOr(req.MentionsEveryone, false) && !s.ActionsOf(t.Caller).Has(protocol.ActionMentionEveryone) {
		return turn.Outcome{}, errMentionEveryone
	}
	community := s.settings.Community
	return turn.AwaitResult(func(ctx context.Context) (protocol.Webhook, error) {
		err := t.Base.MergeRead(&req, func() (any, error) {
			stored, err := s.db.Webhook(ctx, req.WebhookID)
			if err == nil && stored.ChannelID != s.id { // the caller may have no rights there
				err = protocol.ErrWebhookNotFound
			}
			return stored.Webhook, err
		})
		if err != nil {
			return protocol.Webhook{}, err
		}
		if req.NewChannelID != nil && *req.NewChannelID != s.id { // the permission was given for this channel
			req.MentionsEveryone = new(false)
		}
		return s.db.UpdateWebhook(ctx, t.Lease, community, req)
	}, s.announceWebhook(protocol.EventWebhookUpdated))
}

func (s *State) renewWebhook(t turn.Turn, req protocol.RenewWebhook) (turn.Outcome, error) {
	mayMentionEveryone := s.ActionsOf(t.Caller).Has(protocol.ActionMentionEveryone)
	return turn.AwaitResult(func(ctx context.Context) (protocol.Webhook, error) {
		return s.db.RenewWebhook(ctx, t.Lease, req, t.Caller.UserID, mayMentionEveryone)
	}, s.announceWebhook(protocol.EventWebhookUpdated))
}

func (s *State) deleteWebhook(t turn.Turn, req protocol.DeleteWebhook) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		item := persistence.NewTrashItem(persistence.AuditOf(ctx), protocol.TrashedWebhook, s.settings.Community, t.Now)
		item.Channel, item.Target, item.By = s.id, protocol.AnyID(req.WebhookID), t.Caller.UserID
		return s.db.DeleteWebhook(ctx, t.Lease, item)
	}, func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{Events: []protocol.Event{s.webhookEvent(protocol.EventWebhookDeleted, s.id, req.WebhookID)}}, nil
	})
}

// announceWebhook returns the turn that replies with a changed webhook, and publishes the change.
func (s *State) announceWebhook(event protocol.EventType[protocol.WebhookChanged]) func(turn.Turn, protocol.Webhook) (turn.Outcome, error) {
	return func(_ turn.Turn, w protocol.Webhook) (turn.Outcome, error) {
		out := turn.Outcome{Reply: &w, Events: []protocol.Event{s.webhookEvent(event, s.id, w.ID)}}
		if hasMoved := w.ChannelID != s.id; hasMoved {
			out.Events = append(out.Events, s.webhookEvent(event, w.ChannelID, w.ID))
		}
		return out, nil
	}
}

func (s *State) webhookEvent(event protocol.EventType[protocol.WebhookChanged], channel protocol.ChannelID, id protocol.WebhookID) protocol.Event {
	changed := protocol.WebhookChanged{CommunityID: s.settings.Community, ChannelID: channel, WebhookID: id}
	return event.With(changed).To(protocol.ChannelTopic(channel))
}
