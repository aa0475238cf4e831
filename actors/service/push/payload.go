package push

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

// Limits in characters. With them a payload fits into one push message, even if JSON escapes every character as six bytes.
const (
	maxText = 100 // the text of a message
	maxName = 50  // the name of a user or channel
)

// payload is a notification as the service worker of the web client expects it.
type payload struct {
	Title string `json:"title"`
	Body  string `json:"body"`
	Tag   string `json:"tag"` // a browser shows only one notification per tag
	Data  any    `json:"data"`

	isNotForApp bool // the Android app would drop it

	// These go to the push service in headers.
	topic   string          // the push replaces a waiting one with the same topic
	urgency webpush.Urgency // empty: normal
	ttl     time.Duration   // how long the service stores the message for a browser that is offline; 0: defaultTTL
}

// clickData is what the web client needs to open the message when the user clicks on the notification.
type clickData struct {
	NotificationID       protocol.AnyID        `json:"notificationId"`
	ChannelID            *protocol.ChannelID   `json:"channelId"`
	CommunityID          *protocol.CommunityID `json:"communityId,omitempty"`
	DirectMessageGroupID *protocol.GroupID     `json:"directMessageGroupId"`
	Type                 string                `json:"type"`
	MessageID            *protocol.MessageID   `json:"messageId"`
	MarkReadToken        string                `json:"markReadToken"`
	IsGroup              bool                  `json:"isGroup,omitempty"` // for Semaphore's app
	ParentMessageID      *protocol.MessageID   `json:"parentMessageId,omitempty"`
	*chatLine
}

// chatLine lets the Android app show a notification as a line of a chat. It wouldn't fit into the push of a browser.
type chatLine struct {
	AuthorID         protocol.UserID  `json:"authorId,omitzero"`
	AuthorName       string           `json:"authorName"` // the app removes it from the start of the body
	AuthorUsername   string           `json:"authorUsername"`
	AuthorAvatar     *protocol.FileID `json:"authorAvatarFileId,omitempty"`
	ConversationName string           `json:"conversationName,omitempty"`
	SentAt           int64            `json:"sentAt"` // in milliseconds, like all times for the app
}

func chatLineOf(d *persistence.Delivery, author string) *chatLine {
	line := &chatLine{
		AuthorID: d.AuthorID, AuthorName: author, AuthorUsername: protocol.Shorten(d.AuthorName, maxName), AuthorAvatar: d.AuthorAvatar,
		ConversationName: protocol.Shorten(protocol.ValueOr(d.GroupName, ""), maxName), SentAt: int64(d.At),
	}
	if d.ChannelName != nil {
		line.ConversationName = "#" + protocol.Shorten(*d.ChannelName, maxName)
	}
	return line
}

// appData begins the data of a type that Semaphore Chat has defined. Its clients drop it without the version.
func appData(kind string) map[string]any { return map[string]any{"type": kind, "v": 1} }

// payloadOf returns the notification for a delivery, such as "#general" with the body "Ada: hello".
func payloadOf(delivery *persistence.Delivery) payload {
	words := locales.Match(delivery.Language).Push()
	author := nameOf(words, delivery.AuthorName, delivery.AuthorDisplayName)
	var spans []protocol.Span
	_ = json.Unmarshal(delivery.Spans, &spans) // fails if the notification has no message; then it has no text
	text := describe(words, spans, delivery.Extra, delivery.Files)
	var body string
	title := words.NotificationTitle()
	if delivery.ChannelName != nil {
		title = "#" + protocol.Shorten(*delivery.ChannelName, maxName)
	}
	switch {
	case delivery.Type == protocol.NoticeDirectMessage:
		title, body = words.MessageFrom(author), cmp.Or(text, words.NewMessage())
	case text == "" && protocol.IsInlineReply(delivery.Type, delivery.User, delivery.RepliedUser):
		body = words.RepliedToYou(author)
	case text == "":
		body = bodyWithoutText(words, delivery.Type, author)
	default:
		body = words.Message(author, text)
	}
	if delivery.IsGroupDM { // without the group's name, which could be that of a person
		title = words.GroupMessageFrom(author)
	}
	click := clickData{
		delivery.ID, delivery.Channel, delivery.Community, delivery.Group, delivery.Type, delivery.Message,
		protocol.MarkReadToken(delivery.Subscription.ID, delivery.ID), delivery.IsGroupDM, delivery.Parent, nil,
	}
	if delivery.Subscription.IsAndroidApp() {
		click.chatLine = chatLineOf(delivery, author)
	}
	tag := delivery.ID // which Semaphore Chat also gives the notification of an open page
	if delivery.Type == protocol.NoticeChannelMessage && delivery.Channel != nil {
		tag = protocol.AnyID(*delivery.Channel)
	}
	return payload{Title: title, Body: body, Tag: tag.String(), Data: click, topic: topicOf(delivery), urgency: urgencyOf(delivery)}
}

// topicOf includes the type, so that small talk replaces no mention. The secret ID of the subscription keeps the push service from
// learning who shares a conversation.
func topicOf(d *persistence.Delivery) string {
	return hashTopic(d.Subscription.ID, d.Channel, d.Group, d.Type)
}

func hashTopic(parts ...any) string {
	hash := sha256.Sum256(fmt.Append(nil, parts...))
	return base64.RawURLEncoding.EncodeToString(hash[:24]) // 32 characters are the most that RFC 8030 allows
}

// urgencyOf returns high urgency for mentions and direct messages. Only that wakes a sleeping Android phone.
func urgencyOf(delivery *persistence.Delivery) webpush.Urgency {
	if delivery.Type == protocol.NoticeChannelMessage || (delivery.Type == protocol.NoticeThreadReply && delivery.Group == nil) {
		return webpush.UrgencyNormal
	}
	return webpush.UrgencyHigh
}

func nameOf(words locales.Push, username string, displayName *string) string {
	return protocol.Shorten(cmp.Or(protocol.ValueOr(displayName, ""), username, words.Someone()), maxName)
}

// bodyWithoutText says what the author did: "Ada mentioned you".
func bodyWithoutText(words locales.Push, noticeType, author string) string {
	switch noticeType {
	case protocol.NoticeUserMention, protocol.NoticeSpecialMention:
		return words.Mentioned(author)
	case protocol.NoticeChannelMessage:
		return words.SentMessage(author)
	case protocol.NoticeThreadReply:
		return words.Replied(author)
	}
	return words.NotificationBody()
}
