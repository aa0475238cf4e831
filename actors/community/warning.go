package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

var errWarnRank = protocol.Forbidden(protocol.ReasonOutranked, "Cannot warn a user with equal or higher role")

func (s *State) warnMember(t turn.Turn, req protocol.WarnMember) (turn.Outcome, error) {
	if !s.outranks(t.Caller, req.UserID) {
		return turn.Outcome{}, errWarnRank
	}
	if !s.roster.has(req.UserID) {
		return s.refuseToModerateNonMember(req.UserID, errWarnRank)
	}
	warning := persistence.NewStaffMessage{User: req.UserID, Community: s.id, Kind: protocol.StaffWarning, Text: req.Reason, At: t.Now}
	return turn.Await(func(ctx context.Context) error {
		return s.db.WarnMember(ctx, t.Lease, warning, errWarnRank)
	}, turn.ReplyWith(&protocol.Done{}))
}

func (s *State) withdrawWarning(t turn.Turn, req protocol.WithdrawWarning) (turn.Outcome, error) {
	if !s.outranks(t.Caller, req.UserID) {
		return turn.Outcome{}, errWarnRank
	}
	limit := s.rankLimit(t.Caller)
	return turn.Await(func(ctx context.Context) error {
		return s.db.WithdrawWarning(ctx, t.Lease, req, limit)
	}, turn.ReplyWith(&protocol.Done{}))
}
