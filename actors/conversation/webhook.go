package conversation

import "github.com/rookery-chat/rookery/protocol"

// authorOf returns the author of the caller's new messages. A webhook's messages have none, and so the zero id.
func authorOf(c protocol.Caller) protocol.UserID {
	if c.Webhook != nil {
		return protocol.UserID{}
	}
	return c.UserID
}

// senderOf returns the UserID of the caller who may edit and delete a message as their own, or nil.
func senderOf(m *protocol.Message) *protocol.UserID {
	if m.Extra != nil && m.Extra.WebhookID != nil {
		return new(protocol.UserID(*m.Extra.WebhookID))
	}
	return m.AuthorID
}

// ownerFor is senderOf, but while a bot answers an interaction, it owns the messages of its webhooks.
func ownerFor(c protocol.Caller, m *protocol.Message) *protocol.UserID {
	if c.Answers != nil && m.Extra != nil && m.Extra.WebhookBotID != nil {
		return m.Extra.WebhookBotID
	}
	return senderOf(m)
}
