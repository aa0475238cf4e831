package conversation

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// describeSender returns nil in a group, whose members know each other, and for callers without a profile, such as webhooks.
func (s *State) describeSender(caller protocol.Caller) *protocol.Sender {
	if s.channel == nil || caller.Profile == nil {
		return nil
	}
	return &protocol.Sender{User: caller.Profile, Member: s.rules.MemberOf(caller.UserID)}
}

// withSender adds the field "sender" to the event of a new message. Events that are kept for a replay lack it, because it
// may be out of date by then.
func (s *State) withSender(caller protocol.Caller, m *protocol.Message, event protocol.Event) protocol.Event {
	if sender := s.describeSender(caller); sender != nil && m.AuthorID != nil && *m.AuthorID == caller.UserID {
		open := event.Payload[:len(event.Payload)-len("}")]
		event.Payload = slices.Concat(open, []byte(`,"sender":`), encode(sender), []byte("}"))
	}
	return event
}
