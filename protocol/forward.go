package protocol

// Errors of forwards.
var (
	ReasonNotForwardable     = defineReason("NOT_FORWARDABLE")
	ReasonForwardNotEditable = defineReason("FORWARD_NOT_EDITABLE")
)

// ForwardMessage is the request of MessageForward.
type ForwardMessage struct {
	ChannelID            *ChannelID `json:"channelId" rule:"optional,uuid"`            // the destination, unless it is a DM
	DirectMessageGroupID *GroupID   `json:"directMessageGroupId" rule:"optional,uuid"` // the destination, unless it is a channel
	MessageID            MessageID  `json:"messageId" rule:"uuid"`                     // the original
	// Chosen by the client. A retry with the same nonce stores nothing and returns the first message.
	Nonce string `json:"nonce" rule:"optional,atMost=64,string"`
	// Marks a retry, or a request that has waited in the client, as in message.send.
	Delayed bool `json:"delayed,omitempty" rule:"optional,bool"`

	ID       MessageID `json:"-" cbor:"id"`       // chosen by the edge, the same for every retry
	Original *Message  `json:"-" cbor:"original"` // the edge has read it as the caller
}

// MessageForward forwards a message that the caller can read to a channel or DM. The copy has the text, files, embeds and stickers,
// but not the author. It can't be edited, its mentions notify no one, and it loses its content when the original is deleted. Polls and
// announcements can't be forwarded.
var MessageForward = Define[ForwardMessage, Message](Operation{
	Name: "message.forward", Method: "POST", Path: "/api/messages/forward",
	Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionCreateMessage,
})

// IsForward reports whether the message is a copy of another one.
func (m *Message) IsForward() bool { return m.Extra != nil && m.Extra.Forwarded != nil }
