package channel

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func TestSplitsOfAccess(t *testing.T) {
	older := protocol.NewActionSet(protocol.ActionCreateMessage, protocol.ActionJoinChannel)
	user, open, closed := protocol.Caller{UserID: protocol.UserID{1}}, protocol.RoleID{1}, protocol.RoleID{2}
	for name, c := range map[string]struct {
		access protocol.Access
		want   bool
	}{
		"withheld": {protocol.Access{Actions: older, Mentionable: &[]protocol.RoleID{open}}, false},
		"granted":  {protocol.Access{Actions: older.WithSplits()}, true},
	} {
		s := newState(protocol.ChannelID{1}, protocol.ChannelSettings{})
		s.storeAccess(turn.Turn{}, user.UserID, &c.access)
		for what, got := range map[string]bool{
			"attach":           s.CheckAttach(user) == nil,
			"mention everyone": s.MayMention(user, &protocol.Span{Type: protocol.SpanPlaintext, SpecialKind: new("channel")}),
			"mention any role": s.MayMention(user, &protocol.Span{Type: protocol.SpanRole, RoleID: &closed}),
			"speak and share":  s.blockedInCall(user, 0).IsEmpty(),
		} {
			if got != c.want {
				t.Errorf("%s: may %s: %t", name, what, got)
			}
		}
		if !s.MayMention(user, &protocol.Span{Type: protocol.SpanRole, RoleID: &open}) {
			t.Errorf("%s: may not mention a mentionable role", name)
		}
	}
}
