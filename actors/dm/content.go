package dm

import "github.com/rookery-chat/rookery/protocol"

// CheckAttach implements conversation.Rules. Every member may attach files.
func (s *State) CheckAttach(protocol.Caller) error { return nil }

// MayMention implements conversation.Rules. A group has no roles.
func (s *State) MayMention(_ protocol.Caller, span *protocol.Span) bool { return span.RoleID == nil }
