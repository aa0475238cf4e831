package protocol

// Mute says that a user has muted a community or a direct message group. Only direct mentions and replies in subscribed
// threads cause notifications there, and neither they nor calls are sent as push messages. Unread counts don't change.
type Mute struct {
	CommunityID          *CommunityID `json:"communityId"`
	DirectMessageGroupID *GroupID     `json:"directMessageGroupId"`
	Until                *Instant     `json:"until"` // null: until the user unmutes it
}

// MuteUpdated says whether the user has muted a community or a DM now.
type MuteUpdated struct {
	Mute
	Muted bool `json:"muted"`
}

// Requests about the caller's mutes. A mute lasts from a minute to a year, or without DurationSeconds until the caller
// unmutes. It replaces an earlier one, and ends when the caller leaves the community or group.
type (
	// MuteCommunity mutes the notifications of a community for the caller. It replaces an earlier mute, and ends when the caller leaves.
	MuteCommunity struct {
		ID              CommunityID `path:"id" json:"id" rule:"pathUUID"`
		DurationSeconds *int        `json:"durationSeconds" rule:"optional,max=31536000,min=60,int"` // absent: until it is unmuted
	}
	// UnmuteCommunity ends the caller's mute of a community.
	UnmuteCommunity struct {
		ID CommunityID `path:"id" json:"id" rule:"pathUUID"`
	}
	// MuteDirect mutes the notifications of a DM for the caller. It replaces an earlier mute, and ends when the caller leaves.
	MuteDirect struct {
		ID              GroupID `path:"id" json:"id" rule:"pathUUID"`
		DurationSeconds *int    `json:"durationSeconds" rule:"optional,max=31536000,min=60,int"` // absent: until it is unmuted
	}
	// UnmuteDirect ends the caller's mute of a DM.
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

// EventMuteUpdated reports that the user has muted or unmuted a community or a DM. The user's own devices get it. There is no event
// when a mute expires.
var EventMuteUpdated = DefineEvent[MuteUpdated]("muteUpdated")
