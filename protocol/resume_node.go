package protocol

// Serial identifies an event of an actor. It is the same on all nodes. The zero Serial identifies nothing.
type Serial struct {
	From uint64 `json:"f"` // identifies the actor: a random number that it chooses each time it is loaded
	N    uint64 `json:"n"` // 1 for the first event, then without gaps
}

// SerialMark is the last event that a session has received from an actor, in one topic.
type SerialMark struct {
	From  uint64 `json:"f"` // see Serial
	Topic Topic  `json:"t"`
	N     uint64 `json:"n"` // see Serial
}

// ResumeKey is the secret that lets a client continue its session with another socket.
type ResumeKey [16]byte

// TakeSocketSession asks a node to give up a session, because its client has reconnected. The new socket
// can be on any node. The answer is *SocketSessionTaken.
type TakeSocketSession struct {
	Node      string    `json:"a"` // the node with the new socket
	Key       ResumeKey `json:"k"`
	User      UserID    `json:"u"` // of the new socket; must be the session's user
	Login     SessionID `json:"s"` // of the new socket; must be the session's login
	Native    bool      `json:"v"` // native websocket protocol, and not Socket.IO
	Offset    string    `json:"o"` // Socket.IO: offset of the last event that the client has received; empty: none
	LastEvent int64     `json:"n"` // native protocol: number of the last event that the client has received
	RequestID AnyID     `json:"t"` // random; identifies the request if it arrives twice

	Gateway bool `json:"g,omitempty"` // Discord's gateway protocol; LastEvent is then the last sequence number
}

// ResumeResult is the result of TakeSocketSession.
type ResumeResult uint8

// Results of TakeSocketSession. With every result but ResumeUnknown, the node has released the session.
const (
	ResumeUnknown   ResumeResult = iota // the node does not have the session, or it belongs to another user or login
	ResumeSucceeded                     // Events contains what the client has missed
	ResumeOverflow                      // the client has missed too many events
	ResumeExpired                       // the client has reconnected too late
	ResumeHasGaps                       // events were lost between nodes, perhaps before those that the client has received
)

// SocketSessionTaken answers TakeSocketSession. It contains the missed events and what the new node needs to continue the session.
type SocketSessionTaken struct {
	Fate        ResumeResult  `json:"f"`
	SocketID    string        `json:"i"` // Socket.IO id of the old socket, which the new socket keeps
	StartOffset string        `json:"o"` // Socket.IO: offset of the event before the first of Events
	Events      []MissedEvent `json:"e"`
	LastEvent   int64         `json:"n"` // native protocol: number of the last event in Events

	// The next four fields say what the session has received, so that the new node does not send it again. The keys of
	// the maps are streams.

	// Marks has the last event of each actor and topic.
	Marks []SerialMark `json:"m"`
	// Seqs has the message up to which the session has all messages. Only a session that was rebuilt with AskMissed has Seqs.
	Seqs map[string]SeqMark `json:"w"`
	// Newest has the newest message; the session may lack earlier ones. If a stream's activation fails, the new node uses
	// Newest to find out which messages to send again.
	Newest map[string]SeqMark `json:"b"`
	// Revs is like Seqs, but for changes of messages.
	Revs map[string]RevMark `json:"v"`

	// RequestIDs has the TakeSocketSession.RequestID of the latest requests that took the session, including this request.
	// If a late copy of one of them arrives, the new node refuses it.
	RequestIDs []AnyID `json:"t"`
	// Unshown has the message counts of the channels that the client does not show (see Focus).
	Unshown []OutOfFocusCount `json:"h"`
	// GatewayState is what package gateway has saved of a bot's session. It has the missed events, and Events is empty.
	GatewayState []byte `json:"g,omitempty"`

	// ReportedIdle means that the client has reported its user as idle.
	ReportedIdle bool `json:"d,omitempty"`
	// ActiveHeartbeats is how many heartbeats without activity turn the session idle. 0: it is idle, or its state is unknown.
	ActiveHeartbeats int32 `json:"a,omitempty"`
}

// OutOfFocusCount counts the messages that a session has not received, because their channel is outside of its Focus.
type OutOfFocusCount struct {
	Topic    Topic `json:"t"`
	LastSeq  int64 `json:"q"`
	Unread   int   `json:"u"`
	Mentions int   `json:"m"`
}

// SeqMark is the last message of a stream that a session has received. It contains the epoch, because a new activation uses
// a seq again if the previous activation has failed before it stored the message.
type SeqMark struct {
	Epoch int64 `json:"e"`
	Seq   int64 `json:"q"`
}

// RevMark is the last change of messages in a stream that a session has received.
type RevMark struct {
	Epoch int64 `json:"e"`
	Rev   int64 `json:"v"`
}

// MissedEvent carries an event that a client has missed to the client's new node. Most fields are those of Event.
type MissedEvent struct {
	Name    string `json:"n"`
	Payload []byte `json:"p"`
	Stream  string `json:"s"` // see Topic.String; empty: none
	Epoch   int64  `json:"e"`
	Seq     int64  `json:"q"`
	Offset  string `json:"o"` // of Socket.IO, see JoinOffset
	Rev     int64  `json:"v"`
}

// AskMissed asks a conversation for the events after a position, for a client whose session is
// lost. The sender must check that the client may read the conversation. The answer is *Missed.
type AskMissed struct {
	LastMessage SeqMark `json:"q"` // the last message that the client has received
	LastChange  RevMark `json:"v"` // the last change that the client has received; negative Rev: not known
}

// Missed answers AskMissed.
type Missed struct {
	HasAllMessages bool          `json:"w"` // Events contains all missed messages; false: there are too many, or the position is not known
	HasAllChanges  bool          `json:"c"` // Events also contains all missed changes of older messages
	Events         []MissedEvent `json:"e"`
	Epoch          int64         `json:"p"` // Epoch, Seq and Rev are the conversation's current values
	Seq            int64         `json:"q"`
	Rev            int64         `json:"v"`
}

// Flush asks the relay of another node to answer with Flushed. Messages between two nodes keep their order. So when
// Flushed arrives, all events that the other node has published before have arrived, too.
type Flush struct {
	Node  string `json:"n"` // the sender
	Round uint64 `json:"r"` // identifies the request; the answer has the same Round
}

// Flushed answers Flush.
type Flushed struct {
	Node  string `json:"n"` // the sender
	Round uint64 `json:"r"`
}
