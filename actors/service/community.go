package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.CommunityMine, (*Service).ownCommunities)
	atEdge(protocol.CommunityList, (*Service).listCommunities)
	atEdge(protocol.CommunityPages, (*Service).communityPage)
	atEdge(protocol.CommunityInspect, (*Service).inspectCommunity)
}

func (s *Service) ownCommunities(c command[protocol.None]) ([]protocol.Community, error) {
	return s.cfg.DB.CommunitiesOf(c, c.Caller.UserID)
}

func (s *Service) listCommunities(c command[protocol.None]) ([]protocol.Community, error) {
	return s.cfg.DB.Communities(c, protocol.MaxCommunities)
}

func (s *Service) inspectCommunity(c command[protocol.InspectCommunity]) (protocol.CommunityDetail, error) {
	return s.cfg.DB.CommunityDetail(c, c.Req.ID)
}

// communityPage returns a page of all communities, for administrators.
func (s *Service) communityPage(c command[protocol.ListCommunities]) (page protocol.CommunityPage, err error) {
	list, err := readPage(c.Req.ContinuationToken, func(after protocol.CommunityID) ([]protocol.CommunityStats, error) {
		return s.cfg.DB.CommunityPage(c, c.Req.Search, after, c.Req.Limit+1) // one more shows whether a next page exists
	})
	if len(list) > c.Req.Limit {
		list = list[:c.Req.Limit]
		page.ContinuationToken = &list[c.Req.Limit-1].ID
	}
	page.Communities = append([]protocol.CommunityStats{}, list...) // an empty list is [] in JSON, not null
	return page, err
}
