package protocol

// AnnouncesPin means that the author of a message has pinned the one that it replies to.
const AnnouncesPin = "PIN"

// Requests about pins.
type (
	// PinMessage pins a message to its channel. In a DM, use DirectPin.
	PinMessage struct {
		MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
		Reason    *string   `json:"reason" rule:"optional,string"`
		// Announce posts a notice of the pin. In a community with a bot that happens anyway, except for a forum's posts.
		Announce bool `json:"announce" rule:"optional,bool"`
	}
	// UnpinMessage unpins a message from its channel.
	UnpinMessage struct {
		MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
		Reason    *string   `json:"reason" rule:"optional,string"`
	}
	// ListPins returns the pinned messages of a channel, in the order in which they were pinned.
	ListPins struct {
		ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
		// ContinuationToken is the ID of the last message of the previous page. A full page has ModerationPageSize messages.
		ContinuationToken string `query:"continuationToken" json:"continuationToken"`
	}
)

// Author is the public profile of a message's author.
type Author struct {
	ID          UserID  `json:"id"`
	Username    string  `json:"username"`
	DisplayName *string `json:"displayName"`
	AvatarID    *FileID `json:"avatarUrl"` // a file ID, not a URL
}

// PinnedMessage is a pinned message.
type PinnedMessage struct {
	Message
	Author *Author `json:"author"` // null: the account was deleted
}

// Operations on pins. Moderators may pin and unpin even the messages of users with a higher role.
var (
	MessagePin = Define[PinMessage, Moderated](Operation{
		Name: "message.pin", Method: "POST", Path: "/api/moderation/pin/{messageId}", Status: 200,
		Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionPinMessage,
		Audit: Logged(),
	})
	MessageUnpin = Define[UnpinMessage, Moderated](Operation{
		Name: "message.unpin", Method: "DELETE", Path: "/api/moderation/pin/{messageId}",
		Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionUnpinMessage,
		Audit: Logged(),
	})
	// PinList uses its TimedGrant only as the permission to read the pins.
	PinList = DefineGranted[ListPins, TimedGrant, []PinnedMessage](Operation{
		Name: "pin.list", Method: "GET", Path: "/api/moderation/pins/{channelId}", Rate: RateBurst,
		Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
)

// Events.
var (
	EventMessagePinned   = DefineEvent[MessagePinned]("messagePinned")
	EventMessageUnpinned = DefineEvent[MessageUnpinned]("messageUnpinned")
)

// Payloads of the events of pins.
type (
	// MessagePinned reports that a message was pinned. The channel's readers get it. In a DM, pins arrive as updateMessage.
	MessagePinned struct {
		MessageID MessageID `json:"messageId"`
		ChannelID ChannelID `json:"channelId"`
		PinnedBy  UserID    `json:"pinnedBy"`
		PinnedAt  Instant   `json:"pinnedAt"`
	}
	// MessageUnpinned reports that a message was unpinned. The channel's readers get it. It also precedes the deletion of a message
	// that is pinned or has replies, one of which may be pinned.
	MessageUnpinned struct {
		MessageID  MessageID `json:"messageId"`
		ChannelID  ChannelID `json:"channelId"`
		UnpinnedBy UserID    `json:"unpinnedBy"` // all zeros if someone other than its author deletes the message
	}
)
