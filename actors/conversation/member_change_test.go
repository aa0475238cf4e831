package conversation

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func TestLargestMemberChangeFits(t *testing.T) {
	alice := protocol.UserID{1}
	added := slices.Repeat([]persistence.AddedGroupMember{{ID: &alice, Username: "a-username-of-thirty-two-letters"}},
		protocol.MaxGroupMembers-1)
	added[0] = persistence.AddedGroupMember{}
	_, text := describeMemberChange(added)
	spans, err := rules.NewSpans(newMessageID(), text)
	if err != nil || *spans[1].Text != protocol.DeletedUserMention || *spans[3].UserID != alice {
		t.Errorf("%+v, %v", spans, err)
	}
}
