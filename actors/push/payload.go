package push

import (
	"cmp"
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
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
}

// clickData is what the web client needs to open the message when the user clicks on the notification.
type clickData struct {
	NotificationID       protocol.AnyID        `json:"notificationId"`
	ChannelID            *protocol.ChannelID   `json:"channelId"`
	CommunityID          *protocol.CommunityID `json:"communityId,omitempty"`
	DirectMessageGroupID *protocol.GroupID     `json:"directMessageGroupId"`
	Type                 string                `json:"type"`
	MessageID            *protocol.MessageID   `json:"messageId"`
}

// payloadOf returns the notification for a delivery, such as "#general" with the body "Ada: hello".
func payloadOf(delivery *persistence.Delivery) payload {
	author := cmp.Or(delivery.AuthorName, "Someone")
	if delivery.AuthorDisplayName != nil {
		author = cmp.Or(*delivery.AuthorDisplayName, author)
	}
	author = shorten(author, maxName)
	text := textOf(delivery.Spans)
	var body string
	title := "New notification"
	if delivery.ChannelName != nil {
		title = "#" + shorten(*delivery.ChannelName, maxName)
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
	click := clickData{delivery.ID, delivery.Channel, delivery.Community, delivery.Group, delivery.Type, delivery.Message}
	return payload{Title: title, Body: body, Tag: delivery.ID.String(), Data: click}
}

// phraseByType says what the author did, for messages without text: "Ada mentioned you".
var phraseByType = map[string]string{
	protocol.NoticeUserMention: "mentioned you", protocol.NoticeChannelMessage: "sent a message",
	protocol.NoticeThreadReply: "replied to a thread",
}

// textOf returns the text of a message, cut after maxText characters. spans are the parts of the message, as JSON.
func textOf(spans []byte) string {
	var list []struct{ Text *string }
	if json.Unmarshal(spans, &list) != nil {
		return ""
	}
	var texts []string
	for _, s := range list {
		if s.Text != nil && *s.Text != "" {
			texts = append(texts, *s.Text)
		}
	}
	return shorten(strings.TrimSpace(strings.Join(texts, " ")), maxText)
}

func shorten(text string, limit int) string {
	if characters := []rune(text); len(characters) > limit {
		return string(characters[:limit]) + "..."
	}
	return text
}
