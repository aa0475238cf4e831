package protocol

// Role is a named set of actions. Users get the actions of all their roles.
type Role struct {
	ID        RoleID   `json:"id"`
	Name      string   `json:"name"`
	Actions   []string `json:"actions"` // such as READ_MESSAGE; actions that this release does not know are left out
	CreatedAt Instant  `json:"createdAt"`
	IsDefault bool     `json:"isDefault"` // the server has created the role, and it cannot be deleted

	// Kind identifies a default role, whatever its name. It is absent for custom roles.
	//
	// It is also absent in the replies of nodes that don't know kinds yet.
	Kind RoleKind `json:"kind,omitempty" enum:"COMMUNITY_ADMIN,MODERATOR,MEMBER,INSTANCE_ADMIN,COMMUNITY_CREATOR,USER_MANAGER,INVITE_MANAGER"`

	// Position orders the roles: lower is higher, roles may share a position, and Member is last.
	//
	// It is 0 in the replies of nodes that don't know positions yet.
	Position       int     `json:"position"`
	Color          *string `json:"color"`          // #rrggbb; a member's name has the color of their highest role that has one
	Hoist          bool    `json:"hoist"`          // the member list shows its online members separately
	Mentionable    bool    `json:"mentionable"`    // every member may mention it, not only those with MENTION_EVERYONE
	SelfAssignable bool    `json:"selfAssignable"` // members may take and drop it; it gives no rank and no moderating permission

	// BotID marks the role that a bot has got when it was added. Only that bot has it, and it is deleted when the bot leaves.
	BotID *UserID `json:"botId,omitempty"`

	Group   string `json:"group,omitempty"`   // the heading under which members choose a self-assignable role
	PickOne bool   `json:"pickOne,omitempty"` // taking the role drops the others of its Group; the same for all of them
}

// RoleKind identifies a default role, whatever its name. It is empty for custom roles.
type RoleKind string

// The kinds of the default roles of a community.
const (
	RoleCommunityAdmin RoleKind = "COMMUNITY_ADMIN" // the creator of a community gets it
	RoleModerator      RoleKind = "MODERATOR"
	RoleMember         RoleKind = "MEMBER" // every new member gets it
)

// The kinds of the default roles of the instance.
const (
	RoleInstanceAdmin    RoleKind = "INSTANCE_ADMIN"
	RoleCommunityCreator RoleKind = "COMMUNITY_CREATOR"
	RoleUserManager      RoleKind = "USER_MANAGER"
	RoleInviteManager    RoleKind = "INVITE_MANAGER"
)

// Values of UserRoles.ResourceType.
const (
	RolesOfCommunity = "COMMUNITY"
	RolesOfChannel   = "CHANNEL"
	RolesOfInstance  = "INSTANCE"
)

// UserRoles lists the roles that a user has in a community or for the whole instance, the oldest first.
type UserRoles struct {
	UserID       UserID `json:"userId"`
	ResourceID   *AnyID `json:"resourceId"` // of the community or channel that was asked for; null: the instance
	ResourceType string `json:"resourceType" enum:"COMMUNITY,CHANNEL,INSTANCE"`
	Roles        []Role `json:"roles"`
}

// RoleHolder is a user who has a role.
type RoleHolder struct {
	UserID      UserID  `json:"userId"`
	Username    string  `json:"username"`
	DisplayName *string `json:"displayName,omitempty"`
}

// CommunityRoles lists all roles of a community, the oldest first.
type CommunityRoles struct {
	CommunityID CommunityID `json:"communityId"`
	Roles       []Role      `json:"roles"`
}

// Limits of roles.
const (
	MaxRoles     = 250  // per community
	MaxRoleUsers = 1000 // users per page of ListRoleUsers
)

// Requests about the caller's own roles. For an unknown community or channel the answer has no roles.
// The rule "pathUUID" refuses a malformed id in the path.
type (
	// MyCommunityRoles returns the caller's roles in a community.
	MyCommunityRoles struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	}
	// MyChannelRoles returns the caller's roles in the community of a channel.
	MyChannelRoles struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	}
)

// Requests about roles and who has them.
type (
	// GetMemberRoles returns the roles of a member.
	GetMemberRoles struct {
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	}
	// GetChannelRoles returns the roles of a user in the community of a channel.
	GetChannelRoles struct {
		UserID    UserID    `path:"userId" json:"userId" rule:"pathUUID"`
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	}
	// GetInstanceRoles returns a user's roles for the whole instance.
	GetInstanceRoles struct {
		UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// ListRoles returns the roles of a community.
	ListRoles struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	}
	// ListRoleUsers returns a page of the members who have a role, ordered by their IDs.
	ListRoleUsers struct {
		CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		RoleID            RoleID      `path:"roleId" json:"roleId" rule:"pathUUID"`
		ContinuationToken string      `query:"continuationToken" json:"continuationToken"` // the last userId of the previous page
		Limit             int         `query:"limit" json:"limit" rule:"queryWindow=1000"`
	}
	// ListInstanceRoleUsers returns a page of the users who have an instance role. A page has up to MaxRoleUsers users, ordered by
	// their IDs.
	ListInstanceRoleUsers struct {
		RoleID            RoleID `path:"roleId" json:"roleId" rule:"pathUUID"`
		ContinuationToken string `query:"continuationToken" json:"continuationToken"` // the last userId of the previous page
	}
)

// Requests that change the roles of a community. Their tags list the rules in the order in which clients expect the errors:
//   - "name" removes invisible characters and extra spaces.
//   - "eachAction" accepts only known actions.
//   - "string" and "array" check the JSON type.
type (
	// CreateRole creates a role in a community.
	CreateRole struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Name        string      `json:"name" rule:"name,max=50|Role name must not exceed 50 characters,string,nonempty"`
		Actions     []string    `json:"actions" rule:"eachAction,array"`

		// ExactActions says that Actions is the complete list. Without it, the role also gets or keeps the actions that were
		// split from older ones, such as ATTACH_FILES from CREATE_MESSAGE, if the request seems not to know them.
		ExactActions *bool `json:"exactActions" rule:"optional,bool"`
		// ReplyInThreads decides about REPLY_IN_THREADS in Actions. Without it, that comes and goes with CREATE_MESSAGE.
		ReplyInThreads *bool `json:"replyInThreads,omitempty" rule:"optional,bool"`

		Position       *int    `json:"position" rule:"optional,int,min=1,max=100000"` // default: the lowest above Member
		Color          *string `json:"color" alias:"colour" rule:"optional,pattern=^#[0-9a-fA-F]{6}$"`
		Hoist          *bool   `json:"hoist" rule:"optional,bool"` // default: true
		Mentionable    *bool   `json:"mentionable" rule:"optional,bool"`
		SelfAssignable *bool   `json:"selfAssignable" rule:"optional,bool"`

		Group   *string `json:"group,omitempty" rule:"optional,name,max=50,string"` // empty: none
		PickOne *bool   `json:"pickOne,omitempty" rule:"optional,bool"`             // applies to the whole group

		ID RoleID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	}
	// UpdateRole changes a role. Absent fields keep their value. Semaphore Chat's names also work: colour for color, and baseActions,
	// baseColour and baseHoist for those fields of base.
	UpdateRole struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		RoleID      RoleID      `path:"roleId" json:"roleId" rule:"pathUUID"`
		Name        *string     `json:"name" rule:"optional,name,max=50|Role name must not exceed 50 characters,string"` // empty: unchanged
		Actions     *[]string   `json:"actions" baseAlias:"baseActions" rule:"optional,eachAction,array"`

		// ExactActions says that Actions is the complete list. Without it, the role also gets or keeps the actions that were
		// split from older ones, such as ATTACH_FILES from CREATE_MESSAGE, if the request seems not to know them.
		ExactActions *bool `json:"exactActions" rule:"optional,bool"`
		// ReplyInThreads decides about REPLY_IN_THREADS in Actions. Without it, that comes and goes with CREATE_MESSAGE.
		ReplyInThreads *bool `json:"replyInThreads,omitempty" rule:"optional,bool"`

		Position       *int          `json:"position" rule:"optional,int,min=1,max=100000"` // ignored for Member
		Color          Patch[string] `json:"color" alias:"colour" baseAlias:"baseColour" merge:"ignoreCase" rule:"optional,pattern=^#[0-9a-fA-F]{6}$"`
		Hoist          *bool         `json:"hoist" baseAlias:"baseHoist" rule:"optional,bool"`
		Mentionable    *bool         `json:"mentionable" rule:"optional,bool"`
		SelfAssignable *bool         `json:"selfAssignable" rule:"optional,bool"`

		Group   *string `json:"group,omitempty" rule:"optional,name,max=50,string"` // empty: none
		PickOne *bool   `json:"pickOne,omitempty" rule:"optional,bool"`             // applies to the whole group
	}
	// DeleteRole deletes a role that no member has. Default roles cannot be deleted.
	DeleteRole struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		RoleID      RoleID      `path:"roleId" json:"roleId" rule:"pathUUID"`
	}
	// ResetRoles gives a community's default roles their original actions. It also creates those that are missing.
	ResetRoles ListRoles
	// AssignRole gives a role to a member.
	AssignRole struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `json:"userId" rule:"uuid|Invalid user ID format,string"`
		RoleID      RoleID      `json:"roleId" rule:"uuid|Invalid role ID format,string"`
	}
	// UnassignRole takes a role from a member.
	UnassignRole struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
		RoleID      RoleID      `path:"roleId" json:"roleId" rule:"pathUUID"`
	}
)

// Requests that change the roles of the instance.
type (
	// CreateInstanceRole creates a role of the instance.
	CreateInstanceRole struct {
		Name    string   `json:"name" rule:"name,max=50|Role name must not exceed 50 characters,string,nonempty"`
		Actions []string `json:"actions" rule:"arrayMin=1|Role must have at least one permission,eachAction,array"`

		ID RoleID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	}
	// UpdateInstanceRole changes a role of the instance. Absent fields keep their value.
	UpdateInstanceRole struct {
		RoleID  RoleID    `path:"roleId" json:"roleId" rule:"pathUUID"`
		Name    *string   `json:"name" rule:"optional,name,max=50|Role name must not exceed 50 characters,string"` // empty: unchanged
		Actions *[]string `json:"actions" baseAlias:"baseActions" rule:"optional,arrayMin=1|Role must have at least one permission,eachAction,array"`
	}
	// DeleteInstanceRole deletes a role of the instance.
	DeleteInstanceRole struct {
		RoleID RoleID `path:"roleId" json:"roleId" rule:"pathUUID"`
		// With "true", users who have the role lose it. The caller must be allowed to take it from each of them.
		Force string `query:"force" json:"force,omitempty" rule:"optionalBlank,enum=true;false"`
	}
	// AssignInstanceRole gives a role of the instance to a user.
	AssignInstanceRole struct {
		RoleID RoleID `path:"roleId" json:"roleId" rule:"pathUUID"`
		UserID UserID `json:"userId" rule:"uuid|Invalid user ID format,string"`
	}
	// UnassignInstanceRole takes a role of the instance from a user.
	UnassignInstanceRole struct {
		RoleID RoleID `path:"roleId" json:"roleId" rule:"pathUUID"`
		UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
	}
)

// Operations that read roles.
var (
	RoleMine = Define[MyCommunityRoles, UserRoles](Operation{
		Name: "role.mine", Method: "GET", Path: "/api/roles/my/community/{communityId}", Rate: RateBurst, Home: KindEdge,
	})
	RoleMineInChannel = Define[MyChannelRoles, UserRoles](Operation{
		Name: "role.mineInChannel", Method: "GET", Path: "/api/roles/my/channel/{channelId}", Rate: RateBurst, Home: KindEdge,
	})
	// RoleMineOfInstance returns the caller's instance roles, which apply to the whole server.
	RoleMineOfInstance = Define[None, UserRoles](Operation{
		Name: "role.mineOfInstance", Method: "GET", Path: "/api/roles/my/instance", Home: KindEdge,
	})
	RoleOfMember = Define[GetMemberRoles, UserRoles](Operation{
		Name: "role.ofMember", Method: "GET", Path: "/api/roles/user/{userId}/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadMember,
	})
	RoleOfMemberInChannel = Define[GetChannelRoles, UserRoles](Operation{
		Name: "role.ofMemberInChannel", Method: "GET", Path: "/api/roles/user/{userId}/channel/{channelId}",
		Home: KindCommunity, Key: "channelId", Locate: LocateChannel, Permission: ActionReadMember,
	})
	RoleOfUser = Define[GetInstanceRoles, UserRoles](Operation{
		Name: "role.ofUser", Method: "GET", Path: "/api/roles/user/{userId}/instance",
		Home: KindEdge, Permission: ActionReadUser,
	})
	RoleList = Define[ListRoles, CommunityRoles](Operation{
		Name: "role.list", Method: "GET", Path: "/api/roles/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadRole,
	})
	RoleUsers = DefineGranted[ListRoleUsers, RoleUsersGrant, []RoleHolder](Operation{
		Name: "role.users", Method: "GET", Path: "/api/roles/community/{communityId}/{roleId}/users",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadRole,
	})
	// InstanceRoleList returns all instance roles, the oldest first.
	InstanceRoleList = Define[None, []Role](Operation{
		Name: "instanceRole.list", Method: "GET", Path: "/api/roles/instance/all",
		Home: KindEdge, Permission: ActionReadInstanceSettings,
	})
	InstanceRoleUsers = Define[ListInstanceRoleUsers, []RoleHolder](Operation{
		Name: "instanceRole.users", Method: "GET", Path: "/api/roles/instance/{roleId}/users",
		Home: KindEdge, Permission: ActionReadUser,
	})
)

// Operations that change the roles of a community.
var (
	RoleCreate = Define[CreateRole, Role](Operation{
		Name: "role.create", Method: "POST", Path: "/api/roles/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateRole,
		Audit: LoggedChange(AuditRole),
	})
	RoleUpdate = Define[UpdateRole, Role](Operation{
		Name: "role.update", Method: "PUT", Path: "/api/roles/community/{communityId}/{roleId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateRole,
		Audit: LoggedChange(AuditRole),
	})
	RoleDelete = Define[DeleteRole, None](Operation{
		Name: "role.delete", Method: "DELETE", Path: "/api/roles/community/{communityId}/{roleId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionDeleteRole,
		Audit: LoggedChange(AuditRole),
	})
	RoleReset = Define[ResetRoles, CommunityRoles](Operation{
		Name: "role.reset", Method: "POST", Path: "/api/roles/community/{communityId}/reset-defaults", Status: 200,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateRole,
		Audit: LoggedChange(AuditRoles),
	})
	RoleAssign = Define[AssignRole, None](Operation{
		Name: "role.assign", Method: "POST", Path: "/api/roles/community/{communityId}/assign", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateMember,
		Audit: LoggedChange(AuditMember),
	})
	RoleUnassign = Define[UnassignRole, None](Operation{
		Name: "role.unassign", Method: "DELETE", Path: "/api/roles/community/{communityId}/users/{userId}/roles/{roleId}",
		Status: 204, Home: KindCommunity, Key: "communityId", Permission: ActionUpdateMember,
		Audit: LoggedChange(AuditMember),
	})
)

// Operations that change the roles of the instance.
var (
	InstanceRoleCreate = Define[CreateInstanceRole, Role](Operation{
		Name: "instanceRole.create", Method: "POST", Path: "/api/roles/instance",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings,
		Audit: LoggedChange(AuditRole),
	})
	InstanceRoleUpdate = Define[UpdateInstanceRole, Role](Operation{
		Name: "instanceRole.update", Method: "PUT", Path: "/api/roles/instance/{roleId}",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings,
		Audit: LoggedChange(AuditRole), HandsOver: HandsOverPermissions,
	})
	InstanceRoleDelete = Define[DeleteInstanceRole, None](Operation{
		Name: "instanceRole.delete", Method: "DELETE", Path: "/api/roles/instance/{roleId}", Status: 204,
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings,
		Audit: LoggedChange(AuditRole),
	})
	InstanceRoleAssign = Define[AssignInstanceRole, None](Operation{
		Name: "instanceRole.assign", Method: "POST", Path: "/api/roles/instance/{roleId}/assign", Status: 204,
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateUser,
		Audit: LoggedChange(AuditUser), HandsOver: HandsOverPermissions,
	})
	InstanceRoleUnassign = Define[UnassignInstanceRole, None](Operation{
		Name: "instanceRole.unassign", Method: "DELETE", Path: "/api/roles/instance/{roleId}/users/{userId}", Status: 204,
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateUser,
		Audit: LoggedChange(AuditUser),
	})
)

// Events.
var (
	// EventRoleCreated reports that a role was created or restored. All members of the community get it.
	EventRoleCreated = DefineEvent[RoleChanged]("roleCreated")
	// EventRoleUpdated reports that a role or its position has changed. All members of the community get it.
	EventRoleUpdated    = DefineEvent[RoleChanged]("roleUpdated")
	EventRoleDeleted    = DefineEvent[RoleDeleted]("roleDeleted")
	EventRoleUnassigned = DefineEvent[RoleUnassigned]("roleUnassigned")
)

// RoleChanged names the role that an event is about.
type RoleChanged struct {
	CommunityID CommunityID `json:"communityId"`
	RoleID      RoleID      `json:"roleId"`
	RoleName    string      `json:"roleName"`
}

// RoleDeleted reports that a role was deleted. All members of the community get it.
type RoleDeleted struct {
	CommunityID CommunityID `json:"communityId"`
	RoleID      RoleID      `json:"roleId"`
}

// RoleUnassigned reports that a member has lost a role. All members of the community get it, but after RoleAssignMany only that
// member does.
type RoleUnassigned struct {
	CommunityID CommunityID `json:"communityId"`
	UserID      UserID      `json:"userId"`
	RoleID      RoleID      `json:"roleId"`
}
