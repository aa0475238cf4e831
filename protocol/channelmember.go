package protocol

// ChannelMembership is a user's membership of a private channel.
type ChannelMembership struct {
	ID        AnyID       `json:"id"`
	UserID    UserID      `json:"userId"`
	ChannelID ChannelID   `json:"channelId"`
	JoinedAt  Instant     `json:"joinedAt"`
	AddedBy   *UserID     `json:"addedBy,omitempty"` // absent: not known
	User      *PublicUser `json:"user,omitempty"`    // only in lists of members
}

// AddChannelMember puts a member of the community on the list of a private channel. They then see it, whatever their roles say.
type AddChannelMember struct {
	UserID    UserID    `json:"userId" rule:"uuid,string,nonempty"`
	ChannelID ChannelID `json:"channelId" rule:"uuid,string,nonempty"`
}

// ListChannelMembers returns the members of a private channel, page by page as ListMembers does.
type ListChannelMembers struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	// After is "<joinedAt>,<id>" of the last membership on the previous page, or empty for the first page.
	//
	// The tag has two rules: optionalBlank accepts the empty text, and pattern=<regular expression>|<error message> checks all others.
	// Each \\, is an escaped comma, which does not end the rule.
	After string `query:"after" json:"after" rule:"optionalBlank,pattern=^[0-9-]{10}T[0-9:]{8}[.][0-9]{3}Z\\,[0-9a-fA-F-]{36}$|after must be joinedAt and id of a member\\, with a comma between them"`
	// Limit is the size of the page. 1000 is both the default and the maximum.
	Limit int `query:"limit" json:"limit" rule:"queryWindow=1000"`
}

// ListChannelMemberships returns a user's memberships of private channels. UserID must be the caller's own ID.
type ListChannelMemberships struct {
	UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
}

// GetChannelMember returns one membership of a private channel.
type GetChannelMember struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	UserID    UserID    `path:"userId" json:"userId" rule:"pathUUID"`
}

// RemoveChannelMember takes a user off the list of a private channel. One of their roles may still open it.
type RemoveChannelMember GetChannelMember

// LeaveChannel removes the caller from a private channel.
type LeaveChannel struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
}

// Operations on memberships of private channels. Callers need no permission to list their own memberships or to leave.
var (
	ChannelMemberAdd = Define[AddChannelMember, ChannelMembership](Operation{
		Name: "channelmember.add", Method: "POST", Path: "/api/channel-membership",
		Home: KindCommunity, Key: "channelId", Locate: LocateChannel, Permission: ActionCreateMember,
		Audit: Logged(),
	})
	ChannelMemberList = DefineGranted[ListChannelMembers, ChannelMembersGrant, []ChannelMembership](Operation{
		Name: "channelmember.list", Method: "GET", Path: "/api/channel-membership/channel/{channelId}",
		Home: KindCommunity, Key: "channelId", Locate: LocateChannel, Permission: ActionReadMember,
	})
	// ChannelMemberMine returns the caller's memberships of private channels.
	ChannelMemberMine = Define[None, []ChannelMembership](Operation{
		Name: "channelmember.mine", Method: "GET", Path: "/api/channel-membership/my", Home: KindEdge,
	})
	ChannelMemberOf = Define[ListChannelMemberships, []ChannelMembership](Operation{
		Name: "channelmember.of", Method: "GET", Path: "/api/channel-membership/user/{userId}", Home: KindEdge,
	})
	ChannelMemberGet = DefineGranted[GetChannelMember, ChannelMembersGrant, ChannelMembership](Operation{
		Name: "channelmember.get", Method: "GET", Path: "/api/channel-membership/channel/{channelId}/user/{userId}",
		Home: KindCommunity, Key: "channelId", Locate: LocateChannel, Permission: ActionReadMember,
	})
	ChannelMemberRemove = Define[RemoveChannelMember, None](Operation{
		Name: "channelmember.remove", Method: "DELETE", Path: "/api/channel-membership/channel/{channelId}/user/{userId}",
		Status: 204, Home: KindCommunity, Key: "channelId", Locate: LocateChannel, Permission: ActionDeleteMember,
		Audit: Logged(),
	})
	ChannelMemberLeave = Define[LeaveChannel, None](Operation{
		Name: "channelmember.leave", Method: "DELETE", Path: "/api/channel-membership/leave/{channelId}", Status: 204,
		Home: KindCommunity, Key: "channelId", Locate: LocateChannel,
	})
)
