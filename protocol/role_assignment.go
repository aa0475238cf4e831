package protocol

// Requests that change several assignments of roles in one step.
type (
	// SetMemberRoles replaces the roles of a member. It neither gives nor takes the role Member. It changes nothing unless the
	// caller could make each change with AssignRole or UnassignRole.
	SetMemberRoles struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		RoleIDs     []RoleID    `json:"roleIds" rule:"arrayMax=250,eachUUID,array"`
	}
	// ForceDeleteRole deletes a role even if members still have it. It causes roleDeleted, but no roleUnassigned.
	ForceDeleteRole DeleteRole
)

// Operations.
var (
	RoleSetOfMember = Define[SetMemberRoles, None](Operation{
		Name: "role.setOfMember", Method: "PUT", Path: "/api/roles/community/{communityId}/users/{userId}/roles", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateMember,
		Audit: LoggedChange(AuditMember),
	})
	RoleForceDelete = Define[ForceDeleteRole, None](Operation{
		Name: "role.forceDelete", Method: "POST", Path: "/api/roles/community/{communityId}/{roleId}/force-delete", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionDeleteRole,
		Audit: LoggedChange(AuditRole),
	})
)
