package service

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.SearchInChannel, (*Service).searchChannel)
	afterActor(protocol.SearchInGroup, (*Service).searchGroup)
	afterActor(protocol.SearchInCommunity, (*Service).searchCommunity)
	atEdge(protocol.Search, (*Service).search)
}

var errSearchScope = protocol.BadRequest(protocol.ReasonValidationFailed,
	"Provide either communityId, with an optional channelId, or groupId")

func (s *Service) searchChannel(c command[protocol.SearchChannel], _ *protocol.SearchGrant) ([]protocol.Message, error) {
	result, err := s.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Channels: []protocol.ChannelID{c.Req.ChannelID}, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
	return result.Messages, err
}

func (s *Service) searchGroup(c command[protocol.SearchGroup], _ *protocol.SearchGrant) ([]protocol.Message, error) {
	result, err := s.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Group: c.Req.GroupID, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
	return result.Messages, err
}

// searchCommunity searches the channels of a community that the caller may read. The grant has their ids and names.
func (s *Service) searchCommunity(c command[protocol.SearchCommunity], grant *protocol.SearchGrant) ([]protocol.FoundMessage, error) {
	result, err := s.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, Channels: grant.Channels, FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset,
	}, c.Req.AuthorID, c.Req.HasAttachment))
	return withChannelNames(result.Messages, grant), err
}

func (s *Service) search(c command[protocol.SearchMessages]) (protocol.SearchPage, error) {
	authors, err := parseIDList[protocol.UserID]("authorIds", c.Req.AuthorIDs)
	if err != nil {
		return protocol.SearchPage{}, err
	}
	grant, err := s.askSearchGrant(c)
	if err != nil {
		return protocol.SearchPage{}, err
	}
	result, err := s.cfg.DB.SearchMessages(c, withFilters(persistence.MessageSearch{
		Query: c.Req.Query, AnyText: strings.TrimSpace(c.Req.Query) == "", Exclude: c.Req.Exclude,
		Channels: grant.Channels, Group: protocol.ValueOr(c.Req.GroupID, protocol.GroupID{}), FileType: c.Req.FileType,
		After: c.Req.After, Before: c.Req.Before, Limit: c.Req.Limit, Offset: c.Req.Offset, Continuation: c.Req.ContinuationToken,
		Authors: authors, Mentions: protocol.ValueOr(c.Req.Mentions, protocol.UserID{}),
		HasLink: optionalFlag(c.Req.HasLink), Pinned: optionalFlag(c.Req.Pinned),
	}, c.Req.AuthorID, c.Req.HasAttachment))
	return protocol.SearchPage{
		Messages: withChannelNames(result.Messages, grant), SearchedBackTo: result.SearchedBackTo.Ptr(), ContinuationToken: result.Continuation,
	}, err
}

func parseIDList[ID protocol.TypedID](field, list string) (ids []ID, err error) {
	for text := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' || r == ' ' }) {
		id, err := protocol.ParseID[ID](text)
		if err != nil {
			return nil, protocol.BadRequest(protocol.ReasonValidationFailed, field+" must be UUIDs, separated by commas")
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// askSearchGrant asks the actor of the community or the group whether the caller may search.
func (s *Service) askSearchGrant(c command[protocol.SearchMessages]) (*protocol.SearchGrant, error) {
	channels, err := parseIDList[protocol.ChannelID]("channelIds", c.Req.ChannelIDs)
	if err != nil {
		return nil, err
	}
	if c.Req.ChannelID != nil {
		channels = append(channels, *c.Req.ChannelID)
	}
	var op *protocol.Operation
	var in protocol.Input
	switch community, group := c.Req.CommunityID, c.Req.GroupID; {
	case community != nil && group == nil:
		op, in.Path = &protocol.SearchInCommunity.Operation, map[string]string{"communityId": community.String()}
	case group != nil && community == nil && len(channels) == 0:
		op, in.Path = &protocol.SearchInGroup.Operation, map[string]string{"groupId": group.String()}
	default:
		return nil, errSearchScope
	}
	grant, err := cluster.ReplyAs[protocol.SearchGrant](s.dispatcher.Authorize(c, op, c.Caller, in))
	if err != nil || len(channels) == 0 {
		return grant, err
	}
	return narrowSearchGrant(grant, channels)
}

// narrowSearchGrant returns a grant for only these channels. It fails unless the caller may read all of them.
func narrowSearchGrant(grant *protocol.SearchGrant, channels []protocol.ChannelID) (*protocol.SearchGrant, error) {
	narrowed := &protocol.SearchGrant{}
	for _, channel := range channels {
		i := slices.Index(grant.Channels, channel)
		if i < 0 {
			return nil, protocol.ErrForbidden
		}
		if !slices.Contains(narrowed.Channels, channel) {
			narrowed.Channels, narrowed.Names = append(narrowed.Channels, channel), append(narrowed.Names, grant.Names[i])
		}
	}
	return narrowed, nil
}

func withChannelNames(list []protocol.Message, grant *protocol.SearchGrant) []protocol.FoundMessage {
	names := make(map[protocol.ChannelID]string, len(grant.Channels))
	for i, channel := range grant.Channels {
		names[channel] = grant.Names[i]
	}
	found := make([]protocol.FoundMessage, len(list))
	for i, m := range list {
		found[i] = protocol.FoundMessage{Message: m, ChannelName: names[m.Place().Channel]}
	}
	return found
}

// withFilters adds the optional filters to q and clamps its limit and offset. An empty hasAttachment means no filter.
func withFilters(q persistence.MessageSearch, author *protocol.UserID, hasAttachment string) persistence.MessageSearch {
	if author != nil && !author.IsZero() {
		q.Authors = append(q.Authors, *author)
	}
	q.HasAttachment = optionalFlag(hasAttachment)
	q.Limit = max(1, min(q.Limit, protocol.MaxPage))
	q.Offset = max(0, min(q.Offset, protocol.MaxSearchOffset))
	return q
}

func optionalFlag(value string) *bool {
	if value == "" {
		return nil
	}
	return new(value == "true")
}
