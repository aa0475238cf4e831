package protocol

// FindMessages returns messages and thread replies of a conversation by their IDs or seqs.
type FindMessages struct {
	ChannelID            *ChannelID  `json:"channelId" rule:"optional,uuid"`
	DirectMessageGroupID *GroupID    `json:"directMessageGroupId" rule:"optional,uuid"`
	MessageIDs           []MessageID `json:"messageIds" rule:"optional,arrayMax=100,array,eachUUID"`
	Seqs                 []int64     `json:"seqs" rule:"optional,arrayMax=100,array"`
}

// ListMessageRange returns the messages before and after a position in a conversation or thread.
type ListMessageRange struct {
	ChannelID            *ChannelID `json:"channelId" rule:"optional,uuid"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId" rule:"optional,uuid"`
	ParentMessageID      *MessageID `json:"parentMessageId" rule:"optional,uuid"`

	// The position is just before the first message whose seq is at least Seq. With SentAt, it is before the first
	// message that was sent later, or at that time with such a seq.
	Seq    int64    `json:"seq" rule:"optional,min=0,whole,number"`
	SentAt *Instant `json:"sentAt" rule:"optional"`

	Older int `json:"older" rule:"optional,min=0,atMost=100,int"` // how many messages before the position
	Newer int `json:"newer" rule:"optional,min=0,atMost=100,int"` // how many messages after the position

	Replies bool `json:"replies,omitempty" rule:"optional,bool"` // includes the replies in all threads of the conversation
}

// ListLatestMessages returns the position of the newest message or thread reply in each conversation that the caller may read. After
// an outage, it shows which conversations need message.range.
type ListLatestMessages struct{}

// LatestMessages is the answer to ListLatestMessages.
type LatestMessages struct {
	At            Instant         `json:"at"`            // the server's time before it has looked
	Conversations []LatestMessage `json:"conversations"` // those without messages are left out
}

// LatestMessage is the newest message or thread reply of a channel or DM.
type LatestMessage struct {
	ChannelID            *ChannelID `json:"channelId,omitempty"`
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId,omitempty"`
	Seq                  int64      `json:"seq"`
	SentAt               Instant    `json:"sentAt"`
}

// NumberedMessages is the answer to FindMessages and ListMessageRange.
type NumberedMessages struct {
	Messages []NumberedMessage `json:"messages"` // the newest first
	LastSeq  int64             `json:"lastSeq"`  // of the conversation
}

// NumberedMessage is a message with its seq.
type NumberedMessage struct {
	Seq     int64   `json:"seq"`
	Message Message `json:"message"`
}

// Operations that read messages with their seqs.
var (
	MessageLatest = Define[ListLatestMessages, LatestMessages](Operation{
		Name: "message.latest", Method: "GET", Path: "/api/latest-messages", Home: KindEdge, Rate: RateBurst,
	})
	MessageFind = DefineGranted[FindMessages, SeqGrant, NumberedMessages](Operation{
		Name: "message.find", Method: "POST", Path: "/api/messages/find", Status: 200,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	MessageRange = DefineGranted[ListMessageRange, SeqGrant, NumberedMessages](Operation{
		Name: "message.range", Method: "POST", Path: "/api/messages/range", Status: 200,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
)
