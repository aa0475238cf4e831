package service

import (
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.UserProfile, (*Service).ownProfile)
	atEdge(protocol.UserGet, (*Service).getUser)
	atEdge(protocol.UserMulti, (*Service).usersByID)
	atEdge(protocol.UserByName, (*Service).userByName)
	atEdge(protocol.UserSearch, (*Service).searchUsers)
	atEdge(protocol.UserList, (*Service).listUsers)
}

func (s *Service) ownProfile(c command[protocol.None]) (protocol.PublicUser, error) {
	return s.cfg.DB.PublicUser(c, c.Caller.UserID)
}

func (s *Service) getUser(c command[protocol.GetUser]) (protocol.PublicUser, error) {
	return s.cfg.DB.PublicUser(c, c.Req.ID)
}

// usersByID returns up to protocol.MaxUsers users from a comma-separated list of ids. It skips empty or malformed ids.
func (s *Service) usersByID(c command[protocol.GetUsers]) ([]protocol.PublicUser, error) {
	var ids []protocol.UserID
	for text := range strings.SplitSeq(c.Req.UserIDs, ",") {
		id, ok := parseOptionalID[protocol.UserID](text) // an empty text gives the zero id
		if ok && !id.IsZero() && len(ids) < protocol.MaxUsers {
			ids = append(ids, id)
		}
	}
	return s.cfg.DB.Profiles(c, ids)
}

func (s *Service) userByName(c command[protocol.GetUserByName]) (protocol.PublicUser, error) {
	return s.cfg.DB.UserByName(c, strings.TrimSpace(c.Req.Name), c.Caller.Owner)
}

// searchUsers returns a page of users found by a part of their name. It leaves out the members of the given community, if any.
// For a malformed continuation token the page is empty.
func (s *Service) searchUsers(c command[protocol.SearchUsers]) ([]protocol.PublicUser, error) {
	community, _ := parseOptionalID[protocol.CommunityID](c.Req.CommunityID) // a malformed id is ignored
	return readPage(c.Req.ContinuationToken, func(lastOfPreviousPage protocol.UserID) ([]protocol.PublicUser, error) {
		return s.cfg.DB.SearchUsers(c, persistence.UserSearch{
			Part: c.Req.Query, After: lastOfPreviousPage, Limit: c.Req.Limit, Community: community,
			Caller: c.Caller.UserID, CallerIsOwner: c.Caller.Owner,
			FindsEveryone: c.Caller.Owner || c.Caller.Actions.Has(protocol.ActionReadUser),
		})
	})
}

// listUsers returns a page of all users. For a malformed continuation token the page is empty.
func (s *Service) listUsers(c command[protocol.ListUsers]) (protocol.UserPage, error) {
	after, ok := parseOptionalID[protocol.UserID](c.Req.ContinuationToken)
	if !ok {
		return protocol.UserPage{Users: []protocol.PublicUser{}}, nil
	}
	return s.cfg.DB.Users(c, after, c.Req.Limit)
}
