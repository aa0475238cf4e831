package service

import "github.com/rookery-chat/rookery/protocol"

func init() {
	atEdge(protocol.ChannelMemberMine, (*Service).ownChannelMemberships)
	atEdge(protocol.ChannelMemberOf, (*Service).channelMembershipsOf)
	afterActor(protocol.ChannelMemberList, (*Service).listChannelMembers)
	afterActor(protocol.ChannelMemberGet, (*Service).getChannelMember)
}

func (s *Service) ownChannelMemberships(c command[protocol.None]) ([]protocol.ChannelMembership, error) {
	return s.cfg.DB.ChannelMembershipsOf(c, c.Caller.UserID)
}

func (s *Service) listChannelMembers(c command[protocol.ListChannelMembers], _ *protocol.ChannelMembersGrant) ([]protocol.ChannelMembership, error) {
	return s.cfg.DB.ChannelMembers(c, c.Req.ChannelID, protocol.ParseMemberCursor(c.Req.After), c.Req.Limit)
}

func (s *Service) getChannelMember(c command[protocol.GetChannelMember], _ *protocol.ChannelMembersGrant) (protocol.ChannelMembership, error) {
	return s.cfg.DB.ChannelMembership(c, c.Req.ChannelID, c.Req.UserID)
}

// channelMembershipsOf lists the private channels of a user, who must be the caller.
func (s *Service) channelMembershipsOf(c command[protocol.ListChannelMemberships]) ([]protocol.ChannelMembership, error) {
	if c.Req.UserID != c.Caller.UserID {
		return nil, protocol.Forbidden(protocol.ReasonForbidden, "Cannot view other users channel memberships")
	}
	return s.cfg.DB.ChannelMembershipsOf(c, c.Caller.UserID)
}
