package protocol

import "time"

// Limits of webhooks.
const (
	MaxWebhooks          = 100 // per channel
	MaxWebhookDeliveries = 50  // that a webhook remembers
	WebhookDeliveryTime  = 7 * 24 * time.Hour
)

// WebhookTokenPrefix begins the tokens of webhooks, except those in the style of Semaphore Chat. Scanners for leaked secrets need it.
const WebhookTokenPrefix = "rkw_"

// The styles of webhooks. A style decides how the URL without a suffix answers.
const (
	WebhookDiscord   = "DISCORD"   // 204, or the message if the query has wait=true
	WebhookSemaphore = "SEMAPHORE" // 201 with the id of the message
)

// Webhook is a secret URL at which programs post messages to a channel.
type Webhook struct {
	ID          WebhookID   `json:"id"`
	ChannelID   ChannelID   `json:"channelId"`
	CommunityID CommunityID `json:"communityId"`
	Name        string      `json:"name"`
	AvatarID    *FileID     `json:"avatarId"`
	AvatarURL   *string     `json:"avatarUrl"` // as given by a client of Semaphore Chat; messages never show it
	Style       string      `json:"style" enum:"DISCORD,SEMAPHORE"`
	CreatedBy   *UserID     `json:"createdBy"` // who has created the current URL; null: the account was deleted
	CreatedAt   Instant     `json:"createdAt"`

	MentionsEveryone bool `json:"mentionsEveryone"` // its messages may notify @everyone, @here and all roles
	HasSecret        bool `json:"hasSecret"`        // it accepts only GitHub's events, signed with its secret

	// IsStopped says that its URL is refused, because CreatedBy was banned, or the owner of that bot was banned from the server. It
	// works again when the ban ends, or with a new URL.
	IsStopped bool `json:"isStopped,omitempty"`

	// Token is set, like the URL, only in the replies that create a URL, and for a bot in the webhooks whose URL it has created.
	Token string `json:"token,omitempty"`
	URL   string `json:"url,omitempty"` // only a path if the server doesn't know its address
}

// MessageWebhook is the sender of a webhook's message in the form that clients of Semaphore Chat know.
type MessageWebhook struct {
	ID        WebhookID `json:"id"`
	Name      string    `json:"name"`
	AvatarURL *string   `json:"avatarUrl"` // a path on this server
}

// The formats of deliveries.
const (
	DeliveryDiscord    = "DISCORD"
	DeliverySlack      = "SLACK"
	DeliveryGitHub     = "GITHUB"
	DeliveryMattermost = "MATTERMOST"
	DeliveryTest       = "TEST"
)

// WebhookDelivery is a request that has reached a webhook with the right token.
type WebhookDelivery struct {
	At        Instant    `json:"at"`
	Format    string     `json:"format" enum:"DISCORD,SLACK,GITHUB,MATTERMOST,TEST"`
	Status    int        `json:"status"`    // of the HTTP response
	Detail    string     `json:"detail"`    // in English: the error, or what was left out; empty: all is well
	MessageID *MessageID `json:"messageId"` // null: nothing was posted
}

// ListWebhooks returns the webhooks of a channel, the oldest first.
type ListWebhooks struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
}

// ListCommunityWebhooks returns the webhooks of all channels in which the caller may manage them, the oldest first.
type ListCommunityWebhooks struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// GetWebhook returns a webhook to those who may manage the webhooks of its channel.
type GetWebhook struct {
	WebhookID WebhookID `path:"webhookId" json:"webhookId" rule:"pathUUID"`
}

// CreateWebhook adds a webhook to a text channel or forum. Upload its avatar first, with the resource type MESSAGE_AVATAR and
// the channel's ID.
type CreateWebhook struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	Name      string    `json:"name" rule:"name,max=80,nonempty,string"`
	AvatarID  *FileID   `json:"avatarId" rule:"optional,uuid"`
	AvatarURL *string   `json:"avatarUrl" rule:"optional,max=2048,string"`
	Style     string    `json:"style" rule:"optional,enum=DISCORD;SEMAPHORE"` // SEMAPHORE if absent

	ID    WebhookID    `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	Token WebhookToken `json:"-" cbor:"token"`
}

// UpdateWebhook changes a webhook. Earlier messages keep their name and avatar.
type UpdateWebhook struct {
	ChannelID        ChannelID     `path:"channelId" json:"channelId" rule:"pathUUID"`
	WebhookID        WebhookID     `path:"webhookId" json:"webhookId" rule:"pathUUID"`
	Name             *string       `json:"name" rule:"optional,name,max=80,nonempty,string"`
	AvatarID         Patch[FileID] `json:"avatarId" rule:"optional,uuid"`
	MentionsEveryone *bool         `json:"mentionsEveryone" rule:"optional,bool"`          // true needs the permission MENTION_EVERYONE
	Secret           Patch[string] `json:"secret" rule:"optional,max=256,nonempty,string"` // with which GitHub signs its events
	NewChannelID     *ChannelID    `json:"newChannelId" rule:"optional,uuid"`              // moves it within its community
}

// RenewWebhook gives a webhook a new URL. The old one stops working.
type RenewWebhook struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	WebhookID WebhookID `path:"webhookId" json:"webhookId" rule:"pathUUID"`

	Token WebhookToken `json:"-" cbor:"token"`
}

// DeleteWebhook deletes a webhook. Its messages stay.
type DeleteWebhook struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	WebhookID WebhookID `path:"webhookId" json:"webhookId" rule:"pathUUID"`
}

// ListWebhookDeliveries returns the last deliveries of a webhook, the newest first.
type ListWebhookDeliveries DeleteWebhook

// TestWebhook makes a webhook post a message.
type TestWebhook struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	WebhookID WebhookID `path:"webhookId" json:"webhookId" rule:"pathUUID"`
	Text      string    `json:"text" rule:"max=200,nonempty,string"`
}

// ListWebhooksForBan returns the webhooks that a ban of their creator would stop, in the channels that the caller can read.
type ListWebhooksForBan ListCommunityWebhooks

// ListWebhooksForServerBan returns the webhooks that a server ban of up to 100 users would stop, in the channels that the caller can read.
type ListWebhooksForServerBan struct {
	UserIDs []UserID `json:"userIds" rule:"arrayMax=100,eachUUID,array"`
}

// WebhookSummary is what those who can ban learn of a webhook.
type WebhookSummary struct {
	ID          WebhookID `json:"id"`
	Name        string    `json:"name"`
	ChannelName string    `json:"channelName"`
	CreatedBy   UserID    `json:"createdBy"` // who has created the current URL
}

// Operations on webhooks.
var (
	WebhookList = DefineGranted[ListWebhooks, WebhookGrant, []Webhook](Operation{
		Name: "webhook.list", Method: "GET", Path: "/api/channels/{channelId}/webhooks",
		Home: KindChannel, Key: "channelId", Permission: ActionManageWebhooks,
	})
	// An override can give the permission for a single channel, so the community checks it for each.
	WebhookListInCommunity = DefineGranted[ListCommunityWebhooks, WebhookGrant, []Webhook](Operation{
		Name: "webhook.listInCommunity", Method: "GET", Path: "/api/webhooks/community/{communityId}",
		Home: KindCommunity, Key: "communityId",
	})
	WebhookListForBan = DefineGranted[ListWebhooksForBan, WebhookGrant, []WebhookSummary](Operation{
		Name: "webhook.listForBan", Method: "GET", Path: "/api/moderation/webhooks/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionBanUser, PeopleOnly: true, Revision: 10,
	})
	WebhookListForServerBan = Define[ListWebhooksForServerBan, []WebhookSummary](Operation{
		Name: "webhook.listForServerBan", Method: "POST", Path: "/api/users/admin/webhooks", Status: 200, Rate: RateBurst,
		Home: KindEdge, Permission: ActionBanUser, PeopleOnly: true, Audit: NotLogged,
	})
	WebhookGet = Define[GetWebhook, Webhook](Operation{
		Name: "webhook.get", Method: "GET", Path: "/api/webhooks/{webhookId}", Home: KindEdge,
	})
	WebhookCreate = Define[CreateWebhook, Webhook](Operation{
		Name: "webhook.create", Method: "POST", Path: "/api/channels/{channelId}/webhooks",
		Home: KindChannel, Key: "channelId", Permission: ActionManageWebhooks,
		Audit: LoggedChange(AuditWebhook),
	})
	WebhookUpdate = Define[UpdateWebhook, Webhook](Operation{
		Name: "webhook.update", Method: "PATCH", Path: "/api/channels/{channelId}/webhooks/{webhookId}",
		Home: KindChannel, Key: "channelId", Permission: ActionManageWebhooks,
		Audit: LoggedChange(AuditWebhook),
	})
	WebhookRenew = Define[RenewWebhook, Webhook](Operation{
		Name: "webhook.renew", Method: "POST", Path: "/api/channels/{channelId}/webhooks/{webhookId}/token",
		Home: KindChannel, Key: "channelId", Permission: ActionManageWebhooks,
		Audit: LoggedChange(AuditWebhook),
	})
	WebhookDelete = Define[DeleteWebhook, None](Operation{
		Name: "webhook.delete", Method: "DELETE", Path: "/api/channels/{channelId}/webhooks/{webhookId}", Status: 204,
		Home: KindChannel, Key: "channelId", Permission: ActionManageWebhooks,
		Audit: LoggedChange(AuditWebhook),
	})
	WebhookDeliveries = DefineGranted[ListWebhookDeliveries, WebhookGrant, []WebhookDelivery](Operation{
		Name: "webhook.deliveries", Method: "GET", Path: "/api/channels/{channelId}/webhooks/{webhookId}/deliveries",
		Home: KindChannel, Key: "channelId", Permission: ActionManageWebhooks,
	})
	WebhookTest = DefineGranted[TestWebhook, WebhookGrant, None](Operation{
		Name: "webhook.test", Method: "POST", Path: "/api/channels/{channelId}/webhooks/{webhookId}/test", Status: 204,
		Home: KindChannel, Key: "channelId", Permission: ActionManageWebhooks,
		Audit: Logged(),
	})
)

// Events.
var (
	// EventWebhookCreated reports that a webhook was created. The channel's readers get it.
	EventWebhookCreated = DefineEvent[WebhookChanged]("webhookCreated")
	// EventWebhookUpdated reports that a webhook was changed or has a new URL. The channel's readers get it; after a move, those of
	// both channels.
	EventWebhookUpdated = DefineEvent[WebhookChanged]("webhookUpdated")
	// EventWebhookDeleted reports that a webhook was deleted. The channel's readers get it.
	EventWebhookDeleted = DefineEvent[WebhookChanged]("webhookDeleted")
)

// WebhookChanged names the webhook that an event is about.
type WebhookChanged struct {
	CommunityID CommunityID `json:"communityId"`
	ChannelID   ChannelID   `json:"channelId"`
	WebhookID   WebhookID   `json:"webhookId"`
}

// Errors about webhooks.
var (
	ReasonWebhookNotFound = defineReason("WEBHOOK_NOT_FOUND")
	ReasonTooManyWebhooks = defineReason("TOO_MANY_WEBHOOKS")
	ReasonWebhookStopped  = defineReason("WEBHOOK_STOPPED")

	ErrWebhookNotFound = NotFound(ReasonWebhookNotFound, "Webhook not found")
	ErrWebhookStopped  = Conflict(ReasonWebhookStopped, "This webhook was stopped by a ban. Reset its URL to use it again")
)
