package community

import (
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

// setMappedRole assigns or removes a role with the authority of the instance owner who has mapped it.
func (s *State) setMappedRole(t turn.Turn, m *protocol.SetMappedRole) (turn.Outcome, error) {
	roles := s.otherRoles(m.User, m.Role)
	if m.Assigned {
		roles = append(roles, m.Role)
	}
	t.Caller = protocol.Caller{Owner: true}
	out, err := s.replaceMemberRoles(t, protocol.SetMemberRoles{UserID: m.User, RoleIDs: roles})
	return s.loggedMemberChange(out, m.User, &protocol.AuditRecord{Kind: protocol.RoleSetOfMember.Name, Source: protocol.AuditBySSO}), err
}
