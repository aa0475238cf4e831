package discord

// Invite is an invite to a guild.
type Invite struct {
	Type      int           `json:"type"` // 0: to a guild
	Code      string        `json:"code"`
	Guild     InviteGuild   `json:"guild"`
	GuildID   Snowflake     `json:"guild_id"`
	Channel   InviteChannel `json:"channel"`
	Inviter   *User         `json:"inviter,omitempty"`
	CreatedAt Time          `json:"created_at"`
	ExpiresAt Time          `json:"expires_at"`
	MaxAge    int           `json:"max_age"`  // seconds; 0: no limit
	MaxUses   int           `json:"max_uses"` // 0: no limit
	Uses      int           `json:"uses"`
	Temporary bool          `json:"temporary"`
	Flags     int           `json:"flags"`
}

// InviteGuild is what an invite shows of its guild.
type InviteGuild struct {
	ID                       Snowflake `json:"id"`
	Name                     string    `json:"name"`
	Icon                     *string   `json:"icon"`
	Banner                   *string   `json:"banner"`
	Description              *string   `json:"description"`
	Splash                   Null      `json:"splash"`
	VanityURLCode            Null      `json:"vanity_url_code"`
	Features                 Empty     `json:"features"`
	VerificationLevel        int       `json:"verification_level"`
	NSFWLevel                int       `json:"nsfw_level"`
	NSFW                     bool      `json:"nsfw"`
	PremiumSubscriptionCount int       `json:"premium_subscription_count"`
}

// InviteChannel is what an invite shows of its channel.
type InviteChannel struct {
	ID   Snowflake   `json:"id"`
	Type ChannelType `json:"type"`
	Name string      `json:"name"`
}
