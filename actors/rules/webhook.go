package rules

import "github.com/rookery-chat/rookery/protocol"

var (
	// ActionManageWebhooks lets a webhook rename and delete itself. The edge names no other webhook for it.
	webhookActions = protocol.NewActionSet(protocol.ActionReadMessage, protocol.ActionCreateMessage, protocol.ActionAttachFiles,
		protocol.ActionReplyInThreads, protocol.ActionEmbedLinks, protocol.ActionManageWebhooks)
	loudWebhookActions = webhookActions.Union(protocol.NewActionSet(protocol.ActionMentionEveryone))
)

// WebhookActions returns what a webhook may do in a channel. Roles and overrides don't apply to it.
func WebhookActions(w *protocol.WebhookAuthor, channel protocol.ChannelID) protocol.ActionSet {
	switch {
	case w.Channel != channel:
		return protocol.ActionSet{}
	case w.MentionsEveryone:
		return loudWebhookActions
	}
	return webhookActions
}

// SignAsWebhook returns the extra of a new message of a webhook. extra has the rest of it, and may be nil.
func SignAsWebhook(extra *protocol.MessageExtra, w *protocol.WebhookAuthor) *protocol.MessageExtra {
	signed := protocol.ValueOr(extra, protocol.MessageExtra{})
	signed.WebhookID, signed.Name, signed.AvatarID, signed.Bot = &w.ID, fitName(w.Name), w.AvatarID, true
	signed.WebhookBotID = w.Bot
	return &signed
}
