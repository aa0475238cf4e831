package notice_test

import (
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// recipient is a user who may get a notification about a message.
type recipient struct {
	IsAuthor     bool   // he wrote the message
	BlocksAuthor bool   // he blocks the author
	MayRead      bool   // he may read the channel
	IsMentioned  bool   // the message mentions him: by name, with @here or @channel, or with a group of users
	Subscribed   bool   // to the thread that the message belongs to
	Level        string // his notification level in this channel
	WantsDirect  bool   // he wants notifications about direct messages
}

// messageFacts describes a message, as far as notifications depend on it.
type messageFacts struct {
	Direct bool // it is in a direct message group
	Reply  bool // it is in a thread
}

// notificationType returns the type of the notification that a user gets about a message, or "" for none. The
// server decides with an SQL statement for all users at once. TestNotifyByTheRule compares the two.
func notificationType(message messageFacts, recipient recipient) string {
	switch {
	case recipient.IsAuthor, recipient.BlocksAuthor, !recipient.MayRead:
		return ""
	case message.Direct && !recipient.WantsDirect:
		return ""
	case message.Reply && recipient.Subscribed && (!recipient.IsMentioned || !message.Direct && recipient.Level == protocol.LevelNone):
		return protocol.NoticeThreadReply
	case message.Direct && (!message.Reply || recipient.IsMentioned): // other replies notify only users who have subscribed to the thread
		return protocol.NoticeDirectMessage
	case message.Direct, recipient.Level == protocol.LevelNone:
		return ""
	case recipient.IsMentioned:
		return protocol.NoticeUserMention
	case !message.Reply && recipient.Level == protocol.LevelAll:
		return protocol.NoticeChannelMessage
	default:
		return ""
	}
}

func TestNotificationType(t *testing.T) {
	t.Parallel()
	channel, reply := messageFacts{}, messageFacts{Reply: true}
	direct, directReply := messageFacts{Direct: true}, messageFacts{Direct: true, Reply: true}
	reader := recipient{MayRead: true, Level: protocol.LevelMentions, WantsDirect: true}
	with := func(change func(*recipient)) recipient {
		r := reader
		change(&r)
		return r
	}
	mentioned := with(func(r *recipient) { r.IsMentioned = true })
	for _, tt := range []struct {
		name      string
		message   messageFacts
		recipient recipient
		want      string
	}{
		{"no mention", channel, reader, ""},
		{"mention", channel, mentioned, protocol.NoticeUserMention},
		{"mention, level none", channel, with(func(r *recipient) { r.IsMentioned, r.Level = true, protocol.LevelNone }), ""},
		{"mention, level all", channel, with(func(r *recipient) { r.IsMentioned, r.Level = true, protocol.LevelAll }),
			protocol.NoticeUserMention},
		{"mention of a user who may not read", channel, with(func(r *recipient) { r.IsMentioned, r.MayRead = true, false }), ""},
		{"mention of the author", channel, with(func(r *recipient) { r.IsMentioned, r.IsAuthor = true, true }), ""},
		{"mention by a blocked user", channel, with(func(r *recipient) { r.IsMentioned, r.BlocksAuthor = true, true }), ""},
		{"mention, no direct messages wanted", channel, with(func(r *recipient) { r.IsMentioned, r.WantsDirect = true, false }),
			protocol.NoticeUserMention},
		{"level all", channel, with(func(r *recipient) { r.Level = protocol.LevelAll }), protocol.NoticeChannelMessage},
		{"level all, reply", reply, with(func(r *recipient) { r.Level = protocol.LevelAll }), ""},
		{"subscribed", reply, with(func(r *recipient) { r.Subscribed, r.Level = true, protocol.LevelNone }), protocol.NoticeThreadReply},
		{"subscribed, mention", reply, with(func(r *recipient) { r.Subscribed, r.IsMentioned = true, true }), protocol.NoticeUserMention},
		{"subscribed, may no longer read", reply, with(func(r *recipient) { r.Subscribed, r.MayRead = true, false }), ""},
		{"mention in a reply", reply, mentioned, protocol.NoticeUserMention},
		{"direct", direct, reader, protocol.NoticeDirectMessage},
		{"direct, not wanted", direct, with(func(r *recipient) { r.WantsDirect = false }), ""},
		{"direct, level none", direct, with(func(r *recipient) { r.Level = protocol.LevelNone }), protocol.NoticeDirectMessage},
		{"direct reply", directReply, reader, ""},
		{"direct reply, mention", directReply, mentioned, protocol.NoticeDirectMessage},
		{"direct reply, subscribed", directReply, with(func(r *recipient) { r.Subscribed = true }), protocol.NoticeThreadReply},
		{"direct reply, subscribed, not wanted", directReply, with(func(r *recipient) { r.Subscribed, r.WantsDirect = true, false }), ""},
	} {
		if got := notificationType(tt.message, tt.recipient); got != tt.want {
			t.Errorf("%s: %q, want %q", tt.name, got, tt.want)
		}
	}
}
