package conversation

import (
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// The functions in this file return the events that only bots receive, or nil if the conversation has no bots. These events
// have no rev and are not in the change log, because people would see gaps.

func toBots[P any](s *State, event protocol.EventType[P], payload func() P) []protocol.Event {
	if !s.rules.HasBots() {
		return nil
	}
	return []protocol.Event{event.With(payload()).ToBots(s.topic())}
}

func (s *State) messageChangedEvents(e *entry, pinChanged bool) []protocol.Event {
	return toBots(s, protocol.EventMessageChanged, func() protocol.MessageChanged {
		return protocol.MessageChanged{Message: e.encoded(), Seq: e.msg.Seq, PinChanged: pinChanged}
	})
}

func (s *State) threadChangedEvents(parent *entry, created bool) []protocol.Event {
	return toBots(s, protocol.EventThreadChanged, func() protocol.ThreadChanged {
		return protocol.ThreadChanged{Message: parent.encoded(), Seq: parent.msg.Seq, Created: created, Deleted: !parent.msg.Ref().HasThread}
	})
}

func (s *State) messagesDeletedEvents(deleted ...*protocol.Message) []protocol.Event {
	if len(deleted) == 0 {
		return nil
	}
	return toBots(s, protocol.EventMessagesDeleted, func() protocol.MessagesDeleted {
		refs := make([]protocol.MessageRef, len(deleted))
		for i, m := range deleted {
			refs[i] = m.Ref()
		}
		return protocol.MessagesDeleted{Messages: refs}
	})
}

// firstMessageEmptiedEvents reports a deleted message whose thread stays, perhaps without its name.
func (s *State) firstMessageEmptiedEvents(old *protocol.Message, emptied *entry) []protocol.Event {
	deleted := toBots(s, protocol.EventMessagesDeleted, func() protocol.MessagesDeleted {
		ref := old.Ref()
		ref.HasThread = false
		return protocol.MessagesDeleted{Messages: []protocol.MessageRef{ref}}
	})
	return append(deleted, s.threadChangedEvents(emptied, false /* created */)...)
}

func (s *State) reactionChangedEvents(m *protocol.Message, r protocol.Reacted, added bool) []protocol.Event {
	return toBots(s, protocol.EventReactionChanged, func() protocol.ReactionChanged {
		return protocol.ReactionChanged{Message: m.Ref(), Added: added, Emoji: new(r.Emoji), UserID: new(r.User)}
	})
}

// reactionsClearedEvents reports what a moderator has removed: one event for each emoji, or one for all reactions.
func (s *State) reactionsClearedEvents(m *protocol.Message, req protocol.ClearReactions, removedEmoji []string) (events []protocol.Event) {
	cleared := func(emoji *string) []protocol.Event {
		return toBots(s, protocol.EventReactionChanged, func() protocol.ReactionChanged {
			return protocol.ReactionChanged{Message: m.Ref(), Emoji: emoji, UserID: req.UserID}
		})
	}
	if req.Emoji == nil && req.UserID == nil {
		return cleared(nil)
	}
	for _, emoji := range removedEmoji {
		events = append(events, cleared(&emoji)...)
	}
	return events
}

func (s *State) voteChangedEvents(p *tally, voter protocol.UserID, before persistence.AnswerSet) []protocol.Event {
	return toBots(s, protocol.EventVoteChanged, func() protocol.VoteChanged {
		after := p.votes[voter]
		return protocol.VoteChanged{Message: p.ref, UserID: voter, Added: (after &^ before).Indexes(), Removed: (before &^ after).Indexes()}
	})
}
