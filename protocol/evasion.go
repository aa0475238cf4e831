package protocol

// EvasionDays is for how many days after its registration an account can have an EvasionHint.
const EvasionDays = 30

// ListEvasionHints returns the hints about up to 100 users, at most one for each.
type ListEvasionHints struct {
	UserIDs []UserID `json:"userIds" rule:"arrayMax=100,eachUUID,array"`
	// Bans from this community count too, if the caller may see them.
	CommunityID *CommunityID `json:"communityId" rule:"optional,uuid"`
}

// EvasionHint says that a new account shares a network with a banned one. That proves nothing, so the server never acts on it.
type EvasionHint struct {
	UserID        UserID `json:"userId"`
	BannedID      UserID `json:"bannedId"`
	FromServer    bool   `json:"fromServer"`    // false: BannedID is banned from the community
	OtherAccounts int    `json:"otherAccounts"` // that use the network, besides these two
}

// UserEvasionHints returns which of up to 100 new accounts share a network with a banned one. Each user has at most one hint. It is
// for those who manage the server's accounts; a community's moderators get no hints.
var UserEvasionHints = Define[ListEvasionHints, []EvasionHint](Operation{
	Name: "user.evasionHints", Method: "POST", Path: "/api/evasion-hints", Status: 200, Rate: RateBurst,
	Home: KindEdge, Permission: ActionReadUser, PeopleOnly: true, Audit: NotLogged,
})
