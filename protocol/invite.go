package protocol

// Invite is an invitation to register on this instance and to join communities.
type Invite struct {
	ID          InviteID `json:"id"`
	Code        string   `json:"code"`
	CreatedByID *UserID  `json:"createdById"`
	MaxUses     *int     `json:"maxUses"` // null: no limit
	Uses        int      `json:"uses"`
	ValidUntil  *Instant `json:"validUntil"` // null: no limit
	CreatedAt   Instant  `json:"createdAt"`
	Disabled    bool     `json:"disabled"` // for example because it is used up, or its creator may no longer invite
	// Null if the creator's account was deleted. Absent in some replies, such as that of CreateInvite.
	//
	// It is a double pointer, because its JSON has three forms: with nil the key is absent, and a pointer to nil gives null.
	CreatedBy          **InviteCreator   `json:"createdBy,omitempty" cbor:"-"`
	DefaultCommunities []InviteCommunity `json:"defaultCommunities"` // users of the invite join them
	Usages             []InviteUsage     `json:"usages"`

	// AllowsRegistration says whether new users can register with the invite. If not, it is only for
	// users who have an account. It is present only in the answer of InvitePublic.
	AllowsRegistration *bool `json:"allowsRegistration,omitempty" cbor:"-"`

	// AccountsPerDay is how many accounts all such invites of its creator can create in 24 hours. Absent: no such limit applies.
	AccountsPerDay int `json:"accountsPerDay,omitempty"`

	LackedFactor bool `json:"-" cbor:"-"` // Caller.LacksFactor of the request that creates it
	ForServer    bool `json:"-" cbor:"-"` // it comes from CreateInvite
}

// InviteCreator is the user who created an invite.
type InviteCreator struct {
	ID          UserID  `json:"id"`
	Username    string  `json:"username"`
	DisplayName *string `json:"displayName"`
}

// InviteCommunity is a community that users join with an invite.
type InviteCommunity struct {
	ID          AnyID       `json:"id"` // of this entry
	InviteID    InviteID    `json:"inviteId"`
	CommunityID CommunityID `json:"communityId"`
	Community   *InvitedTo  `json:"community,omitempty" cbor:"-"` // only in the answer of InvitePublic, for a usable invite
}

// InvitedTo is what the holder of an invite sees of a community before joining it.
type InvitedTo struct {
	Name        string  `json:"name"`
	Description *string `json:"description"`
	MemberCount int     `json:"memberCount"`
	AvatarLink  *string `json:"avatarLink"` // a path that works for an hour without a login

	InvitesPaused bool `json:"invitesPaused,omitempty"`
	NeedsApproval bool `json:"needsApproval,omitempty"` // the invite leads to a form: see SubmitApplication

	Avatar *FileID `json:"-" cbor:"avatar"` // the edge makes AvatarLink from it
}

// IsOpen reports whether the invite can still be used.
func (i *Invite) IsOpen(now Instant) bool {
	expired := i.ValidUntil != nil && *i.ValidUntil < now
	usedUp := i.MaxUses != nil && i.Uses >= *i.MaxUses
	return !i.Disabled && !expired && !usedUp
}

// InviteUsage is one use of an invite.
type InviteUsage struct {
	ID       AnyID    `json:"id"`
	InviteID InviteID `json:"inviteId"`
	UserID   UserID   `json:"userId"`
	UsedAt   Instant  `json:"usedAt"`
}

// CreateInvite creates an invite to register on the server and join communities.
type CreateInvite struct {
	ID InviteID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry

	MaxUses *int `json:"maxUses" rule:"optional,min=1,int"` // absent: no limit
	// Milliseconds since 1970, or a date as text that JavaScript can parse. A date without a time means the end of that day. Absent:
	// no limit.
	ValidUntil   *Instant      `json:"validUntil" rule:"optional,jsDate,endOfDay"`
	CommunityIDs []CommunityID `json:"communityIds" rule:"eachUUID,array"` // users of the invite join them
}

// GetInvite names an invite by its code.
type GetInvite struct {
	Code string `path:"code" json:"code" rule:"trim"`
}

// DeleteInvite deletes an invite and the list of its uses.
type DeleteInvite GetInvite

// AcceptInvite adds the caller to the communities of an invite. People without an account pass the invite's code to
// RegisterUser instead.
type AcceptInvite GetInvite

// AcceptedInvite lists the communities of the invite, also those that the caller had joined before.
type AcceptedInvite struct {
	CommunityIDs []CommunityID   `json:"communityIds"`
	Joined       []InviteOutcome `json:"joined"`
	Skipped      []InviteOutcome `json:"skipped"`
}

// InviteOutcome is a community of an accepted invite.
type InviteOutcome struct {
	ID     CommunityID `json:"id"`
	Name   string      `json:"name"`
	Reason string      `json:"reason,omitempty" enum:"already_member,banned,paused,approval"` // why it was skipped
}

// ListInvites returns the caller's invites, or all invites to an instance owner.
type ListInvites struct {
	CommunityID       *CommunityID `query:"communityId" json:"communityId" rule:"queryUUID"` // only those that lead there
	ContinuationToken string       `query:"continuationToken" json:"continuationToken"`      // "createdAt,id" of the last invite of a full page
}

// CreateCommunityInvite creates an invite to one community. New users can register with it only if registration is open,
// if InstanceSettings.MemberInvites is on, or if the creator may also create invites to the instance.
type CreateCommunityInvite struct {
	ID InviteID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry

	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	MaxUses     *int        `json:"maxUses" rule:"optional,min=1,int"`          // absent: no limit
	ValidUntil  *Instant    `json:"validUntil" rule:"optional,jsDate,endOfDay"` // as in CreateInvite
}

// ListCommunityInvites returns the caller's own invites to a community.
type ListCommunityInvites struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// MaxInvitePage is the highest limit of ListAllInvites, and the page size of ListInvites.
const MaxInvitePage = 1000

// ListAllInvites returns a page of everyone's invites to a community, newest first. It leaves out their usages and other communities.
// If someone else's invite also leads to another community, or has the privilege to invite to the server, only instance owners get its
// whole code. Others get its first ShownInviteCode characters and "…".
type ListAllInvites struct {
	CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Search            string      `query:"search" json:"search" rule:"optional,string"`           // an ID, a whole or shortened code, or part of the creator's name
	Status            string      `query:"status" json:"status" rule:"optionalBlank,enum=usable"` // absent: also those that no longer work
	Limit             int         `query:"limit" json:"limit" rule:"queryInt=50"`
	ContinuationToken string      `query:"continuationToken" json:"continuationToken"`
}

// InvitePage is the answer to ListAllInvites.
type InvitePage struct {
	Invites           []Invite `json:"invites"`
	ContinuationToken string   `json:"continuationToken,omitempty"`
}

// RevokeInvite deletes anyone's invite to a community. If it is someone else's and has other communities, it still leads to those.
type RevokeInvite struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	InviteID    InviteID    `path:"inviteId" json:"inviteId" rule:"pathUUID"`
}

// DeleteCommunityInvite deletes one of the caller's own invites to a community. For managers, it is like RevokeInvite.
type DeleteCommunityInvite struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Code        string      `path:"code" json:"code" rule:"trim"`
}

// Operations on invites. To list or delete their own invites to a community, users need the permission to create them.
var (
	InviteCreate = Define[CreateInvite, Invite](Operation{
		Name: "invite.create", Method: "POST", Path: "/api/invite",
		Home: KindInstance, Key: KeySingleton, Permission: ActionCreateInstanceInvite,
		Audit: LoggedChange(AuditInvite),
	})
	InviteList = Define[ListInvites, []Invite](Operation{
		Name: "invite.list", Method: "GET", Path: "/api/invite", Home: KindEdge, Permission: ActionReadInstanceInvite,
	})
	// InviteGet returns the invite that has a code.
	InviteGet = Define[GetInvite, Invite](Operation{
		Name: "invite.get", Method: "GET", Path: "/api/invite/{code}", Home: KindEdge, Permission: ActionReadInstanceInvite,
	})
	InviteDelete = Define[DeleteInvite, None](Operation{
		Name: "invite.delete", Method: "DELETE", Path: "/api/invite/{code}", Status: 204,
		Home: KindInstance, Key: KeySingleton, Permission: ActionDeleteInstanceInvite,
		Audit: LoggedChange(AuditInvite),
	})
	// InvitePublic returns an invite to anyone who has its code. While the invite is usable, the reply also describes its communities.
	InvitePublic = Define[GetInvite, Invite](Operation{
		Name: "invite.public", Method: "GET", Path: "/api/invite/public/{code}",
		Home: KindEdge, Public: true, Rate: RateInvite, // Public: callers need no login
	})
	InviteAccept = Define[AcceptInvite, AcceptedInvite](Operation{
		Name: "invite.accept", Method: "POST", Path: "/api/invite/{code}/accept", Home: KindEdge, Rate: RateInvite,
	})
	CommunityInviteCreate = Define[CreateCommunityInvite, Invite](Operation{
		Name: "communityInvite.create", Method: "POST", Path: "/api/invite/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateInvite,
		Audit: LoggedChange(AuditInvite),
	})
	CommunityInviteList = DefineGranted[ListCommunityInvites, InvitesGrant, []Invite](Operation{
		Name: "communityInvite.list", Method: "GET", Path: "/api/invite/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateInvite,
	})
	CommunityInviteListAll = DefineGranted[ListAllInvites, TimedGrant, InvitePage](Operation{
		Name: "communityInvite.listAll", Method: "GET", Path: "/api/community-invites/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
	})
	CommunityInviteRevoke = Define[RevokeInvite, None](Operation{
		Name: "communityInvite.revoke", Method: "DELETE", Path: "/api/community-invites/{communityId}/{inviteId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
		Audit: LoggedChange(AuditInvite),
	})
	CommunityInviteDelete = Define[DeleteCommunityInvite, None](Operation{
		Name: "communityInvite.delete", Method: "DELETE", Path: "/api/invite/community/{communityId}/{code}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateInvite,
		Audit: LoggedChange(AuditInvite),
	})
)
