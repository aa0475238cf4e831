package service

import (
	"cmp"
	"slices"

	"github.com/rookery-chat/rookery/actors/rules/undo"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() { afterActor(protocol.ReportGrant, (*Service).grantAppeal) }

// lifting returns the request that ends a sanction, if the trash can't. isAllowed also covers a sanction that has expired.
func lifting(s persistence.AppealedSanction, g *protocol.TrashGrant) (r undo.Request, isAllowed bool) {
	switch s.Kind {
	case protocol.StaffBan:
		return undo.Request{Op: &protocol.ModerationUnban.Operation}, g.Includes(protocol.TrashedBan)
	case protocol.StaffKick:
		return r, g.Includes(protocol.TrashedKick)
	case protocol.StaffTimeout:
		r.Op = &protocol.ModerationRemoveTimeout.Operation
	case protocol.StaffWarning:
		if len(s.Acts) > 0 {
			r = undo.WithdrawWarning(s.Acts[0])
		}
	}
	return r, s.Kind == protocol.StaffRemoval || g.MayTimeOut
}

// grantAppeal undoes the acts of a sanction for one user, as one action. After an error, the appeal is still open.
func (s *Service) grantAppeal(c command[protocol.GrantAppeal], g *protocol.TrashGrant) (granted protocol.GrantedAppeal, err error) {
	queue := persistence.ReportQueue{Viewer: c.Caller.UserID, Community: c.Req.CommunityID}
	sanction, err := s.cfg.DB.AppealedSanction(c, queue, c.Req.ReportID)
	if err != nil {
		return granted, err
	}
	lift, isAllowed := lifting(sanction, g)
	if !isAllowed {
		return granted, protocol.ErrForbidden
	}
	a, err := s.cfg.DB.ActionOfSanction(c, sanction)
	if err != nil {
		return granted, err
	}
	u := &undoing{Service: s, grant: g, query: persistence.AuditQuery{Community: queue.Community, Reader: c.Caller}}
	if sanction.IsInForce && lift.Op != nil { // first, so that nothing comes back if it's refused
		if _, err := u.do(c, lift, a); err != nil {
			if latest, readErr := s.cfg.DB.AppealedSanction(c, queue, c.Req.ReportID); refusalIn(err) != nil && !latest.IsInForce {
				err = cmp.Or(readErr, error(persistence.ErrNoOpenReport)) // someone else was faster
			}
			return granted, err
		}
	}
	if u.mayStopCleanup(a) {
		if err := s.cfg.DB.StopCleanups(c, sanction.Acts, c.Caller.UserID); err != nil {
			return granted, err
		}
	}
	state, err := u.undo(c, a)
	if err != nil {
		return granted, err
	}
	if sanction.IsInForce && sanction.Kind == protocol.StaffRemoval && state != protocol.UndoPossible { // it has nothing else to grant
		return granted, cmp.Or(u.refusal, error(protocol.ErrNotInTrash))
	}
	hasLeftTrash := sanction.IsInForce && (sanction.Kind == protocol.StaffBan || sanction.Kind == protocol.StaffKick) &&
		!slices.ContainsFunc(a.Items, func(i persistence.ActionItem) bool { return i.Channel == nil })
	granted.IsPartial = state != protocol.UndoPossible && state != protocol.UndoGone || len(u.groups) > 0 || a.HasLostItems || hasLeftTrash
	if sanction.Kind == protocol.StaffTimeout { // other acts can have more targets
		if err := s.cfg.DB.MarkUndone(c, sanction.Acts...); err != nil {
			return granted, err
		}
	}
	if err := s.cfg.DB.LiftSanction(c, sanction); err != nil {
		return granted, err
	}
	fields := map[string]any{"reportIds": []protocol.AnyID{c.Req.ReportID}, "status": protocol.ReportResolved, "reply": c.Req.Reply}
	_, err = u.do(c, undo.Request{Op: &protocol.ReportClose.Operation, Fields: fields}, a)
	return granted, err
}
