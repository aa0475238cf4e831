package discordapi

import (
	"cmp"
	"encoding/json"
	"errors"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	const path = "/webhooks/{webhook}/{token}/messages/{message}"
	register(
		route{method: "GET", path: path, handle: byToken(getAnswer, asWebhook(getWebhookMessage)), public: true, unversioned: true},
		route{method: "PATCH", path: path, handle: byToken(editAnswer, asWebhook(editWebhookMessage)), public: true, unversioned: true},
		route{method: "DELETE", path: path, handle: byToken(deleteAnswer, asWebhook(deleteWebhookMessage)), public: true, unversioned: true},
	)
}

// webhookConversation returns the webhook's channel, or the thread in it that the query names.
func (r *request) webhookConversation(w *protocol.Webhook) (translate.Conversation, error) {
	id, errID := r.queryID("thread_id", 0)
	channel, err := r.ConversationOf(protocol.InChannel(w.ChannelID), protocol.MessageID{})
	if err = cmp.Or(errID, err); err != nil || id == 0 {
		return channel, err
	}
	first, err := r.FindMessage(channel, id) // a thread has the ID of its first message, unless it was imported
	if errors.Is(err, discord.ErrUnknownMessage) {
		first, err = r.firstOfThread(channel.Place, id)
	}
	if err != nil {
		return channel, err
	}
	return r.ConversationOf(channel.Place, first.ID)
}

func (r *request) firstOfThread(in protocol.Place, thread discord.Snowflake) (protocol.Message, error) {
	id, err := r.Resolve(discord.KindThread, thread)
	if err != nil {
		return protocol.Message{}, err
	}
	found, err := r.MessagesByID(in, protocol.MessageID(id))
	if len(found) == 0 {
		return protocol.Message{}, cmp.Or[error](err, discord.ErrUnknownChannel)
	}
	return found[0], nil
}

// fitWebhookMessage cuts what is too long, because a shortened alert is better than none, and drops what only bots may send.
func (r *request) fitWebhookMessage(req *discord.MessageRequest) {
	const reserve = 1000 // for the names that replace tags
	if text := []rune(req.Content.OrZero()); len(text) > protocol.MaxMessageText {
		req.Content = discord.Some(string(text[:protocol.MaxMessageText-reserve]) + "…")
	}
	if embeds := req.Embeds.OrZero(); len(embeds) > protocol.MaxEmbeds {
		req.Embeds = discord.Some(embeds[:protocol.MaxEmbeds])
	}
	if r.Caller.Webhook.Bot == nil && !r.queryBool("with_components") {
		req.Components = discord.Optional[json.RawMessage]{}
	}
	*req = discord.MessageRequest{
		Content: req.Content, Embeds: req.Embeds, Attachments: req.Attachments, Flags: req.Flags, AllowedMentions: req.AllowedMentions,
		Components: req.Components,
	}
}

// sendAsWebhook sends a message, a reply or a post. A message with the nonce of a recent one is not sent again.
func (r *request) sendAsWebhook(w *protocol.Webhook, req *discord.WebhookMessageRequest, nonce string) (m protocol.Message, err error) {
	c, err := r.webhookConversation(w)
	if err != nil {
		return m, err
	}
	if name := string(req.Username); strings.TrimSpace(name) != "" {
		r.Caller.Webhook.Name = name
	}
	r.fitWebhookMessage(&req.MessageRequest)
	fields, err := r.SendFields(c, &req.MessageRequest, r.files)
	if err != nil {
		return m, err
	}
	fields["channelId"], fields["nonce"] = w.ChannelID, nonce
	switch {
	case c.IsThread():
		fields["parentMessageId"] = c.Parent
		return translate.Do[protocol.Message](r.View, protocol.ThreadReply, fields)
	case c.InForum && req.ThreadName != "":
		title := []rune(req.ThreadName)
		fields["name"] = string(title[:min(len(title), protocol.MaxThreadName)])
		if fields["tagIds"], err = translate.KnownIDs[protocol.AnyID](r.View, discord.KindOther, req.AppliedTags); err != nil {
			return m, err
		}
		return translate.Do[protocol.Message](r.View, protocol.PostCreate, fields)
	}
	return translate.Do[protocol.Message](r.View, protocol.MessageSend, fields)
}

// webhookMessage reads {message}, if the webhook has sent it.
func (r *request) webhookMessage(w *protocol.Webhook) (c translate.Conversation, m protocol.Message, err error) {
	id, err := r.snowflake("message")
	if err == nil {
		c, err = r.webhookConversation(w)
	}
	if err == nil {
		m, err = r.FindMessage(c, id)
	}
	if err == nil && !m.IsFromWebhook(w.ID) {
		err = discord.ErrUnknownMessage
	}
	return c, m, err
}

func getWebhookMessage(r *request, w *protocol.Webhook) (any, error) {
	_, m, err := r.webhookMessage(w)
	if err != nil {
		return nil, err
	}
	return r.Message(m)
}

func editWebhookMessage(r *request, w *protocol.Webhook) (any, error) {
	c, old, err := r.webhookMessage(w)
	if err != nil {
		return nil, err
	}
	payload, err := r.readPayload()
	if err != nil {
		return nil, err
	}
	var body discord.WebhookMessageRequest
	if err := decode(payload, &body); err != nil {
		return nil, err
	}
	r.fitWebhookMessage(&body.MessageRequest)
	edited, err := r.Edit(c, &old, &body.MessageRequest, r.files)
	if err != nil {
		return nil, err
	}
	return r.Message(edited)
}

func deleteWebhookMessage(r *request, w *protocol.Webhook) (any, error) {
	_, m, err := r.webhookMessage(w)
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.MessageDelete, translate.Fields{"id": m.ID, "keepReplies": true})
}
