package protocol

// ActivationReplaced is the name of an event that a conversation's new activation sends to the relays after the previous activation
// has failed. Clients never see it. Its Seq is that of the last stored message. The previous activation may have published
// later messages without storing them. The relays instruct clients to delete those messages, because the new activation will
// reuse their seqs.
const ActivationReplaced = "succeeded" // as in "the old activation was succeeded by a new one"

// Replacement is the payload of ActivationReplaced.
type Replacement struct {
	LastSentAt Instant `json:"t,omitzero"` // of the last stored message
}

// Fanout carries one event to the relay of a node.
type Fanout struct {
	Event
	Serial Serial `json:"l"`           // identifies the event on all nodes
	Trace  string `json:"r,omitempty"` // the parent of the relay's tracing span; empty: the request is not traced

	Readers [][16]byte `json:"-" cbor:"-"` // the users and communities that it's published to; nil on other nodes than the actor's
}

// MoveSockets moves sockets into and out of topics. A relay handles the events and the MoveSockets of one actor in the
// order in which the actor sent them.
type MoveSockets struct {
	SocketsOf Topic    `json:"o"` // the sockets of this topic move
	Join      []Topic  `json:"j"` // the topics that they join
	Leave     []Topic  `json:"l"` // the topics that they leave
	Only      []UserID `json:"u"` // move only the sockets of these users; empty: of all users
	Except    []UserID `json:"b"` // do not move the sockets of these users
}

// RemoveSockets removes sockets from topics, for example because a channel was deleted or has become private.
type RemoveSockets struct {
	Topics []Topic  `json:"t"`
	Keep   []UserID `json:"k"` // the sockets of these users stay
	// PublicChannels is optional. If it is set, Topics[0] must be a community, and these are public channels of it.
	// The relay first removes sockets from Topics. Then it removes from these channels every socket that is not in the
	// community's topic.
	PublicChannels []Topic `json:"i"`
}

// Activate starts an actor that is not running, and has no other effect. The answer is *Done.
type Activate struct{}

// ForRunningActor is implemented by messages that may only concern what an actor has in memory.
type ForRunningActor interface {
	// NeedsNoStart reports whether the node may answer with *Done if the actor isn't running.
	NeedsNoStart() bool
}

// Done is an answer without content.
type Done struct{}

// CloseSockets asks the relays to close the sockets that a user has opened with certain logins.
type CloseSockets struct {
	Logins // which of the user's logins; zero: all

	User        UserID `json:"u"`
	Reason      string `json:"r"`           // shown to the clients
	HasNewLogin bool   `json:"n,omitempty"` // the user connects again at once, and so stays online
}
