package protocol

// ChannelPermissions is what a user may do in a channel. The booleans repeat Actions for Semaphore clients.
type ChannelPermissions struct {
	ChannelID ChannelID `json:"channelId"`
	Actions   []string  `json:"actions"`

	View              bool `json:"view"`
	Post              bool `json:"post"`
	ThreadReply       bool `json:"threadReply"`
	Attach            bool `json:"attach"`
	React             bool `json:"react"`
	Connect           bool `json:"connect"`
	Speak             bool `json:"speak"`
	Video             bool `json:"video"`
	Share             bool `json:"share"`
	ManagePermissions bool `json:"managePermissions"`
	Pin               bool `json:"pin"`
	DeleteAny         bool `json:"deleteAny"`
	SeeRemoved        bool `json:"seeRemoved"`

	Restricted bool `json:"restricted"` // the channel is private, or roles or overrides hide it from some members
	// OpenToRoles means that only overrides of single members make it Restricted. They don't take public pages offline.
	OpenToRoles bool `json:"openToRoles,omitempty"`

	TimedOutUntil *Instant `json:"timedOutUntil"` // when the user's timeout ends; null: none
	// The roles that alone suffice to post here, the highest first. The lists are empty if the user may post.
	PostingRoleNames []string `json:"postingRoleNames"`
	PostingRoleIDs   []RoleID `json:"postingRoleIds"` // of the roles in PostingRoleNames
}

// CommunityPermissions is what a user may do in a community, and in each channel of their list.
type CommunityPermissions struct {
	CommunityID CommunityID          `json:"communityId"`
	Actions     []string             `json:"actions"` // in the community itself
	Channels    []ChannelPermissions `json:"channels"`
	OnlineCount int                  `json:"onlineCount"` // of members; a client can spread its reloads after an event by it
	MemberCount int                  `json:"memberCount,omitempty"`

	Hold     *Hold     `json:"hold,omitempty"`     // the permissions change when it ends
	Lockdown *Lockdown `json:"lockdown,omitempty"` // absent: none
}

// ListMyPermissions returns what the caller may do in a community and its channels.
type ListMyPermissions ListChannels

// GetMyPermissions returns what the caller may do in a channel.
type GetMyPermissions GetChannel

// ViewAsRole returns what a member with a given role could do in a community and its channels. It assumes a member who has only this
// role and the role Member, and is in no private channel.
type ViewAsRole struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	RoleID      RoleID      `path:"roleId" json:"roleId" rule:"pathUUID"`
}

// ExplainPermissions returns which rule decides about each action of a member in a channel.
type ExplainPermissions struct {
	ID     ChannelID `path:"id" json:"id" rule:"pathUUID"`
	UserID UserID    `path:"userId" json:"userId" rule:"pathUUID"`
}

// ListOutsiders returns those of some members who can't read a channel, so that a mention there doesn't notify them.
type ListOutsiders struct {
	ID      ChannelID `path:"id" json:"id" rule:"pathUUID"`
	UserIDs string    `query:"userIds" json:"userIds" rule:"string"` // up to 100, separated by commas
}

// Outsiders are members who can't read a channel.
type Outsiders struct {
	UserIDs []UserID `json:"userIds"`
}

// PermissionRule names a step of the rule that decides what a member may do in a channel.
type PermissionRule string

// The steps, in their order. The last one that has something to say about an action decides.
const (
	RuleRoles    PermissionRule = "roles"    // one of the member's roles has the action, or none does
	RuleEveryone PermissionRule = "everyone" // the override for everyone
	RuleRole     PermissionRule = "role"     // the overrides of the member's roles
	RuleListed   PermissionRule = "listed"   // the member is on the list of the private channel
	RuleMember   PermissionRule = "member"   // the member's own override
	RuleOwner    PermissionRule = "owner"    // overrides don't apply to instance owners
	RuleImplied  PermissionRule = "implied"  // an override denies an action that this one depends on
	RuleTimeout  PermissionRule = "timeout"
	RulePending  PermissionRule = "pending" // the member has not accepted the community's rules
	RuleHold     PermissionRule = "hold"    // see Hold
	RuleArchived PermissionRule = "archived"
	RuleHidden   PermissionRule = "hidden"  // an override hides the channel
	RulePrivate  PermissionRule = "private" // the private channel is open neither to the member nor to one of their roles
)

// PermissionDecision says whether a member may perform an action in a channel, and why.
type PermissionDecision struct {
	Action    string         `json:"action"`
	Allowed   bool           `json:"allowed"`
	DecidedBy PermissionRule `json:"decidedBy" enum:"roles,everyone,role,listed,member,owner,implied,timeout,pending,hold,archived,hidden,private"`
	RoleIDs   []RoleID       `json:"roleIds"` // for roles and role: the roles that decide
}

// PermissionExplanation has a decision for each action that an override can name.
type PermissionExplanation struct {
	ChannelID ChannelID            `json:"channelId"`
	UserID    UserID               `json:"userId"`
	Decisions []PermissionDecision `json:"decisions"`
}

// Operations that report the result of roles and overrides.
var (
	PermissionMine = Define[ListMyPermissions, CommunityPermissions](Operation{
		Name: "permission.mine", Method: "GET", Path: "/api/channels/community/{communityId}/permissions/me",
		Rate: RateBurst, Home: KindCommunity, Key: "communityId", Permission: ChannelList.Permission,
	})
	PermissionMineInChannel = Define[GetMyPermissions, ChannelPermissions](Operation{
		Name: "permission.mineInChannel", Method: "GET", Path: "/api/channels/{id}/permissions/me",
		Rate: RateBurst, Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionReadChannel,
	})
	PermissionOfRole = Define[ViewAsRole, CommunityPermissions](Operation{
		Name: "permission.ofRole", Method: "GET", Path: "/api/channels/community/{communityId}/permissions/role/{roleId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageChannelPermissions,
	})
	PermissionExplain = Define[ExplainPermissions, PermissionExplanation](Operation{
		Name: "permission.explain", Method: "GET", Path: "/api/channels/{id}/permissions/member/{userId}",
		Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionManageChannelPermissions,
	})
	PermissionOutsiders = Define[ListOutsiders, Outsiders](Operation{
		Name: "permission.outsiders", Method: "GET", Path: "/api/channels/{id}/permissions/outsiders",
		Rate: RateBurst, Home: KindCommunity, Key: "id", Locate: LocateChannel, Permission: ActionReadMember,
	})
)
