package service

import (
	"github.com/rookery-chat/rookery/actors/rules/undo"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func init() { afterActor(protocol.ReportGrant, (*Service).grantAppeal) }

// mayLift also covers a sanction that has expired, for which no operation runs.
func mayLift(g *protocol.TrashGrant, kind string) bool {
	switch kind {
	case protocol.StaffBan:
		return g.Includes(protocol.TrashedBan, protocol.ChannelID{})
	case protocol.StaffKick:
		return g.Includes(protocol.TrashedKick, protocol.ChannelID{})
	}
	return kind == protocol.StaffRemoval || g.MayTimeOut
}

// grantAppeal leaves further checks to the operations that it calls. After an error, the appeal is still open.
func (s *Service) grantAppeal(c command[protocol.GrantAppeal], g *protocol.TrashGrant) (granted protocol.GrantedAppeal, err error) {
	queue := persistence.ReportQueue{Viewer: c.Caller.UserID, Community: c.Req.CommunityID}
	sanction, err := s.cfg.DB.AppealedSanction(c, queue, c.Req.ReportID)
	if err != nil {
		return granted, err
	}
	if !mayLift(g, sanction.Kind) {
		return granted, protocol.ErrForbidden
	}
	items, err := s.cfg.DB.ItemsOfSanction(c, sanction)
	if err != nil {
		return granted, err
	}
	do := func(op *protocol.Operation, fields map[string]any) error {
		_, err := s.doRequest(c, c.Caller, undo.Request{Op: op, Fields: fields}, queue.Community,
			protocol.AuditEntry{UserID: &sanction.User})
		return err
	}
	restore := func(hasMembers bool) error {
		for _, item := range items {
			if item.HasMembers != hasMembers {
				continue
			}
			if err := do(&protocol.TrashRestore.Operation, map[string]any{"itemId": item.ID}); err != nil {
				if granted.IsPartial = true; refusalIn(err) == nil || sanction.Kind == protocol.StaffRemoval {
					return err
				}
			}
		}
		return nil
	}
	if err := restore(true); err != nil {
		return granted, err
	}
	if sanction, err = s.cfg.DB.AppealedSanction(c, queue, c.Req.ReportID); err != nil { // restoring may have lifted it
		return granted, err
	}
	switch {
	case !sanction.IsInForce:
	case sanction.Kind == protocol.StaffBan:
		err = do(&protocol.ModerationUnban.Operation, nil)
	case sanction.Kind == protocol.StaffTimeout:
		err = do(&protocol.ModerationRemoveTimeout.Operation, nil)
	case sanction.Kind == protocol.StaffWarning && len(sanction.Acts) > 0:
		err = do(&protocol.ModerationWithdrawWarning.Operation, map[string]any{"warningId": sanction.Acts[0]})
	case sanction.Kind == protocol.StaffRemoval && len(items) == 0:
		err = protocol.ErrNotInTrash
	}
	if err != nil {
		return granted, err
	}
	if err := restore(false); err != nil {
		return granted, err
	}
	if err := s.cfg.DB.LiftSanction(c, sanction); err != nil {
		return granted, err
	}
	return granted, do(&protocol.ReportClose.Operation,
		map[string]any{"reportIds": []protocol.AnyID{c.Req.ReportID}, "status": protocol.ReportResolved, "reply": c.Req.Reply})
}
