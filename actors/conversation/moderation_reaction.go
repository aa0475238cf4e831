package conversation

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// clearReactions removes reactions for a moderator. If none match, it succeeds without an event or an entry in the log.
func (s *State) clearReactions(t turn.Turn, req protocol.ClearReactions) (turn.Outcome, error) {
	const done = "Reactions removed successfully"
	matches := func(r protocol.Reacted) bool {
		return (req.UserID == nil || r.User == *req.UserID) && (req.Emoji == nil || protocol.SameEmoji(r.Emoji, *req.Emoji))
	}
	return s.withMessage(t, req.MessageID, protocol.ReactionClear.Permission, func(t turn.Turn, e *entry) (turn.Outcome, error) {
		if e == nil {
			return turn.Outcome{}, errNoMessage
		}
		var removedEmoji []string
		for _, r := range e.reactions {
			if matches(r) && !slices.Contains(removedEmoji, r.Emoji) {
				removedEmoji = append(removedEmoji, r.Emoji)
			}
		}
		if len(removedEmoji) == 0 {
			return s.moderationOutcome(req.MessageID, done, nil /* rows */, nil /* events */), nil
		}
		remaining := slices.DeleteFunc(slices.Clone(e.reactions), matches)
		auditAuthor(t, e.msg.AuthorID)
		t.Audit.Add("reactionCount", nil, len(e.reactions)-len(remaining))
		s.setReactions(e, remaining)
		r := s.newRemoval(t, protocol.TrashedReactions, req.MessageID, nil /* reason */)
		var rows []persistence.Row
		var events []protocol.Event
		for _, emoji := range removedEmoji {
			rows = append(rows, r.clearReactions(req.MessageID, emoji, req.UserID))
			events = append(events, s.allReactionsEvent(t, e, emoji, req.UserID))
		}
		events = append(events, s.reactionsClearedEvents(e.msg, req, removedEmoji)...)
		out := s.moderationOutcome(req.MessageID, done, rows, events)
		r.storeWith(&out)
		return out, nil
	})
}
