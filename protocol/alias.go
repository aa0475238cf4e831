package protocol

// Limits of alias groups.
const (
	MaxAliasGroups  = 250  // per community
	MaxAliasMembers = 1000 // per group
)

// AliasGroup is a named group of members. A message can mention all of them at once by the group's name.
type AliasGroup struct {
	ID          AliasGroupID `json:"id"`
	Name        string       `json:"name"`
	CommunityID CommunityID  `json:"communityId"`
	CreatedAt   Instant      `json:"createdAt"`
	MemberCount int          `json:"memberCount"`
	Members     []Author     `json:"members"` // the short profile of each member
}

// AliasSummary is an alias group without its members.
type AliasSummary struct {
	ID          AliasGroupID `json:"id"`
	Name        string       `json:"name"`
	CommunityID CommunityID  `json:"communityId"`
	MemberCount int          `json:"memberCount"`
}

// Requests about alias groups.
type (
	// ListAliases returns the alias groups of a community.
	ListAliases struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	}
	// CreateAlias creates an alias group, which lets a message mention several members at once.
	//
	// The rule "name" removes invisible characters and extra spaces. Commas separate the rules, so a comma inside an error message is
	// escaped as \\, in the tag.
	CreateAlias struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
		Name        string      `json:"name" rule:"name,groupName|Group name can only contain letters\\, numbers\\, underscores\\, and hyphens,max=50|Group name must not exceed 50 characters,min=1|Group name must not be empty,string"`
		MemberIDs   []UserID    `json:"memberIds" rule:"optional,array,eachUUID,arrayMax=1000"`

		ID AliasGroupID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	}
	// GetAlias returns an alias group with its members.
	GetAlias struct {
		GroupID AliasGroupID `path:"groupId" json:"groupId" rule:"pathUUID"`
	}
	// RenameAlias changes the name of an alias group.
	RenameAlias struct {
		GroupID AliasGroupID `path:"groupId" json:"groupId" rule:"pathUUID"`
		Name    string       `json:"name" rule:"name,groupName|Group name can only contain letters\\, numbers\\, underscores\\, and hyphens,max=50|Group name must not exceed 50 characters,min=1|Group name must not be empty,string"`
	}
	// DeleteAlias deletes an alias group.
	DeleteAlias GetAlias
	// AddAliasMember adds a community member to an alias group.
	AddAliasMember struct {
		GroupID AliasGroupID `path:"groupId" json:"groupId" rule:"pathUUID"`
		UserID  UserID       `json:"userId" rule:"uuid"`
	}
	// RemoveAliasMember removes a member from an alias group.
	RemoveAliasMember struct {
		GroupID AliasGroupID `path:"groupId" json:"groupId" rule:"pathUUID"`
		UserID  UserID       `path:"userId" json:"userId" rule:"pathUUID"`
	}
	// SetAliasMembers replaces all members of an alias group.
	SetAliasMembers struct {
		GroupID   AliasGroupID `path:"groupId" json:"groupId" rule:"pathUUID"`
		MemberIDs []UserID     `json:"memberIds" rule:"eachUUID,array,arrayMax=1000"`
	}
)

// Operations on alias groups.
var (
	AliasList = DefineGranted[ListAliases, AliasGrant, []AliasSummary](Operation{
		Name: "alias.list", Method: "GET", Path: "/api/alias-groups/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadAliasGroup,
	})
	AliasCreate = Define[CreateAlias, AliasGroup](Operation{
		Name: "alias.create", Method: "POST", Path: "/api/alias-groups/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateAliasGroup,
		Audit: LoggedChange(AuditAlias),
	})
	AliasGet = DefineGranted[GetAlias, AliasGrant, AliasGroup](Operation{
		Name: "alias.get", Method: "GET", Path: "/api/alias-groups/{groupId}",
		Home: KindCommunity, Key: "groupId", Locate: LocateAlias, Permission: ActionReadAliasGroup,
	})
	AliasRename = Define[RenameAlias, AliasGroup](Operation{
		Name: "alias.rename", Method: "PUT", Path: "/api/alias-groups/{groupId}",
		Home: KindCommunity, Key: "groupId", Locate: LocateAlias, Permission: ActionUpdateAliasGroup,
		Audit: LoggedChange(AuditAlias),
	})
	AliasDelete = Define[DeleteAlias, None](Operation{
		Name: "alias.delete", Method: "DELETE", Path: "/api/alias-groups/{groupId}", Status: 204,
		Home: KindCommunity, Key: "groupId", Locate: LocateAlias, Permission: ActionDeleteAliasGroup,
		Audit: LoggedChange(AuditAlias),
	})
	AliasMemberAdd = Define[AddAliasMember, None](Operation{
		Name: "alias.addMember", Method: "POST", Path: "/api/alias-groups/{groupId}/members", Status: 204,
		Home: KindCommunity, Key: "groupId", Locate: LocateAlias, Permission: ActionCreateAliasGroupMember,
		Audit: LoggedChange(AuditAlias),
	})
	AliasMemberRemove = Define[RemoveAliasMember, None](Operation{
		Name: "alias.removeMember", Method: "DELETE", Path: "/api/alias-groups/{groupId}/members/{userId}", Status: 204,
		Home: KindCommunity, Key: "groupId", Locate: LocateAlias, Permission: ActionDeleteAliasGroupMember,
		Audit: LoggedChange(AuditAlias),
	})
	AliasMembersSet = Define[SetAliasMembers, None](Operation{
		Name: "alias.setMembers", Method: "PUT", Path: "/api/alias-groups/{groupId}/members", Status: 204,
		Home: KindCommunity, Key: "groupId", Locate: LocateAlias, Permission: ActionUpdateAliasGroupMember,
		Audit: LoggedChange(AuditAlias),
	})
)
