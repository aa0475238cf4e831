package conversation

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// Messages refer to users, and to alias groups: lists of users that can be mentioned together. When a user or such a
// group is deleted, Postgres removes the references from its rows. The functions in this file do the same in memory.

// RemoveDeletedAuthor removes a deleted account from the messages in memory. Clients learn of the deletion from the event
// userDeleted. They get only the messages that mention the account, because its name is removed from them. If
// deletion.MergedInto is set, it replaces the account, and clients get each changed message.
func (s *State) RemoveDeletedAuthor(t turn.Turn, deletion *protocol.AuthorDeleted) (out turn.Outcome, err error) {
	isDeletedUser := func(id *protocol.UserID) bool { return id != nil && *id == deletion.User }
	replaced := func(id *protocol.UserID) *protocol.UserID {
		if isDeletedUser(id) {
			return deletion.MergedInto
		}
		return id
	}
	out.Events = s.removeDeletedVoter(t, deletion.User)
	mentionsUser := func(span protocol.Span) bool { return isDeletedUser(span.UserID) }
	withoutUser := func(spans []protocol.Span) []protocol.Span {
		spans = slices.Clone(spans)
		for i := range spans {
			span := &spans[i]
			if isDeletedUser(span.UserID) && span.Type == protocol.SpanUser && deletion.MergedInto == nil {
				span.Text = new(protocol.DeletedUserMention)
			}
			span.UserID = replaced(span.UserID)
		}
		return spans
	}
	s.changeQuotes(func(q *protocol.Quote) *protocol.Quote { // their originals may not be in memory
		if !isDeletedUser(q.AuthorID) && !slices.ContainsFunc(q.Spans, mentionsUser) {
			return q
		}
		changed := *q
		changed.AuthorID, changed.Spans = replaced(q.AuthorID), withoutUser(q.Spans)
		return &changed
	})
	for _, e := range s.byID { // all messages in memory
		hasReacted := slices.ContainsFunc(e.reactions, func(r protocol.Reacted) bool { return r.User == deletion.User })
		isMentioned := slices.ContainsFunc(e.msg.Spans, mentionsUser)
		extra := replaceThreadCreator(e.msg.Extra, deletion.User, deletion.MergedInto)
		if !isDeletedUser(e.msg.AuthorID) && !isDeletedUser(e.msg.PinnedBy) && !hasReacted && !isMentioned && extra == e.msg.Extra {
			continue
		}
		msg := *e.msg
		msg.AuthorID, msg.PinnedBy = replaced(msg.AuthorID), replaced(msg.PinnedBy)
		msg.Spans, msg.Extra = withoutUser(msg.Spans), extra
		if isMentioned {
			msg.SearchText = rules.SearchText(msg.Spans)
		}
		reactions := replaceReactor(e.reactions, deletion.User, deletion.MergedInto)
		msg.Reactions = protocol.GroupReactions(reactions)
		s.replaceMessage(e, &msg, reactions)
		if isMentioned || deletion.MergedInto != nil {
			out.Events = append(out.Events, s.updateEvents(t, e)...)
		}
	}
	s.storage.pageCache.Clear() // the cached pages of messages from Postgres may still show the user
	return out, nil
}

// replaceReactor transfers a user's reactions to successor, skipping duplicates. If successor is nil, it drops them.
func replaceReactor(reactions []protocol.Reacted, user protocol.UserID, successor *protocol.UserID) []protocol.Reacted {
	replaced := make([]protocol.Reacted, 0, len(reactions))
	for _, r := range reactions {
		if r.User == user {
			if successor == nil || slices.Contains(reactions, protocol.Reacted{Emoji: r.Emoji, User: *successor}) {
				continue
			}
			r.User = *successor
		}
		replaced = append(replaced, r)
	}
	return replaced
}

func (s *State) removeDeletedAlias(_ turn.Turn, m *protocol.AliasDeleted) (turn.Outcome, error) {
	mentionsGroup := func(span protocol.Span) bool { return span.AliasID != nil && *span.AliasID == protocol.AnyID(m.Group) }
	for _, e := range s.byID {
		if !slices.ContainsFunc(e.msg.Spans, mentionsGroup) {
			continue
		}
		msg := *e.msg
		msg.Spans = slices.Clone(msg.Spans)
		for i := range msg.Spans {
			if mentionsGroup(msg.Spans[i]) {
				msg.Spans[i].AliasID = nil
			}
		}
		s.replaceMessage(e, &msg, e.reactions)
	}
	s.storage.pageCache.Clear() // the cached pages may still show the group
	return turn.Outcome{}, nil
}

// reloadForRestoredAccount stops the actor, because only Postgres knows which messages and reactions are the account's.
func (s *State) reloadForRestoredAccount(turn.Turn, *protocol.AccountRestored) (turn.Outcome, error) {
	return turn.Outcome{Stop: true}, nil
}
