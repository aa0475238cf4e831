package protocol

import "encoding/json"

// TopicKind is the kind of a topic. It says what the topic's id identifies.
type TopicKind uint8

// Kinds of topics, with the sockets that belong to them.
const (
	TopicKindUser      TopicKind = iota + 1 // all sockets of a user
	TopicKindCommunity                      // the sockets of the members of a community
	TopicKindChannel                        // the sockets of the users who may read a channel
	TopicKindGroup                          // the sockets of the members of a direct message group
	TopicKindAlias                          // the sockets of the members of an alias group
)

// topicPrefixes has the text before the id in Topic.String. The index is the TopicKind.
var topicPrefixes = [...]string{"", "user:", "community:", "channel:", "dm:", "alias:"}

// Topic names a set of sockets. An event that is published to a topic reaches all of them.
type Topic struct {
	Kind TopicKind `json:"r"`
	ID   [16]byte  `json:"i"`
}

// String returns the form of the native protocol, such as "channel:<uuid>".
func (t Topic) String() string {
	if int(t.Kind) >= len(topicPrefixes) {
		return "?"
	}
	return topicPrefixes[t.Kind] + AnyID(t.ID).String()
}

// IsKey reports whether nodes tell each other that they have sockets in the topic. They do that for users and communities.
// Every socket of another topic is also in one of those, so a new channel or group changes nothing.
func (t Topic) IsKey() bool { return t.Kind == TopicKindUser || t.Kind == TopicKindCommunity }

// UserTopic returns the topic of all sockets of a user.
func UserTopic(id UserID) Topic { return Topic{TopicKindUser, id} }

// CommunityTopic returns the topic of a community's members.
func CommunityTopic(id CommunityID) Topic { return Topic{TopicKindCommunity, id} }

// ChannelTopic returns the topic of the users who may read a channel.
func ChannelTopic(id ChannelID) Topic { return Topic{TopicKindChannel, id} }

// GroupTopic returns the topic of the members of a direct message group.
func GroupTopic(id GroupID) Topic { return Topic{TopicKindGroup, id} }

// AliasTopic returns the topic of the members of an alias group.
func AliasTopic(id AliasGroupID) Topic { return Topic{TopicKindAlias, id} }

// Event is an event for clients. The actor that publishes it encodes the payload once for all receivers.
type Event struct {
	Name    string          `json:"n"`
	Topics  []Topic         `json:"t"` // the receivers; a socket in several topics gets one copy
	Payload json.RawMessage `json:"p"`
	Except  ConnID          `json:"x,omitzero"` // a socket that does not get the event; zero: none
	// AuthorSocket is the socket whose request caused the event. That socket gets the event together with the reply.
	AuthorSocket ConnID    `json:"a,omitzero"`
	Without      Topic     `json:"w,omitzero"`  // the sockets of this topic do not get the event; zero: none
	Stream       Topic     `json:"s,omitzero"`  // the conversation that the event belongs to; zero: none
	Epoch        int64     `json:"e,omitempty"` // of the conversation's activation
	Seq          int64     `json:"q,omitempty"` // of a new message or thread reply; 0: the event has none
	Rev          int64     `json:"v,omitempty"` // counts the changes to the conversation's messages, such as edits
	Message      MessageID `json:"m,omitzero"`  // id of a new message

	BotsOnly bool `json:"b,omitempty"` // the sockets of people do not get the event; see ToBots
	Implied  bool `json:"i,omitempty"` // a typing indicator ends with a message; see Focus.MessageEndsTyping
}

// ImpliedEventsKey is announced like a user's ID, by nodes with a socket that needs events with Event.Implied.
var ImpliedEventsKey = [16]byte{15: 1}

// To returns the event with the sockets of these topics as its receivers.
func (e Event) To(topics ...Topic) Event {
	e.Topics = topics
	return e
}

// Origin identifies the actor that publishes an event.
type Origin struct {
	Kind Kind   `json:"k"`
	ID   string `json:"i"`
}
