package community

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

// Members with the same roles share a set, and unused sets are removed.
func TestRosterSets(t *testing.T) {
	s, users := stateWithMembers(1000)
	role := func(n byte) protocol.RoleID { return protocol.RoleID{n} }
	s.roster.updateRights([]protocol.Role{{ID: role(1), Position: 1, Actions: []string{"KICK_USER"}}, {ID: role(2), Position: 2}})
	for round := range 10 {
		for _, u := range users[:10] {
			s.roster.put(u, []protocol.RoleID{role(2), role(1)})
			s.roster.put(u, []protocol.RoleID{role(byte(round + 10))})
		}
	}
	if n := len(s.roster.sets); n > 4 {
		t.Errorf("%d sets are kept", n)
	}
	s.roster.put(users[0], []protocol.RoleID{role(1), role(2)})
	if !s.roster.actions(users[0]).Has(protocol.ActionKickUser) || s.roster.rank(users[0]) != rules.RankMember+1 ||
		s.roster.membersWithRole(role(1)) != 1 || s.roster.membersWithRole(role(19)) != 9 || s.roster.membersWithRole(role(3)) != 0 {
		t.Errorf("roster = %+v", s.roster.sets)
	}
	for _, u := range users {
		s.roster.remove(u)
		s.roster.remove(u)
	}
	if len(s.roster.sets) != 0 || s.roster.rank(users[0]) != rules.RankNone {
		t.Errorf("%d unused sets remain", len(s.roster.sets))
	}
}
