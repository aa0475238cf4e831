package protocol

// Errors of requests about read receipts. Clients see the texts.
var (
	ErrOneContext     = BadRequest(ReasonMessageTargetInvalid, "Must provide exactly one of channelId or directMessageGroupId")
	ErrReadNoMessage  = BadRequest(ReasonMessageNotFound, "Message not found")
	ErrReadElsewhere  = BadRequest(ReasonMessageTargetInvalid, "Message does not belong to the specified channel or DM group")
	ErrNotInGroup     = Forbidden(ReasonMembershipRequired, "You are not a member of this DM group")
	ErrBadUUIDInQuery = BadRequest(ReasonValidationFailed, "Validation failed (UUID string is expected)")
)

// Requests about read receipts, which say how far a user has read a conversation. Exactly one of ChannelID and
// DirectMessageGroupID must be set.
type (
	// MarkRead marks a channel or DM as read up to a message. It changes nothing if the caller has already read further. Set
	// exactly one of ChannelID and DirectMessageGroupID.
	MarkRead struct {
		LastReadMessageID    MessageID  `json:"lastReadMessageId" rule:"uuid"`
		ChannelID            *ChannelID `json:"channelId" rule:"optional,uuid"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId" rule:"optional,uuid"`
		// With false, the calling socket may get no readReceiptUpdated, and a cluster may take a second longer. The reply to
		// the first mark in a channel may lack a valid ID.
		Echo *bool `json:"echo" cbor:"-" rule:"optional,bool"`
	}
	// MarkUnread marks a message and all later ones as unread for the caller. That lasts until the caller marks a message of the
	// conversation as read or writes one. Other users see no change. The notifications of mentions and direct messages among them
	// become unread too, under new IDs and without a push.
	MarkUnread struct {
		MessageID            MessageID  `json:"messageId" rule:"uuid"`
		ChannelID            *ChannelID `json:"channelId" rule:"optional,uuid"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId" rule:"optional,uuid"`
	}
	// MarkCommunityRead marks all channels that the caller may read in a community as read, with the notifications of their threads.
	MarkCommunityRead struct {
		CommunityID CommunityID `path:"communityId" json:"communityId" rule:"pathUUID"`
	}
	// MarkChannelsRead is MarkCommunityRead that returns the read positions that have moved.
	MarkChannelsRead MarkCommunityRead
	// ListUnread returns how many messages the caller has not read, for each conversation.
	ListUnread struct {
		// With "any", a channel's unread count is 0 or 1, which is much faster.
		Unread string `query:"unread" json:"unread,omitempty" rule:"optionalBlank,enum=count;any"`
	}
	// GetUnread returns how many messages of one conversation the caller has not read.
	GetUnread struct {
		ChannelID            *ChannelID `query:"channelId" json:"channelId" rule:"queryUUID"`
		DirectMessageGroupID *GroupID   `query:"directMessageGroupId" json:"directMessageGroupId" rule:"queryUUID"`
	}
	// GetLastRead returns the last message of a conversation that the caller has read.
	GetLastRead GetUnread
	// ListPeerReads returns how far the other members of a direct message group have read.
	ListPeerReads struct {
		GroupID GroupID `path:"directMessageGroupId" json:"directMessageGroupId" rule:"pathUUID"`
	}
	// ListReaders returns the other users who have read a message, the latest reader first. It lists at most MaxReaders.
	ListReaders struct {
		MessageID            MessageID  `path:"messageId" json:"messageId" rule:"pathUUID"`
		ChannelID            *ChannelID `query:"channelId" json:"channelId" rule:"queryUUID"`
		DirectMessageGroupID *GroupID   `query:"directMessageGroupId" json:"directMessageGroupId" rule:"queryUUID"`
	}
)

// WantsEcho reports whether the calling socket expects readReceiptUpdated.
func (m MarkRead) WantsEcho() bool { return ValueOr(m.Echo, true) }

// PlaceOf returns the conversation that a request names. It returns false unless exactly one of the ids is set.
func PlaceOf(channel *ChannelID, group *GroupID) (Place, bool) {
	switch {
	case (channel == nil) == (group == nil):
		return Place{}, false
	case channel != nil:
		return InChannel(*channel), true
	default:
		return InGroup(*group), true
	}
}

// Receipt says how far a user has read a conversation.
type Receipt struct {
	ID                   AnyID      `json:"id"`
	UserID               UserID     `json:"userId"`
	ChannelID            *ChannelID `json:"channelId"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
	LastReadMessageID    *MessageID `json:"lastReadMessageId"` // null: the message was deleted. Older messages still count as read
	LastReadAt           Instant    `json:"lastReadAt"`
}

// MaxUnread is the highest count of unread messages of one conversation.
const MaxUnread = 1000

// Unread says how many messages of a conversation a user has not read.
type Unread struct {
	ChannelID            *ChannelID `json:"channelId,omitempty"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId,omitempty"`
	UnreadCount          int        `json:"unreadCount"` // at most MaxUnread
	MentionCount         int        `json:"mentionCount"`
	LastReadMessageID    *MessageID `json:"lastReadMessageId,omitempty"`
	LastReadAt           *Instant   `json:"lastReadAt,omitempty"`
}

// PlacedUnread is an Unread as clients with Caller.UsesFlags get it in a list.
type PlacedUnread struct {
	Unread
	CommunityID *CommunityID `json:"communityId"`
	ChannelType string       `json:"channelType,omitempty"`
}

// LastReadMessage is the answer to GetLastRead.
type LastReadMessage struct {
	LastReadMessageID *MessageID `json:"lastReadMessageId"`
}

// PeerRead says how far another member of a direct message group has read.
type PeerRead struct {
	UserID     UserID  `json:"userId"`
	LastReadAt Instant `json:"lastReadAt"`
}

// Reader is a user who has read a message.
type Reader struct {
	UserID      UserID  `json:"userId"`
	Username    string  `json:"username"`
	DisplayName *string `json:"displayName"`
	AvatarID    *FileID `json:"avatarUrl"` // a file ID, not a URL
	ReadAt      Instant `json:"readAt"`
}

// MaxReaders is the largest number of users in the reply to ListReaders. It lists the most recent readers.
const MaxReaders = 1000

// Operations on read receipts. With LocatePlace, a request goes to the actor of the channel or group that it names.
// Socket.IO events with the same EventGroup share a rate limit.
var (
	ReceiptMark = DefineGranted[MarkRead, ReadGrant, Receipt](Operation{
		Name: "receipt.mark", Method: "POST", Path: "/api/read-receipts/mark-read", Status: 200, Event: "markAsRead",
		EventGroup: ReceiptEvents, Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	ReceiptMarkUnread = DefineGranted[MarkUnread, ReadGrant, Unread](Operation{
		Name: "receipt.markUnread", Method: "POST", Path: "/api/read-receipts/mark-unread", Status: 200,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	ReceiptMarkCommunity = Define[MarkCommunityRead, None](Operation{
		Name: "receipt.markCommunity", Method: "POST", Path: "/api/read-receipts/community/{communityId}/mark-read", Status: 204,
		Home: KindUser, Key: KeyCaller,
	})
	ReceiptMarkChannels = Define[MarkChannelsRead, []ReadReceiptUpdated](Operation{
		Name: "receipt.markChannels", Method: "POST", Path: "/api/read-receipts/communities/{communityId}/mark-read", Status: 200,
		Home: KindUser, Key: KeyCaller, Revision: 10,
	})
	ReceiptCounts = Define[ListUnread, []Unread](Operation{
		Name: "receipt.counts", Method: "GET", Path: "/api/read-receipts/unread-counts", Home: KindUser, Key: KeyCaller,
	})
	ReceiptCount = DefineGranted[GetUnread, ReadGrant, Unread](Operation{
		Name: "receipt.count", Method: "GET", Path: "/api/read-receipts/unread-count",
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	ReceiptLast = DefineGranted[GetLastRead, ReadGrant, LastReadMessage](Operation{
		Name: "receipt.last", Method: "GET", Path: "/api/read-receipts/last-read",
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	ReceiptPeers = DefineGranted[ListPeerReads, ReadGrant, []PeerRead](Operation{
		Name: "receipt.peers", Method: "GET", Path: "/api/read-receipts/dm-peer-reads/{directMessageGroupId}",
		Rate: RateBurst, Home: KindDM, Key: "directMessageGroupId", Permission: ActionReadMessage,
	})
	ReceiptReaders = DefineGranted[ListReaders, ReadGrant, []Reader](Operation{
		Name: "receipt.readers", Method: "GET", Path: "/api/read-receipts/message/{messageId}/readers",
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
)

// Events.
var (
	// EventReadReceiptUpdated reports that the user has read a conversation up to a message. The user's own devices get it. In a
	// DM, all members also get one with the reader's userId, username, displayName and avatarUrl, unless the reader has read by
	// sending a message.
	EventReadReceiptUpdated = DefineEvent[ReadReceiptUpdated]("readReceiptUpdated")
	// EventUnreadUpdated reports that the user has marked messages as unread again. The user's own devices get it, and should
	// load the unread notifications again.
	EventUnreadUpdated = DefineEvent[Unread]("unreadUpdated")
	// EventPeerReadUpdated is readReceiptUpdated with the added fields that the other members of a group get.
	EventPeerReadUpdated = EventType[PeerReadUpdated](EventReadReceiptUpdated)
)

// Payloads of the event "readReceiptUpdated".
type (
	// ReadReceiptUpdated is for the other devices of the user who has read.
	ReadReceiptUpdated struct {
		ChannelID            *ChannelID `json:"channelId"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
		LastReadMessageID    MessageID  `json:"lastReadMessageId"`
		LastReadAt           Instant    `json:"lastReadAt"`
	}
	// PeerReadUpdated is for all members of a direct message group.
	PeerReadUpdated struct {
		ReadReceiptUpdated
		UserID      UserID  `json:"userId"`
		Username    string  `json:"username"`
		DisplayName *string `json:"displayName"`
		AvatarID    *FileID `json:"avatarUrl"`
	}
)
