package protocol

// Limits of Start, the reply with the data for a client's first screen. Few users reach them.
const (
	// MaxStartChannels limits the channels of all communities together. If the user has more, Start omits the
	// channels of some communities.
	MaxStartChannels = 2000
	// MaxStartGroups limits the direct message groups. Start has those with the newest messages; dm.list returns all.
	MaxStartGroups = 100
	// MaxStartCalls limits the running voice calls in Start.Calls.
	MaxStartCalls = 50
	// MaxStartEvents limits the scheduled events of all communities together. Start omits the latest ones.
	MaxStartEvents = 500
)

// GetStart is the request of StartGet.
type GetStart struct {
	// CommunityID is the community that the client shows. The reply never omits the channels of this community.
	CommunityID string `query:"communityId" json:"communityId"`
	// With "any", a channel's unread count is 0 or 1, which is much faster, and its last read message may be a deleted one.
	Unread string `query:"unread" json:"unread,omitempty" rule:"optionalBlank,enum=count;any"`
	// With "true", the reply has Screen, and its channels have no last read message.
	Screen string `query:"screen" json:"screen,omitempty" rule:"optionalBlank,enum=true;false"`

	// KnownChannels is StartDigests.Channels from an earlier reply whose lists the client has stored. It needs Screen.
	KnownChannels string `query:"knownChannels" json:"knownChannels,omitempty" cbor:"-"`
	// KnownPermissions is StartDigests.Permissions from an earlier reply whose list the client has stored. It needs Screen.
	KnownPermissions string `query:"knownPermissions" json:"knownPermissions,omitempty" cbor:"-"`
}

// Start is the answer to GetStart.
type Start struct {
	User           PublicUser         `json:"user"`
	Communities    []StartCommunity   `json:"communities"`    // in the order in which the user joined them
	DirectMessages []StartGroup       `json:"directMessages"` // at most MaxStartGroups, the one with the newest message first
	Notifications  StartNotifications `json:"notifications"`
	Calls          []StartCall        `json:"calls"` // running calls that the user can join, at most MaxStartCalls
	ServerTime     Instant            `json:"serverTime"`
	Version        string             `json:"version"` // of the server

	LastLinkEventAt *Instant `json:"lastLinkEventAt"`       // of the newest entry of account.linkEvents; null: there is none
	NeedsFactor     bool     `json:"needsFactor,omitempty"` // the user has privileges that are suspended until they add a second factor
	IsApplicant     bool     `json:"isApplicant,omitempty"` // the user can do little else than apply: see ListOwnApplications

	Language string `json:"language,omitempty"` // see SetLanguage; absent: the account has none yet

	Availability         Availability `json:"availability" enum:"online,idle,dnd,invisible"` // that the user has chosen
	FriendRequests       int          `json:"friendRequests"`                                // how many the user has yet to answer
	Mutes                []Mute       `json:"mutes"`                                         // that are in effect
	ClosedDirectMessages []GroupID    `json:"closedDirectMessages"`                          // closed with CloseDirect

	PendingCommunities []CommunityID `json:"pendingCommunities,omitempty"` // whose rules the user has yet to accept
	OpenReports        []ReportCount `json:"openReports,omitempty"`        // as in report.counts

	Preferences     []CommunityPreferences `json:"preferences,omitempty"`
	FollowedThreads []FollowedThread       `json:"followedThreads,omitempty"` // as in thread.followed

	SavedMessages   []MessageID `json:"savedMessages,omitempty"`   // the IDs of all saved messages
	UnreadReminders []AnyID     `json:"unreadReminders,omitempty"` // IDs from reminder.list

	UnreadStaffMessages []AnyID `json:"unreadStaffMessages,omitempty"` // IDs from staffMessage.list

	Digests *StartDigests `json:"digests,omitempty" cbor:"-"` // only with Screen, and many channels

	Screen *Screen `json:"screen,omitempty"` // only if the request asks for it
}

// Screen has the replies of the other operations that a first screen needs. A reply is absent if its operation has failed.
type Screen struct {
	Instance      *PublicSettings `json:"instance,omitempty"` // instance.public
	Blocked       []PublicUser    `json:"blocked"`            // block.list, without lastSeen
	Appearance    Appearance      `json:"appearance"`         // appearance.get
	InstanceRoles UserRoles       `json:"instanceRoles"`      // role.mineOfInstance

	// CommunityID is the community that the request names. Roles, Nicknames, Permissions and Timeout are about it.
	CommunityID *CommunityID          `json:"communityId,omitempty"`
	Roles       *[]RoleSummary        `json:"roles,omitempty"`       // role.summaries
	Nicknames   *Nicknames            `json:"nicknames,omitempty"`   // nickname.list
	Permissions *CommunityPermissions `json:"permissions,omitempty"` // permission.mine
	Timeout     *TimeoutStatus        `json:"timeout,omitempty"`     // the user's moderation.timeoutStatus
}

// StartCommunity is a community of the user. Unread and Mentions are the sums for its channels that are not archived.
type StartCommunity struct {
	Community
	Unread   int            `json:"unread"`
	Mentions int            `json:"mentions"`
	Channels []StartChannel `json:"channels"` // null: omitted, because the user has over MaxStartChannels channels in total

	Categories []Category `json:"categories"` // as in category.list; null: omitted with the channels

	Events []EventSummary `json:"events,omitempty"` // the open ones, the earliest first
}

// StartChannel is a channel that the user may read.
type StartChannel struct {
	Channel
	Unread            int        `json:"unread"` // unread messages; counting stops at MaxOverviewUnread
	Mentions          int        `json:"mentions"`
	LastReadMessageID *MessageID `json:"lastReadMessageId"`
	Level             *string    `json:"level" enum:"all,mentions,none"` // for notifications; null: that of the community
}

// StartGroup is a direct message group of the user.
type StartGroup struct {
	DirectGroup
	Unread            int        `json:"unread"` // unread messages; counting stops at MaxOverviewUnread
	Mentions          int        `json:"mentions"`
	LastReadMessageID *MessageID `json:"lastReadMessageId"`
}

// StartNotifications contains the unread notifications and the notification settings.
type StartNotifications struct {
	Unread   int                  `json:"unread"`
	Settings NotificationSettings `json:"settings"`
	// UnreadItems are the unread ones among the user's up to MaxNotifications notifications, the newest first. With newNotification
	// and notificationRead, a client can keep all counts of mentions up to date without further requests.
	UnreadItems []UnreadNotification `json:"unreadItems"`
}

// UnreadNotification has the fields of a Notification that say where it counts, and its message.
type UnreadNotification struct {
	ID                   AnyID      `json:"id"`
	Type                 string     `json:"type"`
	ChannelID            *ChannelID `json:"channelId,omitempty"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId,omitempty"`
	MessageID            *MessageID `json:"messageId,omitempty"`
	ParentMessageID      *MessageID `json:"parentMessageId,omitempty"`
}

// StartCall is a call in a channel or in a direct message group.
type StartCall struct {
	ChannelID            *ChannelID  `json:"channelId"`
	DirectMessageGroupID *GroupID    `json:"directMessageGroupId"`
	Users                []VoiceUser `json:"users"` // in the order in which they joined
	// RingingSince is set while the first of Users calls this user, who has neither answered nor declined.
	RingingSince *Instant `json:"ringingSince,omitempty"`
}

// StartGet returns everything that a client needs for its first screen.
var StartGet = Define[GetStart, Start](Operation{
	Name: "start.get", Method: "GET", Path: "/api/start", Home: KindUser, Key: KeyCaller,
})
