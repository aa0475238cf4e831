package protocol

// ThreadGrant means that the caller may read a thread. The edge then reads the thread from Postgres. So the actor
// delays the grant until Postgres has stored the replies that were sent before the request.
type ThreadGrant struct {
	In          Place     `json:"p"`
	Parent      MessageID `json:"m"` // the message that the thread belongs to
	ReplyCount  int       `json:"n"`
	LastReplyAt *Instant  `json:"l"`

	// Only for ListReplies.
	Empty  bool  `json:"e"` // the page has no replies, because the token is invalid
	Limit  int   `json:"i"` // largest number of replies
	Older  bool  `json:"o"` // the page goes backwards from Cursor; false: forwards
	Cursor int64 `json:"c"` // a seq, which the page excludes; 0: start at the newest reply if Older, else at the oldest
	// A continuation token contains either a seq, which becomes Cursor, or the id of a reply, which becomes CursorID.
	CursorID MessageID `json:"a"` // if set, the edge looks up the seq of this reply and uses it as Cursor
}

// FollowerGrant means that the caller may add a follower to a thread.
type FollowerGrant struct {
	Now         Instant `json:"n"`
	IsOwnThread bool    `json:"o"` // false: the caller uses a privilege
}
