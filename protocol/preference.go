package protocol

// MaxFolderName is the length of the longest name of a folder, in characters.
const MaxFolderName = 50

// CommunityPreferences are a member's own settings for a community. They end with the membership.
type CommunityPreferences struct {
	CommunityID      CommunityID   `json:"communityId"`
	Level            *string       `json:"level" enum:"all,mentions,none"` // for channels without their own; null: the user's default
	SuppressEveryone bool          `json:"suppressEveryone"`               // @channel and @here don't notify
	SuppressRoles    bool          `json:"suppressRoles"`                  // mentions of roles and alias groups don't notify
	HideMuted        bool          `json:"hideMuted"`                      // clients leave muted channels out of their list
	Mutes            []ChannelMute `json:"mutes"`                          // only those that are in effect
	Position         *int          `json:"position"`                       // among the user's communities; null: after the others
	Folder           *string       `json:"folder"`                         // communities with the same name here share a folder

	EventsSeenAt *Instant `json:"eventsSeenAt,omitempty"` // scheduled events that were created later are unread; absent: all are
}

// ChannelMute is a Mute of a channel, or of a category and whatever channels it has.
type ChannelMute struct {
	ID    AnyID    `json:"id"`    // of the channel or category
	Until *Instant `json:"until"` // null: until the user unmutes it
}

// Preferences lists the communities in which a user has changed something.
type Preferences struct {
	Communities []CommunityPreferences `json:"communities"`
}

// ListedCommunity is an entry of ArrangeCommunities.
type ListedCommunity struct {
	CommunityID CommunityID `json:"communityId"`
	Folder      string      `json:"folder"` // empty: none
}

// Requests that change the caller's CommunityPreferences.
type (
	// UpdatePreferences changes the caller's notification preferences for a community. Absent fields keep their value.
	UpdatePreferences struct {
		CommunityID      CommunityID   `path:"id" json:"id" rule:"pathUUID"`
		Level            Patch[string] `json:"level" rule:"optional,enum=all;mentions;none"`
		SuppressEveryone *bool         `json:"suppressEveryone" rule:"optional,bool"`
		SuppressRoles    *bool         `json:"suppressRoles" rule:"optional,bool"`
		HideMuted        *bool         `json:"hideMuted" rule:"optional,bool"`

		// EventsSeenAt is the createdAt of the newest scheduled event that the user has seen. It never moves back.
		EventsSeenAt *Instant `json:"eventsSeenAt" rule:"optional,isoDate"`
	}

	// MuteChannel mutes the notifications of a channel or category for the caller.
	MuteChannel struct {
		CommunityID     CommunityID `path:"id" json:"id" rule:"pathUUID"`
		TargetID        AnyID       `path:"targetId" json:"targetId" rule:"pathUUID"`                // the channel or category
		DurationSeconds *int        `json:"durationSeconds" rule:"optional,max=31536000,min=60,int"` // absent: until it is unmuted
	}

	// UnmuteChannel ends the mute of a channel or category.
	UnmuteChannel struct {
		CommunityID CommunityID `path:"id" json:"id" rule:"pathUUID"`
		TargetID    AnyID       `path:"targetId" json:"targetId" rule:"pathUUID"` // the channel or category
	}

	// ArrangeCommunities replaces the order and the folders of the caller's communities. It ignores other communities.
	ArrangeCommunities struct {
		Communities []ListedCommunity `json:"communities" rule:"arrayMax=1000,array"`
	}
)

// Operations on preferences. Only members can call them.
var (
	PreferenceUpdate = Define[UpdatePreferences, Preferences](Operation{
		Name: "preference.update", Method: "PATCH", Path: "/api/notifications/communities/{id}",
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
	PreferenceMute = Define[MuteChannel, Preferences](Operation{
		Name: "preference.mute", Method: "PUT", Path: "/api/notifications/communities/{id}/mute/{targetId}",
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
	PreferenceUnmute = Define[UnmuteChannel, Preferences](Operation{
		Name: "preference.unmute", Method: "DELETE", Path: "/api/notifications/communities/{id}/mute/{targetId}",
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
	PreferenceArrange = Define[ArrangeCommunities, Preferences](Operation{
		Name: "preference.arrange", Method: "PUT", Path: "/api/community-order",
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
)

// EventPreferencesUpdated reports that the user's community levels, channel mutes, order, folders or seen events have changed. The
// user's own devices get it, with all of these preferences. There is no event when a mute expires.
var EventPreferencesUpdated = DefineEvent[Preferences]("preferencesUpdated")
