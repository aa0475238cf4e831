package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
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
	if store := out.Task; store != nil {
		record := &protocol.AuditRecord{
			Kind: protocol.RoleSetOfMember.Name, Source: protocol.AuditBySSO, Community: s.id, User: m.User, Subject: protocol.AuditMember,
		}
		out.Task = func(ctx context.Context) (turn.Continuation, error) { return store(persistence.WithAudit(ctx, record)) }
	}
	return out, err
}
