package protocol

import "encoding/json"

// AuditSource says what has made a change.
type AuditSource string

// Sources of changes. Only AuditByUser, which includes bots, has an actor.
const (
	AuditByUser           AuditSource = "USER"
	AuditByCommandLine    AuditSource = "COMMAND_LINE"
	AuditByAutoMod        AuditSource = "AUTOMOD"
	AuditByRaidProtection AuditSource = "RAID_PROTECTION"
	AuditBySSO            AuditSource = "SSO"
	AuditByServer         AuditSource = "SERVER"
)

// AuditChange is the change of one field. For a list, Before has the removed items and After the added ones, unless
// only their order has changed.
type AuditChange struct {
	Field   string          `json:"field"`
	Of      *AnyID          `json:"of,omitempty"`      // the role or user that the field is about; the zero ID: everyone
	Before  json.RawMessage `json:"before,omitempty"`  // absent: there was no value
	After   json.RawMessage `json:"after,omitempty"`   // absent: there is no value
	Omitted int             `json:"omitted,omitempty"` // how many items of long lists are left out

	// Previous is the whole override before a change of its allowed or denied actions. Absent: the override is new, or the
	// entry is from an earlier release.
	Previous json.RawMessage `json:"previous,omitempty"`
}

// AuditEntry is an entry of an audit log.
type AuditEntry struct {
	ID        AnyID       `json:"id"`
	CreatedAt Instant     `json:"createdAt"`
	Kind      string      `json:"kind"` // usually the name of an operation, such as role.update
	Source    AuditSource `json:"source" enum:"USER,COMMAND_LINE,AUTOMOD,RAID_PROTECTION,SSO,SERVER"`
	ActorID   *UserID     `json:"actorId"` // null unless the source is a user whose account still exists
	// The entry is about a channel or category that the caller can't see, so all fields below are empty.
	Hidden      bool          `json:"hidden"`
	UserID      *UserID       `json:"userId"`      // the affected user, such as the author of a message
	UserDeleted bool          `json:"userDeleted"` // the affected user's account no longer exists
	ChannelID   *ChannelID    `json:"channelId"`
	TargetID    *AnyID        `json:"targetId"`   // what was changed, such as a role
	TargetName  *string       `json:"targetName"` // at the time of the change
	Reason      *string       `json:"reason"`
	Changes     []AuditChange `json:"changes"` // the zero ID stands for a channel or category that the caller can't see
}

// AuditLog is a page of an audit log, the newest entries first.
type AuditLog struct {
	Entries []AuditEntry `json:"entries"`
	// The users that the entries refer to.
	Users []PublicUser `json:"users"`
	// The names of the roles, channels, categories and communities that the entries refer to, by ID.
	Names             map[string]string `json:"names"`
	ContinuationToken *string           `json:"continuationToken"` // null on the last page
}

// Requests that read an audit log. Absent filters select all entries.
type (
	// ListAudit returns a page of a community's audit log, newest first.
	ListAudit struct {
		CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		ActorID           *UserID     `query:"actorId" json:"actorId" rule:"queryUUID"` // who made the change
		UserID            *UserID     `query:"userId" json:"userId" rule:"queryUUID"`   // whom it affected
		Kinds             string      `query:"kinds" json:"kinds"`                      // separated by commas
		Limit             int         `query:"limit" json:"limit" rule:"queryInt=50"`
		ContinuationToken string      `query:"continuationToken" json:"continuationToken"`
	}
	// ListServerAudit returns a page of the server's audit log. Its fields are those of ListAudit.
	ListServerAudit struct {
		ActorID           *UserID `query:"actorId" json:"actorId" rule:"queryUUID"` // who made the change
		UserID            *UserID `query:"userId" json:"userId" rule:"queryUUID"`   // whom it affected
		Kinds             string  `query:"kinds" json:"kinds"`                      // separated by commas
		Limit             int     `query:"limit" json:"limit" rule:"queryInt=50"`
		ContinuationToken string  `query:"continuationToken" json:"continuationToken"`
	}
)

// Operations on audit logs.
var (
	AuditList = DefineGranted[ListAudit, AuditGrant, AuditLog](Operation{
		Name: "audit.list", Method: "GET", Path: "/api/audit-log/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionViewModerationLogs,
	})
	// AuditListOfServer returns a page of the server's audit log, newest first.
	//
	// It is for owners, because it names communities and reset links, which nobody else may list.
	AuditListOfServer = Define[ListServerAudit, AuditLog](Operation{
		Name: "audit.listOfServer", Method: "GET", Path: "/api/audit-log/server",
		Home: KindEdge, Permission: ActionReadInstanceSettings, OwnersOnly: true,
	})
)
