package protocol

import (
	"strings"
	"time"
)

// Membership is a user's membership of a community.
type Membership struct {
	ID          AnyID       `json:"id"` // of the membership, not of the user
	UserID      UserID      `json:"userId"`
	CommunityID CommunityID `json:"communityId"`
	JoinedAt    Instant     `json:"joinedAt"`
	Nickname    *string     `json:"nickname,omitempty"` // absent: none
	Pending     bool        `json:"pending,omitempty"`  // the member has yet to accept the rules; see JoiningSettings
	User        *PublicUser `json:"user,omitempty"`     // only in lists of members
	Roles       []Role      `json:"roles,omitempty"`    // only in member.list with a continuationToken

	Community *MemberCommunity `json:"community,omitempty"` // only in lists of the caller's memberships
}

// MemberCommunity is the community of a membership.
type MemberCommunity struct {
	ID          CommunityID `json:"id"`
	Name        string      `json:"name"`
	Description *string     `json:"description"`
	Avatar      *FileID     `json:"avatar"`
}

// AddMember adds a user to a community.
type AddMember struct {
	ID AnyID `json:"-" cbor:"id"` // of the membership, chosen by the edge and the same for every retry

	UserID      UserID      `json:"userId" rule:"uuid,string,nonempty"`
	CommunityID CommunityID `json:"communityId" rule:"uuid,string,nonempty"`
}

// ListMembers returns up to MaxMembers members of a community, in the order in which they joined.
type ListMembers struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	// After is the joinedAt and the ID of the last membership on the previous page, such as "2025-03-01T12:00:00.000Z,<uuid>". It
	// is empty for the first page.
	//
	// Backslashes escape the commas in the rule.
	After string `query:"after" json:"after" rule:"optionalBlank,pattern=^[0-9-]{10}T[0-9:]{8}[.][0-9]{3}Z\\,[0-9a-fA-F-]{36}$|after must be joinedAt and id of a member\\, with a comma between them"`
	Limit int    `query:"limit" json:"limit" rule:"queryWindow=1000"` // 1000 is both the default and the maximum
	// ContinuationToken works like After, and is empty for the first page. If it is present, the reply is an object instead of a
	// list: "members" has at most MaxMemberPage members with their roles, and a full page has the next "continuationToken".
	ContinuationToken *string `query:"continuationToken" json:"continuationToken,omitempty" rule:"optional,max=100,string"`
}

// MemberPage is the reply to ListMembers with a continuation token.
type MemberPage struct {
	Members           []Membership `json:"members"`
	ContinuationToken string       `json:"continuationToken,omitempty"` // present if the page is full
}

// The largest pages of ListMembers.
const (
	MaxMembers    = 1000
	MaxMemberPage = 500
)

// MemberCursor is the position just after a membership in the list of members. It stays valid if that member leaves.
// The zero MemberCursor is the start of the list.
type MemberCursor struct {
	JoinedAt Instant
	ID       AnyID
}

// String returns the text that ParseMemberCursor parses.
func (c MemberCursor) String() string {
	return c.JoinedAt.Time().UTC().Format(instantLayout) + "," + c.ID.String()
}

// ParseMemberCursor parses ListMembers.After. For invalid text it returns the start of the list.
func ParseMemberCursor(text string) MemberCursor {
	joinedAt, id, _ := strings.Cut(text, ",")
	at, errTime := time.Parse(instantLayout, joinedAt)
	membership, errID := ParseID[AnyID](id)
	if errTime != nil || errID != nil {
		return MemberCursor{}
	}
	return MemberCursor{JoinedAt: InstantOf(at), ID: membership}
}

// SearchMembers searches a community's members by username, display name or nickname. It finds any part of a name, and all members
// for an empty text.
type SearchMembers struct {
	CommunityID       CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Query             string      `query:"query" json:"query" rule:"optional,string"`
	Limit             int         `query:"limit" json:"limit" rule:"queryInt=10"`
	ContinuationToken string      `query:"continuationToken" json:"continuationToken"` // last user ID of the previous page

	// With "relevance", names that begin with Query come first, and there is only one page. The default is "username".
	Order string `query:"order" json:"order,omitempty" rule:"optionalBlank,enum=username;relevance"`
}

// ListMemberships returns the memberships of a user, who must be the caller. The reply is the same as that of MemberMine.
type ListMemberships struct {
	UserID UserID `path:"userId" json:"userId" rule:"pathUUID"`
}

// GetMember returns a user's membership of a community.
type GetMember struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
}

// RemoveMember removes a member of a lower rank from a community. It causes userKicked. Callers may also remove themselves.
type RemoveMember GetMember

// LeaveCommunity removes the caller from a community. Its owner and its last admin can't leave.
type LeaveCommunity struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// Operations on memberships.
var (
	MemberAdd = Define[AddMember, Membership](Operation{
		Name: "member.add", Method: "POST", Path: "/api/membership",
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateMember,
		Audit: LoggedChange(AuditMember),
	})
	MemberList = DefineGranted[ListMembers, MembersGrant, []Membership](Operation{
		Name: "member.list", Method: "GET", Path: "/api/membership/community/{communityId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadMember,
	})
	MemberSearch = DefineGranted[SearchMembers, MembersGrant, []Membership](Operation{
		Name: "member.search", Method: "GET", Path: "/api/membership/community/{communityId}/search",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadMember,
	})
	// MemberMine returns the caller's memberships, each with its community.
	MemberMine = Define[None, []Membership](Operation{
		Name: "member.mine", Method: "GET", Path: "/api/membership/my", Home: KindEdge,
	})
	MemberOf = Define[ListMemberships, []Membership](Operation{
		Name: "member.of", Method: "GET", Path: "/api/membership/user/{userId}", Home: KindEdge,
	})
	MemberGet = DefineGranted[GetMember, MembersGrant, Membership](Operation{
		Name: "member.get", Method: "GET", Path: "/api/membership/community/{communityId}/user/{userId}",
		Home: KindCommunity, Key: "communityId", Permission: ActionReadMember,
	})
	MemberRemove = Define[RemoveMember, None](Operation{
		Name: "member.remove", Method: "DELETE", Path: "/api/membership/community/{communityId}/user/{userId}", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionDeleteMember,
		Audit: LoggedChange(AuditMember),
	})
	MemberLeave = Define[LeaveCommunity, None](Operation{
		Name: "member.leave", Method: "DELETE", Path: "/api/membership/leave/{communityId}", Status: 204,
		Home: KindCommunity, Key: "communityId",
	})
)

// Events.
var (
	EventMemberAddedToCommunity = DefineEvent[MemberAdded]("memberAddedToCommunity")
	EventUserKicked             = DefineEvent[UserKicked]("userKicked")
	EventRoleAssigned           = DefineEvent[RoleAssigned]("roleAssigned")
)

// MemberAdded reports that the user has become a member of a community. Only the new member gets it; the others get roleAssigned.
// With Restored, each member gets it, because the community is back.
type MemberAdded struct {
	CommunityID CommunityID `json:"communityId"`
	UserID      UserID      `json:"userId"`
	Pending     bool        `json:"pending,omitempty"`  // the member has yet to accept the rules
	Restored    bool        `json:"restored,omitempty"` // the community is back from the trash, with the membership as it was
}

// RoleAssigned reports that a member has received a role, or has joined the community. All members get it. After role.assignMany,
// only the member that it names does, and the others get roleMembersChanged.
type RoleAssigned struct {
	CommunityID CommunityID `json:"communityId"`
	UserID      UserID      `json:"userId"`
	RoleID      RoleID      `json:"roleId"`
	RoleName    string      `json:"roleName"`
}

// UserKicked reports that a member was removed from a community, or has left it. The removed user and all members get it, but a
// voluntary departure is reported only to the user who left. Of the users in one raid.kick, other members hear only about the
// first, while bots hear about all.
type UserKicked struct {
	CommunityID CommunityID `json:"communityId"`
	UserID      UserID      `json:"userId"`
	// ModeratorID equals UserID if the member left, or the account was deleted. Otherwise it is all zeros, except for readers of
	// the moderation log.
	ModeratorID UserID  `json:"moderatorId"`
	Reason      *string `json:"reason,omitempty"` // only for the user and for readers of the moderation log
	Left        bool    `json:"left,omitempty"`   // the member has left, which only their own devices learn
}
