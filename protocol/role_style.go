package protocol

// MaxStyleHolders is the largest number of user IDs in all roles of a RoleStyleList together.
const MaxStyleHolders = 2000

// ListRoleStyles is the request of RoleStyles.
type ListRoleStyles ListRoles

// RoleStyleList is the reply to ListRoleStyles.
type RoleStyleList struct {
	Roles []RoleStyle `json:"roles"`
}

// RoleStyle says how the members of a role appear.
type RoleStyle struct {
	ID       RoleID   `json:"id"`
	Name     string   `json:"name"`
	Position int      `json:"position"` // lower is higher
	Color    *string  `json:"color"`    // #rrggbb
	Hoist    bool     `json:"hoist"`
	UserIDs  []UserID `json:"userIds"`
}

// RoleStyles returns the roles of a community that have a color or a heading, the highest first, with their members. It leaves out
// the default role Member. The reply has at most MaxStyleHolders user IDs: the largest roles lack some, offline members first.
var RoleStyles = Define[ListRoleStyles, RoleStyleList](Operation{
	Name: "role.styles", Method: "GET", Path: "/api/roles/community/{communityId}/styles",
	Home: KindCommunity, Key: "communityId", Permission: ActionReadMember, Revision: 10,
})
