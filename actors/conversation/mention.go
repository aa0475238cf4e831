package conversation

import (
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// dropForbiddenMentions turns the mentions that the author may not use into text. The spans must be new ones.
func (s *State) dropForbiddenMentions(author protocol.Caller, spans []protocol.Span) {
	for i := range spans {
		if !s.rules.MayMention(author, &spans[i]) {
			spans[i] = rules.AsText(spans[i])
		}
	}
}
