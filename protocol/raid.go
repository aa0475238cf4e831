package protocol

// Limits of raid protection.
const (
	// NewcomerDays is how long after joining a user counts as a newcomer. Only newcomers can be held, reviewed or banned in bulk.
	NewcomerDays = 30
	// MaxRaidAccounts is the page size of ReviewNewcomers, and the largest number of users in BanRaiders and ReleaseMembers.
	MaxRaidAccounts = 1000
	// ReportersForHold is how many members must report a newcomer for a hold. Each must have joined over NewcomerDays ago.
	ReportersForHold = 3
	// ReportedHoldHours is how long that hold lasts if no moderator ends it.
	ReportedHoldHours = 24
)

// Refusals by raid protection.
var (
	ReasonInvitesPaused    = defineReason("INVITES_PAUSED")
	ReasonMemberHeld       = defineReason("MEMBER_HELD")
	ReasonMemberUnverified = defineReason("MEMBER_UNVERIFIED")
	ReasonDMWhileHeld      = defineReason("DM_WHILE_HELD")

	ErrInvitesPaused = Forbidden(ReasonInvitesPaused, "This community has paused its invites. Try again later")
	ErrDMWhileHeld   = Forbidden(ReasonDMWhileHeld, "You can message the members of a community once you can take part in it")
)

// RaidSettings are the settings for how a community detects raids, how it responds, and how long new members wait. 0 turns a check off.
type RaidSettings struct {
	JoinThreshold    int `json:"joinThreshold"`    // this many users who join within the window are a raid
	MessageThreshold int `json:"messageThreshold"` // this many new members with the same text or link within the window are a raid
	WindowSeconds    int `json:"windowSeconds"`

	PauseInvites    bool `json:"pauseInvites"`    // when a raid is detected
	HoldNewcomers   bool `json:"holdNewcomers"`   // when a raid is detected
	LockdownSeconds int  `json:"lockdownSeconds"` // how long that pause and that hold last

	MinAccountSeconds int `json:"minAccountSeconds"` // newcomers can only read until their account is this old
	MinMemberSeconds  int `json:"minMemberSeconds"`  // newcomers can only read until they have been a member for this long

	HoldReported bool `json:"holdReported"` // hold a newcomer whom ReportersForHold older members have reported
}

// DefaultRaidSettings turn everything off.
var DefaultRaidSettings = RaidSettings{WindowSeconds: 60, LockdownSeconds: 3600}

// Causes of a Raid.
const (
	RaidOfJoins    = "joins"
	RaidOfMessages = "messages"
)

// Raid is a wave that a community has detected.
type Raid struct {
	ID         AnyID    `json:"id"`
	Cause      string   `json:"cause" enum:"joins,messages"`
	Since      Instant  `json:"since"` // when the first of its accounts joined
	DetectedAt Instant  `json:"detectedAt"`
	UndoneAt   *Instant `json:"undoneAt"` // when a moderator banned its accounts
	// OnlyAlerts marks equal messages without links, files or mentions, which start no lockdown.
	OnlyAlerts bool `json:"onlyAlerts,omitempty"`
}

// RaidProtection is the state of a community's raid protection.
type RaidProtection struct {
	Settings           RaidSettings `json:"settings"`
	InvitesPausedUntil *Instant     `json:"invitesPausedUntil"` // null: invites work
	HoldUntil          *Instant     `json:"holdUntil"`          // null: newcomers aren't held
	LastRaid           *Raid        `json:"lastRaid"`
}

// Causes of a Hold.
const (
	HoldLockdown   = "lockdown"
	HoldAccountAge = "accountAge"
	HoldMemberAge  = "memberAge"
	HoldReports    = "reports"
)

// Hold is a time during which a new member can only read.
//
// The zero value is no hold.
type Hold struct {
	Cause string  `json:"cause" enum:"lockdown,accountAge,memberAge,reports"` // of several, the one that ends last
	Until Instant `json:"until"`
}

// GetRaidProtection returns a community's raid settings, its lockdown and its last raid.
type GetRaidProtection struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// UpdateRaidSettings changes a community's raid protection settings. The verification level also applies to newcomers who have
// already joined.
type UpdateRaidSettings struct {
	CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	JoinThreshold     *int        `json:"joinThreshold" rule:"optional,max=1000,min=0,int"`
	MessageThreshold  *int        `json:"messageThreshold" rule:"optional,max=1000,min=0,int"`
	WindowSeconds     *int        `json:"windowSeconds" rule:"optional,max=3600,min=1,int"`
	PauseInvites      *bool       `json:"pauseInvites" rule:"optional,bool"`
	HoldNewcomers     *bool       `json:"holdNewcomers" rule:"optional,bool"`
	LockdownSeconds   *int        `json:"lockdownSeconds" rule:"optional,max=604800,min=1,int"`
	MinAccountSeconds *int        `json:"minAccountSeconds" rule:"optional,max=2592000,min=0,int"`
	MinMemberSeconds  *int        `json:"minMemberSeconds" rule:"optional,max=604800,min=0,int"`
	HoldReported      *bool       `json:"holdReported" rule:"optional,bool"`
}

// SetLockdown pauses invites or holds newcomers for a time from now on, at most 7 days. 0 ends the pause or the hold.
type SetLockdown struct {
	CommunityID  CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	PauseSeconds *int        `json:"pauseSeconds" rule:"optional,max=604800,min=0,int"`
	// A new hold includes those who joined in the last 10 minutes, or with a raid that was detected in the last hour.
	HoldSeconds *int `json:"holdSeconds" rule:"optional,max=604800,min=0,int"`
}

// ReviewNewcomers lists the users who have joined recently and aren't banned, the earliest first. It includes older members whose
// flood AutoMod has stopped in that time, as long as its alert is open. BanRaiders and KickRaiders accept those too.
type ReviewNewcomers struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	// Minutes is how far back the list goes. By default it begins with the last raid, or else an hour ago.
	Minutes int `query:"minutes" json:"minutes" rule:"queryOffset=0"`
	Offset  int `query:"offset" json:"offset" rule:"queryOffset=0"`
}

// NewcomerReview is the answer to ReviewNewcomers.
type NewcomerReview struct {
	Since     Instant    `json:"since"`
	Total     int        `json:"total"` // on all pages
	Newcomers []Newcomer `json:"newcomers"`
}

// Newcomer is a user who has joined recently. Only messages in channels that the caller can read count.
type Newcomer struct {
	User             PublicUser `json:"user"`
	AccountCreatedAt Instant    `json:"accountCreatedAt"`
	JoinedAt         Instant    `json:"joinedAt"`
	HasLeft          bool       `json:"hasLeft"`
	IsTrusted        bool       `json:"isTrusted"` // a moderator, or released by one
	HeldUntil        *Instant   `json:"heldUntil"`
	MessageCount     int        `json:"messageCount"`
	LastMessage      *string    `json:"lastMessage"` // its first 200 characters, in lower case
	InviteCode       *string    `json:"inviteCode"`  // shortened to ShownInviteCode characters
}

// ReleaseMembers ends the holds of new members, so that they can take part. That includes the holds of the verification level, and
// lasts until they join again.
type ReleaseMembers struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	UserIDs     []UserID    `json:"userIds" rule:"arrayMax=1000,eachUUID,array"`
}

// KickRaiders removes up to MaxRaidAccounts newcomers from a community at once. The users can join again, and their messages stay.
type KickRaiders struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	UserIDs     []UserID    `json:"userIds" rule:"arrayMax=1000,eachUUID,array"`
	Reason      *string     `json:"reason" rule:"optional,string"`

	DeleteMessageSeconds *int `json:"deleteMessageSeconds,omitempty" rule:"optional,max=604800,min=0,int"` // as for KickMember
}

// BanRaiders permanently bans up to MaxRaidAccounts newcomers at once. A newcomer has joined in the last NewcomerDays days.
//
// It is one transaction.
type BanRaiders struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	UserIDs     []UserID    `json:"userIds" rule:"arrayMax=1000,eachUUID,array"`
	Reason      *string     `json:"reason" rule:"optional,string"`
	// Also deletes what they wrote in any channel since this time, but at most 30 days back.
	DeleteMessagesSince *Instant `json:"deleteMessagesSince" rule:"optional,isoDate"`
}

// CleanupSince returns the time of the oldest messages that a ban at the time now deletes, or 0 if it deletes none.
func (b BanRaiders) CleanupSince(now Instant) Instant {
	if b.DeleteMessagesSince == nil {
		return 0
	}
	return min(now, max(*b.DeleteMessagesSince, NewcomersSince(now)))
}

// NewcomersSince returns the earliest time of joining that makes a user a newcomer.
func NewcomersSince(now Instant) Instant { return InstantOf(now.Time().AddDate(0, 0, -NewcomerDays)) }

// BannedRaiders is the answer to BanRaiders and KickRaiders.
type BannedRaiders struct {
	UserIDs []UserID `json:"userIds"` // without those who aren't newcomers, or whom the caller doesn't outrank
}

// What the audit log compares.
const (
	AuditRaidSettings AuditSubject = "raidSettings"
	AuditLockdown     AuditSubject = "lockdown"
)

// AuditRaidDetected is the kind of the entry about a detection and its automatic lockdown.
var AuditRaidDetected = DefineAuditKind("raid.detect")

// Operations on raid protection.
var (
	RaidGet = Define[GetRaidProtection, RaidProtection](Operation{
		Name: "raid.get", Method: "GET", Path: "/api/raid-protection/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionKickUser,
	})
	RaidUpdateSettings = Define[UpdateRaidSettings, RaidProtection](Operation{
		Name: "raid.updateSettings", Method: "PATCH", Path: "/api/raid-protection/{communityId}/settings",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity, Audit: LoggedChange(AuditRaidSettings),
	})
	RaidSetLockdown = Define[SetLockdown, RaidProtection](Operation{
		Name: "raid.setLockdown", Method: "PATCH", Path: "/api/raid-protection/{communityId}/lockdown",
		Home: KindCommunity, Key: "communityId", Permission: ActionKickUser, Audit: LoggedChange(AuditLockdown),
	})
	RaidReview = DefineGranted[ReviewNewcomers, NewcomersGrant, NewcomerReview](Operation{
		Name: "raid.review", Method: "GET", Path: "/api/raid-protection/{communityId}/newcomers",
		Home: KindCommunity, Key: "communityId", Permission: ActionKickUser,
	})
	RaidRelease = Define[ReleaseMembers, None](Operation{
		Name: "raid.release", Method: "POST", Path: "/api/raid-protection/{communityId}/release", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionKickUser, Audit: Logged("userIds"),
	})
	RaidBan = Define[BanRaiders, BannedRaiders](Operation{
		Name: "raid.ban", Method: "POST", Path: "/api/raid-protection/{communityId}/ban", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionBanUser, Audit: Logged("deleteMessagesSince"),
	})
	RaidKick = Define[KickRaiders, BannedRaiders](Operation{
		Name: "raid.kick", Method: "POST", Path: "/api/raid-protection/{communityId}/kick", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionKickUser, Audit: Logged("deleteMessageSeconds"),
	})
)

// EventHoldChanged reports that the user's hold in a community may have changed. The members concerned get it, or all members if
// those are many. Call permission.mine for the hold. There is no event when a hold expires.
var EventHoldChanged = DefineEvent[HoldChanged]("holdChanged")

// HoldChanged is the payload of the event holdChanged.
type HoldChanged struct {
	CommunityID CommunityID `json:"communityId"`
}

// Lockdown is the part of RaidProtection that all members may see.
type Lockdown struct {
	CommunityID        CommunityID `json:"communityId"`
	InvitesPausedUntil *Instant    `json:"invitesPausedUntil"`
	HoldUntil          *Instant    `json:"holdUntil"`
}

// EventLockdownChanged reports that a community's pause of invites or hold of newcomers has changed. All members get it. There is
// no event when a lockdown expires.
var EventLockdownChanged = DefineEvent[Lockdown]("lockdownChanged")
