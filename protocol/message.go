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

	// A native client can ask for counts instead of complete lists of users. Only then are these two fields set.
	Count int  `json:"count,omitempty"` // number of users who reacted; UserIDs then lists only the first few
	Me    bool `json:"me,omitempty"`    // the user who receives this JSON has reacted
}

// Attachment is a file of a message.
type Attachment struct {
	ID           FileID `json:"id"`
	Filename     string `json:"filename"`
	MimeType     string `json:"mimeType"`
	FileType     string `json:"fileType" enum:"IMAGE,VIDEO,AUDIO,DOCUMENT,OTHER"`
	Size         int64  `json:"size"`
	HasThumbnail bool   `json:"hasThumbnail"`
	Width        *int   `json:"width"` // pixels, after rotation; null: not a picture or video, or not known
	Height       *int   `json:"height"`
	Memo         *Memo  `json:"memo,omitempty"`        // only for a voice message
	Description  string `json:"description,omitempty"` // alt text
}

// Message is a message or a thread reply, in a channel or a direct message group.
type Message struct {
	ID                   MessageID    `json:"id"`
	ChannelID            *ChannelID   `json:"channelId"`
	DirectMessageGroupID *GroupID     `json:"directMessageGroupId"`
	AuthorID             *UserID      `json:"authorId"` // null: the account was deleted
	SentAt               Instant      `json:"sentAt"`
	EditedAt             *Instant     `json:"editedAt"`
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
	ReplyCount           int          `json:"replyCount"`
	LastReplyAt          *Instant     `json:"lastReplyAt"`
	Spans                []Span       `json:"spans"`
	Reactions            []Reaction   `json:"reactions"`
	Attachments          []Attachment `json:"attachments"`
	Seq                  int64        `json:"-" cbor:"seq"`   // position in the conversation
	Nonce                string       `json:"-" cbor:"nonce"` // chosen by the sending client, to recognise a retry

	// An inline reply has either the first two of these fields, or the third. Set them with SetQuote.
	ReplyToID      *MessageID `json:"replyToId,omitempty"`
	ReplyTo        *Quote     `json:"replyTo,omitempty"`
	ReplyToDeleted bool       `json:"replyToDeleted,omitempty"` // the message is an inline reply whose original was deleted
	ReplyNotifies  bool       `json:"replyNotifies,omitempty"`  // the inline reply counts as a mention of the original's author

	Extra        *MessageExtra   `json:"extra,omitempty"`        // absent in most messages
	LinkPreviews []LinkPreview   `json:"linkPreviews,omitempty"` // derived from Extra
	Webhook      *MessageWebhook `json:"webhook,omitempty"`      // derived from Extra
}

// SendMessage sends a message to a channel or a direct message group.
type SendMessage struct {
	ChannelID            *ChannelID  `json:"channelId" rule:"optional,uuid"`
	DirectMessageGroupID *GroupID    `json:"directMessageGroupId" rule:"optional,uuid"`
	Spans                []SpanInput `json:"spans" rule:"arrayMin=1|At least one span is required,array,spans"`
	Attachments          []FileID    `json:"attachments" rule:"arrayMax=10,array,eachUUID"`
	// PendingAttachments is the number of files that the client will add later with AddAttachment. The number may exceed
	// MaxAttachments, but AddAttachment fails once the message has MaxAttachments files.
	PendingAttachments *int `json:"pendingAttachments" rule:"optional,min=0,atMost=100,int"`
	// Nonce is chosen by the client. A retry with the same nonce stores nothing and returns the first message.
	Nonce string `json:"nonce" rule:"optional,atMost=64,string"`
	// Delayed marks a retry, or a message that has waited in the client. Its nonce is recognized at any age, which costs a
	// query. It doesn't mark the conversation as read, because the author may not have seen what has arrived since.
	Delayed bool `json:"delayed,omitempty" rule:"optional,bool"`

	ReplyToID   *MessageID `json:"replyToId" rule:"optional,uuid"`   // makes it an inline reply to this message of the conversation
	SilentReply bool       `json:"silentReply" rule:"optional,bool"` // the inline reply does not notify the original's author
	// ClientNonce works like Nonce, and the message repeats it, so that the client recognizes its message in an event.
	ClientNonce string `json:"clientNonce,omitempty" rule:"optional,uuid"`

	Silent bool         `json:"silent,omitempty" rule:"optional,bool"` // the message notifies no one
	Rich   *RichContent `json:"rich,omitempty" rule:"optional"`        // only for bots and webhooks

	ID MessageID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// Sent is the reply of the native websocket to message.send, dm.send and thread.reply.
type Sent struct {
	ID     MessageID `json:"id"`
	Seq    int64     `json:"seq"`
	SentAt Instant   `json:"sentAt"`
}

// ListMessages returns a page of a channel's messages.
type ListMessages struct {
	ChannelID         ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	Limit             int       `query:"limit" json:"limit" rule:"queryInt=50"`
	ContinuationToken string    `query:"continuationToken" json:"continuationToken"` // from the previous page, a message id, a seq, or with "newer" a time (RFC 3339)
	Direction         string    `query:"direction" json:"direction"`                 // "newer"; any other value means older

	Details string `query:"details" json:"details,omitempty" cbor:"-" rule:"optionalBlank,enum=people;unread"` // see DetailsPeople
}

// MessagePage contains messages, the newest first, whichever direction was requested.
type MessagePage struct {
	Messages          []Message `json:"messages"`
	ContinuationToken string    `json:"continuationToken,omitempty"` // for the next page in the same direction; absent on the last one

	Details *PageDetails `json:"details,omitempty"` // only on request
}

// GetMessage returns one message.
type GetMessage struct {
	ID MessageID `path:"id" json:"id" rule:"pathUUID"`
}

// EditMessage replaces the spans and attachments of a message. Absent fields keep their value.
type EditMessage struct {
	ID          MessageID    `path:"id" json:"id" rule:"pathUUID"`
	Spans       *[]SpanInput `json:"spans" rule:"optional,arrayMin=1|At least one span is required,array,spans"`
	Attachments *[]FileID    `json:"attachments" rule:"optional,arrayMax=10,array,eachUUID"`

	Rich *RichContent `json:"rich,omitempty" rule:"optional"` // only for bots and webhooks
}

// DeleteMessage deletes a message with its reactions and attachments. If its replies stay, so does the message, without
// content: see NamedThread.Emptied.
type DeleteMessage struct {
	ID MessageID `path:"id" json:"id" rule:"pathUUID"`
	// Without KeepReplies, the replies of a thread without a name are deleted too, as in Semaphore Chat. But if the
	// caller wrote the message and others have replied, the replies always stay.
	KeepReplies bool `json:"keepReplies" rule:"optional,bool"`
}

// AddReaction adds an emoji to a message.
type AddReaction struct {
	MessageID MessageID `json:"messageId" rule:"uuid"`
	Emoji     string    `json:"emoji" rule:"atMost=64,nonempty,string"`
}

// RemoveReaction removes an emoji of the caller from a message.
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
	EventNewMessage       = DefineEvent[NewMessage]("newMessage")
	EventNewDirectMessage = DefineEvent[NewMessage]("newDirectMessage")
	EventUpdateMessage    = DefineEvent[NewMessage]("updateMessage")
	EventDeleteMessage    = DefineEvent[MessageDeleted]("deleteMessage")
	EventReactionAdded    = DefineEvent[ReactionAdded]("reactionAdded")
	EventReactionRemoved  = DefineEvent[ReactionRemoved]("reactionRemoved")
	EventReactionsCounted = DefineEvent[ReactionsCounted]("reactionsCounted")
	EventUserTyping       = DefineEvent[UserTyping]("userTyping")
)

// Payloads of the message events.
type (
	// NewMessage is the payload of newMessage, newDirectMessage and updateMessage.
	NewMessage struct {
		Message json.RawMessage `json:"message"`          // a Message
		Sender  *Sender         `json:"sender,omitempty"` // only in newMessage
	}
	// MessageDeleted is the payload of deleteMessage.
	MessageDeleted struct {
		MessageID            MessageID  `json:"messageId"`
		ChannelID            *ChannelID `json:"channelId"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
		LastSeq              *int64     `json:"lastSeq,omitempty"` // only for the last message of a channel, see LastMessageDeleted
	}
	// ReactionAdded is the payload of reactionAdded.
	ReactionAdded struct {
		MessageID            MessageID  `json:"messageId"`
		Reaction             Reaction   `json:"reaction"` // with all users who chose this emoji
		ChannelID            *ChannelID `json:"channelId"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
		ParentMessageID      *MessageID `json:"parentMessageId"`
		UserID               UserID     `json:"userId"` // who added the reaction
	}
	// ReactionRemoved is the payload of reactionRemoved. If a message gets many reactions, one event
	// can combine several changes.
	ReactionRemoved struct {
		MessageID            MessageID  `json:"messageId"`
		Emoji                string     `json:"emoji"`
		Reactions            []Reaction `json:"reactions"` // all that the message still has
		ChannelID            *ChannelID `json:"channelId"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
		ParentMessageID      *MessageID `json:"parentMessageId"`
		UserID               *UserID    `json:"userId"` // who removed the reaction; null: several users
	}
	// ReactionsCounted is the payload of reactionsCounted, which fills the long pauses between the events of a message with
	// hundreds of reactions.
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

// UserTyping is the payload of userTyping.
type UserTyping struct {
	UserID               UserID     `json:"userId"`
	ChannelID            *ChannelID `json:"channelId,omitempty"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId,omitempty"`
	IsTyping             bool       `json:"isTyping"`
	Sender               *Sender    `json:"sender,omitempty"` // only with IsTyping
}

// CountCharacters returns the length of a string as the limits of the API count it: in code points, without
// variation selectors, which only choose between the text and the picture form of an emoji.
func CountCharacters(s string) int {
	return utf8.RuneCountInString(s) - strings.Count(s, "\uFE0E") - strings.Count(s, "\uFE0F")
}
