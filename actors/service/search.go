package service

import (
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.SearchInChannel, (*Service).searchChannel)
	afterActor(protocol.SearchInGroup, (*Service).searchGroup)
	afterActor(protocol.SearchInCommunity, (*Service).searchCommunity)
}

func (s *Service) searchChannel(c command[protocol.SearchChannel], _ *protocol.SearchGrant) ([]protocol.Message, error) {
	return s.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Channels: []protocol.ChannelID{c.Req.ChannelID}, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
}

func (s *Service) searchGroup(c command[protocol.SearchGroup], _ *protocol.SearchGrant) ([]protocol.Message, error) {
	return s.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Group: c.Req.GroupID, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
}

// searchCommunity searches the channels of a community that the caller may read. The grant has their ids and names.
func (s *Service) searchCommunity(c command[protocol.SearchCommunity], grant *protocol.SearchGrant) ([]protocol.FoundMessage, error) {
	list, err := s.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Channels: grant.Channels, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
	if err != nil {
		return nil, err
	}
	names := make(map[protocol.ChannelID]string, len(grant.Channels))
	for i, channel := range grant.Channels {
		names[channel] = grant.Names[i]
	}
	found := make([]protocol.FoundMessage, len(list))
	for i, m := range list {
		found[i] = protocol.FoundMessage{Message: m, ChannelName: names[*m.ChannelID]}
	}
	return found, nil
}

// withFilters adds the optional filters to q and clamps its limit and offset. An empty hasAttachment means no filter.
func withFilters(q persistence.MessageSearch, author *protocol.UserID, hasAttachment string) persistence.MessageSearch {
	q.Author = protocol.ValueOr(author, protocol.UserID{})
	if hasAttachment != "" {
		q.HasAttachment = new(hasAttachment == "true")
	}
	q.Limit = max(1, min(q.Limit, protocol.MaxPage))
	q.Offset = max(0, min(q.Offset, protocol.MaxSearchOffset))
	return q
}
