package push

import (
	"cmp"
	"encoding/json"
	"time"

	webpush "github.com/SherClockHolmes/webpush-go"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/markdown"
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
	Tag   string `json:"tag"` // the id of the notification; a browser shows only one notification per tag
	Data  any    `json:"data"`

	// These go to the push service in headers.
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
}

// payloadOf returns the notification for a delivery, such as "#general" with the body "Ada: hello".
func payloadOf(delivery *persistence.Delivery) payload {
	author := nameOf(delivery.AuthorName, delivery.AuthorDisplayName)
	var spans []protocol.Span
	_ = json.Unmarshal(delivery.Spans, &spans) // fails if the notification has no message; then it has no text
	text := textOf(spans)
	var body string
	title := "New notification"
	if delivery.ChannelName != nil {
		title = "#" + protocol.Shorten(*delivery.ChannelName, maxName)
	}
	switch phrase, hasPhrase := phraseByType[delivery.Type]; {
	case delivery.Type == protocol.NoticeDirectMessage:
		title, body = "Message from "+author, cmp.Or(text, "New message")
	case !hasPhrase: // a special mention, such as @here
		body = "You have a new notification"
	case text == "":
		body = author + " " + phrase
	default:
		body = author + ": " + text
	}
	click := clickData{
		delivery.ID, delivery.Channel, delivery.Community, delivery.Group, delivery.Type, delivery.Message,
		protocol.MarkReadToken(delivery.Subscription.ID, delivery.ID),
	}
	return payload{Title: title, Body: body, Tag: delivery.ID.String(), Data: click, urgency: urgencyOf(delivery)}
}

// urgencyOf returns high urgency for mentions and direct messages. Only that wakes a sleeping Android phone.
func urgencyOf(delivery *persistence.Delivery) webpush.Urgency {
	if delivery.Type == protocol.NoticeChannelMessage || (delivery.Type == protocol.NoticeThreadReply && delivery.Group == nil) {
		return webpush.UrgencyNormal
	}
	return webpush.UrgencyHigh
}

func nameOf(username string, displayName *string) string {
	return protocol.Shorten(cmp.Or(protocol.ValueOr(displayName, ""), username, "Someone"), maxName)
}

// phraseByType says what the author did, for messages without text: "Ada mentioned you".
var phraseByType = map[string]string{
	protocol.NoticeUserMention: "mentioned you", protocol.NoticeChannelMessage: "sent a message",
	protocol.NoticeThreadReply: "replied to a thread",
}

// textOf returns the text of a message in one line, without marks and spoilers, cut after maxText characters.
func textOf(spans []protocol.Span) string {
	text := markdown.Line(protocol.ParseSpans(spans))
	if start := protocol.Truncate(text, maxText); start != text {
		return start + "..." // as Semaphore Chat does
	}
	return text
}
