package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	afterActor(protocol.MemberBrowse, func(s *Service, c command[protocol.BrowseMembers], _ *protocol.MembersGrant) (protocol.FoundMembers, error) {
		return s.cfg.DB.BrowseMembers(c, &c.Req)
	})
	atEdge(protocol.MemberMine, (*Service).ownMemberships)
	atEdge(protocol.MemberOf, (*Service).membershipsOf)
	afterActor(protocol.MemberList, (*Service).listMembers)
	afterActor(protocol.MemberSearch, (*Service).searchMembers)
	afterActor(protocol.MemberGet, (*Service).getMember)
}

func (s *Service) ownMemberships(c command[protocol.None]) ([]protocol.Membership, error) {
	return s.cfg.DB.MembershipsOf(c, c.Caller.UserID)
}

func (s *Service) listMembers(c command[protocol.ListMembers], _ *protocol.MembersGrant) (any, error) {
	if c.Req.ContinuationToken != nil || c.Caller.UsesFlags {
		return toReply(s.memberPage(c))
	}
	return toReply(s.cfg.DB.Members(c, c.Req.CommunityID, protocol.ParseMemberCursor(c.Req.After), c.Req.Limit))
}

func (s *Service) memberPage(c command[protocol.ListMembers]) (page protocol.MemberPage, err error) {
	limit := min(c.Req.Limit, protocol.MaxMemberPage)
	after := protocol.ParseMemberCursor(protocol.ValueOr(c.Req.ContinuationToken, ""))
	members, err := s.cfg.DB.MembersWithRoles(c, c.Req.CommunityID, after, limit)
	page.Members = append([]protocol.Membership{}, members...) // an empty list is [] in JSON, not null
	if len(members) == limit {
		last := members[limit-1]
		page.ContinuationToken = protocol.MemberCursor{JoinedAt: last.JoinedAt, ID: last.ID}.String()
	}
	return page, err
}

func (s *Service) searchMembers(c command[protocol.SearchMembers], _ *protocol.MembersGrant) ([]protocol.Membership, error) {
	return readPage(c.Req.ContinuationToken, func(after protocol.UserID) ([]protocol.Membership, error) {
		switch {
		case c.Req.Order != "relevance":
			return s.cfg.DB.SearchMembers(c, c.Req.CommunityID, c.Req.Query, after, c.Req.Limit)
		case after.IsZero():
			return s.cfg.DB.CompleteMembers(c, c.Req.CommunityID, c.Req.Query, c.Req.Limit)
		}
		return nil, nil
	})
}

func (s *Service) getMember(c command[protocol.GetMember], _ *protocol.MembersGrant) (protocol.Membership, error) {
	return s.cfg.DB.Membership(c, c.Req.CommunityID, c.Req.UserID)
}

// membershipsOf lists the communities of a user, who must be the caller.
func (s *Service) membershipsOf(c command[protocol.ListMemberships]) ([]protocol.Membership, error) {
	if c.Req.UserID != c.Caller.UserID {
		return nil, protocol.Forbidden(protocol.ReasonForbidden, "Cannot view other users memberships")
	}
	return s.cfg.DB.MembershipsOf(c, c.Caller.UserID)
}
