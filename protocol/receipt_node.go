package protocol

// ReadGrant means that the caller may read the conversation. The actor sends it only after Postgres has stored all
// messages that were sent before the request. The edge then reads the result from Postgres, or asks the caller's user
// actor to move the caller's read position.
type ReadGrant struct {
	In Place `json:"i"`

	// Seq and SentAt belong to the message that the request names. Seq is 0 if the actor does not have that message in
	// memory. The edge then reads both from Postgres.
	Seq    int64   `json:"s"`
	SentAt Instant `json:"t"`

	// UnstoredPosition is the caller's read position while Postgres has not stored it yet. Otherwise it is zero. Sending a
	// message moves it, and so does MarkRead in a channel.
	UnstoredPosition ReadPosition `json:"o,omitzero"`

	Pending *PendingRead `json:"p,omitempty"` // only after MarkRead; nil: the actor does not store this mark
	Members []UserID     `json:"u,omitempty"` // of a group, only after MarkRead
}

// MarkReads passes several commands MarkRead to a channel, at least one. The answer is *ReadsMarked.
type MarkReads struct {
	Channel   ChannelID  `json:"c"`
	Marks     []ReadMark `json:"m"`
	IsAwaited bool       `cbor:"-"` // the clients want an echo
	// IsOneWay means that there is no answer. The channel sends AdvanceReadPosition itself, and needs none either.
	IsOneWay bool `json:"o,omitempty"`
}

// ReadMark is the MarkRead of a user who is neither an owner of the server nor a bot.
type ReadMark struct {
	User    UserID    `json:"u"`
	Message MessageID `json:"m"`
	Conn    ConnID    `json:"x,omitzero"` // only with MarkReads.IsOneWay
}

// ReadsMarked has a result for each mark of MarkReads.
type ReadsMarked struct {
	Results []MarkResult `json:"r"`
}

// MarkResult has either a grant or an error.
type MarkResult struct {
	Grant *ReadGrant `json:"g,omitempty"`
	Err   *Error     `json:"e,omitempty"`
}

// PendingRead means that the actor of a channel stores a mark within a few seconds.
type PendingRead struct {
	At           Instant `json:"a"` // when the user has read the message
	MentionedSeq int64   `json:"m"` // no later message or reply mentions the user
	NoticeSeq    int64   `json:"n"` // no later message notifies users who have chosen the level "all"
}

// ReadPosition says how far a user has read a conversation.
type ReadPosition struct {
	Message MessageID `json:"m"` // the last message that the user has read
	Seq     int64     `json:"s"` // of this message
	At      Instant   `json:"a"` // when the user has read it
}

// AdvanceReadPosition asks a user actor to store how far the user has read, after MarkRead. The answer is
// *Receipt with the new state.
type AdvanceReadPosition struct {
	In      Place     `json:"i"`
	Message MessageID `json:"m"` // the last message that the user has read
	Seq     int64     `json:"s"`
	SentAt  Instant   `json:"t"`

	// ReadByWriting is true if the user has sent this message or a later one. The other members of a group then get no
	// event, because they already know that the user has read this far.
	ReadByWriting bool   `json:"k"`
	WithoutEcho   ConnID `json:"x,omitzero"`  // a socket that needs no event; see MarkRead.Echo
	IsOneWay      bool   `json:"o,omitempty"` // see MarkReads

	Pending *PendingRead `json:"p,omitempty"` // see ReadGrant
	Members []UserID     `json:"u,omitempty"` // see ReadGrant
}

// ReceiptLoaded gives a user actor what it needs to let the first mark in a channel be written behind. The answer is *Done.
type ReceiptLoaded struct {
	Channel     ChannelID    `json:"c"`
	Receipt     AnyID        `json:"r"` // zero: the user has never read the channel
	Stored      ReadPosition `json:"p"`
	HasLevelAll bool         `json:"a"`
	// Up to NotifiedSeq, all notifications are made, and the user has read theirs. It is 0 otherwise, and with an unread mark.
	NotifiedSeq int64 `json:"n"`
}

// MoveReadPositionBack asks a user actor to count a message and all later ones as unread, after MarkUnread.
// The answer is *Unread.
type MoveReadPositionBack struct {
	In               Place        `json:"i"`
	Seq              int64        `json:"s"`           // of the message
	UnstoredPosition ReadPosition `json:"o"`           // see ReadGrant
	Members          []UserID     `json:"u,omitempty"` // see ReadGrant
}

// SendersHaveRead asks a conversation's actor to mark notifications as read. When Ada writes a message, she counts as
// having read all earlier ones, so her notifications about them become read too. The actor sends SendersHaveRead to
// itself once her new read position is stored.
type SendersHaveRead struct {
	Users []UserID `json:"u"`
}

// AskUnstored asks a node which of a user's conversations have messages that the node has accepted but may not have
// stored in Postgres yet. Unread counts must include these messages. The answer is *Unstored.
type AskUnstored struct {
	User UserID `json:"u"`
	// Unchecked asks for Recent instead of Places, which costs no statement.
	Unchecked bool `json:"n,omitempty"`
	// Readers limits Recent to what the node has published to these users and communities, unless it's empty.
	Readers [][16]byte `json:"r,omitempty"`
}

// Unstored answers AskUnstored.
type Unstored struct {
	Places []Place         `json:"p"`
	Recent []RecentMessage `json:"r,omitempty"` // the user may not be allowed to read them
}

// RecentMessage is the last message of a conversation, and so new that it may be unstored.
type RecentMessage struct {
	In Place     `json:"p"`
	ID MessageID `json:"m"`
}
