package protocol

// Limits of the lists of posts.
const (
	PostsPerPage   = 25
	MaxPinnedPosts = 10 // in a PostPage; further pinned posts are listed like all others
	MaxPostUnread  = 50 // Post.Unread counts no further
)

// Post is a post of a forum as one user sees it. Replies use the operations on threads, and pins those on messages.
// Messages that the user wrote, or that are older than their membership, never count as unread.
type Post struct {
	Message       Message    `json:"message"` // the first message; its extra.thread has the title and the tags
	IsNew         bool       `json:"isNew"`   // the user has not read the first message
	Unread        int        `json:"unread"`  // unread replies, at most MaxPostUnread
	FirstUnreadID *MessageID `json:"firstUnreadId"`
	LastAuthorID  *UserID    `json:"lastAuthorId"` // of the newest reply

	Match *Message `json:"match,omitempty"` // in a search: the newest matching reply, unless the first message matches
}

// CreatePost starts a post in a forum. Calling MessageSend there does so too, with the first line of its text as the title.
type CreatePost struct {
	ChannelID   ChannelID   `path:"channelId" json:"channelId" rule:"pathUUID"`
	Name        string      `json:"name" rule:"name,max=100,nonempty,string"` // the title
	TagIDs      []AnyID     `json:"tagIds" rule:"optional,arrayMax=5,array,eachUUID"`
	Spans       []SpanInput `json:"spans" rule:"arrayMin=1|At least one span is required,array,spans"`
	Attachments []FileID    `json:"attachments" rule:"optional,arrayMax=10,array,eachUUID"`
	Nonce       string      `json:"nonce" rule:"optional,atMost=64,string"` // chosen by the client, so that a retry starts no second post
	Delayed     bool        `json:"delayed,omitempty" rule:"optional,bool"` // as in MessageSend

	StickerIDs []StickerID `json:"stickerIds,omitempty" rule:"optional,arrayMax=3,array,eachUUID"` // as in MessageSend

	Silent bool         `json:"silent,omitempty" rule:"optional,bool"` // the message notifies no one
	Rich   *RichContent `json:"rich,omitempty" rule:"optional"`        // only for bots and webhooks

	ID MessageID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
}

// ListPosts returns a page of a forum's posts, or of another channel's named threads. With a Query it returns a single
// page: the posts of the best MaxPage matching messages, those with a matching title first.
type ListPosts struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	Sort      string    `query:"sort" json:"sort" rule:"optionalBlank,enum=ACTIVITY;CREATION"` // ACTIVITY if absent
	// Tags are up to 20 tag IDs, separated by commas. A post needs one of them.
	Tags              string `query:"tags" json:"tags" rule:"optional,max=739,string"`
	Solved            string `query:"solved" json:"solved" rule:"optionalBlank,enum=true;false"`
	Query             string `query:"q" json:"q" rule:"optional,max=512,string"`
	ContinuationToken string `query:"continuationToken" json:"continuationToken"` // from the previous page
}

// PostPage is the answer to ListPosts.
type PostPage struct {
	Pinned            []Post `json:"pinned"`                      // only on the first page; they also have their places in Posts
	Posts             []Post `json:"posts"`                       // the newest first
	ContinuationToken string `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// GetPost returns a post by the ID of its first message, with the caller's unread state.
type GetPost GetMessage

// MarkPostRead marks a post as read up to a message: its first one, or a reply.
type MarkPostRead struct {
	MessageID MessageID `json:"messageId" rule:"uuid"`
}

// MarkPostsRead marks all posts of a forum as read.
type MarkPostsRead struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
}

// Operations on posts.
var (
	PostCreate = Define[CreatePost, Message](Operation{
		Name: "post.create", Method: "POST", Path: "/api/forums/{channelId}/posts",
		Home: KindChannel, Key: "channelId", Permission: ActionCreateMessage,
	})
	PostList = DefineGranted[ListPosts, TimedGrant, PostPage](Operation{
		Name: "post.list", Method: "GET", Path: "/api/forums/{channelId}/posts", Rate: RateBurst,
		Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
	PostGet = DefineGranted[GetPost, TimedGrant, Post](Operation{
		Name: "post.get", Method: "GET", Path: "/api/posts/{id}", Rate: RateBurst,
		Home: KindChannel, Key: "id", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	PostMarkRead = Define[MarkPostRead, None](Operation{
		Name: "post.markRead", Method: "POST", Path: "/api/posts/read", Status: 204,
		Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	PostMarkAllRead = Define[MarkPostsRead, None](Operation{
		Name: "post.markAllRead", Method: "POST", Path: "/api/forums/{channelId}/read", Status: 204,
		Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
	})
)

// EventPostRead reports that the user has marked one or all posts of a forum as read. The user's own devices get it. A post is a
// message with extra.thread, so its other changes arrive as events about messages.
var EventPostRead = DefineEvent[PostRead]("postRead")

// PostRead is the payload of postRead.
type PostRead struct {
	ChannelID ChannelID  `json:"channelId"`
	PostID    *MessageID `json:"postId"`  // null: all posts of the forum
	Through   Instant    `json:"through"` // when the last message that is now read was sent
}
