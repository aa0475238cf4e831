package discord

import (
	"net/http"

	"github.com/rookery-chat/rookery/protocol/loosejson"
)

// WebhookIncoming is the only value of Webhook.Type here.
const WebhookIncoming = 1

// Webhook is a URL at which programs post to a channel.
type Webhook struct {
	ID            Snowflake  `json:"id"`
	Type          int        `json:"type"`
	GuildID       Snowflake  `json:"guild_id"`
	ChannelID     Snowflake  `json:"channel_id"`
	Name          string     `json:"name"`
	Avatar        *string    `json:"avatar"`
	ApplicationID *Snowflake `json:"application_id"` // of the bot that has created it
	User          *User      `json:"user,omitempty"` // who has created it; absent in requests by token
	Token         string     `json:"token,omitempty"`
	URL           string     `json:"url,omitempty"`
}

// WebhookRequest creates or changes a webhook.
type WebhookRequest struct {
	Name      *string          `json:"name"`
	Avatar    Optional[string] `json:"avatar"`     // a data URI
	ChannelID Snowflake        `json:"channel_id"` // only for a change by a bot
}

// WebhookMessageRequest is what a program posts to a webhook.
type WebhookMessageRequest struct {
	MessageRequest
	Username    String         `json:"username"`
	AvatarURL   loosejson.Text `json:"avatar_url"`
	ThreadName  String         `json:"thread_name"` // the title of a new post in a forum
	AppliedTags []Snowflake    `json:"applied_tags"`
}

// Errors of webhooks.
var (
	ErrWebhookToken    = NewError(http.StatusUnauthorized, 50027, "Invalid Webhook Token")
	ErrTooManyWebhooks = NewError(http.StatusBadRequest, 30007, "Maximum number of webhooks reached")
)
