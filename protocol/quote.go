package protocol

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// MaxQuoteText is how many code points of its original a Quote has. A mention or emoji at the end can add a few.
const MaxQuoteText = 200

// maxQuoteSpans limits the bytes of a Quote: each span takes about 200, whatever its text.
const maxQuoteSpans = 12

// Errors of inline replies. Semaphore Chat has the same names.
var (
	ReasonQuoteNotFound     = defineReason("QUOTE_NOT_FOUND")
	ReasonQuoteOtherContext = defineReason("QUOTE_OTHER_CONTEXT")
)

// Quote is what an inline reply shows of its original, the message that it replies to. It is never stored: each read
// derives it from the original. No event announces that a quote has changed; clients apply the events about the original.
type Quote struct {
	ID        MessageID `json:"id"`
	AuthorID  *UserID   `json:"authorId"` // null: the account was deleted
	Spans     []Span    `json:"spans"`    // the beginning of the text
	SentAt    Instant   `json:"sentAt"`
	DeletedAt *Instant  `json:"deletedAt"` // set if a moderator has removed the original; then there are no spans

	ParentMessageID *MessageID `json:"parentMessageId,omitempty"` // set if the original is in a thread
	Name            string     `json:"name,omitempty"`            // shown in place of the author's name
}

// QuoteOf returns the quote of a message.
func QuoteOf(original *Message) *Quote {
	q := &Quote{
		ID: original.ID, AuthorID: original.AuthorID, Spans: excerpt(original.Spans), SentAt: original.SentAt,
		ParentMessageID: original.ParentMessageID,
	}
	if original.Extra != nil {
		q.Name = original.Extra.Name
	}
	if original.DeletedAt != nil {
		return q.Removed(*original.DeletedAt)
	}
	return q
}

// Removed returns what remains of the quote after a moderator has removed the original.
func (q *Quote) Removed(at Instant) *Quote {
	return &Quote{ID: q.ID, AuthorID: q.AuthorID, Spans: []Span{}, SentAt: q.SentAt, DeletedAt: &at, ParentMessageID: q.ParentMessageID}
}

// SetQuote makes the message an inline reply with this quote. nil means that the original was deleted.
func (m *Message) SetQuote(q *Quote) {
	m.ReplyToID, m.ReplyTo, m.ReplyToDeleted = nil, q, q == nil
	if q != nil {
		m.ReplyToID = &q.ID
	}
}

// RepliedUser returns the user whom an inline reply notifies like a mention, or nil.
func (m *Message) RepliedUser() *UserID {
	if !m.ReplyNotifies || m.ReplyTo == nil {
		return nil
	}
	return m.ReplyTo.AuthorID
}

// excerpt returns the beginning of a text. If that is not the whole text, it ends with an ellipsis.
func excerpt(spans []Span) []Span {
	room := MaxQuoteText
	for i := range spans {
		text := ValueOr(spans[i].Text, "")
		length := utf8.RuneCountInString(text)
		isLast := i == len(spans)-1
		if length > room && !isAtomic(&spans[i]) {
			return cutAt(spans, i, string([]rune(text)[:room]))
		}
		if room -= length; !isLast && (room <= 0 || i == maxQuoteSpans-1) {
			return cutAt(spans, i+1, "")
		}
	}
	return append([]Span{}, spans...)
}

// isAtomic reports whether a span is a mention or an emoji, which can't be shown in part. Clients choose the text of such
// a span, so a long one doesn't count.
func isAtomic(s *Span) bool {
	const maxName = 100
	return !s.IsText() && utf8.RuneCountInString(ValueOr(s.Text, "")) <= maxName
}

// cutAt returns the spans before index, followed by rest and an ellipsis. It cuts earlier if a spoiler begins there: the
// cut could take away the marks that end the spoiler, which would reveal it.
func cutAt(spans []Span, index int, rest string) []Span {
	isMarkdown := !slices.ContainsFunc(spans, func(s Span) bool { return s.hasFlags() })
	if isMarkdown {
		const spoilerMark = "||"
		hasMark := func(s Span) bool { return strings.Contains(ValueOr(s.Text, ""), spoilerMark) }
		if first := slices.IndexFunc(spans[:index], hasMark); first >= 0 {
			index, rest = first, *spans[first].Text
		}
		rest, _, _ = strings.Cut(rest, spoilerMark)
	}
	last := spans[index]
	if !last.IsText() {
		last = Span{ID: last.ID, MessageID: last.MessageID, Position: last.Position, Type: SpanPlaintext}
	}
	last.Text = new(rest + "…")
	last.Literal = last.Literal || !isMarkdown && !last.hasFlags() // the spans with flags may all come later
	return append(slices.Clone(spans[:index]), last)
}
