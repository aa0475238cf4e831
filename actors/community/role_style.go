package community

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) listRoleStyles(t turn.Turn, _ protocol.ListRoleStyles) (turn.Outcome, error) {
	styles := []protocol.RoleStyle{}
	for _, r := range rules.HighestFirst(s.roles) {
		if r.Kind != protocol.RoleMember && (r.Color != nil || r.Hoist) {
			styles = append(styles, protocol.RoleStyle{
				ID: r.ID, Name: r.Name, Position: r.Position, Color: r.Color, Hoist: r.Hoist, UserIDs: []protocol.UserID{},
			})
		}
	}
	quotas := s.holderQuotas(styles)
	holders := make(map[protocol.RoleID][]protocol.UserID, len(styles))
	for _, u := range s.currentList(t.Now).users { // online members come first
		for _, role := range s.roster.rolesOf(u) {
			if len(holders[role]) < quotas[role] {
				holders[role] = append(holders[role], u)
			}
		}
	}
	for i := range styles {
		styles[i].UserIDs = append(styles[i].UserIDs, holders[styles[i].ID]...)
	}
	return turn.Outcome{Reply: &protocol.RoleStyleList{Roles: styles}}, nil
}

// holderQuotas divides protocol.MaxStyleHolders among roles. Small roles, such as those of the staff, stay complete, and the large
// ones share the rest equally.
func (s *State) holderQuotas(styles []protocol.RoleStyle) map[protocol.RoleID]int {
	sizes := s.roster.membersByRole()
	smallestFirst := slices.SortedFunc(slices.Values(styles), func(a, b protocol.RoleStyle) int { return sizes[a.ID] - sizes[b.ID] })
	quotas, left := make(map[protocol.RoleID]int, len(styles)), protocol.MaxStyleHolders
	for i, style := range smallestFirst {
		quotas[style.ID] = min(sizes[style.ID], left/(len(styles)-i))
		left -= quotas[style.ID]
	}
	return quotas
}
