package protocol

// Bots compute permissions themselves and keep lists of members. So they may read more of a community than its members may.

// MaxDescribedMembers is the largest number of users in one DescribeMembers.
const MaxDescribedMembers = 1000

// GetOutline returns a community with its roles, categories, channels, overrides, emoji and stickers. Only bots that are members may ask.
type GetOutline struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// Outline is the answer to GetOutline.
type Outline struct {
	Community   Community          `json:"community"`
	Roles       []Role             `json:"roles"`      // the highest first
	Categories  []OutlineCategory  `json:"categories"` // as in category.list
	Channels    []OutlineChannel   `json:"channels"`   // as in channel.list
	Emoji       []CustomEmoji      `json:"emoji"`
	Stickers    []CommunitySticker `json:"stickers"`
	Actions     []string           `json:"actions"` // what the caller may do in the community
	MemberCount int                `json:"memberCount"`
	OnlineCount int                `json:"onlineCount"`
}

// OutlineCategory is a category with its overrides.
type OutlineCategory struct {
	Category
	Overrides []Override `json:"overwrites"`
}

// OutlineChannel is a channel with all that decides who may do what there.
type OutlineChannel struct {
	Channel
	Overrides []Override `json:"overwrites"`
	MemberIDs []UserID   `json:"memberIds"` // of a private channel
}

// ListMemberIDs returns the IDs of all members of a community. Only bots that are members may ask.
type ListMemberIDs GetOutline

// DescribeMembers returns the membership details of up to 1000 users in a community. It leaves out those who aren't members. Only
// bots that are members may ask.
type DescribeMembers struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	UserIDs     []UserID    `json:"userIds" rule:"arrayMax=1000,eachUUID,array"`
	FirstAdmin  bool        `json:"firstAdmin" rule:"optional,bool"` // also return the longest-serving person with the role Community Admin
}

// MemberDetails is an entry of the answer to DescribeMembers.
type MemberDetails struct {
	User          PublicUser `json:"user"`
	JoinedAt      Instant    `json:"joinedAt"`
	Nickname      *string    `json:"nickname"`
	Pending       bool       `json:"pending"`
	RoleIDs       []RoleID   `json:"roleIds"` // without Member
	TimedOutUntil *Instant   `json:"timedOutUntil"`
}

// Operations for bots.
var (
	CommunityOutline = Define[GetOutline, Outline](Operation{
		Name: "community.outline", Method: "GET", Path: "/api/community/{communityId}/outline",
		Home: KindCommunity, Key: "communityId", BotsOnly: true,
	})
	MemberIDs = Define[ListMemberIDs, []UserID](Operation{
		Name: "member.ids", Method: "GET", Path: "/api/membership/community/{communityId}/ids",
		Home: KindCommunity, Key: "communityId", BotsOnly: true,
	})
	MemberDescribe = DefineGranted[DescribeMembers, TimedGrant, []MemberDetails](Operation{
		Name: "member.describe", Method: "POST", Path: "/api/membership/community/{communityId}/describe", Status: 200,
		Home: KindCommunity, Key: "communityId", BotsOnly: true,
	})
)
