package protocol

// What every member may know and do about roles.

// RoleSummary is a Role without its permissions. Clients need it to show names in color, to complete mentions, and to
// offer moderation only where the order of roles allows it.
//
// Staff is set for a role with one of StaffActions.
type RoleSummary struct {
	ID             RoleID   `json:"id"`
	Name           string   `json:"name"`
	Kind           RoleKind `json:"kind,omitempty" enum:"COMMUNITY_ADMIN,MODERATOR,MEMBER"`
	Position       int      `json:"position"` // lower is higher
	Color          *string  `json:"color"`    // #rrggbb
	Mentionable    bool     `json:"mentionable"`
	SelfAssignable bool     `json:"selfAssignable"`
	Group          string   `json:"group,omitempty"`
	PickOne        bool     `json:"pickOne,omitempty"`
	Rank           int      `json:"rank"` // a member has the highest rank of their roles

	BotID       *UserID `json:"botId,omitempty"`       // the bot that got the role when it was added
	MemberCount *int    `json:"memberCount,omitempty"` // only if the request has memberCounts
	Staff       bool    `json:"staff,omitempty"`       // the role may time out, kick or ban members, or delete any message
}

// MemberRoleIDs has the roles of a member. The member's rank is the highest among these roles, or 0 without one. Members
// may moderate only members of a lower rank, and no instance owner.
type MemberRoleIDs struct {
	UserID        UserID   `json:"userId"`
	RoleIDs       []RoleID `json:"roleIds"`
	InstanceOwner bool     `json:"instanceOwner"`
	TimedOutUntil *Instant `json:"timedOutUntil,omitempty"`
}

type (
	// ListRoleSummaries returns the roles of a community, the highest first.
	ListRoleSummaries struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		// With "true", a caller who may list the members of roles also gets their numbers.
		MemberCounts string `query:"memberCounts" json:"memberCounts,omitempty" rule:"optionalBlank,enum=true;false"`
	}
	// ListMemberRoleIDs returns the roles of up to 100 members. It leaves out users who are not members.
	ListMemberRoleIDs struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserIDs     []UserID    `json:"userIds" rule:"arrayMax=100,eachUUID,array"`
	}
	// TakeRole gives the caller a self-assignable role. It succeeds if the caller has the role already.
	TakeRole DeleteRole
	// DropRole takes a self-assignable role from the caller. It succeeds if the caller doesn't have the role.
	DropRole DeleteRole
)

// Operations.
var (
	RoleSummaries = Define[ListRoleSummaries, []RoleSummary](Operation{
		Name: "role.summaries", Method: "GET", Path: "/api/roles/community/{communityId}/summaries", Rate: RateBurst,
		Home: KindCommunity, Key: "communityId", Permission: ActionReadCommunity,
	})
	RoleOfMembers = Define[ListMemberRoleIDs, []MemberRoleIDs](Operation{
		Name: "role.ofMembers", Method: "POST", Path: "/api/roles/community/{communityId}/members", Status: 200, Rate: RateBurst,
		Home: KindCommunity, Key: "communityId", Permission: ActionReadMember,
	})
	RoleTake = Define[TakeRole, None](Operation{
		Name: "role.take", Method: "PUT", Path: "/api/roles/my/community/{communityId}/{roleId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionReadCommunity,
	})
	RoleDrop = Define[DropRole, None](Operation{
		Name: "role.drop", Method: "DELETE", Path: "/api/roles/my/community/{communityId}/{roleId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionReadCommunity,
	})
)
