package protocol

// Availability is how a user appears to others while online. Clients call it the status, but in the API that is the text
// in a profile. Fields about other users are absent unless the user is online and idle, or does not want to be disturbed.
type Availability string

// The values of Availability.
const (
	AvailabilityOnline       Availability = "online" // turns into idle for others while the user is away from all screens
	AvailabilityIdle         Availability = "idle"
	AvailabilityDoNotDisturb Availability = "dnd"       // the user gets no push messages
	AvailabilityInvisible    Availability = "invisible" // for others the user is offline, and lastSeen stands still
)

// SetAvailability is the availability that a user has chosen for all their devices.
type SetAvailability struct {
	Availability Availability `json:"availability" rule:"enum=online;idle;dnd;invisible" enum:"online,idle,dnd,invisible"`
}

// GetPresence returns whether a user is online. Users whom the caller may not see count as offline.
type GetPresence struct {
	UserID string `path:"userId" json:"userId"` // a malformed ID counts as offline
}

// PresenceOf is the answer to GetPresence.
type PresenceOf struct {
	UserID   string `json:"userId"`
	IsOnline bool   `json:"isOnline"`
	Status   string `json:"status" enum:"online,idle,offline"` // "dnd" counts as online

	Availability Availability `json:"availability,omitempty" enum:"idle,dnd"` // absent unless the user is online and idle or "dnd"
}

// ListOnline returns the online users whose presence the caller may see. Current clients of Semaphore Chat get their friends and
// the members of their DMs, and at most MaxOnlineMembers of each community.
type ListOnline struct{}

// GetPresences returns which of several users are online. UserIDs are joined by commas. The server ignores all after the first
// MaxPresences.
type GetPresences struct {
	UserIDs string `path:"userIds" json:"userIds"`
}

// MaxPresences is the largest number of users in one GetPresences. The server ignores further ids.
const MaxPresences = 4000

// Presences says which users are online, by user ID. For ListOnline it contains only the online users. For GetPresences it contains
// each requested user, with true or false.
type Presences struct {
	Presence    map[string]bool `json:"presence"`
	IdleUserIDs []string        `json:"idleUserIds"` // those who are online and "idle"

	Availability map[string]Availability `json:"availability,omitempty"` // of those who are online and "idle" or "dnd"
}

// GetCommunityPresence returns which members of a community are online. Current clients of Semaphore Chat get at most
// MaxOnlineMembers of them, and the number of all.
type GetCommunityPresence struct {
	CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
}

// CommunityPresence is the answer to GetCommunityPresence.
type CommunityPresence struct {
	OnlineUserIDs []UserID `json:"onlineUserIds"`
	IdleUserIDs   []UserID `json:"idleUserIds"` // those of OnlineUserIDs who are "idle"
	OnlineCount   int      `json:"onlineCount"`
	MemberCount   int      `json:"memberCount"`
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
	// PresenceInCommunity returns which members of a community are online. The caller needs the same permission as for MemberList.
	PresenceInCommunity = Define[GetCommunityPresence, CommunityPresence](Operation{
		Name: "presence.community", Method: "GET", Path: "/api/presence/community/{communityId}", Home: KindEdge,
	})
	// PresenceSet sets the caller's availability on all devices. With "dnd" the caller gets no push messages, and with "invisible"
	// others see them as offline.
	PresenceSet = Define[SetAvailability, SetAvailability](Operation{
		Name: "presence.set", Method: "PUT", Path: "/api/presence/availability", Home: KindUser, Key: KeyCaller,
	})
)

// EventAvailabilityUpdated reports that the user has chosen an availability. The user's own devices get it.
var EventAvailabilityUpdated = DefineEvent[SetAvailability]("availabilityUpdated")
