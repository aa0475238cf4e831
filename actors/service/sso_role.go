package service

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/rookery-chat/rookery/actors/service/sso"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// syncMappedRoles gives a user the claimed roles, and removes those that the identity gave earlier and no longer does.
// A role is recorded before it is assigned and until it is removed, so the next login completes an interrupted call.
func (s *Service) syncMappedRoles(ctx context.Context, identity persistence.Identity, mapped sso.Roles) error {
	roles, err := s.cfg.DB.MappedRoles(ctx, identity, mapped.Claimed)
	if err != nil {
		return err
	}
	for _, role := range roles {
		if !role.IsClaimed && slices.Contains(mapped.Undecided, role.ID) {
			continue
		}
		if !role.IsClaimed {
			err = s.removeMappedRole(ctx, identity, role)
		} else if err = s.assignMappedRole(ctx, identity, role); isRefusal(err) { // such as a ban from the community
			s.cfg.Log.Info("a mapped role was not assigned", "user", identity.User, "role", role.ID, "error", err)
			continue
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func isRefusal(err error) bool {
	known, ok := errors.AsType[*protocol.Error](err)
	return ok && known.Status() < http.StatusInternalServerError
}

// assignMappedRole adds the user to the role's community only when the claim is new, so that leaving and kicks last.
func (s *Service) assignMappedRole(ctx context.Context, identity persistence.Identity, role persistence.MappedRole) error {
	if role.WasClaimed && (role.IsAssigned || !role.IsMember) {
		return nil
	}
	if !role.IsMember {
		if err := s.admit(ctx, role.Community, identity.User, "" /* no invite */); err != nil {
			return err
		}
	}
	if err := s.cfg.DB.RecordMappedRole(ctx, identity, role.ID, true); err != nil {
		return err
	}
	return s.setMappedRole(ctx, identity.User, role)
}

func (s *Service) removeMappedRole(ctx context.Context, identity persistence.Identity, role persistence.MappedRole) error {
	if role.IsAssigned && role.IsMember && !role.IsClaimedElsewhere {
		if err := s.setMappedRole(ctx, identity.User, role); err != nil {
			return err
		}
	}
	return s.cfg.DB.RecordMappedRole(ctx, identity, role.ID, false)
}

func (s *Service) setMappedRole(ctx context.Context, user protocol.UserID, role persistence.MappedRole) error {
	kind, id := protocol.KindCommunity, role.Community.String()
	if role.Community.IsZero() {
		kind, id = protocol.KindInstance, protocol.InstanceKey
	}
	_, err := s.cfg.Cluster.Ask(ctx, string(kind), id, &protocol.SetMappedRole{User: user, Role: role.ID, Assigned: role.IsClaimed})
	return err
}
