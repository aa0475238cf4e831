package community

import (
	"context"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) managesInvites(caller protocol.Caller) bool {
	return s.callerActions(caller).Has(protocol.CommunityInviteRevoke.Permission)
}

func (s *State) createInvite(t turn.Turn, req protocol.CreateCommunityInvite) (turn.Outcome, error) {
	invite, err := rules.NewInvite(protocol.CreateInvite{
		ID: req.ID, MaxUses: req.MaxUses, ValidUntil: req.ValidUntil, CommunityIDs: []protocol.CommunityID{s.id},
	}, t.Caller.UserID, t.Now)
	if err != nil {
		return turn.Outcome{}, err
	}
	invite.LackedFactor = t.Caller.LacksFactor
	isManager := s.managesInvites(t.Caller)
	return turn.AwaitResult(func(ctx context.Context) (protocol.Invite, error) {
		if !isManager {
			if err := s.db.CheckOpenInvites(ctx, s.id, invite); err != nil {
				return protocol.Invite{}, err
			}
		}
		return s.db.CreateInvite(ctx, t.Lease, invite, t.Caller.Owner) // instance owners need not be members
	}, func(t turn.Turn, invite protocol.Invite) (turn.Outcome, error) { return s.invitesChanged(t, &invite) })
}

func (s *State) deleteInvite(t turn.Turn, req protocol.DeleteCommunityInvite) (turn.Outcome, error) {
	return s.removeInvite(t, persistence.InviteDeletion{Code: req.Code})
}

func (s *State) revokeInvite(t turn.Turn, req protocol.RevokeInvite) (turn.Outcome, error) {
	return s.removeInvite(t, persistence.InviteDeletion{ID: req.InviteID})
}

func (s *State) removeInvite(t turn.Turn, d persistence.InviteDeletion) (turn.Outcome, error) {
	d.Community, d.By, d.IsManager = s.id, t.Caller.UserID, s.managesInvites(t.Caller)
	d.At = t.Now
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteCommunityInvite(ctx, t.Lease, d)
	}, func(t turn.Turn) (turn.Outcome, error) { return s.invitesChanged(t, &protocol.None{}) })
}

func (s *State) invitesChanged(t turn.Turn, reply any) (turn.Outcome, error) {
	out, err := s.notifyBots(t, &protocol.NotifyBots{OfInvites: true})
	out.Reply = reply
	return out, err
}
