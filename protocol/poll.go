package protocol

// Limits of a poll. Lengths are in characters, see CountCharacters.
const (
	MaxPollQuestion  = 300
	MaxPollAnswers   = 10
	MaxPollAnswer    = 55
	MaxPollEmoji     = 64
	MaxPollHours     = 768 // 32 days
	DefaultPollHours = 24
)

// Poll is the part of a poll that never changes. It is in the MessageExtra of its message, whose ID identifies the poll. Its texts
// are plain. Messages have no votes: PollList returns those.
type Poll struct {
	Question string       `json:"question"`
	Answers  []PollAnswer `json:"answers"`            // votes name them by their index
	Multiple bool         `json:"multiple,omitempty"` // a voter may choose several answers
	EndsAt   Instant      `json:"endsAt"`             // unless it is ended earlier
}

// PollAnswer is an answer that voters can choose.
type PollAnswer struct {
	Text  string `json:"text" required:"true"`
	Emoji string `json:"emoji,omitempty"` // as in a Reaction
}

// PollResults are the votes of a poll so far.
type PollResults struct {
	Counts  []int    `json:"counts"`            // the votes of each answer
	Voters  int      `json:"voters"`            // how many users have voted
	EndedAt *Instant `json:"endedAt,omitempty"` // may be absent for a minute after Poll.EndsAt, although votes are refused
}

// PollState is a poll as the caller sees it now.
type PollState struct {
	MessageID MessageID   `json:"messageId"`
	Results   PollResults `json:"results"`
	Mine      []int       `json:"mine"` // the indexes of the answers that the caller has chosen
}

// EndedPoll is the content of the message that announces the final results of a poll.
type EndedPoll struct {
	MessageID MessageID   `json:"messageId"` // of the poll
	Poll      Poll        `json:"poll"`
	Results   PollResults `json:"results"`
}

// AnnouncesPollResults means that a poll of the message's author has ended. MessageExtra.EndedPoll has the results,
// until the poll is deleted.
const AnnouncesPollResults = "POLL_RESULTS"

// Requests about polls.
type (
	// CreatePoll sends a message with a poll to a channel, a DM or a thread.
	CreatePoll struct {
		ChannelID            *ChannelID   `json:"channelId" rule:"optional,uuid"`
		DirectMessageGroupID *GroupID     `json:"directMessageGroupId" rule:"optional,uuid"`
		ParentMessageID      *MessageID   `json:"parentMessageId" rule:"optional,uuid"`
		Question             string       `json:"question" rule:"atMost=300,nonempty,string"`
		Answers              []PollAnswer `json:"answers" rule:"arrayMin=1,arrayMax=10,array"`
		Multiple             bool         `json:"multiple" rule:"optional,bool"`
		DurationHours        *int         `json:"durationHours" rule:"optional,min=1,atMost=768,int"` // by default 24
		Nonce                string       `json:"nonce" rule:"optional,atMost=64,string"`             // as in MessageSend
		Delayed              bool         `json:"delayed,omitempty" rule:"optional,bool"`             // as in MessageSend

		ID MessageID `json:"-" cbor:"id"` // chosen by the edge, the same for every retry
	}
	// ListPolls returns the results of several polls in a channel or DM, with the caller's votes. It skips IDs that name no poll there.
	ListPolls struct {
		ChannelID            *ChannelID  `json:"channelId" rule:"optional,uuid"`
		DirectMessageGroupID *GroupID    `json:"directMessageGroupId" rule:"optional,uuid"`
		MessageIDs           []MessageID `json:"messageIds" rule:"arrayMax=100,array,eachUUID"`
	}
	// Vote replaces the caller's answers in a poll. An empty list withdraws the vote. Everyone who can read the poll may vote, also
	// in a read-only channel.
	Vote struct {
		MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
		Answers   []int     `json:"answers" rule:"arrayMax=10,array"` // indexes, from 0
	}
	// EndPoll ends a poll early. Its author may do so, and so may those who may delete it. It changes nothing if the poll has ended.
	EndPoll struct {
		MessageID MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
	}
	// ListVoters returns a page of the users who have chosen an answer, ordered by their IDs.
	ListVoters struct {
		MessageID         MessageID `path:"messageId" json:"messageId" rule:"pathUUID"`
		Answer            int       `query:"answer" json:"answer" rule:"queryOffset=0"`  // its index, from 0
		Limit             int       `query:"limit" json:"limit" rule:"queryInt=50"`      // at most 100
		ContinuationToken string    `query:"continuationToken" json:"continuationToken"` // from the previous page, or a user ID
	}
)

// VoterPage is the answer to ListVoters.
type VoterPage struct {
	Voters            []Author `json:"voters"`
	ContinuationToken string   `json:"continuationToken,omitempty"` // for the next page; absent on the last one
}

// Operations on polls. Everybody who can read a poll may vote, also in a read-only channel. Its author may end it, and
// so may those who may delete it.
var (
	PollCreate = Define[CreatePoll, Message](Operation{
		Name: "poll.create", Method: "POST", Path: "/api/polls",
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionCreatePoll,
	})
	PollList = Define[ListPolls, []PollState](Operation{
		Name: "poll.list", Method: "POST", Path: "/api/polls/list", Status: 200, Rate: RateBurst,
		Home: KindChannel, Key: "channelId", Locate: LocatePlace, Permission: ActionReadMessage,
	})
	PollVote = Define[Vote, PollState](Operation{
		Name: "poll.vote", Method: "PUT", Path: "/api/polls/{messageId}/vote",
		Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionReadMessage,
	})
	PollEnd = Define[EndPoll, PollState](Operation{
		Name: "poll.end", Method: "POST", Path: "/api/polls/{messageId}/end", Status: 200,
		Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionReadMessage,
		Audit: Logged(),
	})
	PollVoters = DefineGranted[ListVoters, TimedGrant, VoterPage](Operation{
		Name: "poll.voters", Method: "GET", Path: "/api/polls/{messageId}/voters",
		Home: KindChannel, Key: "messageId", Locate: LocateMessage, Permission: ActionReadMessage,
	})
)

// Events of polls.
var (
	EventPollUpdated     = DefineEvent[PollUpdated]("pollUpdated")
	EventPollVoteUpdated = DefineEvent[PollVoteUpdated]("pollVoteUpdated")
)

// Payloads of the events of polls.
type (
	// PollUpdated reports a poll's new results, at most once a second and at its end. The conversation's readers get it. Messages
	// have no results: PollList returns the current ones.
	PollUpdated struct {
		MessageID            MessageID   `json:"messageId"`
		Results              PollResults `json:"results"`
		ChannelID            *ChannelID  `json:"channelId"`
		DirectMessageGroupID *GroupID    `json:"directMessageGroupId"`
	}
	// PollVoteUpdated reports that the user has voted, or withdrawn a vote. The voter's own devices get it.
	PollVoteUpdated struct {
		MessageID MessageID `json:"messageId"`
		Answers   []int     `json:"answers"` // indexes; empty: the vote was withdrawn
	}
)

// Reasons of errors about polls.
var (
	ReasonPollEnded       = defineReason("POLL_ENDED")
	ReasonPollNotEditable = defineReason("POLL_NOT_EDITABLE")
)

// size estimates how many bytes of memory p uses. It returns 0 for nil.
func (p *Poll) size() int {
	if p == nil {
		return 0
	}
	const answerSize = 32
	size := len(p.Question)
	for _, a := range p.Answers {
		size += answerSize + len(a.Text) + len(a.Emoji)
	}
	return size
}
