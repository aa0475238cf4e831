package protocol

import "encoding/json"

// SendThreadReply sends a message to the thread below another message. It subscribes the caller to the thread.
type SendThreadReply struct {
	ParentMessageID MessageID   `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
	Spans           []SpanInput `json:"spans" rule:"array,spans"`
	Attachments     []FileID    `json:"attachments" rule:"optional,arrayMax=10,array,eachUUID"`
	// PendingAttachments is the number of files that the client will attach later, with AddAttachment.
	PendingAttachments *int `json:"pendingAttachments" rule:"optional,min=0,atMost=100,int"`
	// Nonce is chosen by the client, so that a repeated request sends no second reply.
	Nonce string `json:"nonce" rule:"optional,atMost=64,string"`
	// Delayed marks a retry, or a reply that has waited in the client. Its nonce is recognized at any age.
	Delayed bool `json:"delayed,omitempty" rule:"optional,bool"`

	ReplyToID   *MessageID `json:"replyToId" rule:"optional,uuid"`   // makes it an inline reply to this message
	SilentReply bool       `json:"silentReply" rule:"optional,bool"` // the inline reply does not notify the original's author
	// ClientNonce works like Nonce, and the message repeats it, so that the client recognizes its message in an event.
	ClientNonce string `json:"clientNonce,omitempty" rule:"optional,uuid"`

	StickerIDs []StickerID `json:"stickerIds,omitempty" rule:"optional,arrayMax=3,array,eachUUID"` // as in MessageSend

	Silent bool         `json:"silent,omitempty" rule:"optional,bool"` // the message notifies no one
	Rich   *RichContent `json:"rich,omitempty" rule:"optional"`        // only for bots and webhooks

	ID MessageID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// ListReplies returns a page of the replies in a thread. In the direction "older" it returns the replies before the continuation
// token, or the newest replies if there is no token. Otherwise it returns the replies after the token, or the oldest replies.
type ListReplies struct {
	ParentMessageID   MessageID `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
	Limit             int       `query:"limit" json:"limit" rule:"queryInt=50"`
	ContinuationToken string    `query:"continuationToken" json:"continuationToken"` // from the previous page
	Direction         string    `query:"direction" json:"direction"`                 // "older"; any other value means newer
}

// ThreadsPerPage is the largest number of threads in a ChannelThreads.
const ThreadsPerPage = 25

// ListThreads returns a page of a channel's threads, the one with the latest reply first. A page has up to ThreadsPerPage messages
// that have replies.
type ListThreads struct {
	ChannelID         ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	ContinuationToken string    `query:"continuationToken" json:"continuationToken"` // from the previous page
}

// GetThread returns a thread's number of replies, and whether the caller is subscribed.
type GetThread struct {
	ParentMessageID MessageID `path:"parentMessageId" json:"parentMessageId" rule:"pathUUID"`
}

// SubscribeThread makes the caller receive notifications about new replies in a thread.
type SubscribeThread GetThread

// UnsubscribeThread ends the caller's notifications about new replies in a thread.
type UnsubscribeThread GetThread

// ThreadPage contains replies, the oldest first, whichever direction was requested.
type ThreadPage struct {
	Replies           []Message `json:"replies"`
	ContinuationToken string    `json:"continuationToken,omitempty"` // for the next page in the same direction; absent on the last one
}

// ChannelThreads is the answer to ListThreads. A thread that gets a reply moves to the first page.
type ChannelThreads struct {
	Threads           []Message `json:"threads"`                     // the first message of each thread
	ContinuationToken string    `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// ThreadMetadata is the answer to GetThread.
type ThreadMetadata struct {
	ParentMessageID MessageID `json:"parentMessageId"`
	ReplyCount      int       `json:"replyCount"`
	LastReplyAt     *Instant  `json:"lastReplyAt"`
	IsSubscribed    bool      `json:"isSubscribed"`
}

// Operations on threads. Replies are messages, so MessageEdit and MessageDelete also work for them.
// The Socket.IO events of one EventGroup share a rate limit. AckHasError puts an error into the acknowledgement.
var (
	ThreadReply = Define[SendThreadReply, Message](Operation{
		Name: "thread.reply", Method: "POST", Path: "/api/threads/{parentMessageId}/replies", Event: "sendThreadReply",
		EventGroup: ThreadEvents, AckHasReply: true, AckHasError: true, Home: KindChannel, Key: "parentMessageId",
		Locate: LocateMessage, Permission: ActionReplyInThreads,
	})
	ThreadList = DefineGranted[ListReplies, ThreadGrant, ThreadPage](Operation{
		Name: "thread.list", Method: "GET", Path: "/api/threads/{parentMessageId}/replies", Rate: RateBurst,
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	ThreadsInChannel = DefineGranted[ListThreads, TimedGrant, ChannelThreads](Operation{
		Name: "thread.inChannel", Method: "GET", Path: "/api/channels/{channelId}/threads",
		Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
	ThreadGet = DefineGranted[GetThread, ThreadGrant, ThreadMetadata](Operation{
		Name: "thread.get", Method: "GET", Path: "/api/threads/{parentMessageId}/metadata", Rate: RateBurst,
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	ThreadSubscribe = Define[SubscribeThread, None](Operation{
		Name: "thread.subscribe", Method: "POST", Path: "/api/threads/{parentMessageId}/subscribe", Status: 204,
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	ThreadUnsubscribe = Define[UnsubscribeThread, None](Operation{
		Name: "thread.unsubscribe", Method: "DELETE", Path: "/api/threads/{parentMessageId}/subscribe", Status: 204,
		Home: KindChannel, Key: "parentMessageId", Locate: LocateMessage, Permission: ActionReadMessage,
	})
)

// Events.
var (
	// EventNewThreadReply reports a new reply in a thread. The readers of the channel or DM get it.
	EventNewThreadReply = DefineEvent[ThreadReplied]("newThreadReply")
	// EventUpdateThreadReply reports that a reply in a thread was changed, pinned or unpinned. The readers of the channel or DM get
	// it.
	EventUpdateThreadReply       = DefineEvent[ThreadReplied]("updateThreadReply")
	EventDeleteThreadReply       = DefineEvent[ThreadReplyDeleted]("deleteThreadReply")
	EventThreadReplyCountUpdated = DefineEvent[ThreadReplyCount]("threadReplyCountUpdated")
)

// Payloads of events about threads.
type (
	// ThreadReplyDeleted reports that a reply in a thread was deleted. The readers of the channel or DM get it, after deleteMessage.
	ThreadReplyDeleted struct {
		ReplyID         MessageID `json:"replyId"`
		ParentMessageID MessageID `json:"parentMessageId"`
	}
	// ThreadReplyCount reports that the number of replies in a thread has changed. The readers of the channel or DM get it.
	ThreadReplyCount struct {
		ParentMessageID      MessageID  `json:"parentMessageId"`
		ReplyCount           int        `json:"replyCount"`
		LastReplyAt          *Instant   `json:"lastReplyAt"`
		ChannelID            *ChannelID `json:"channelId"`
		DirectMessageGroupID *GroupID   `json:"directMessageGroupId"`
	}
)

// ThreadReplied has a new or changed reply in a thread.
type ThreadReplied struct {
	Reply           json.RawMessage `json:"reply"` // a Message
	ParentMessageID MessageID       `json:"parentMessageId"`
	Sender          *Sender         `json:"sender,omitempty"` // only in newThreadReply
}
