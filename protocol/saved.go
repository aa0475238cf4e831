package protocol

// Limits of saved messages.
const (
	MaxSavedMessages = 1000 // of a user
	SavedPageSize    = 50
	MaxReminderDays  = 366 // how far ahead a reminder can be
)

// SavedMessage is an entry of a user's private list.
type SavedMessage struct {
	MessageID MessageID     `json:"messageId"`
	SavedAt   Instant       `json:"savedAt"`
	RemindAt  *Instant      `json:"remindAt"` // null: there is no reminder, or it has fired
	Message   *SavedContent `json:"message"`  // null: it was deleted, or the user may no longer read it
}

// SavedContent is what lists show of a saved message, as it is now.
type SavedContent struct {
	CommunityID          *CommunityID  `json:"communityId"`
	ChannelID            *ChannelID    `json:"channelId"`
	DirectMessageGroupID *GroupID      `json:"directMessageGroupId"`
	ParentMessageID      *MessageID    `json:"parentMessageId"` // only for a reply in a thread
	ChannelName          *string       `json:"channelName"`
	ThreadName           *string       `json:"threadName"`
	Author               *Author       `json:"author"` // with the nickname as displayName; null: the account was deleted
	SentAt               Instant       `json:"sentAt"`
	Spans                []Span        `json:"spans"`
	AttachmentCount      int           `json:"attachmentCount"`
	Attachments          []Attachment  `json:"attachments,omitempty"`
	Extra                *MessageExtra `json:"extra,omitempty"` // only if the spans describe it
}

// Requests about the caller's saved messages. Saving and removing also dismiss the message's reminder from the inbox.
type (
	// ListSaved returns the caller's saved messages, SavedPageSize at a time, the last saved first.
	ListSaved struct {
		Offset int `query:"offset" json:"offset" rule:"queryOffset=0"`
	}
	// SaveMessage saves a message for the caller, and sets, replaces or cancels its reminder. The caller must be able to read the
	// message. A user can save up to MaxSavedMessages messages.
	SaveMessage struct {
		MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
		RemindAt  *Instant  `json:"remindAt" rule:"optional,isoDate"` // at most MaxReminderDays days ahead; absent: no reminder
	}
	// RemoveSaved removes a message from the caller's saved messages, if it's there.
	RemoveSaved struct {
		MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
	}
)

// Operations on saved messages.
var (
	SavedList = Define[ListSaved, []SavedMessage](Operation{
		Name: "saved.list", Method: "GET", Path: "/api/saved-messages", Home: KindEdge, PeopleOnly: true,
	})
	SavedSet = Define[SaveMessage, SavedMessage](Operation{
		Name: "saved.set", Method: "PUT", Path: "/api/saved-messages/{messageId}",
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
	SavedRemove = Define[RemoveSaved, None](Operation{
		Name: "saved.remove", Method: "DELETE", Path: "/api/saved-messages/{messageId}", Status: 204,
		Home: KindUser, Key: KeyCaller, PeopleOnly: true,
	})
)

// SavedMessageRemoved reports that the user has removed a saved message. The user's own devices get it. It also dismisses the
// message's reminder from the inbox.
type SavedMessageRemoved struct {
	MessageID MessageID `json:"messageId"`
}

// Events.
var (
	// EventMessageSaved reports that the user has saved a message or changed its reminder. The user's own devices get it. It also
	// dismisses the message's reminder from the inbox.
	EventMessageSaved        = DefineEvent[SavedMessage]("messageSaved")
	EventSavedMessageRemoved = DefineEvent[SavedMessageRemoved]("savedMessageRemoved")
)
