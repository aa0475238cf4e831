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
	MessageFind = DefineGranted[FindMessages, SeqGrant, NumberedMessages](Operation{
		Name: "message.find", Method: "POST", Path: "/api/messages/find", Status: 200,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	MessageRange = DefineGranted[ListMessageRange, SeqGrant, NumberedMessages](Operation{
		Name: "message.range", Method: "POST", Path: "/api/messages/range", Status: 200,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
)
