package service

import (
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() {
	afterActor(protocol.AuditList, (*Service).listAudit)
	atEdge(protocol.AuditListOfServer, (*Service).listServerAudit)
}

var errAuditKind = protocol.Invalid([]protocol.FieldError{
	{Field: "kinds", Rule: "isEnum", Message: "kinds must be kinds of audit log entries, such as role.update, separated by commas"},
})

func (s *Service) listAudit(c command[protocol.ListAudit], g *protocol.AuditGrant) (protocol.AuditLog, error) {
	kinds, err := parseAuditKinds(c.Req.Kinds)
	if err != nil {
		return protocol.AuditLog{}, err
	}
	return s.cfg.DB.AuditLog(c, persistence.AuditQuery{
		Community: c.Req.CommunityID, Reader: c.Caller, Grant: *g,
		Actor: c.Req.ActorID, User: c.Req.UserID, Kinds: kinds, Token: c.Req.ContinuationToken, Limit: c.Req.Limit,
	})
}

func (s *Service) listServerAudit(c command[protocol.ListServerAudit]) (protocol.AuditLog, error) {
	kinds, err := parseAuditKinds(c.Req.Kinds)
	if err != nil {
		return protocol.AuditLog{}, err
	}
	return s.cfg.DB.AuditLog(c, persistence.AuditQuery{
		Reader: c.Caller, Actor: c.Req.ActorID, User: c.Req.UserID, Kinds: kinds, Token: c.Req.ContinuationToken, Limit: c.Req.Limit,
	})
}

// parseAuditKinds refuses unknown kinds, because an empty page would suggest that nothing of the kind has happened.
func parseAuditKinds(list string) (kinds []string, err error) {
	known := protocol.AuditKinds()
	for kind := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ',' || r == ' ' }) {
		if !slices.Contains(known, kind) {
			return nil, errAuditKind
		}
		kinds = append(kinds, kind)
	}
	return kinds, nil
}
