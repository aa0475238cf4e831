package protocol

// DiscordOrigin is the origin of all records from Discord, and the issuer of the provider that proves their users' IDs.
const DiscordOrigin = "discord"

// DiscordSource says what an import reads from Discord's API: either a template or a guild.
type DiscordSource struct {
	Template string `json:"template,omitempty"` // its code
	GuildID  string `json:"guildId,omitempty"`
	History  bool   `json:"history,omitempty"`
	Reread   bool   `json:"reread,omitempty"` // also the messages that earlier imports have read, for their edits and reactions

	SkipReactions bool `json:"skipReactions,omitempty"` // they wait for a later import
	RemoveDeleted bool `json:"removeDeleted,omitempty"` // with Reread: the messages that were deleted on Discord since their import

	Consent ImportConsent `json:"consent,omitzero"`
}

// CheckDiscordBot asks Discord what a bot can read, to prepare an import. The token isn't stored.
type CheckDiscordBot struct {
	Token string `json:"token" rule:"trim,max=200,string,nonempty"`
}

// DiscordBot is the reply to CheckDiscordBot.
type DiscordBot struct {
	ApplicationID    string         `json:"applicationId"` // also its client ID
	Name             string         `json:"name"`
	InstallURL       string         `json:"installUrl"` // adds it to a guild as an administrator
	HasMembersIntent bool           `json:"hasMembersIntent"`
	HasContentIntent bool           `json:"hasContentIntent"`
	Guilds           []DiscordGuild `json:"guilds"` // at most 200
}

// DiscordGuild is a server on Discord that has the bot.
type DiscordGuild struct {
	ID              string `json:"id"`
	Name            string `json:"name"`
	IsAdministrator bool   `json:"isAdministrator"`
}

// CreateDiscordImport creates an import that reads a template, or else a guild, from Discord's API. The server checks the source, and
// deletes the token when the import ends.
type CreateDiscordImport struct {
	Template string `json:"template" rule:"optional,trim,max=200,string"` // a link such as https://discord.new/CODE
	Token    string `json:"token" rule:"optional,trim,max=200,string"`
	GuildID  string `json:"guildId" rule:"optional,trim,max=20,string"` // optional if the bot has only one
	History  bool   `json:"history" rule:"optional,bool"`
	Reread   bool   `json:"reread" rule:"optional,bool"`

	SkipReactions bool `json:"skipReactions" rule:"optional,bool"`
	RemoveDeleted bool `json:"removeDeleted" rule:"optional,bool"` // implies Reread
}

// Operations that read from Discord.
var (
	ImportDiscordBot = Define[CheckDiscordBot, DiscordBot](Operation{
		Name: "import.discordBot", Method: "POST", Path: "/api/instance/imports/discord/bot", Status: 200, Rate: RateSSO,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
		Audit: NotLogged, // it only reads
	})
	ImportDiscord = Define[CreateDiscordImport, Import](Operation{
		Name: "import.discord", Method: "POST", Path: "/api/instance/imports/discord", Rate: RateSSO,
		Home: KindEdge, Permission: ActionUpdateInstanceSettings, Resource: ResourceInstance, OwnersOnly: true,
		Audit: LoggedChange(AuditImport),
	})
)

// Errors about Discord's API.
var (
	ErrDiscordToken = BadRequest(defineReason("DISCORD_TOKEN_INVALID"),
		"This is not a valid bot token. Copy it from the Bot page of your Discord application, and never use a user's token")
	ErrDiscordTemplate = BadRequest(defineReason("DISCORD_TEMPLATE_INVALID"), "There is no such template. Its link looks like https://discord.new/CODE")
	ErrDiscordContent  = BadRequest(defineReason("DISCORD_INTENT_MISSING"),
		"Discord would send empty messages. Turn on Message Content Intent on the Bot page of your Discord application")
	ErrDiscordUnreachable = Unavailable(defineReason("DISCORD_UNREACHABLE"), "This server can't reach Discord")

	ReasonDiscordGuildUnknown = defineReason("DISCORD_GUILD_UNKNOWN")
)
