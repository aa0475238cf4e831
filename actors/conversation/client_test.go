package conversation

import (
	"encoding/json"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// client is a client that builds its list of messages from the events of the conversation.
type client struct {
	list    []protocol.Message // newest first
	isStale bool               // the list may be wrong without a fault of the conversation: Postgres has refused a message or a deletion
}

// apply changes the list as an event says.
func (c *client) apply(t testingT, e protocol.Event) {
	t.Helper()
	var p struct {
		Message   protocol.Message
		MessageID protocol.MessageID
		Parent    *protocol.MessageID `json:"parentMessageId"`
		Replies   int                 `json:"replyCount"`
		LastReply *protocol.Instant   `json:"lastReplyAt"`
		Reaction  protocol.Reaction
		Reactions []protocol.Reaction
		PinnedBy  *protocol.UserID
		PinnedAt  *protocol.Instant
	}
	if err := json.Unmarshal(e.Payload, &p); err != nil {
		t.Fatalf("%s %s: %v", e.Name, e.Payload, err)
	}
	if e.Name == "newThreadReply" || e.Name == "updateThreadReply" || e.Name == "deleteThreadReply" {
		return // the list does not show replies
	}
	c.isStale = c.isStale || e.Name == "gap"
	id := p.MessageID
	if e.Name == "threadReplyCountUpdated" {
		id = *p.Parent
	}
	if id.IsZero() {
		id = p.Message.ID
	}
	i := slices.IndexFunc(c.list, func(m protocol.Message) bool { return m.ID == id })
	if (e.Name == "newMessage" || e.Name == "newDirectMessage") && i < 0 {
		c.list = slices.Insert(c.list, 0, p.Message)
		return
	}
	if i < 0 {
		return
	}
	m := &c.list[i]
	switch e.Name {
	case "updateMessage":
		*m = p.Message
	case "threadReplyCountUpdated":
		m.ReplyCount, m.LastReplyAt = p.Replies, p.LastReply
	case "deleteMessage":
		c.list = slices.Delete(c.list, i, i+1)
	case "reactionAdded":
		at := slices.IndexFunc(m.Reactions, func(r protocol.Reaction) bool { return r.Emoji == p.Reaction.Emoji })
		if at < 0 {
			m.Reactions = append(m.Reactions, p.Reaction)
		} else {
			m.Reactions[at] = p.Reaction
		}
	case "messagePinned", "messageUnpinned":
		m.Pinned, m.PinnedBy, m.PinnedAt = p.PinnedAt != nil, p.PinnedBy, p.PinnedAt
	case "reactionRemoved":
		m.Reactions = p.Reactions
	}
}
