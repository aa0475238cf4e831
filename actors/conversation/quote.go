package conversation

import (
	"context"
	"slices"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// An inline reply quotes its original, another message of the conversation. Postgres derives the quote whenever it reads
// the reply. The functions in this file keep the quotes in memory equal to that.

var (
	errNoOriginal        = protocol.NotFound(protocol.ReasonQuoteNotFound, "Quoted message not found")
	errOriginalElsewhere = protocol.Forbidden(protocol.ReasonQuoteOtherContext, "Quoted message is in another channel or direct message")
)

// inlineReply is the part of a draft that makes it an inline reply. The zero value is none.
type inlineReply struct {
	original protocol.MessageID
	isSilent bool  // the author of the original gets no notification
	notFound error // set once a load has not found the original

	mustLoad    bool                              // the original wasn't in memory when the draft began to wait
	stored      *persistence.MessageWithReactions // what the load has found in this conversation
	isElsewhere bool                              // the load has found it in another conversation
}

func newInlineReply(original *protocol.MessageID, isSilent bool) inlineReply {
	return inlineReply{original: protocol.ValueOr(original, protocol.MessageID{}), isSilent: isSilent}
}

// mustLoadOriginal reports whether only Postgres can tell what a draft replies to.
func (s *State) mustLoadOriginal(r inlineReply) bool {
	return !r.original.IsZero() && r.notFound == nil && s.byID[r.original] == nil
}

// loadOriginal reads the original of a draft, if that is necessary.
func (st *storage) loadOriginal(ctx context.Context, r *inlineReply) (err error) {
	if !r.mustLoad {
		return nil
	}
	if r.stored, err = st.message(ctx, r.original); err != nil || r.stored != nil {
		return err
	}
	place, err := st.db.PlaceOfMessage(ctx, r.original)
	if protocol.HasCode(err, protocol.CodeNotFound) {
		return nil
	}
	r.isElsewhere = place != st.place
	return err
}

// addOriginal puts what loadOriginal has read into memory, or records why there is no original.
func (s *State) addOriginal(r *inlineReply) {
	switch {
	case !r.mustLoad || s.findOrAdd(r.original, r.stored) != nil:
	case r.isElsewhere:
		r.notFound = errOriginalElsewhere
	default:
		r.notFound = errNoOriginal
	}
}

// addQuote makes a new message the inline reply that r describes, if any. mustLoadOriginal must be false.
func (s *State) addQuote(author protocol.Caller, m *protocol.Message, r inlineReply) error {
	if r.original.IsZero() {
		return nil
	}
	// The author gets the quote in the answer, and a user can be allowed to send without being allowed to read.
	if err := s.rules.CheckStillAllowed(author, protocol.ActionReadMessage); err != nil {
		return err
	}
	if r.notFound != nil {
		return r.notFound
	}
	m.SetQuote(protocol.QuoteOf(s.byID[r.original].msg))
	m.ReplyNotifies = !r.isSilent
	return nil
}

// changeQuotes replaces each quote in memory by the result of change, where nil means that the original was deleted.
// change returns its argument to leave a quote as it is.
func (s *State) changeQuotes(change func(*protocol.Quote) *protocol.Quote) {
	for _, e := range s.byID {
		if e.msg.ReplyTo == nil {
			continue
		}
		if quote := change(e.msg.ReplyTo); quote != e.msg.ReplyTo {
			reply := *e.msg
			reply.SetQuote(quote)
			s.replaceMessage(e, &reply, e.reactions)
		}
	}
}

// updateQuotes makes the quotes of a message follow its change from old to changed.
func (s *State) updateQuotes(old, changed *protocol.Message) {
	if old.AuthorID == changed.AuthorID && slices.Equal(old.Spans, changed.Spans) { // as after a reaction
		return
	}
	s.changeQuotes(func(q *protocol.Quote) *protocol.Quote {
		if q.ID == changed.ID {
			return protocol.QuoteOf(changed)
		}
		return q
	})
}

// deleteQuotes updates the quotes of a deleted message and of the replies in its thread. For removedAt, see removeWithReplies.
func (s *State) deleteQuotes(id protocol.MessageID, removedAt protocol.Instant) {
	s.changeQuotes(func(q *protocol.Quote) *protocol.Quote {
		switch {
		case q.ID == id && removedAt != permanently:
			return q.Removed(removedAt)
		case q.ID == id, q.ParentMessageID != nil && *q.ParentMessageID == id:
			return nil
		}
		return q
	})
}

// refreshQuote updates the quote of a message that was just loaded, because its original may have changed during the load.
func (s *State) refreshQuote(loaded *protocol.Message) {
	q := loaded.ReplyTo
	switch {
	case q == nil:
	case s.wasDeleted(&protocol.Message{ID: q.ID, ParentMessageID: q.ParentMessageID}):
		loaded.SetQuote(nil)
	case s.byID[q.ID] != nil:
		loaded.SetQuote(protocol.QuoteOf(s.byID[q.ID].msg))
	}
}
