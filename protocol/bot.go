package protocol

// Limits of bots.
const (
	MaxBotsOfUser      = 10
	MaxBotsInCommunity = 50
)

// Bot is a bot as its owner and the bot itself see it.
type Bot struct {
	User        PublicUser `json:"user"`     // displayName is its name, and bio its description
	OwnerID     *UserID    `json:"ownerId"`  // null: the account was deleted
	IsPublic    bool       `json:"isPublic"` // false: only its owner can add it to communities
	CreatedAt   Instant    `json:"createdAt"`
	TokenUsedAt *Instant   `json:"tokenUsedAt"` // the last login or REST request, to the minute; null: none with this token
	Banned      bool       `json:"banned"`      // from the server
	Communities int        `json:"communities"` // how many have it as a member
}

// BotWithToken is a bot with a new token. The server stores only a hash, so it can't show the token again.
type BotWithToken struct {
	Bot   Bot    `json:"bot"`
	Token string `json:"token"`
}

// CreateBot creates a bot that belongs to the caller. The server derives a username from the name.
type CreateBot struct {
	Name string `json:"name" rule:"name,max=32,min=1,string"`

	ID UserID `json:"-" cbor:"id"` // chosen by the edge
}

// UpdateBot changes a bot of the caller.
type UpdateBot struct {
	BotID       UserID        `path:"botId" json:"botId" rule:"pathUUID"`
	Name        *string       `json:"name" rule:"optional,name,max=32,min=1,string"`
	Description Patch[string] `json:"description" rule:"optional,max=500,string"`
	Avatar      Patch[string] `json:"avatar" rule:"optional,string"` // the ID of a file that the caller has uploaded as USER_AVATAR
	IsPublic    *bool         `json:"isPublic" rule:"optional,bool"`
}

// ResetBotToken replaces the token of a bot of the caller, and closes the sockets that used the old one.
type ResetBotToken struct {
	BotID UserID `path:"botId" json:"botId" rule:"pathUUID"`
}

// DeleteBot deletes a bot of the caller. Its messages stay.
type DeleteBot ResetBotToken

// GetBotOffer returns the bot and the permissions behind a link that adds a bot to a community.
type GetBotOffer struct {
	// The bot's user ID, or its ID in the Discord API.
	BotID       string `path:"botId" json:"botId" rule:"max=36,string"`
	Permissions string `query:"permissions" json:"permissions" rule:"optionalBlank,pattern=^[0-9]{1\\,19}$"` // Discord's bits
}

// BotOffer is what a manager sees before adding a bot.
type BotOffer struct {
	User    PublicUser `json:"user"`
	Owner   PublicUser `json:"owner"`
	Actions []string   `json:"actions"` // that the link's permissions stand for
}

// AddBot adds a bot to a community, with a role of its own that has Actions. The caller must have all of them. Like every member, the
// bot also gets the role Member.
type AddBot struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	BotID       UserID      `json:"botId" rule:"uuid"`
	Actions     []string    `json:"actions" rule:"optional,arrayMax=200,eachAction,array"`

	ID AnyID `json:"-" cbor:"id"` // of the membership and the role, chosen by the edge and the same for every retry
}

// ListCommunityBots returns the bots of a community, in the order in which they were added.
type ListCommunityBots struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// RemoveBot removes a bot and its role from a community.
type RemoveBot struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	BotID       UserID      `path:"botId" json:"botId" rule:"pathUUID"`
}

// CommunityBot is a bot that is a member of a community.
type CommunityBot struct {
	User    PublicUser `json:"user"`
	OwnerID *UserID    `json:"ownerId"`
	RoleID  RoleID     `json:"roleId"` // of its own role
	AddedAt Instant    `json:"addedAt"`
}

// Operations on bots.
var (
	// BotList returns the caller's bots, oldest first.
	BotList = Define[None, []Bot](Operation{
		Name: "bot.list", Method: "GET", Path: "/api/bots", Home: KindEdge, PeopleOnly: true,
	})
	BotCreate = Define[CreateBot, BotWithToken](Operation{
		Name: "bot.create", Method: "POST", Path: "/api/bots", Home: KindEdge, PeopleOnly: true,
	})
	BotUpdate = Define[UpdateBot, Bot](Operation{
		Name: "bot.update", Method: "PATCH", Path: "/api/bots/{botId}", Home: KindUser, Key: "botId", PeopleOnly: true,
	})
	BotResetToken = Define[ResetBotToken, BotWithToken](Operation{
		Name: "bot.resetToken", Method: "POST", Path: "/api/bots/{botId}/token", Home: KindEdge, PeopleOnly: true,
	})
	BotDelete = Define[DeleteBot, Success](Operation{
		Name: "bot.delete", Method: "DELETE", Path: "/api/bots/{botId}", Home: KindInstance, Key: KeySingleton, PeopleOnly: true,
	})
	// BotCurrent returns the calling bot.
	BotCurrent = Define[None, Bot](Operation{
		Name: "bot.current", Method: "GET", Path: "/api/bots/current", Home: KindEdge, BotsOnly: true,
	})
	BotOfferGet = Define[GetBotOffer, BotOffer](Operation{
		Name: "bot.offer", Method: "GET", Path: "/api/bots/{botId}/offer", Home: KindEdge, PeopleOnly: true,
	})
	BotAdd = Define[AddBot, CommunityBot](Operation{
		Name: "bot.add", Method: "POST", Path: "/api/community/{communityId}/bots",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity, PeopleOnly: true,
		Audit: LoggedChange(AuditMember),
	})
	BotListInCommunity = DefineGranted[ListCommunityBots, MembersGrant, []CommunityBot](Operation{
		Name: "bot.listInCommunity", Method: "GET", Path: "/api/community/{communityId}/bots",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
	})
	BotRemove = Define[RemoveBot, None](Operation{
		Name: "bot.remove", Method: "DELETE", Path: "/api/community/{communityId}/bots/{botId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity, PeopleOnly: true,
		Audit: LoggedChange(AuditMember),
	})
)

// Reasons.
var (
	ReasonBotNotFound            = defineReason("BOT_NOT_FOUND")
	ReasonManagedRole            = defineReason("MANAGED_ROLE")
	ReasonNotForBots             = defineReason("NOT_FOR_BOTS")
	ReasonTargetIsBot            = defineReason("TARGET_IS_BOT")
	ReasonTooManyBots            = defineReason("TOO_MANY_BOTS")
	ReasonTooManyBotsInCommunity = defineReason("TOO_MANY_BOTS_IN_COMMUNITY")
)

// Errors about bots.
var (
	ErrBotNotFound = NotFound(ReasonBotNotFound, "Bot not found")
	ErrNotForBots  = Forbidden(ReasonNotForBots, "Bots cannot use this operation")
	ErrTargetIsBot = Conflict(ReasonTargetIsBot, "This is not possible with a bot")
)
