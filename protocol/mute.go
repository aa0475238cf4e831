package protocol

// Mute says that a user has muted a community or a direct message group. Only direct mentions and replies in subscribed
// threads cause notifications there, and neither they nor calls are sent as push messages. Unread counts don't change.
type Mute struct {
	CommunityID          *CommunityID `json:"communityId"`
	DirectMessageGroupID *GroupID     `json:"directMessageGroupId"`
	Until                *Instant     `json:"until"` // null: until the user unmutes it
}

// MuteUpdated is the payload of muteUpdated. There is no event when a mute expires.
type MuteUpdated struct {
	Mute
	Muted bool `json:"muted"`
}

// Requests about the caller's mutes. A mute lasts from a minute to a year, or without DurationSeconds until the caller
// unmutes. It replaces an earlier one, and ends when the caller leaves the community or group.
type (
	// MuteCommunity mutes a community of the caller.
	MuteCommunity struct {
		ID              CommunityID `path:"id" json:"id" rule:"pathUUID"`
		DurationSeconds *int        `json:"durationSeconds" rule:"optional,max=31536000,min=60,int"`
	}
	// UnmuteCommunity ends the mute of a community.
	UnmuteCommunity struct {
		ID CommunityID `path:"id" json:"id" rule:"pathUUID"`
	}
	// MuteDirect mutes a direct message group of the caller.
	MuteDirect struct {
		ID              GroupID `path:"id" json:"id" rule:"pathUUID"`
		DurationSeconds *int    `json:"durationSeconds" rule:"optional,max=31536000,min=60,int"`
	}
	// UnmuteDirect ends the mute of a direct message group.
	UnmuteDirect GetDirect
)

// Operations on mutes. Only members can call them.
var (
	CommunityMute = Define[MuteCommunity, MuteUpdated](Operation{
		Name: "community.mute", Method: "PUT", Path: "/api/notifications/communities/{id}/mute", Home: KindUser, Key: KeyCaller,
	})
	CommunityUnmute = Define[UnmuteCommunity, MuteUpdated](Operation{
		Name: "community.unmute", Method: "DELETE", Path: "/api/notifications/communities/{id}/mute", Home: KindUser, Key: KeyCaller,
	})
	DirectMute = Define[MuteDirect, MuteUpdated](Operation{
		Name: "dm.mute", Method: "PUT", Path: "/api/notifications/direct-messages/{id}/mute", Home: KindUser, Key: KeyCaller,
	})
	DirectUnmute = Define[UnmuteDirect, MuteUpdated](Operation{
		Name: "dm.unmute", Method: "DELETE", Path: "/api/notifications/direct-messages/{id}/mute", Home: KindUser, Key: KeyCaller,
	})
)

// EventMuteUpdated goes to the user's own devices.
var EventMuteUpdated = DefineEvent[MuteUpdated]("muteUpdated")
