package discord

// Ready is the data of READY.
type Ready struct {
	Version          int                    `json:"v"`
	User             CurrentUser            `json:"user"`
	Guilds           List[UnavailableGuild] `json:"guilds"`
	SessionID        string                 `json:"session_id"`
	SessionType      string                 `json:"session_type"`
	ResumeGatewayURL string                 `json:"resume_gateway_url"`
	Shard            [2]int                 `json:"shard"` // its number, and how many there are
	Application      ReadyApplication       `json:"application"`
	PrivateChannels  Empty                  `json:"private_channels"`
	Presences        Empty                  `json:"presences"`
	Relationships    Empty                  `json:"relationships"`
}

// ReadyApplication is the part of an Application that READY has.
type ReadyApplication struct {
	ID        Snowflake `json:"id"`
	Flags     int       `json:"flags"`
	FlagsText int       `json:"flags_new,string"` // repeats Flags
}

// UnavailableGuild announces a guild in READY. In GUILD_DELETE it is not Unavailable: the bot is no longer a member.
type UnavailableGuild struct {
	ID          Snowflake `json:"id"`
	Unavailable bool      `json:"unavailable,omitempty"`
}

// GuildCreate is the data of GUILD_CREATE.
type GuildCreate struct {
	Guild
	// Unavailable is false for a guild that READY has announced, and absent for one that the bot has just joined.
	// Libraries tell the two apart by that.
	Unavailable      *bool                `json:"unavailable,omitempty"`
	JoinedAt         Time                 `json:"joined_at"`
	Large            bool                 `json:"large"` // Members lacks some even with the intent for presences
	MemberCount      int                  `json:"member_count"`
	Members          List[Member]         `json:"members"`
	Channels         List[Channel]        `json:"channels"`
	Threads          List[Channel]        `json:"threads"`
	Presences        List[Presence]       `json:"presences"`
	VoiceStates      List[VoiceState]     `json:"voice_states"`
	StageInstances   Empty                `json:"stage_instances"`
	ScheduledEvents  List[ScheduledEvent] `json:"guild_scheduled_events"`
	SoundboardSounds Empty                `json:"soundboard_sounds"`
}

// MembersChunk is the data of GUILD_MEMBERS_CHUNK.
type MembersChunk struct {
	GuildID   Snowflake       `json:"guild_id"`
	Members   List[Member]    `json:"members"`
	Index     int             `json:"chunk_index"`
	Count     int             `json:"chunk_count"`
	NotFound  List[Snowflake] `json:"not_found"`
	Presences *List[Presence] `json:"presences,omitempty"`
	Nonce     string          `json:"nonce,omitempty"`
}

// GuildMember is the data of GUILD_MEMBER_ADD and GUILD_MEMBER_UPDATE.
type GuildMember struct {
	GuildID Snowflake `json:"guild_id"`
	Member
}

// GuildUser is the data of GUILD_MEMBER_REMOVE, GUILD_BAN_ADD and GUILD_BAN_REMOVE.
type GuildUser struct {
	GuildID Snowflake `json:"guild_id"`
	User    User      `json:"user"`
}

// GuildRole is the data of the events about roles. That about a deleted role has only RoleID.
type GuildRole struct {
	GuildID Snowflake `json:"guild_id"`
	Role    *Role     `json:"role,omitempty"`
	RoleID  Snowflake `json:"role_id,omitempty"`
}

// GuildEmojis is the data of GUILD_EMOJIS_UPDATE.
type GuildEmojis struct {
	GuildID Snowflake   `json:"guild_id"`
	Emojis  List[Emoji] `json:"emojis"`
}

// ThreadDelete is the data of THREAD_DELETE.
type ThreadDelete struct {
	ID       Snowflake   `json:"id"`
	Type     ChannelType `json:"type"`
	GuildID  Snowflake   `json:"guild_id"`
	ParentID Snowflake   `json:"parent_id"`
}

// Location says where an event has happened. It is the whole data of WEBHOOKS_UPDATE.
type Location struct {
	ChannelID Snowflake `json:"channel_id"`
	GuildID   Snowflake `json:"guild_id,omitempty"` // absent in a DM
}

// PinsUpdate is the data of CHANNEL_PINS_UPDATE.
type PinsUpdate struct {
	Location
	LastPinTimestamp Time `json:"last_pin_timestamp,omitempty"` // only after a message was pinned
}

// MessageDelete is the data of MESSAGE_DELETE, which has ID, and of MESSAGE_DELETE_BULK, which has IDs.
type MessageDelete struct {
	Location
	ID  Snowflake   `json:"id,omitempty"`
	IDs []Snowflake `json:"ids,omitempty"`
}

// ReactionChange is the data of the events about reactions. Only MESSAGE_REACTION_ADD has all fields.
type ReactionChange struct {
	Location
	MessageID       Snowflake     `json:"message_id"`
	Emoji           *PartialEmoji `json:"emoji,omitempty"`
	UserID          Snowflake     `json:"user_id,omitempty"`
	Member          *Member       `json:"member,omitempty"`
	MessageAuthorID Snowflake     `json:"message_author_id,omitempty"`
	Type            int           `json:"type"`
	Burst           bool          `json:"burst"`
	BurstColors     Empty         `json:"burst_colors"`
}

// PollVote is the data of MESSAGE_POLL_VOTE_ADD and MESSAGE_POLL_VOTE_REMOVE.
type PollVote struct {
	Location
	MessageID Snowflake `json:"message_id"`
	UserID    Snowflake `json:"user_id"`
	AnswerID  int       `json:"answer_id"` // from 1
}

// TypingStart is the data of TYPING_START.
type TypingStart struct {
	Location
	UserID    Snowflake `json:"user_id"`
	Timestamp int64     `json:"timestamp"` // Unix seconds
	Member    *Member   `json:"member,omitempty"`
}

// Presence says whether a member is online.
type Presence struct {
	User         PresenceUser `json:"user"`
	GuildID      Snowflake    `json:"guild_id"`
	Status       string       `json:"status"` // online, idle, dnd or offline
	Activities   Empty        `json:"activities"`
	ClientStatus ClientStatus `json:"client_status"`
}

// PresenceUser names the user of a Presence.
type PresenceUser struct {
	ID Snowflake `json:"id"`
}

// ClientStatus repeats the status of a user who is online.
type ClientStatus struct {
	Web string `json:"web,omitempty"`
}

// VoiceState says in which call a member is.
type VoiceState struct {
	GuildID        Snowflake `json:"guild_id"`
	ChannelID      Snowflake `json:"channel_id"` // null: in none
	UserID         Snowflake `json:"user_id"`
	Member         *Member   `json:"member,omitempty"`
	SessionID      string    `json:"session_id"`
	Deaf           bool      `json:"deaf"`
	Mute           bool      `json:"mute"`
	SelfDeaf       bool      `json:"self_deaf"`
	SelfMute       bool      `json:"self_mute"`
	SelfVideo      bool      `json:"self_video"`
	Suppress       bool      `json:"suppress"`
	RequestToSpeak Null      `json:"request_to_speak_timestamp"`
}

// AuditEntryCreate is the data of GUILD_AUDIT_LOG_ENTRY_CREATE.
type AuditEntryCreate struct {
	AuditEntry
	GuildID Snowflake `json:"guild_id"`
}

// InviteCreate is the data of INVITE_CREATE.
type InviteCreate struct {
	Invite
	ChannelID Snowflake `json:"channel_id"`
}

// InviteDelete is the data of INVITE_DELETE.
type InviteDelete struct {
	Location
	Code string `json:"code"`
}
