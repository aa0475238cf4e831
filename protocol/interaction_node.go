package protocol

// InteractionGrant lets the edge start an interaction in a conversation, or list what the caller may use there.
type InteractionGrant struct {
	In        Place       `json:"p"`
	Community CommunityID `json:"c"` // zero in a direct message group
	Members   []UserID    `json:"m"` // of a direct message group
	Actions   ActionSet   `json:"a"` // of the caller

	IsForum     bool `json:"f"`
	CannotWrite bool `json:"w"` // the caller is in a timeout, for example; only in the grant of a list
}

// PublishEvent asks a user's actor to publish an event, so that events from different nodes keep their order. The answer
// is *EventPublished.
type PublishEvent struct {
	Event         Event `json:"e"` // without topics, it goes to the user's own sockets
	ToCommunities bool  `json:"c"` // it goes to the user's communities instead
}

// EventPublished answers PublishEvent.
type EventPublished struct {
	IsConnected bool `json:"c"` // the user has a socket, or is expected back
}

// InteractionOrigin says where an interaction happened. A bot that has the token may learn it.
type InteractionOrigin struct {
	ID     AnyID
	Type   string
	Bot    UserID
	In     Place
	Parent MessageID // zero outside of threads

	PrivateAnswers []MessageID // the latest ones of the bot to the user
}
