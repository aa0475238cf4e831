package protocol

// Stranger is a user who is not the caller's friend or acquaintance, and has begun a DM that the caller hasn't answered.
type Stranger struct {
	DirectMessageGroupID GroupID       `json:"directMessageGroupId"`
	UserID               UserID        `json:"userId"`
	CommunityIDs         []CommunityID `json:"communityIds"` // that both are in, and whose members the caller may see
	FriendIDs            []UserID      `json:"friendIds"`    // up to 10 friends of both
}

// DirectStrangers returns the users who aren't friends or acquaintances, and have begun a DM that the caller hasn't answered. It
// looks at the caller's 100 newest DMs.
var DirectStrangers = Define[None, []Stranger](Operation{
	Name: "dm.strangers", Method: "GET", Path: "/api/strangers", Home: KindEdge, PeopleOnly: true,
})
