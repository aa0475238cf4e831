package protocol

// GetPresence returns whether a user is online. Users whom the caller may not see count as offline.
type GetPresence struct {
	UserID string `path:"userId" json:"userId"` // a malformed id counts as offline
}

// PresenceOf is the answer to GetPresence.
type PresenceOf struct {
	UserID   string `json:"userId"`
	IsOnline bool   `json:"isOnline"`
}

// ListOnline returns the online users whose presence the caller may see.
type ListOnline struct{}

// GetPresences returns which of several users are online. UserIDs are joined by commas.
type GetPresences struct {
	UserIDs string `path:"userIds" json:"userIds"`
}

// MaxPresences is the largest number of users in one GetPresences. The server ignores further ids.
const MaxPresences = 4000

// Presences says which users are online, by user id. For ListOnline it contains only the online users. For GetPresences
// it contains each requested user, with true or false.
type Presences struct {
	Presence map[string]bool `json:"presence"`
}

// MemberListChanged notifies a connection of a change in the member list that its client shows. It is only sent
// within a node. Topic.ID is the id of the community.
type MemberListChanged struct {
	Topic        Topic
	OnlyPresence bool // members came online or went offline, and nothing else has changed
}

// Operations on presence. RateBurst selects the rate limits for requests that clients repeat often.
var (
	PresenceGet = Define[GetPresence, PresenceOf](Operation{
		Name: "presence.get", Method: "GET", Path: "/api/presence/user/{userId}", Rate: RateBurst, Home: KindEdge,
	})
	PresenceBulk = Define[ListOnline, Presences](Operation{
		Name: "presence.bulk", Method: "GET", Path: "/api/presence/users/bulk", Home: KindEdge,
	})
	PresenceMulti = Define[GetPresences, Presences](Operation{
		Name: "presence.multi", Method: "GET", Path: "/api/presence/users/{userIds}", Rate: RateBurst, Home: KindEdge,
	})
)
