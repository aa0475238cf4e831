package protocol

// AroundMessage asks for one message of a channel, together with the messages before and after it.
type AroundMessage struct {
	ChannelID ChannelID `path:"channelId" json:"channelId" rule:"pathUUID"`
	MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
	Limit     int       `query:"limit" json:"limit" rule:"queryInt=50"` // for the whole page, not for each direction

	// With "people", the reply also has the users that the page shows.
	Details string `query:"details" json:"details,omitempty" cbor:"-" rule:"optionalBlank,enum=people"`
}

// AroundPage contains messages, the newest first. To get the next page in a direction, a client passes that direction's
// token to ListMessages or ListGroupMessages. A token is absent if its direction has no more messages.
type AroundPage struct {
	Messages               []Message `json:"messages"`
	OlderContinuationToken string    `json:"olderContinuationToken,omitempty"`
	NewerContinuationToken string    `json:"newerContinuationToken,omitempty"`

	Details *PageDetails `json:"details,omitempty"` // only on request
}

// AroundGroupMessage is AroundMessage for a direct message group.
type AroundGroupMessage struct {
	GroupID   GroupID   `path:"groupId" json:"groupId" rule:"pathUUID"`
	MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
	Limit     int       `query:"limit" json:"limit" rule:"queryInt=50"` // for the whole page, not for each direction

	// With "people", the reply also has the users that the page shows.
	Details string `query:"details" json:"details,omitempty" cbor:"-" rule:"optionalBlank,enum=people"`
}

// MessageAroundInGroup returns the messages around a message of a direct message group.
var MessageAroundInGroup = DefineGranted[AroundGroupMessage, PageGrant, AroundPage](Operation{
	Name: "message.aroundInGroup", Method: "GET", Path: "/api/messages/group/{groupId}/around/{messageId}",
	Home: KindDM, Key: "groupId", Permission: ActionReadMessage,
})

// MessageAround returns the messages around a message of a channel.
var MessageAround = DefineGranted[AroundMessage, PageGrant, AroundPage](Operation{
	Name: "message.around", Method: "GET", Path: "/api/messages/channel/{channelId}/around/{messageId}",
	Home: KindChannel, Key: "channelId", Permission: ActionReadMessage,
})

// Around builds the JSON text of an AroundPage from messages that are JSON already.
type Around struct {
	In Place // the channel or group of the messages
	// Older is the seq of the page's oldest message, where the next older page continues. It is 0 if there are no older
	// messages. Newer is the same for the newest message and the next newer page.
	Older, Newer int64

	text []byte
}

// Add appends a message. Add the messages in order, from the newest to the oldest.
func (a *Around) Add(message []byte) {
	if a.text == nil {
		a.text = append(a.text, `{"messages":[`...)
	} else {
		a.text = append(a.text, ',')
	}
	a.text = append(a.text, message...)
}

// Text completes and returns the page. Call it once, after Add was called for at least one message.
func (a *Around) Text() []byte {
	a.text = append(a.text, ']')
	if a.Older != 0 {
		a.text = append(a.text, `,"olderContinuationToken":"`+Cursor{In: a.In, Seq: a.Older}.Token()+`"`...)
	}
	if a.Newer != 0 {
		a.text = append(a.text, `,"newerContinuationToken":"`+Cursor{In: a.In, Seq: a.Newer}.Token()+`"`...)
	}
	return append(a.text, '}')
}
