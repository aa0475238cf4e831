package dispatch

import (
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// usersByID returns up to protocol.MaxUsers users from a comma-separated list of ids. It skips empty or malformed ids.
func (d *Dispatcher) usersByID(c command[protocol.GetUsers]) ([]protocol.PublicUser, error) {
	var ids []protocol.UserID
	for text := range strings.SplitSeq(c.Req.UserIDs, ",") {
		id, ok := parseOptionalID[protocol.UserID](text) // an empty text gives the zero id
		if ok && !id.IsZero() && len(ids) < protocol.MaxUsers {
			ids = append(ids, id)
		}
	}
	return d.cfg.DB.PublicUsers(c, ids)
}

func (d *Dispatcher) userByName(c command[protocol.GetUserByName]) (protocol.PublicUser, error) {
	return d.cfg.DB.UserByName(c, strings.TrimSpace(c.Req.Name))
}

// searchUsers returns a page of users found by a part of their name. It leaves out the members of the given community, if any.
// For a malformed continuation token the page is empty.
func (d *Dispatcher) searchUsers(c command[protocol.SearchUsers]) ([]protocol.PublicUser, error) {
	community, _ := parseOptionalID[protocol.CommunityID](c.Req.CommunityID) // a malformed id is ignored
	return readPage(c.Req.ContinuationToken, func(lastOfPreviousPage protocol.UserID) ([]protocol.PublicUser, error) {
		return d.cfg.DB.SearchUsers(c, persistence.UserSearch{
			Part: c.Req.Query, After: lastOfPreviousPage, Limit: c.Req.Limit, Community: community,
			Caller: c.Caller.UserID, CallerIsOwner: c.Caller.Owner,
		})
	})
}

// listUsers returns a page of all users. For a malformed continuation token the page is empty.
func (d *Dispatcher) listUsers(c command[protocol.ListUsers]) (protocol.UserPage, error) {
	after, ok := parseOptionalID[protocol.UserID](c.Req.ContinuationToken)
	if !ok {
		return protocol.UserPage{Users: []protocol.PublicUser{}}, nil
	}
	return d.cfg.DB.Users(c, after, c.Req.Limit)
}

// listSessionsOf lists the logins of another user.
func (d *Dispatcher) listSessionsOf(c command[protocol.ListUserSessions]) ([]protocol.Session, error) {
	if _, err := d.cfg.DB.PublicUser(c, c.Req.ID); err != nil { // for example, there is no such user
		return nil, err
	}
	rows, err := d.cfg.DB.Sessions(c, c.Req.ID, now())
	list := make([]protocol.Session, len(rows))
	for i := range rows {
		list[i] = rows[i].Session
	}
	return list, err
}

// listAccounts is listUsers for administrators, who see more of each account and can filter the list.
func (d *Dispatcher) listAccounts(c command[protocol.ListAccounts]) (protocol.AccountPage, error) {
	after, ok := parseOptionalID[protocol.UserID](c.Req.ContinuationToken)
	if !ok {
		return protocol.AccountPage{Users: []protocol.AdminUser{}}, nil
	}
	filter := persistence.AccountFilter{After: after, Role: c.Req.Role, Part: c.Req.Search}
	if c.Req.Banned != "" { // "true" or "false"; without it, the list has both banned and other users
		filter.Banned = new(c.Req.Banned == "true")
	}
	const defaultLimit = 50
	return d.cfg.DB.AdminUsers(c, filter, protocol.ValueOr(c.Req.Limit, defaultLimit))
}

// friendStatus says whether the caller and another user are friends, or who has sent a friend request to whom.
func (d *Dispatcher) friendStatus(c command[protocol.GetFriendStatus]) (status protocol.FriendStatus, err error) {
	friendship, err := d.cfg.DB.FriendshipBetween(c, c.Caller.UserID, c.Req.UserID)
	if err != nil || friendship == nil {
		return status, err
	}
	status.Status, status.FriendshipID = &friendship.Status, &friendship.ID
	if friendship.Status == protocol.FriendPending {
		status.Direction = new("received")
		if friendship.UserAID == c.Caller.UserID { // user A sent the request
			status.Direction = new("sent")
		}
	}
	return status, nil
}
