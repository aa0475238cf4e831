package discord

// User is a person, a bot, or the name and picture of a webhook.
type User struct {
	ID            Snowflake `json:"id"`
	Username      string    `json:"username"`
	Discriminator string    `json:"discriminator"` // "0"; "0000" for a webhook
	GlobalName    *string   `json:"global_name"`
	Avatar        *string   `json:"avatar"` // the hash from which libraries build the URL
	Bot           bool      `json:"bot,omitempty"`
	PublicFlags   int       `json:"public_flags"`
	Flags         int       `json:"flags"`
	PrimaryGuild  Null      `json:"primary_guild"`
}

// DeletedUser returns the user who stands for a deleted account.
func DeletedUser(id Snowflake) User {
	return User{ID: id, Username: "Deleted User", Discriminator: "0"}
}

// CurrentUser is the bot as it sees itself.
type CurrentUser struct {
	User
	MFAEnabled bool   `json:"mfa_enabled"`
	Locale     string `json:"locale"`
	Verified   bool   `json:"verified"`
}

// Locale is the language that bots report, and guilds without one.
const Locale = "en-US"

// Member is a user in a guild.
type Member struct {
	User          *User           `json:"user,omitempty"` // absent in a message, which has the author
	Nick          *string         `json:"nick"`
	Avatar        Null            `json:"avatar"`
	Banner        Null            `json:"banner"`
	Roles         List[Snowflake] `json:"roles"` // without @everyone
	JoinedAt      Time            `json:"joined_at"`
	PremiumSince  Null            `json:"premium_since"`
	Deaf          bool            `json:"deaf"`
	Mute          bool            `json:"mute"`
	Flags         int             `json:"flags"`
	Pending       bool            `json:"pending"`
	TimedOutUntil Time            `json:"communication_disabled_until"`
	Permissions   *Permissions    `json:"permissions,omitempty"` // only in interactions
}

// WithoutUser returns the member as messages contain it.
func (m Member) WithoutUser() *Member {
	m.User = nil
	return &m
}

// ApplicationFlags say that a bot may use the intents for presences, members and the content of messages.
const ApplicationFlags = 1<<13 | 1<<15 | 1<<19

// Application describes a bot. It has the ID of the bot's user.
type Application struct {
	ID                    Snowflake `json:"id"`
	Name                  string    `json:"name"`
	Icon                  Null      `json:"icon"`
	Description           string    `json:"description"`
	Summary               string    `json:"summary"`
	Type                  Null      `json:"type"`
	Bot                   User      `json:"bot"`
	BotPublic             bool      `json:"bot_public"`
	BotRequireCodeGrant   bool      `json:"bot_require_code_grant"`
	Owner                 User      `json:"owner"` // bots obey this person
	Team                  Null      `json:"team"`
	VerifyKey             string    `json:"verify_key"`
	Flags                 int       `json:"flags"`
	FlagsText             int       `json:"flags_new,string"` // repeats Flags
	RedirectURIs          Empty     `json:"redirect_uris"`
	EligibleScopes        Empty     `json:"eligible_oauth2_scopes"`
	RPCOrigins            Empty     `json:"rpc_origins"`
	InteractionsURL       Null      `json:"interactions_endpoint_url"`
	RoleConnectionsURL    Null      `json:"role_connections_verification_url"`
	GuildCount            int       `json:"approximate_guild_count"`
	UserInstallCount      int       `json:"approximate_user_install_count"`
	AuthorizationCount    int       `json:"approximate_user_authorization_count"`
	ExplicitContentFilter int       `json:"explicit_content_filter"`
}
