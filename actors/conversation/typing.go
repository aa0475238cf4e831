package conversation

import (
	"maps"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// maxTyping is how many users of a conversation are published as typing at a time. Each event goes to every reader, so
// without a cap the cost grows with the square of the users. Clients name only a few of them anyway.
const maxTyping = 5

// Times in ms.
const (
	typingRepeatAfter = protocol.Instant(500)  // an unchanged state is not published again sooner
	typingExpiry      = protocol.Instant(8000) // clients hide an indicator that is not repeated within this time
	stoppedExpiry     = protocol.Instant(1000) // a user who has stopped still counts for maxTyping, which limits the rate
)

// typingState is what was last published about whether a user is typing.
type typingState struct {
	active bool
	at     protocol.Instant
}

func (s typingState) hasExpired(now protocol.Instant) bool {
	expiry := stoppedExpiry
	if s.active {
		expiry = typingExpiry
	}
	return now-s.at >= expiry || now < s.at // the clock may have been set back
}

func (s *State) showTyping(t turn.Turn, _ protocol.ShowTyping) (turn.Outcome, error) {
	if err := s.rules.CheckChange(t); err != nil {
		return turn.Outcome{}, err
	}
	out, err := s.publishTyping(t, &protocol.Typing{User: t.Caller.UserID, Active: true, Profile: t.Caller.Profile})
	out.Reply = &protocol.None{}
	return out, err
}

// publishTyping publishes that a user has started or stopped typing, to all sockets except the sender's. It ignores
// users who may not write. The relay has already checked that the socket is subscribed to the conversation.
func (s *State) publishTyping(t turn.Turn, m *protocol.Typing) (turn.Outcome, error) {
	t.Caller.UserID, t.Caller.Profile = m.User, m.Profile // CheckChange checks whether the caller may write
	if s.isDeleted() || s.rules.CheckChange(t) != nil {
		return turn.Outcome{}, nil //nolint:nilerr // nobody waits for a reply
	}
	maps.DeleteFunc(s.typing, func(_ protocol.UserID, state typingState) bool { return state.hasExpired(t.Now) })
	last, isKnown := s.typing[m.User]
	if isKnown && last.active == m.Active && t.Now-last.at < typingRepeatAfter {
		return turn.Outcome{}, nil
	}
	if !isKnown && len(s.typing) >= maxTyping {
		return turn.Outcome{}, nil
	}
	s.typing[m.User] = typingState{m.Active, t.Now}
	event := protocol.EventUserTyping.With(protocol.UserTyping{
		UserID: m.User, ChannelID: s.channel, DirectMessageGroupID: s.group, ParentMessageID: m.Thread,
		IsTyping: m.Active, Sender: s.describeSender(t.Caller),
	}).To(s.topic())
	event.Except, event.Implied = m.Conn, m.Sent
	return turn.Outcome{Events: []protocol.Event{event}}, nil
}
