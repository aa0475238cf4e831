package instance

import (
	"context"

	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (s *State) saveSSOProvider(t turn.Turn, req protocol.SaveSSOProvider) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.PublicSSO, error) {
		err := t.Base.MergeRead(&req, func() (any, error) {
			stored, err := s.db.SSOProviderBySlug(ctx, req.Slug)
			return stored.SSOProvider, err
		})
		if err != nil {
			return persistence.PublicSSO{}, err
		}
		if (req.RequiredClaim == "") != (req.RequiredValue == "") { // the edge has checked the pair, but someone else has changed a half
			return persistence.PublicSSO{}, protocol.ErrEditConflict
		}
		return s.db.SaveSSOProvider(ctx, t.Lease, req)
	}, s.ssoChanged)
}

func (s *State) deleteSSOProvider(t turn.Turn, req protocol.DeleteSSOProvider) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.PublicSSO, error) {
		return s.db.DeleteSSOProvider(ctx, t.Lease, req.Slug)
	}, s.ssoChanged)
}

func (s *State) requireSSO(t turn.Turn, req protocol.RequireSSO) (turn.Outcome, error) {
	return turn.AwaitResult(func(ctx context.Context) (persistence.PublicSSO, error) {
		return s.db.RequireSSO(ctx, t.Lease, req.Required)
	}, s.ssoChanged)
}

func (s *State) ssoChanged(_ turn.Turn, state persistence.PublicSSO) (turn.Outcome, error) {
	s.rows.SSO = state
	return turn.Outcome{Reply: &protocol.Success{Success: true}}, nil
}

func (s *State) registerBySSO(t turn.Turn, m *protocol.RegisterBySSO) (turn.Outcome, error) {
	return s.createAccount(t, persistence.NewUser{ID: m.ID, InviteCode: m.InviteCode, SSO: &m.Profile})
}

func (s *State) setMappedRole(t turn.Turn, m *protocol.SetMappedRole) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.SetMappedInstanceRole(ctx, t.Lease, *m)
	}, assignmentChanged(m.Role, m.User))
}
