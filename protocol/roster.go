package protocol

// GetRoster is the request of MemberRoster.
type GetRoster struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Offset      int         `query:"offset" json:"offset" rule:"queryOffset=0"`
	Limit       int         `query:"limit" json:"limit" rule:"queryWindow=100"`
	ChannelID   *ChannelID  `query:"channelId" json:"channelId,omitempty" rule:"optionalBlank,uuid"` // lists only those who see it, as the caller must
}

// Roster is a part of a community's member list.
type Roster struct {
	Groups []RosterGroup `json:"groups"` // all groups that have members, in order
	Offset int           `json:"offset"` // index of the first row in the whole list
	Rows   []RosterRow   `json:"rows"`
}

// RosterGroup is a heading in the list with the number of members below it.
type RosterGroup struct {
	RoleID *RoleID `json:"roleId"` // null for offline members and for those without a role that has `hoist`
	Name   *string `json:"name"`   // of the role
	Online bool    `json:"online"`
	Count  int     `json:"count"`

	RoleKind RoleKind `json:"roleKind,omitempty" enum:"COMMUNITY_ADMIN,MODERATOR,MEMBER"` // only for a default role
}

// RosterRow is a member in the list.
type RosterRow struct {
	UserID  UserID     `json:"userId"`
	User    PublicUser `json:"user"`
	RoleIDs []RoleID   `json:"roleIds"`
	Online  bool       `json:"online"`

	Availability Availability `json:"availability,omitempty" enum:"idle,dnd"`
	Nickname     string       `json:"nickname,omitempty"`
}

// MemberRoster returns a part of a community's member list in the order in which clients show it. First come the members who are
// online, grouped by their highest role with `hoist`, then all others in one group. Within a group, members are sorted by the name
// that clients show: the nickname, the display name or the username. The part begins at row Offset, counted from 0, and has up to
// Limit rows, at most 100.
//
// The edge makes the Roster from the RosterGrant of the community.
var MemberRoster = DefineGranted[GetRoster, RosterGrant, Roster](Operation{
	Name: "member.roster", Method: "GET", Path: "/api/membership/community/{communityId}/roster",
	Home: KindCommunity, Key: "communityId", Permission: ActionReadMember,
})

// MaxOnlineMembers is the largest number of users in an OnlineList.
const MaxOnlineMembers = 1000

// ListOnlineMembers returns the first MaxOnlineMembers members of a community who are online, in the order of MemberRoster.
type ListOnlineMembers struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// OnlineList is the reply to ListOnlineMembers.
type OnlineList struct {
	Members   []OnlineMember `json:"members"`
	Total     int            `json:"total"`     // members who are online
	Truncated bool           `json:"truncated"` // more are online than the list may have
}

// OnlineMember is a member in an OnlineList.
type OnlineMember struct {
	UserID   UserID     `json:"userId"`
	JoinedAt Instant    `json:"joinedAt"`
	User     PublicUser `json:"user"`
	Idle     bool       `json:"idle"`
}

// ListViewers returns a page of the members who see a channel, with their roles, ordered by their user IDs. The caller must see it too.
type ListViewers struct {
	ChannelID         ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	Limit             int       `query:"limit" json:"limit" rule:"queryWindow=500"`
	ContinuationToken *UserID   `query:"continuationToken" json:"continuationToken,omitempty" rule:"optionalBlank,uuid"` // of the last page
}

// Other parts of the member list.
var (
	MemberOnline = DefineGranted[ListOnlineMembers, RosterGrant, OnlineList](Operation{
		Name: "member.online", Method: "GET", Path: "/api/membership/community/{communityId}/online",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadMember, Revision: 10,
	})
	MemberViewers = DefineGranted[ListViewers, ViewersGrant, MemberPage](Operation{
		Name: "member.viewers", Method: "GET", Path: "/api/membership/channel/{channelId}/viewers",
		Home: KindCommunity, Key: "channelId", Locate: LocateChannel, Permission: ActionReadMember, Revision: 10,
	})
)
