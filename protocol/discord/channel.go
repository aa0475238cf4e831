package discord

// ChannelType says which fields a channel has.
type ChannelType int

// The types of channels that exist here.
const (
	ChannelText     ChannelType = 0
	ChannelDM       ChannelType = 1
	ChannelVoice    ChannelType = 2
	ChannelGroupDM  ChannelType = 3
	ChannelCategory ChannelType = 4
	ChannelThread   ChannelType = 11
	ChannelForum    ChannelType = 15
)

// The types of channels that only imports know.
const (
	ChannelAnnouncement  ChannelType = 5
	ChannelPrivateThread ChannelType = 12
	ChannelStage         ChannelType = 13
	ChannelMedia         ChannelType = 16
)

// Channel is a channel, a category, a thread or a DM. The embedded pointers that don't apply to its type are nil.
type Channel struct {
	ID               Snowflake   `json:"id"`
	Type             ChannelType `json:"type"`
	Flags            int         `json:"flags"`
	GuildID          Snowflake   `json:"guild_id,omitempty"`
	Name             Name        `json:"name"`
	ParentID         Snowflake   `json:"parent_id"` // the category of a channel, or the channel of a thread
	LastMessageID    Snowflake   `json:"last_message_id"`
	RateLimitPerUser int         `json:"rate_limit_per_user"` // seconds of slow mode
	OwnerID          Snowflake   `json:"owner_id,omitempty"`  // of a thread or a group DM
	Recipients       []User      `json:"recipients,omitempty"`

	Permissions *Permissions `json:"permissions,omitempty"` // only in interactions

	*GuildChannel
	*VoiceChannel
	*ForumChannel
	*Thread
}

// GuildChannel has the fields of channels and categories.
type GuildChannel struct {
	Position   int             `json:"position"`
	Overwrites List[Overwrite] `json:"permission_overwrites"`
	Topic      *string         `json:"topic"`
	NSFW       bool            `json:"nsfw"`
}

// VoiceChannel has the fields of voice channels.
type VoiceChannel struct {
	Bitrate   int  `json:"bitrate"`
	UserLimit int  `json:"user_limit"`
	RTCRegion Null `json:"rtc_region"`
}

// ForumChannel has the fields of forums.
type ForumChannel struct {
	AvailableTags        List[ForumTag] `json:"available_tags"`
	DefaultSortOrder     int            `json:"default_sort_order"` // 0: by activity; 1: by creation
	DefaultForumLayout   int            `json:"default_forum_layout"`
	DefaultReactionEmoji Null           `json:"default_reaction_emoji"`
}

// Bits of Channel.Flags.
const (
	ChannelPinned      = 1 << 1 // a post
	ChannelRequiresTag = 1 << 4 // a forum
)

// ForumTag is a label for posts.
type ForumTag struct {
	ID        Snowflake `json:"id"`
	Name      string    `json:"name"`
	Moderated bool      `json:"moderated"`
	EmojiID   Snowflake `json:"emoji_id"`
	EmojiName *string   `json:"emoji_name"`
}

// Thread has the fields of threads. A thread has the ID of its first message.
type Thread struct {
	Metadata         ThreadMetadata  `json:"thread_metadata"`
	MessageCount     int             `json:"message_count"`
	TotalMessageSent int             `json:"total_message_sent"`
	MemberCount      int             `json:"member_count"`
	AppliedTags      List[Snowflake] `json:"applied_tags"`
	NewlyCreated     bool            `json:"newly_created,omitempty"` // only in THREAD_CREATE
}

// ThreadMetadata is the state of a thread.
type ThreadMetadata struct {
	Archived            bool `json:"archived"`
	AutoArchiveDuration int  `json:"auto_archive_duration"` // minutes
	ArchiveTimestamp    Time `json:"archive_timestamp"`
	Locked              bool `json:"locked"`
	CreateTimestamp     Time `json:"create_timestamp"`
}

// Values of Overwrite.Type.
const (
	OverwriteRole   = 0
	OverwriteMember = 1
)

// Overwrite is an override. That for everyone names the role @everyone.
type Overwrite struct {
	ID    Snowflake   `json:"id"`
	Type  int         `json:"type"`
	Allow Permissions `json:"allow"`
	Deny  Permissions `json:"deny"`
}
