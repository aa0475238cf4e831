package protocol

// JoiningSettings are the settings for what happens when a user joins a community.
type JoiningSettings struct {
	// Rules are Markdown. A user who joins while there are rules is pending: the member can read, but can do nothing else
	// before accepting them. Null: no rules.
	Rules *string `json:"rules"`
	// JoinChannelID is the text channel that announces new members. Null: none, or one that is not in the caller's list.
	JoinChannelID *ChannelID `json:"joinChannelId"`
}

// Joining is the JoiningSettings of a community, as one user sees them.
type Joining struct {
	JoiningSettings
	Pending bool `json:"pending"` // the caller has yet to accept the rules
}

// GetJoining returns the rules of a community, and whether the caller has accepted them.
type GetJoining struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// UpdateJoining changes a community's rules and the channel that announces new members. New or changed rules don't make a member
// pending. Null or an empty text removes the rules, and then nobody is pending.
type UpdateJoining struct {
	CommunityID   CommunityID      `path:"communityId" json:"communityId" rule:"pathUUID"`
	Rules         Patch[string]    `json:"rules" rule:"optional,trim,max=4000,string"`
	JoinChannelID Patch[ChannelID] `json:"joinChannelId" rule:"optional,uuid"` // the caller must be able to write there
}

// AcceptRules accepts a community's rules, so that the caller is no longer pending. For other members it changes nothing.
type AcceptRules GetJoining

// ApproveMember lets a pending member take part without accepting the rules. Use it for a member whose client can't show them.
type ApproveMember GetMember

// Operations on joining.
var (
	JoiningGet = Define[GetJoining, Joining](Operation{
		Name: "joining.get", Method: "GET", Path: "/api/membership/community/{communityId}/joining",
		Home: KindCommunity, Key: "communityId",
	})
	JoiningUpdate = Define[UpdateJoining, Joining](Operation{
		Name: "joining.update", Method: "PATCH", Path: "/api/membership/community/{communityId}/joining",
		Home: KindCommunity, Key: "communityId", Permission: ActionUpdateCommunity,
		Audit: LoggedChange(AuditCommunity),
	})
	JoiningAccept = Define[AcceptRules, None](Operation{
		Name: "joining.accept", Method: "POST", Path: "/api/membership/community/{communityId}/accept", Status: 204,
		Home: KindCommunity, Key: "communityId",
	})
	JoiningApprove = Define[ApproveMember, None](Operation{
		Name: "joining.approve", Method: "POST", Path: "/api/membership/community/{communityId}/user/{userId}/approve", Status: 204,
		Home: KindCommunity, Key: "communityId", Permission: ActionCreateMember,
		Audit: LoggedChange(AuditMember),
	})
)

// EventMemberApproved reports that a member is no longer pending. Only that member gets it. When the rules are removed, all members
// get it, with UserID null.
var EventMemberApproved = DefineEvent[MemberApproved]("memberApproved")

// MemberApproved is the payload of the event memberApproved.
type MemberApproved struct {
	CommunityID CommunityID `json:"communityId"`
	UserID      *UserID     `json:"userId"` // null: all who were pending
}
