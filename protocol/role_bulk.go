package protocol

// AssignMany gives a role to several members, or takes it from them. It skips users who need no change, and those for
// whom a single change would be refused. It doesn't take Community Admin.
type AssignMany struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	RoleID      RoleID      `path:"roleId" json:"roleId" rule:"pathUUID"`
	UserIDs     []UserID    `json:"userIds" rule:"arrayMax=250,eachUUID,array"`
	Assigned    bool        `json:"assigned" rule:"nonempty,bool"` // false: take the role
}

// RoleMembersChanged names the members whom AssignMany has changed.
type RoleMembersChanged struct {
	CommunityID CommunityID `json:"communityId"`
	RoleID      RoleID      `json:"roleId"`
	UserIDs     []UserID    `json:"userIds"`
	Assigned    bool        `json:"assigned"`
}

// RoleAssignMany sends roleAssigned or roleUnassigned only to the member that it is about.
var RoleAssignMany = Define[AssignMany, RoleMembersChanged](Operation{
	Name: "role.assignMany", Method: "PATCH", Path: "/api/roles/community/{communityId}/{roleId}/users",
	Home: KindCommunity, Key: "communityId", Permission: ActionUpdateMember, Audit: Logged("assigned"),
})

// EventRoleMembersChanged tells all members of an AssignMany. It names no users, so that its size doesn't multiply.
var EventRoleMembersChanged = DefineEvent[RoleChanged]("roleMembersChanged")
