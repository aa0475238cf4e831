package protocol

import "encoding/json"

// Actions in the moderation log. Clients of earlier releases fail on any other value, so newer kinds of entries take
// the closest of these, and LogDetails tells them apart.
const (
	LogBan           = "BAN_USER"
	LogUnban         = "UNBAN_USER"
	LogKick          = "KICK_USER"
	LogTimeout       = "TIMEOUT_USER"
	LogRemoveTimeout = "REMOVE_TIMEOUT"
	LogDeleteMessage = "DELETE_MESSAGE"
	LogPin           = "PIN_MESSAGE"
	LogUnpin         = "UNPIN_MESSAGE"
)

// LogDetails is the metadata of an entry of the moderation log.
type LogDetails struct {
	DurationSeconds      int      `json:"durationSeconds,omitempty"`      // of a timeout
	ExpiresAt            *Instant `json:"expiresAt,omitempty"`            // of a ban or timeout
	DeleteMessageSeconds int      `json:"deleteMessageSeconds,omitempty"` // of a ban, kick or timeout
	VoiceMute            bool     `json:"voiceMute,omitempty"`            // LogTimeout or LogRemoveTimeout is about a voice mute
	Deafen               bool     `json:"deafen,omitempty"`               // with VoiceMute: it is about hearing, not speaking
	AuthorID             *UserID  `json:"authorId,omitempty"`             // of the messages, if they all have the same
	MessageCount         int      `json:"messageCount,omitempty"`         // LogDeleteMessage is about RemoveMessages
	ReactionCount        int      `json:"reactionCount,omitempty"`        // LogDeleteMessage is about ClearReactions
}

// Limits of moderation.
const (
	// MaxReason is the maximum length of a moderator's reason, in code points. The rest is cut off.
	MaxReason = 512
	// ModerationPageSize is the page size of the lists of bans, timeouts and pins.
	ModerationPageSize = 1000
)

// Moderated is the answer to an action of a moderator.
type Moderated struct {
	Success bool   `json:"success"`
	Message string `json:"message"`
}

// Requests of moderators about members.
type (
	// BanMember bans a user from a community, and removes them if they are a member. A current ban keeps its reason and gets the
	// new end. An earlier end needs the permission UNBAN_USER.
	BanMember struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		Reason      *string     `json:"reason" rule:"optional,string"`
		ExpiresAt   *Instant    `json:"expiresAt" rule:"optional,isoDate,endOfDay"` // absent: never; date only: end of that day
		// Also deletes what the user wrote in any channel during this time before the ban, at most 7 days.
		DeleteMessageSeconds *int `json:"deleteMessageSeconds" rule:"optional,max=604800,min=0,int"`
	}
	// UnbanMember lifts a user's ban from a community. The user doesn't become a member again.
	UnbanMember struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		Reason      *string     `json:"reason" rule:"optional,string"`
	}
	// KickMember removes a member from a community. They may join again.
	KickMember struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		Reason      *string     `json:"reason" rule:"optional,string"`
		// As for a ban, but only in the channels where the caller has DELETE_ANY_MESSAGE.
		DeleteMessageSeconds *int `json:"deleteMessageSeconds" rule:"optional,max=604800,min=0,int"`
	}
	// TimeoutMember forbids a member to write and speak for some time. It replaces a current timeout, whose
	// reason stays unless there is a new one.
	TimeoutMember struct {
		CommunityID     CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID          UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		DurationSeconds int         `json:"durationSeconds" rule:"max=2419200,min=1,int"` // at most 28 days; at least 60 unless a bot asks
		Reason          *string     `json:"reason" rule:"optional,string"`
		// As for a ban, but only in the channels where the caller has DELETE_ANY_MESSAGE.
		DeleteMessageSeconds *int `json:"deleteMessageSeconds" rule:"optional,max=604800,min=0,int"`
	}
	// RemoveTimeout ends a member's timeout early.
	RemoveTimeout UnbanMember
)

// CleanupSince returns the time of the oldest messages that a sanction at the time now deletes, or 0 if it deletes none.
func CleanupSince(deleteMessageSeconds *int, now Instant) Instant {
	if seconds := ValueOr(deleteMessageSeconds, 0); seconds > 0 {
		return now - Instant(seconds)*1000
	}
	return 0
}

// Requests that read bans, timeouts and the moderation log.
type (
	// ListBans returns a page of a community's current bans, the newest first.
	ListBans struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Search      string      `query:"search" json:"search,omitempty" rule:"optional,max=100,string"` // part of a username, display name or reason
		Limit       int         `query:"limit" json:"limit" rule:"queryWindow=1000"`
		// "<createdAt>,<id>" of the previous page's last entry. Its ID alone works only while that entry exists.
		ContinuationToken string `query:"continuationToken" json:"continuationToken"`
	}
	// GetBan returns a user's current ban from a community.
	GetBan GetTimeout
	// ListTimeouts returns a page of a community's current timeouts, the newest first.
	ListTimeouts ListBans
	// GetTimeout returns whether a member is timed out.
	GetTimeout struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// ListModerationLog returns a part of the moderation log, the newest entries first. By default it skips no entries
	// and returns 50. An empty Action selects all actions.
	ListModerationLog struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Limit       int         `query:"limit" json:"limit" rule:"queryInt=50"`
		Offset      int         `query:"offset" json:"offset" rule:"queryOffset=0"`
		Action      string      `query:"action" json:"action" rule:"optionalBlank,enum=BAN_USER;UNBAN_USER;KICK_USER;TIMEOUT_USER;REMOVE_TIMEOUT;DELETE_MESSAGE;PIN_MESSAGE;UNPIN_MESSAGE"`
	}
)

// Ban is a current ban.
type Ban struct {
	ID          AnyID       `json:"id"`
	CommunityID CommunityID `json:"communityId"`
	UserID      UserID      `json:"userId"`
	ModeratorID *UserID     `json:"moderatorId"` // null if the moderator's account was deleted
	Reason      *string     `json:"reason"`
	CreatedAt   Instant     `json:"createdAt"`
	ExpiresAt   *Instant    `json:"expiresAt"` // null: never
	Active      bool        `json:"active"`    // always true
	User        *PublicUser `json:"user"`
	Moderator   *PublicUser `json:"moderator"`
}

// Timeout is a current timeout.
type Timeout struct {
	ID          AnyID       `json:"id"`
	CommunityID CommunityID `json:"communityId"`
	UserID      UserID      `json:"userId"`
	ModeratorID *UserID     `json:"moderatorId"`
	Reason      *string     `json:"reason"`
	CreatedAt   Instant     `json:"createdAt"`
	ExpiresAt   Instant     `json:"expiresAt"`
	User        *PublicUser `json:"user"`
	Moderator   *PublicUser `json:"moderator"`
}

// TimeoutStatus says whether a member is timed out.
type TimeoutStatus struct {
	IsTimedOut bool     `json:"isTimedOut"`
	ExpiresAt  *Instant `json:"expiresAt,omitempty"`
	Reason     *string  `json:"reason,omitempty"` // only if the caller is the timed-out member
}

// ModerationEntry is an entry of the moderation log. For a channel that the caller can't read, it has no target, reason or metadata.
type ModerationEntry struct {
	ID              AnyID           `json:"id"`
	CommunityID     CommunityID     `json:"communityId"`
	ModeratorID     *UserID         `json:"moderatorId"`
	TargetUserID    *UserID         `json:"targetUserId"`
	TargetMessageID *MessageID      `json:"targetMessageId"`
	Action          string          `json:"action" enum:"BAN_USER,UNBAN_USER,KICK_USER,TIMEOUT_USER,REMOVE_TIMEOUT,DELETE_MESSAGE,PIN_MESSAGE,UNPIN_MESSAGE"`
	Reason          *string         `json:"reason"`
	Metadata        json.RawMessage `json:"metadata"` // details, such as durationSeconds, voiceMute, messageCount or reactionCount; null: none
	CreatedAt       Instant         `json:"createdAt"`
	Moderator       *PublicUser     `json:"moderator"`
	TargetUser      *PublicUser     `json:"targetUser"`

	// TargetMessage is only for the edge. It is nil if the message is purged or hidden.
	TargetMessage *MessageRef `json:"-"`
}

// ModerationLog is a part of the moderation log.
type ModerationLog struct {
	Logs  []ModerationEntry `json:"logs"`
	Total int               `json:"total"` // number of all entries that match the request
}

// Operations on moderation of members.
var (
	ModerationBan = Define[BanMember, Moderated](Operation{
		Name: "moderation.ban", Method: "POST", Path: "/api/moderation/ban/{communityId}/{userId}", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionBanUser,
		Audit: Logged("expiresAt", "deleteMessageSeconds"),
	})
	ModerationUnban = Define[UnbanMember, Moderated](Operation{
		Name: "moderation.unban", Method: "DELETE", Path: "/api/moderation/ban/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionUnbanUser,
		Audit: Logged(),
	})
	ModerationKick = Define[KickMember, Moderated](Operation{
		Name: "moderation.kick", Method: "POST", Path: "/api/moderation/kick/{communityId}/{userId}", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionKickUser,
		Audit: LoggedChange(AuditMember, "deleteMessageSeconds"),
	})
	ModerationTimeout = Define[TimeoutMember, Moderated](Operation{
		Name: "moderation.timeout", Method: "POST", Path: "/api/moderation/timeout/{communityId}/{userId}", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionTimeoutUser,
		Audit: LoggedChange(AuditMember, "durationSeconds", "deleteMessageSeconds"),
	})
	ModerationRemoveTimeout = Define[RemoveTimeout, Moderated](Operation{
		Name: "moderation.removeTimeout", Method: "DELETE", Path: "/api/moderation/timeout/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionTimeoutUser,
		Audit: LoggedChange(AuditMember),
	})
	ModerationBans = DefineGranted[ListBans, TimedGrant, []Ban](Operation{
		Name: "moderation.bans", Method: "GET", Path: "/api/moderation/bans/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList,
	})
	ModerationGetBan = DefineGranted[GetBan, TimedGrant, Ban](Operation{
		Name: "moderation.getBan", Method: "GET", Path: "/api/moderation/ban/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList,
	})
	ModerationTimeouts = DefineGranted[ListTimeouts, TimedGrant, []Timeout](Operation{
		Name: "moderation.timeouts", Method: "GET", Path: "/api/moderation/timeouts/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewBanList,
	})
	ModerationTimeoutStatus = Define[GetTimeout, TimeoutStatus](Operation{
		Name: "moderation.timeoutStatus", Method: "GET", Path: "/api/moderation/timeout-status/{communityId}/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadMember,
	})
	ModerationLogs = DefineGranted[ListModerationLog, TimedGrant, ModerationLog](Operation{
		Name: "moderation.logs", Method: "GET", Path: "/api/moderation/logs/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewModerationLogs,
	})
)

// Events.
var (
	EventUserBanned     = DefineEvent[UserBanned]("userBanned")
	EventUserUnbanned   = DefineEvent[UserUnbanned]("userUnbanned")
	EventUserTimedOut   = DefineEvent[UserTimedOut]("userTimedOut")
	EventTimeoutRemoved = DefineEvent[TimeoutRemoved]("timeoutRemoved")
)

// Payloads of events about moderation. UserKicked is in member.go.
type (
	// UserBanned reports that a user was banned from a community. All members get it, and so does the user if they were one. Of the
	// users in one raid.ban, other members hear only about the first, while bots hear about all.
	UserBanned struct {
		CommunityID CommunityID `json:"communityId"`
		UserID      UserID      `json:"userId"`
		ModeratorID UserID      `json:"moderatorId"`         // all zeros, except for readers of the moderation log
		Reason      *string     `json:"reason,omitempty"`    // only for the user and for readers of the moderation log
		ExpiresAt   *Instant    `json:"expiresAt,omitempty"` // absent: never
	}
	// UserUnbanned reports that a user's ban was lifted. The community's members get it, but not that user.
	UserUnbanned struct {
		CommunityID CommunityID `json:"communityId"`
		UserID      UserID      `json:"userId"`
		ModeratorID UserID      `json:"moderatorId"` // all zeros, except for readers of the moderation log
	}
	// UserTimedOut reports that a member was timed out. All members of the community get it.
	UserTimedOut struct {
		CommunityID     CommunityID `json:"communityId"`
		UserID          UserID      `json:"userId"`
		ModeratorID     UserID      `json:"moderatorId"`      // all zeros, except for readers of the moderation log
		Reason          *string     `json:"reason,omitempty"` // only for the user and for readers of the moderation log
		DurationSeconds int         `json:"durationSeconds"`
		ExpiresAt       Instant     `json:"expiresAt"`
	}
	// TimeoutRemoved reports that a member's timeout was ended early. All members of the community get it.
	TimeoutRemoved struct {
		CommunityID CommunityID `json:"communityId"`
		UserID      UserID      `json:"userId"`
		ModeratorID UserID      `json:"moderatorId"`      // all zeros, except for readers of the moderation log
		Reason      *string     `json:"reason,omitempty"` // only for the user and for readers of the moderation log
	}
)
