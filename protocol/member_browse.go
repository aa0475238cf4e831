package protocol

// BrowseMembers returns a page of the members who pass all given filters. The default and maximum of Limit is 250.
type BrowseMembers struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Query       string      `query:"query" json:"query" rule:"optional,max=100,string"` // a part of a name
	RoleID      *RoleID     `query:"roleId" json:"roleId" rule:"optionalBlank,uuid"`
	// "new" members have joined in the last 7 days. Those with "noRole" have none besides Member.
	Status string `query:"status" json:"status" rule:"optionalBlank,enum=new;noRole;pending;timedOut;bot"`
	Order  string `query:"order" json:"order" rule:"optionalBlank,enum=newest;oldest;name"` // by username or joining; default: newest
	Offset int    `query:"offset" json:"offset" rule:"queryOffset=0"`
	Limit  int    `query:"limit" json:"limit" rule:"queryWindow=250"`
}

// FoundMembers is the reply to BrowseMembers.
type FoundMembers struct {
	Members []Membership `json:"members"`
	Total   int          `json:"total"` // on all pages; counted only for the first
}

// MemberBrowse returns a filtered and sorted page of a community's members, for moderators. The caller also needs one of
// CREATE_MEMBER, UPDATE_MEMBER, MANAGE_NICKNAMES, KICK_USER, BAN_USER and TIMEOUT_USER. The default and maximum of Limit is 250.
var MemberBrowse = DefineGranted[BrowseMembers, MembersGrant, FoundMembers](Operation{
	Name: "member.browse", Method: "GET", Path: "/api/membership/community/{communityId}/browse",
	Home: KindCommunity, Key: "communityId", Permission: ActionReadMember,
})
