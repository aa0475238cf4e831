package protocol

// Limits of ListNicknames.
const (
	MaxCompleteNicknames = 500 // a community with more nicknames returns only the requested ones
	MaxAskedNicknames    = 100 // further ids are ignored
)

// Nickname is the name of a member in one community. Clients show it there in place of the display name.
type Nickname struct {
	UserID   UserID `json:"userId"`
	Nickname string `json:"nickname"`
}

// ListNicknames returns the nicknames in a community. If it has more than MaxCompleteNicknames, the reply has only those of UserIDs.
type ListNicknames struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	UserIDs     string      `query:"userIds" json:"userIds" rule:"optional,string"` // up to MaxAskedNicknames, separated by commas
}

// Nicknames is the answer to ListNicknames, in any order. It leaves out members without a nickname.
type Nicknames struct {
	Nicknames []Nickname `json:"nicknames"`
	Complete  bool       `json:"complete"` // no other member has a nickname
}

// SetOwnNickname changes the caller's nickname in a community. Null or an empty text removes it.
type SetOwnNickname struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	Nickname    *string     `json:"nickname" rule:"optional,name,max=32,string"`
}

// SetNickname changes the nickname of a member of a lower rank, or the caller's own. Null or an empty text removes it.
type SetNickname struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	UserID      UserID      `path:"userId" json:"userId" rule:"pathUUID"`
	Nickname    *string     `json:"nickname" rule:"optional,name,max=32,string"`
}

// Operations on nicknames.
var (
	NicknameList = Define[ListNicknames, Nicknames](Operation{
		Name: "nickname.list", Method: "GET", Path: "/api/membership/community/{communityId}/nicknames", Rate: RateBurst,
		Home: KindCommunity, Key: "communityId", Permission: ActionReadCommunity,
	})
	NicknameSetOwn = Define[SetOwnNickname, NicknameChanged](Operation{
		Name: "nickname.setOwn", Method: "PUT", Path: "/api/membership/community/{communityId}/nickname", Rate: RateNickname,
		Home: KindCommunity, Key: "communityId", Permission: ActionChangeNickname,
	})
	NicknameSet = Define[SetNickname, NicknameChanged](Operation{
		Name: "nickname.set", Method: "PUT", Path: "/api/membership/community/{communityId}/user/{userId}/nickname",
		Home: KindCommunity, Key: "communityId", Permission: ActionManageNicknames,
		Audit: LoggedChange(AuditMember),
	})
)

// EventNicknameChanged reports that a member's nickname was set or removed. All members get it. A nickname also ends with the
// membership. The operation NicknameList returns the current ones.
var EventNicknameChanged = DefineEvent[NicknameChanged]("nicknameChanged")

// NicknameChanged is a member's nickname after a change.
type NicknameChanged struct {
	CommunityID CommunityID `json:"communityId"`
	UserID      UserID      `json:"userId"`
	Nickname    *string     `json:"nickname"` // null: none
}
