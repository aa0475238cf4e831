package service

import (
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	atEdge(protocol.UserAdminList, (*Service).listAccounts)
	atEdge(protocol.UserAdminGet, (*Service).getAccount)
}

func (s *Service) getAccount(c command[protocol.GetAccount]) (protocol.AdminUser, error) {
	return s.cfg.DB.AdminUser(c, c.Req.ID)
}

// listAccounts is listUsers for administrators, who see more of each account and can filter the list.
func (s *Service) listAccounts(c command[protocol.ListAccounts]) (protocol.AccountPage, error) {
	after, ok := parseOptionalID[protocol.UserID](c.Req.ContinuationToken)
	if !ok {
		return protocol.AccountPage{Users: []protocol.AdminUser{}}, nil
	}
	filter := persistence.AccountFilter{After: after, Role: c.Req.Role, Part: c.Req.Search}
	if c.Req.Banned != "" { // "true" or "false"; without it, the list has both banned and other users
		filter.Banned = new(c.Req.Banned == "true")
	}
	const defaultLimit = 50
	return s.cfg.DB.AdminUsers(c, filter, protocol.ValueOr(c.Req.Limit, defaultLimit))
}
