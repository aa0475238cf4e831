package channel

import (
	"errors"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// What a message may contain. These methods implement conversation.Rules.

// CheckAttach returns an error unless the caller may add files to messages.
func (s *State) CheckAttach(c protocol.Caller) error {
	err := s.CheckStillAllowed(c, protocol.ActionAttachFiles)
	if errors.Is(err, protocol.ErrForbidden) {
		return rules.ErrAttach
	}
	return err
}

// MayMention reports whether a span of the caller may notify those whom it names.
func (s *State) MayMention(c protocol.Caller, span *protocol.Span) bool {
	return rules.MayMention(span, s.ActionsOf(c), s.access.mentionable)
}
