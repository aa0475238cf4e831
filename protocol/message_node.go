package protocol

import "encoding/json"

// PageGrant answers a request for a page of messages. It contains the page, or lets the edge read it from Postgres.
type PageGrant struct {
	Page     json.RawMessage `json:"page"` // a MessagePage; nil: read it from Postgres, with the fields below
	Limit    int             `json:"limit"`
	Newer    bool            `json:"newer"`  // read the messages after the cursor; false: those before it
	Cursor   int64           `json:"cursor"` // a seq; 0: start with the newest message, or with the oldest if Newer is set
	CursorID MessageID       `json:"after"`  // if set, the position of this message is used instead of Cursor

	Compressed *CompressedPage `json:"compressed,omitempty"` // instead of all other fields; see Caller.AcceptsCompressedPages
}

// MessageNotInMemory is the actor's answer if it does not have the requested message in memory. The edge then reads the
// message from Postgres, and must check that it belongs to the given place.
type MessageNotInMemory struct {
	ID MessageID `json:"i"`
	In Place     `json:"c"` // the channel or group in which the message must be
}

// Typing notifies the actor of a conversation that a user has started or stopped typing. It comes from the relay, which
// knows whether the user's socket belongs to the conversation.
type Typing struct {
	User   UserID `json:"u"`
	Conn   ConnID `json:"c"` // the socket on which the user types; it does not get the event userTyping
	Active bool   `json:"a"` // the user has started typing; false: the user has stopped

	Sent    bool           `json:"s,omitempty"` // the user has stopped by sending a message
	Profile *SenderProfile `json:"p,omitempty"`
	Thread  *MessageID     `json:"t,omitempty"`
}

// SeqGrant lets the edge read messages of a conversation from Postgres.
type SeqGrant struct {
	In      Place `json:"c"`
	LastSeq int64 `json:"s"`
}
