package protocol

// AssignMany is the request of RoleAssignMany.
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

// RoleAssignMany gives a role to several members, or takes it from them. It skips users who need no change, and those for whom a
// single change would be refused. It doesn't take Community Admin. All members get roleMembersChanged, while roleAssigned and
// roleUnassigned go only to the member that they name.
var RoleAssignMany = Define[AssignMany, RoleMembersChanged](Operation{
	Name: "role.assignMany", Method: "PATCH", Path: "/api/roles/community/{communityId}/{roleId}/users",
	Home: KindCommunity, Key: "communityId", Permission: ActionUpdateMember, Audit: Logged("assigned"),
})

// EventRoleMembersChanged reports that many members may have gained or lost a role at once. All members of the community get it,
// after RoleAssignMany or a restore from the trash.
//
// It names no users, so that its size doesn't multiply.
var EventRoleMembersChanged = DefineEvent[RoleChanged]("roleMembersChanged")
