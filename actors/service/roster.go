package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.MemberRoster, (*Service).completeRoster)
}

// completeRoster adds names and avatars to a community's member list. The community actor knows only ids and roles.
func (s *Service) completeRoster(c command[protocol.GetRoster], grant *protocol.RosterGrant) (*protocol.Roster, error) {
	ids := make([]protocol.UserID, len(grant.Members))
	for i, m := range grant.Members {
		ids[i] = m.User
	}
	list, err := s.cfg.DB.PublicUsers(c, ids)
	if err != nil {
		return nil, err
	}
	users := make(map[protocol.UserID]protocol.PublicUser, len(list))
	for _, u := range list {
		users[u.ID] = u
	}
	roster := &protocol.Roster{
		Groups: append([]protocol.RosterGroup{}, grant.Groups...), // an empty list is [] in JSON, not null
		Offset: c.Req.Offset, Rows: make([]protocol.RosterRow, 0, len(grant.Members)),
	}
	for _, m := range grant.Members {
		if u, exists := users[m.User]; exists { // otherwise the account has just been deleted
			roster.Rows = append(roster.Rows, m.Row(u))
		}
	}
	return roster, nil
}
