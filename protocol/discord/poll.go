package discord

// Poll is the poll of a message.
type Poll struct {
	Question    PollMedia        `json:"question"`
	Answers     List[PollAnswer] `json:"answers"`
	Expiry      Time             `json:"expiry"`
	Multiselect bool             `json:"allow_multiselect"`
	LayoutType  int              `json:"layout_type"` // always PollLayoutDefault
	Results     PollResults      `json:"results"`
}

// PollLayoutDefault is the only layout of polls.
const PollLayoutDefault = 1

// PollMedia is the text of a question or an answer.
type PollMedia struct {
	Text  string        `json:"text"`
	Emoji *PartialEmoji `json:"emoji,omitempty"`
}

// PollAnswer is an answer that voters can choose.
type PollAnswer struct {
	ID    int       `json:"answer_id"` // counts from 1
	Media PollMedia `json:"poll_media"`
}

// PollResults are the votes so far.
type PollResults struct {
	Finalized bool              `json:"is_finalized"`
	Counts    List[AnswerCount] `json:"answer_counts"` // only of answers that have votes
}

// AnswerCount is the number of votes for an answer.
type AnswerCount struct {
	ID      int  `json:"id"`
	Count   int  `json:"count"`
	MeVoted bool `json:"me_voted"`
}

// PollRequest is the poll of a MessageRequest.
type PollRequest struct {
	Question    PollMedia    `json:"question"`
	Answers     []PollAnswer `json:"answers"`
	Hours       *float64     `json:"duration"` // discord.py sends a fraction
	Multiselect Bool         `json:"allow_multiselect"`
}
