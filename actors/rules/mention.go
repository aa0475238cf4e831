package rules

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol"
)

// MayMention reports whether a span may notify those whom it names. actions are the author's permissions in the channel,
// and mentionable has the roles that everybody may mention.
func MayMention(span *protocol.Span, actions protocol.ActionSet, mentionable []protocol.RoleID) bool {
	switch {
	case actions.Has(protocol.ActionMentionEveryone):
		return true
	case span.Type == protocol.SpanSpecial || span.SpecialKind != nil: // specialKind notifies in a span of any type
		return false
	}
	return span.RoleID == nil || slices.Contains(mentionable, *span.RoleID)
}

// AsText returns a mention as plain text, which notifies nobody.
func AsText(s protocol.Span) protocol.Span {
	text := protocol.ValueOr(s.Text, "")
	if text == "" && s.SpecialKind != nil {
		text = "@" + *s.SpecialKind
	}
	return withText(s, text)
}
