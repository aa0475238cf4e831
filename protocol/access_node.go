package protocol

// AskAccess asks a community what a user may do in one of its channels. The answer is *Access, which the
// channel caches. When the user's access changes, the community sends AccessChanged to the channel.
type AskAccess struct {
	Channel ChannelID `json:"c"`
	User    UserID    `json:"u"`
	Owner   bool      `json:"o"` // the user is an instance owner
}

// Access says what a user may do in a channel.
type Access struct {
	User         UserID          `json:"u"`
	Actions      ActionSet       `json:"a"`  // what the user may do; empty when the user cannot see the channel
	Mentionable  *[]RoleID       `json:"r"`  // roles that need no ActionMentionEveryone; a pointer keeps Access comparable
	Member       bool            `json:"m"`  // the user is a member of the community
	TimeoutUntil Instant         `json:"t"`  // a moderator forbids the user to write until this time; 0: no timeout
	WatchedUntil Instant         `json:"w"`  // until this time, the channel sends MessageSeen for the user's messages
	Screened     bool            `json:"am"` // the community has AutoMod rules; see AskScreening
	Settings     ChannelSettings `json:"s"`
	Version      int64           `json:"v"`            // the version of the community's data; it grows with each change
	Sender       *SenderMember   `json:"sm,omitempty"` // nil: not a member

	// Why Actions lacks something, so that a refusal can say it.
	Denied  ActionSet `json:"d"`          // by overrides
	Pending bool      `json:"p"`          // the user has not accepted the community's rules
	Hold    Hold      `json:"l,omitzero"` // the answer is out of date when it ends
}

// ChannelSettings is the part of a channel's row that the channel's actor needs. The community owns the row.
type ChannelSettings struct {
	Community CommunityID `json:"c"`
	Slowmode  int         `json:"s"` // seconds between two messages of a user; 0: no limit
	Private   bool        `json:"p"`
	NotFound  bool        `json:"x"` // the channel is deleted or never existed
	Voice     bool        `json:"v"` // a voice channel
	Archived  bool        `json:"a"`
	Forum     *Forum      `json:"f,omitempty"` // without its guidelines; nil: not a forum
	HasBots   bool        `json:"b,omitempty"` // the community has a bot, so the channel publishes the events for bots
	UserLimit int         `json:"l,omitempty"` // of the call; 0: none

	SlowsThreads bool `json:"t,omitempty"`
}

// AccessChanged asks a channel to drop Access values from its cache. The channel answers with *Done. The community
// waits for that answer before it replies to the moderator who made the change.
type AccessChanged struct {
	Users   []UserID `json:"u"` // whose access changed; nil: everybody's
	Version int64    `json:"v"` // from now on, the channel must not cache an Access with a lower Version
	Deleted bool     `json:"g"` // the channel was deleted

	Settings *ChannelSettings `json:"s"` // the channel's new settings; nil: unchanged

	IfRunning bool `json:"r,omitempty"` // the channel has no call to check, so it need not start
}

// NeedsNoStart implements ForRunningActor.
func (m *AccessChanged) NeedsNoStart() bool { return m.IfRunning }
