package discord

// Guild is a community.
type Guild struct {
	ID          Snowflake     `json:"id"`
	Name        string        `json:"name"`
	Icon        *string       `json:"icon"`
	Banner      *string       `json:"banner"`
	Description *string       `json:"description"`
	OwnerID     Snowflake     `json:"owner_id"`
	Roles       List[Role]    `json:"roles"`
	Emojis      List[Emoji]   `json:"emojis"`
	Stickers    List[Sticker] `json:"stickers"`

	ApproximateMemberCount   *int `json:"approximate_member_count,omitempty"`
	ApproximatePresenceCount *int `json:"approximate_presence_count,omitempty"`

	// Except for the locale and the notification level, the remaining fields are the same in all guilds.
	PreferredLocale             string `json:"preferred_locale"`
	Region                      string `json:"region"`
	AFKTimeout                  int    `json:"afk_timeout"`
	MaxMembers                  int    `json:"max_members"`
	MaxVideoChannelUsers        int    `json:"max_video_channel_users"`
	MaxStageVideoChannelUsers   int    `json:"max_stage_video_channel_users"`
	MaxPresences                Null   `json:"max_presences"`
	Splash                      Null   `json:"splash"`
	DiscoverySplash             Null   `json:"discovery_splash"`
	HomeHeader                  Null   `json:"home_header"`
	ApplicationID               Null   `json:"application_id"`
	AFKChannelID                Null   `json:"afk_channel_id"`
	SystemChannelID             Null   `json:"system_channel_id"`
	RulesChannelID              Null   `json:"rules_channel_id"`
	PublicUpdatesChannelID      Null   `json:"public_updates_channel_id"`
	SafetyAlertsChannelID       Null   `json:"safety_alerts_channel_id"`
	WidgetChannelID             Null   `json:"widget_channel_id"`
	VanityURLCode               Null   `json:"vanity_url_code"`
	HubType                     Null   `json:"hub_type"`
	IncidentsData               Null   `json:"incidents_data"`
	Features                    Empty  `json:"features"`
	SystemChannelFlags          int    `json:"system_channel_flags"`
	VerificationLevel           int    `json:"verification_level"`
	DefaultMessageNotifications int    `json:"default_message_notifications"`
	ExplicitContentFilter       int    `json:"explicit_content_filter"`
	MFALevel                    int    `json:"mfa_level"`
	NSFWLevel                   int    `json:"nsfw_level"`
	PremiumTier                 int    `json:"premium_tier"`
	PremiumSubscriptionCount    int    `json:"premium_subscription_count"`
	PremiumProgressBarEnabled   bool   `json:"premium_progress_bar_enabled"`
	WidgetEnabled               bool   `json:"widget_enabled"`
	NSFW                        bool   `json:"nsfw"`
}

// NewGuild returns a guild with the fields that are the same in all guilds.
func NewGuild(id Snowflake) Guild {
	return Guild{
		ID: id, PreferredLocale: Locale, Region: "deprecated", AFKTimeout: 300, MaxMembers: 500_000, MaxVideoChannelUsers: 25,
		MaxStageVideoChannelUsers: 50, DefaultMessageNotifications: NotifyOnlyMentions,
	}
}

// Values of Guild.DefaultMessageNotifications.
const (
	NotifyAllMessages  = 0
	NotifyOnlyMentions = 1
)

// OwnGuild is an entry in the list of a bot's guilds.
type OwnGuild struct {
	ID          Snowflake   `json:"id"`
	Name        string      `json:"name"`
	Icon        *string     `json:"icon"`
	Banner      *string     `json:"banner"`
	Owner       bool        `json:"owner"`
	Permissions Permissions `json:"permissions"`
	Features    Empty       `json:"features"`

	ApproximateMemberCount   *int `json:"approximate_member_count,omitempty"`
	ApproximatePresenceCount *int `json:"approximate_presence_count,omitempty"`
}

// Role is a role. The role Member is @everyone: it has the guild's ID and the position 0.
type Role struct {
	ID           Snowflake   `json:"id"`
	Name         string      `json:"name"`
	Description  Null        `json:"description"`
	Permissions  Permissions `json:"permissions"`
	Position     int         `json:"position"` // higher is higher
	Color        Color       `json:"color"`
	Colors       RoleColors  `json:"colors"`
	Hoist        bool        `json:"hoist"`
	Managed      bool        `json:"managed"`
	Mentionable  bool        `json:"mentionable"`
	Icon         Null        `json:"icon"`
	UnicodeEmoji Null        `json:"unicode_emoji"`
	Flags        int         `json:"flags"`
	Tags         *RoleTags   `json:"tags,omitempty"`
}

// RoleColors repeats the color of a role.
type RoleColors struct {
	Primary   Color  `json:"primary_color"`
	Secondary *Color `json:"secondary_color"`
	Tertiary  *Color `json:"tertiary_color"`
}

// RoleTags names the bot to which a managed role belongs.
type RoleTags struct {
	BotID Snowflake `json:"bot_id"`
}

// Emoji is a custom emoji of a guild.
type Emoji struct {
	ID            Snowflake `json:"id"`
	Name          string    `json:"name"`
	Roles         Empty     `json:"roles"`
	User          *User     `json:"user,omitempty"`
	RequireColons bool      `json:"require_colons"`
	Managed       bool      `json:"managed"`
	Animated      bool      `json:"animated"`
	Available     bool      `json:"available"`
}

// PartialEmoji is a Unicode emoji, which has only a name, or a custom one.
type PartialEmoji struct {
	ID       Snowflake `json:"id"`
	Name     string    `json:"name"`
	Animated bool      `json:"animated,omitempty"`
}
