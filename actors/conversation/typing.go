package conversation

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	typingRepeatAfter = protocol.Instant(500) // ms; an unchanged state is not published again sooner
	maxTyping         = 1024                  // users in s.typing; a full map is cleared, which at worst repeats an event
)

// typingState is what was last published about whether a user is typing.
type typingState struct {
	active bool
	at     protocol.Instant
}

// publishTyping publishes that a user has started or stopped typing, to all sockets except the sender's. It ignores
// users who may not write. The relay has already checked that the socket is subscribed to the conversation.
func (s *State) publishTyping(t turn.Turn, m *protocol.Typing) (turn.Outcome, error) {
	t.Caller.UserID = m.User // CheckChange checks whether the caller may write
	if s.isDeleted() || s.rules.CheckChange(t) != nil {
		return turn.Outcome{}, nil //nolint:nilerr // nobody waits for a reply
	}
	last, isKnown := s.typing[m.User]
	if isKnown && last.active == m.Active && t.Now-last.at < typingRepeatAfter {
		return turn.Outcome{}, nil
	}
	if len(s.typing) >= maxTyping {
		clear(s.typing)
	}
	s.typing[m.User] = typingState{m.Active, t.Now}
	event := protocol.EventUserTyping.With(protocol.UserTyping{
		UserID: m.User, ChannelID: s.channel, DirectMessageGroupID: s.group, IsTyping: m.Active,
	}).To(s.topic())
	event.Except = m.Conn
	return turn.Outcome{Events: []protocol.Event{event}}, nil
}
