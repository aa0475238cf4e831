package discordapi

import (
	"cmp"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "GET", path: "/channels/{channel}/messages", handle: listMessages},
		route{method: "POST", path: "/channels/{channel}/messages", handle: sendMessage},
		route{method: "GET", path: "/channels/{channel}/messages/{message}", handle: getMessage},
		route{method: "PATCH", path: "/channels/{channel}/messages/{message}", handle: editMessage},
		route{method: "DELETE", path: "/channels/{channel}/messages/{message}", handle: deleteMessage},
		route{method: "POST", path: "/channels/{channel}/messages/bulk-delete", handle: deleteMessages},
		route{method: "POST", path: "/channels/{channel}/typing", handle: showTyping},
	)
}

func listMessages(r *request) (any, error) {
	page, errPage := r.historyPage()
	c, err := r.conversation()
	if err := cmp.Or(errPage, err); err != nil {
		return nil, err
	}
	messages, err := r.History(c, page)
	if err != nil {
		return nil, err
	}
	return r.Messages(messages...)
}

func (r *request) historyPage() (page translate.Page, err error) {
	limit, err := r.pageSize(protocol.DefaultPage, protocol.MaxPage)
	if err != nil {
		return page, err
	}
	cursor := "before"
	switch {
	case r.query("around") != "":
		cursor, page = "around", translate.Page{Older: limit / 2, Newer: limit - limit/2, IncludesID: true}
	case r.query("after") != "" && r.query("before") == "":
		cursor, page.Newer = "after", limit
	default:
		page.Older = limit
	}
	page.ID, err = r.queryID(cursor, translate.Newest)
	return page, err
}

func getMessage(r *request) (any, error) {
	_, m, err := r.message()
	if err != nil {
		return nil, err
	}
	return r.Message(m)
}

func sendMessage(r *request) (any, error) {
	c, err := r.conversation()
	if err != nil {
		return nil, err
	}
	var body discord.MessageRequest
	if err := r.read(&body); err != nil {
		return nil, err
	}
	sent, err := r.Send(c, &body, r.files)
	if err != nil {
		return nil, err
	}
	reply, err := r.Message(sent)
	reply.Nonce = body.Nonce
	return reply, err
}

func (r *request) isAuthorOf(m *protocol.Message) bool {
	return m.AuthorID != nil && *m.AuthorID == r.Caller.UserID
}

func editMessage(r *request) (any, error) {
	c, old, err := r.message()
	if err != nil {
		return nil, err
	}
	var body discord.MessageRequest
	if err := r.read(&body); err != nil {
		return nil, err
	}
	edited, err := r.Edit(c, &old, &body, r.files)
	if protocol.HasCode(err, protocol.CodeForbidden) && !r.isAuthorOf(&old) {
		return nil, discord.ErrForeignMessage
	} else if err != nil {
		return nil, err
	}
	return r.Message(edited)
}

// deleteMessage deletes the message of somebody else as a moderator does, so that the moderation log has it.
func deleteMessage(r *request) (any, error) {
	_, m, err := r.message()
	switch {
	case err != nil:
		return nil, err
	case r.isAuthorOf(&m):
		return nil, do(r, protocol.MessageDelete, translate.Fields{"id": m.ID, "keepReplies": true})
	case m.ChannelID == nil:
		return nil, discord.ErrNotInDM
	}
	return nil, do(r, protocol.MessageDeleteByModerator, translate.Fields{"messageId": m.ID, "keepReplies": true, "reason": r.reason()})
}

func deleteMessages(r *request) (any, error) {
	var body struct {
		Messages []discord.Snowflake `json:"messages"`
	}
	c, err := r.conversation()
	if err == nil {
		err = r.read(&body)
	}
	switch {
	case err != nil:
		return nil, err
	case c.Community.IsZero():
		return nil, discord.ErrNotInDM
	case len(body.Messages) < 1 || len(body.Messages) > protocol.MaxPage:
		return nil, discord.Invalid("messages", "Must be between 1 and 100 in length.")
	}
	if err := r.x.AwaitTurn(); err != nil {
		return nil, err
	}
	messages, err := r.FindMessages(c, body.Messages...)
	if err != nil || len(messages) == 0 {
		return nil, err
	}
	ids := make([]protocol.MessageID, len(messages))
	for i := range messages {
		ids[i] = messages[i].ID
	}
	return nil, do(r, protocol.MessageDeleteMany, translate.Fields{"channelId": c.Place.Channel, "messageIds": ids, "reason": r.reason()})
}

// showTyping shows nothing for a thread, because clients would show it in the thread's channel.
func showTyping(r *request) (any, error) {
	c, err := r.conversation()
	switch {
	case err != nil || c.IsThread():
		return nil, err
	case c.Place.IsZero():
		return nil, discord.ErrChannelType
	}
	return nil, do(r, protocol.TypingShow, c.Fields())
}
