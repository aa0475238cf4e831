package protocol

// Values of Role.Position.
const (
	PositionAdmin        = 10
	PositionModerator    = 20
	PositionMember       = 100 // unless another role needs this or a greater position, because Member stays last
	PositionInstanceRole = 50  // of custom roles of the instance; the order of instance roles has no effect
	MaxPosition          = 100_000
)

// ReorderRoles is the request of RoleReorder.
type ReorderRoles struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	RoleIDs     []RoleID    `json:"roleIds" merge:"whole" rule:"arrayMax=1000,eachUUID,array"`
}

// RoleReorder changes the order of a community's roles, and returns them, the highest first. RoleIDs lists every role once, the
// highest first. Member may be missing, and stays last. Roles that are not below the caller's highest one must keep their places.
// Each role whose position changes causes the event roleUpdated.
var RoleReorder = Define[ReorderRoles, []Role](Operation{
	Name: "role.reorder", Method: "PATCH", Path: "/api/roles/community/{communityId}/reorder",
	Home: KindCommunity, Key: "communityId", Permission: ActionUpdateRole,
	Audit: LoggedChange(AuditRoles),
})
