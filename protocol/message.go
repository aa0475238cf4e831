package protocol

import (
	"encoding/json"
	"strings"
	"unicode/utf8"
)

// Limits of a message.
const (
	MaxSpans       = 100    // per message
	MaxMessageText = 20_000 // code points of all spans together
	MaxAttachments = 10     // per message
	MaxPage        = 100    // messages per page
	DefaultPage    = 50     // messages per page when the client asks for no number
)

// Reaction is an emoji on a message, with the users who added it.
type Reaction struct {
	Emoji   string   `json:"emoji"`
	UserIDs []UserID `json:"userIds"` // in the order in which the users reacted

	// Count is the number of users who reacted. The native WebSocket sends it, and UserIDs then lists only the first few.
	Count int  `json:"count,omitempty"`
	Me    bool `json:"me,omitempty"` // the user who receives this JSON has reacted
}

// Attachment is a file of a message.
type Attachment struct {
	ID           FileID `json:"id"`
	Filename     string `json:"filename"`
	MimeType     string `json:"mimeType"`
	FileType     string `json:"fileType" enum:"IMAGE,VIDEO,AUDIO,DOCUMENT,OTHER"`
	Size         int64  `json:"size"` // bytes
	HasThumbnail bool   `json:"hasThumbnail"`
	Width        *int   `json:"width"`                 // pixels, after rotation; null: not a picture or video, or not known
	Height       *int   `json:"height"`                // as for Width
	Memo         *Memo  `json:"memo,omitempty"`        // only for a voice message
	Description  string `json:"description,omitempty"` // alt text
}

// Message is a message or a thread reply, in a channel or a direct message group.
type Message struct {
	ID                   MessageID    `json:"id"`
	ChannelID            *ChannelID   `json:"channelId"`            // null in a DM
	DirectMessageGroupID *GroupID     `json:"directMessageGroupId"` // null in a channel
	AuthorID             *UserID      `json:"authorId"`             // null: the account was deleted
	SentAt               Instant      `json:"sentAt"`
	EditedAt             *Instant     `json:"editedAt"` // null: never edited
	DeletedAt            *Instant     `json:"deletedAt"`
	PendingAttachments   *int         `json:"pendingAttachments"` // number of files that the author has yet to upload
	SearchText           *string      `json:"searchText"`         // the text of all spans
	Pinned               bool         `json:"pinned"`
	PinnedAt             *Instant     `json:"pinnedAt"`
	PinnedBy             *UserID      `json:"pinnedBy"`
	DeletedBy            *UserID      `json:"deletedBy"`
	DeletedByReason      *string      `json:"deletedByReason"`
	ParentMessageID      *MessageID   `json:"parentMessageId"`       // for thread replies: the message that the thread belongs to
	ClientNonce          string       `json:"clientNonce,omitempty"` // if the request had one
	ReplyCount           int          `json:"replyCount"`            // of the thread below the message
	LastReplyAt          *Instant     `json:"lastReplyAt"`           // of the thread below the message
	Spans                []Span       `json:"spans"`                 // the text, in parts
	Reactions            []Reaction   `json:"reactions"`
	Attachments          []Attachment `json:"attachments"`
	Seq                  int64        `json:"-" cbor:"seq"`   // position in the conversation
	Nonce                string       `json:"-" cbor:"nonce"` // chosen by the sending client, to recognise a retry

	// An inline reply has either the first two of these fields, or the third. Set them with SetQuote.
	ReplyToID      *MessageID `json:"replyToId,omitempty"`      // the original of an inline reply; absent with ReplyToDeleted
	ReplyTo        *Quote     `json:"replyTo,omitempty"`        // what to show of that original; present with ReplyToID
	ReplyToDeleted bool       `json:"replyToDeleted,omitempty"` // the message is an inline reply whose original was deleted
	ReplyNotifies  bool       `json:"replyNotifies,omitempty"`  // the inline reply counts as a mention of the original's author

	Extra        *MessageExtra   `json:"extra,omitempty"`        // absent in most messages
	LinkPreviews []LinkPreview   `json:"linkPreviews,omitempty"` // the previews in Extra, in Semaphore Chat's form
	Webhook      *MessageWebhook `json:"webhook,omitempty"`      // the webhook that sent it; derived from Extra
}

// SendMessage is a new message for a channel or a DM. Set either ChannelID or DirectMessageGroupID.
type SendMessage struct {
	ChannelID            *ChannelID  `json:"channelId" rule:"optional,uuid"`
	DirectMessageGroupID *GroupID    `json:"directMessageGroupId" rule:"optional,uuid"`
	Spans                []SpanInput `json:"spans" rule:"arrayMin=1|At least one span is required,array,spans"`
	Attachments          []FileID    `json:"attachments" rule:"arrayMax=10,array,eachUUID"` // IDs of uploaded files
	// PendingAttachments is the number of files that the client will add later with AddAttachment. The number may exceed
	// MaxAttachments, but AddAttachment fails once the message has MaxAttachments files.
	PendingAttachments *int `json:"pendingAttachments" rule:"optional,min=0,atMost=100,int"`
	// Nonce is chosen by the client. A retry with the same nonce stores nothing and returns the first message. This works for ten
	// minutes, and with Delayed at any age.
	Nonce string `json:"nonce" rule:"optional,atMost=64,string"`
	// Delayed marks a retry, or a message that has waited in the client. Its nonce is recognized at any age. It doesn't mark the
	// conversation as read, because the author may not have seen what has arrived since.
	//
	// Recognizing an old nonce costs a query.
	Delayed bool `json:"delayed,omitempty" rule:"optional,bool"`

	ReplyToID   *MessageID `json:"replyToId" rule:"optional,uuid"`   // makes it an inline reply to this message of the conversation
	SilentReply bool       `json:"silentReply" rule:"optional,bool"` // the inline reply does not notify the original's author
	// ClientNonce works like Nonce, and the message repeats it, so that the client recognizes its message in an event.
	ClientNonce string `json:"clientNonce,omitempty" rule:"optional,uuid"`

	// StickerIDs are up to 3 stickers of the channel's community. A message that has some may have a single span with an empty text.
	StickerIDs []StickerID `json:"stickerIds,omitempty" rule:"optional,arrayMax=3,array,eachUUID"`

	Silent bool         `json:"silent,omitempty" rule:"optional,bool"` // the message notifies no one
	Rich   *RichContent `json:"rich,omitempty" rule:"optional"`        // only for bots and webhooks

	ID MessageID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// Sent is the reply of the native websocket to message.send, dm.send and thread.reply.
type Sent struct {
	ID     MessageID `json:"id"`
	Seq    int64     `json:"seq"` // the message's position in its conversation
	SentAt Instant   `json:"sentAt"`
}

// ListMessages returns a page of a channel's message history, the newest first.
type ListMessages struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	Limit     int       `query:"limit" json:"limit" rule:"queryInt=50"`
	// ContinuationToken comes from the previous page. It can also be a message ID, a seq, or with "newer" a time (RFC 3339).
	ContinuationToken string `query:"continuationToken" json:"continuationToken"`
	Direction         string `query:"direction" json:"direction"` // "newer"; any other value means older

	// With "people", the reply also describes the users that the page names. "unread" adds the unread count too, and with over
	// MaxUnreadInPage unread messages it returns the page around the last read one instead.
	Details string `query:"details" json:"details,omitempty" cbor:"-" rule:"optionalBlank,enum=people;unread"`
}

// MessagePage contains messages, the newest first, whichever direction was requested.
type MessagePage struct {
	Messages          []Message `json:"messages"`
	ContinuationToken string    `json:"continuationToken,omitempty"` // for the next page in the same direction; absent on the last one

	Details *PageDetails `json:"details,omitempty"` // only on request
}

// GetMessage returns a message by its ID.
type GetMessage struct {
	ID MessageID `path:"id" json:"id" rule:"pathUUID"`
}

// EditMessage replaces the spans or attachments of one of the caller's messages. Absent fields keep their value. Polls and
// forwarded messages can't be edited. It causes updateMessage.
type EditMessage struct {
	ID          MessageID    `path:"id" json:"id" rule:"pathUUID"`
	Spans       *[]SpanInput `json:"spans" rule:"optional,arrayMin=1|At least one span is required,array,spans"`
	Attachments *[]FileID    `json:"attachments" rule:"optional,arrayMax=10,array,eachUUID"`

	Rich *RichContent `json:"rich,omitempty" rule:"optional"` // only for bots and webhooks
}

// DeleteMessage deletes a message with its reactions and attachments. Authors may delete their own messages, and moderators those
// of others. If its replies stay, so does the message, without content: see NamedThread.Emptied.
type DeleteMessage struct {
	ID MessageID `path:"id" json:"id" rule:"pathUUID"`
	// Without KeepReplies, the replies of a thread without a name are deleted too, as in Semaphore Chat. But if the
	// caller wrote the message and others have replied, the replies always stay.
	KeepReplies bool `json:"keepReplies" rule:"optional,bool"`
}

// AddReaction adds the caller's reaction to a message. Repeating it adds no second one.
type AddReaction struct {
	MessageID MessageID `json:"messageId" rule:"uuid"`
	Emoji     string    `json:"emoji" rule:"atMost=64,nonempty,string"`
}

// RemoveReaction removes one of the caller's reactions from a message. It succeeds even if there was none.
type RemoveReaction AddReaction

// ReactedMessage is the answer to a changed reaction: the message without spans and attachments.
type ReactedMessage struct {
	ID                   MessageID  `json:"id"`
	ChannelID            *ChannelID `json:"channelId"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
	AuthorID             *UserID    `json:"authorId"`
	SentAt               Instant    `json:"sentAt"`
	EditedAt             *Instant   `json:"editedAt"`
	DeletedAt            *Instant   `json:"deletedAt"`
	PendingAttachments   *int       `json:"pendingAttachments"`
	SearchText           *string    `json:"searchText"`
	Pinned               bool       `json:"pinned"`
	PinnedAt             *Instant   `json:"pinnedAt"`
	PinnedBy             *UserID    `json:"pinnedBy"`
	DeletedBy            *UserID    `json:"deletedBy"`
	DeletedByReason      *string    `json:"deletedByReason"`
	ParentMessageID      *MessageID `json:"parentMessageId"`
	ReplyCount           int        `json:"replyCount"`
	LastReplyAt          *Instant   `json:"lastReplyAt"`
	Reactions            []Reaction `json:"reactions"`
}

// Operations on messages and reactions. Socket.IO events with the same EventGroup share a rate limit.
var (
	// MessageSend sends a message to a channel or a DM. It causes newMessage or newDirectMessage. On the native WebSocket, the
	// reply has only the message's ID, seq and sentAt.
	MessageSend = Define[SendMessage, Message](Operation{
		Name: "message.send", Method: "POST", Path: "/api/messages", Event: "sendMessage", EventGroup: MessageEvents,
		AckHasReply: true, Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionCreateMessage,
	})
	MessageList = DefineGranted[ListMessages, PageGrant, MessagePage](Operation{
		Name: "message.list", Method: "GET", Path: "/api/messages/channel/{channelId}", Rate: RateBurst,
		Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
	MessageGet = Define[GetMessage, Message](Operation{
		Name: "message.get", Method: "GET", Path: "/api/messages/{id}",
		Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	// Authors may edit and delete their messages, and moderators may delete those of others. The channel checks this, so
	// the next two operations only need the permission to read.
	MessageEdit = Define[EditMessage, Message](Operation{
		Name: "message.edit", Method: "PATCH", Path: "/api/messages/{id}",
		Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	MessageDelete = Define[DeleteMessage, None](Operation{
		Name: "message.delete", Method: "DELETE", Path: "/api/messages/{id}", Status: 204,
		Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
		Audit: Logged(),
	})
	ReactionAdd = Define[AddReaction, ReactedMessage](Operation{
		Name: "reaction.add", Method: "POST", Path: "/api/messages/reactions", Event: "addReaction",
		EventGroup: MessageEvents, Home: KindChannel, Key: "messageId", Locate: LocateMessage,
		Permission: ActionCreateReaction,
	})
	ReactionRemove = Define[RemoveReaction, ReactedMessage](Operation{
		Name: "reaction.remove", Method: "DELETE", Path: "/api/messages/reactions", Event: "removeReaction",
		EventGroup: MessageEvents, Home: KindChannel, Key: "messageId", Locate: LocateMessage,
		Permission: ActionDeleteReaction,
	})
)

// Events.
var (
	// EventNewMessage reports a new message in a channel. The channel's readers get it. Replies in threads arrive as newThreadReply.
	EventNewMessage = DefineEvent[NewMessage]("newMessage")
	// EventNewDirectMessage reports a new message in a DM. The DM's members get it.
	EventNewDirectMessage = DefineEvent[NewMessage]("newDirectMessage")
	// EventUpdateMessage reports that a message or a thread reply has changed, and has its new state. The conversation's readers
	// get it. Inline replies get no event when their original changes, so also apply it to each replyTo with this ID.
	EventUpdateMessage = DefineEvent[NewMessage]("updateMessage")
	// EventDeleteMessage reports that a message or a thread reply was deleted. The conversation's readers get it. Inline replies
	// get no event of their own, so also apply it to each replyTo that has this ID as its own or as its parentMessageId.
	EventDeleteMessage    = DefineEvent[MessageDeleted]("deleteMessage")
	EventReactionAdded    = DefineEvent[ReactionAdded]("reactionAdded")
	EventReactionRemoved  = DefineEvent[ReactionRemoved]("reactionRemoved")
	EventReactionsCounted = DefineEvent[ReactionsCounted]("reactionsCounted")
	EventUserTyping       = DefineEvent[UserTyping]("userTyping")
)

// Payloads of the message events.
type (
	// NewMessage is the content of the events newMessage, newDirectMessage and updateMessage.
	NewMessage struct {
		Message json.RawMessage `json:"message"`          // the whole message, as message.get returns it
		Sender  *Sender         `json:"sender,omitempty"` // only in newMessage
	}
	// MessageDeleted says which message was deleted.
	MessageDeleted struct {
		MessageID            MessageID  `json:"messageId"`
		ChannelID            *ChannelID `json:"channelId"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
		// LastSeq is present only if the message was the last one of a channel. It is the seq of the message that is the last one
		// now: 0 if there is none, and -1 if it is unknown.
		LastSeq *int64 `json:"lastSeq,omitempty"`
	}
	// ReactionAdded reports that a user has reacted to a message. The conversation's readers get it. Above 100 reactions,
	// reactionRemoved and reactionsCounted can take its place.
	ReactionAdded struct {
		MessageID            MessageID  `json:"messageId"`
		Reaction             Reaction   `json:"reaction"` // the reaction as it is now
		ChannelID            *ChannelID `json:"channelId"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
		ParentMessageID      *MessageID `json:"parentMessageId"`
		UserID               UserID     `json:"userId"` // who added the reaction
	}
	// ReactionRemoved reports that reactions were removed from a message, and lists those that remain. The conversation's readers
	// get it. Above 100 reactions, one such event without a user stands for all changes of 1 to 30 seconds, including added
	// reactions.
	ReactionRemoved struct {
		MessageID            MessageID  `json:"messageId"`
		Emoji                string     `json:"emoji"`
		Reactions            []Reaction `json:"reactions"` // all that the message still has
		ChannelID            *ChannelID `json:"channelId"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
		ParentMessageID      *MessageID `json:"parentMessageId"`
		UserID               *UserID    `json:"userId"` // who removed the reaction; null: several users
	}
	// ReactionsCounted reports the current counts of a message with over 100 reactions. The conversation's readers get it at most
	// once a second, in the pauses between the reactionRemoved events that combine the changes.
	ReactionsCounted struct {
		MessageID            MessageID       `json:"messageId"`
		Counts               []ReactionCount `json:"counts"` // of all emoji that the message has, in their order
		ChannelID            *ChannelID      `json:"channelId"`
		DirectMessageGroupID *GroupID        `json:"directMessageGroupId"`
		ParentMessageID      *MessageID      `json:"parentMessageId"`
	}
	// ReactionCount is how many users have chosen an emoji.
	ReactionCount struct {
		Emoji string `json:"emoji"`
		Count int    `json:"count"`
	}
)

// UserTyping reports that a user has started or stopped typing. The conversation's readers get it, for at most five users at a
// time. Hide the indicator after 8 seconds unless the event is repeated.
type UserTyping struct {
	UserID               UserID     `json:"userId"`
	ChannelID            *ChannelID `json:"channelId,omitempty"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId,omitempty"`
	ParentMessageID      *MessageID `json:"parentMessageId,omitempty"` // only in a thread: its first message
	IsTyping             bool       `json:"isTyping"`
	Sender               *Sender    `json:"sender,omitempty"` // only with IsTyping
}

// CountCharacters returns the length of a string as the upper limits of the API count it: in code points, without variation
// selectors, which only choose between the text and the picture form of an emoji. If most code points are selectors, it counts
// those instead. So a text within a limit has at most 7 bytes for each allowed character.
func CountCharacters(s string) int {
	selectors := strings.Count(s, "\uFE0E") + strings.Count(s, "\uFE0F")
	return max(utf8.RuneCountInString(s)-selectors, selectors)
}
