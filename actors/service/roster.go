package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.MemberRoster, (*Service).completeRoster)
	afterActor(protocol.MemberOnline, (*Service).completeOnlineList)
	afterActor(protocol.MemberViewers, (*Service).completeViewers)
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

func (s *Service) completeOnlineList(c command[protocol.ListOnlineMembers], grant *protocol.RosterGrant) (protocol.OnlineList, error) {
	list := protocol.OnlineList{Members: make([]protocol.OnlineMember, 0, len(grant.Members))}
	for _, group := range grant.Groups {
		if group.Online {
			list.Total += group.Count
		}
	}
	list.Truncated = list.Total > len(grant.Members)
	ids, isIdle := make([]protocol.UserID, len(grant.Members)), make(map[protocol.UserID]bool, len(grant.Members))
	for i, m := range grant.Members {
		ids[i], isIdle[m.User] = m.User, m.Availability == protocol.AvailabilityIdle
	}
	members, err := s.cfg.DB.MembersAmong(c, c.Req.CommunityID, ids)
	for _, m := range members {
		member := protocol.OnlineMember{UserID: m.UserID, JoinedAt: m.JoinedAt, User: *m.User, Idle: isIdle[m.UserID]}
		list.Members = append(list.Members, member)
	}
	return list, err
}

func (s *Service) completeViewers(c command[protocol.ListViewers], grant *protocol.ViewersGrant) (page protocol.MemberPage, err error) {
	members, err := s.cfg.DB.MembersAmong(c, grant.Community, grant.Users)
	if err != nil {
		return page, err
	}
	page.Members = append([]protocol.Membership{} /* not null */, members...)
	if len(grant.Users) == c.Req.Limit {
		page.ContinuationToken = grant.Users[c.Req.Limit-1].String()
	}
	return page, s.cfg.DB.FillRoles(c, grant.Community, page.Members)
}
