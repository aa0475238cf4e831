package instance

import (
	"cmp"
	"context"
	"fmt"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/actors/turn"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// When a role changes, the auth caches drop the accounts that have it. If there are more than this, they drop all accounts.
const maxInvalidatedAccounts = 100

var (
	errRenameDefault = protocol.BadRequest(protocol.ReasonDefaultRole, "Cannot rename a default role")
	errDeleteAdmin   = protocol.BadRequest(protocol.ReasonDefaultRole, "Cannot delete the default Instance Admin role")
	errChangeOwner   = protocol.Forbidden(protocol.ReasonTargetIsOwner, "Cannot change an instance owner")
	errBanOwner      = protocol.Forbidden(protocol.ReasonTargetIsOwner, "Cannot ban an instance owner")
	errDeleteOwner   = protocol.Forbidden(protocol.ReasonTargetIsOwner, "Cannot delete an instance owner")
)

// createRole creates a role. It may hold actions that the caller does not have, because nobody has the role yet.
func (s *State) createRole(t turn.Turn, req protocol.CreateInstanceRole) (turn.Outcome, error) {
	if err := rules.CheckInstanceActions(req.Actions, nil /* a new role had no actions before */); err != nil {
		return turn.Outcome{}, err
	}
	role := protocol.Role{ID: req.ID, Name: req.Name, Actions: rules.Distinct(req.Actions), CreatedAt: t.Now, Position: protocol.PositionInstanceRole}
	return turn.Await(func(ctx context.Context) error {
		return s.db.CreateInstanceRole(ctx, t.Lease, role)
	}, turn.ReplyWith(&role))
}

// updateRole changes the name or the actions of a role. The caller must hold each action that the role gains or loses.
func (s *State) updateRole(t turn.Turn, req protocol.UpdateInstanceRole) (turn.Outcome, error) {
	// The transaction calls change to apply the request to the stored role r. An error refuses the request.
	change := func(callerRights persistence.InstanceRights, r *protocol.Role) error {
		req := req // a repeated transaction must merge the original
		if err := t.Base.Merge(&req, r); err != nil {
			return err
		}
		if req.Name != nil && *req.Name != "" && *req.Name != r.Name { // an empty name changes nothing
			if r.IsDefault {
				return errRenameDefault
			}
			r.Name = *req.Name
		}
		if req.Actions == nil {
			return nil
		}
		oldActions := r.Actions
		if err := rules.CheckInstanceActions(*req.Actions, oldActions); err != nil { // checks only the added actions
			return err
		}
		r.Actions = rules.Distinct(*req.Actions)
		gainedOrLost := protocol.ParseActionSet(oldActions).SymmetricDifference(protocol.ParseActionSet(r.Actions))
		return rules.CheckGrant(callerRights.IsOwner, callerRights.Actions(), gainedOrLost.Names())
	}
	const maxHolders = maxInvalidatedAccounts + 1 // one more, to learn whether too many users have the role
	var updated protocol.Role
	return turn.AwaitResult(func(ctx context.Context) (holders []protocol.UserID, err error) {
		updated, holders, err = s.db.UpdateInstanceRole(ctx, t.Lease, t.Caller, req.RoleID, maxHolders, change)
		return holders, err
	}, func(_ turn.Turn, holders []protocol.UserID) (turn.Outcome, error) {
		if len(holders) > maxInvalidatedAccounts {
			return turn.Outcome{Reply: &updated, InvalidateAccounts: []protocol.UserID{protocol.Everybody}}, nil
		}
		return turn.Outcome{Reply: &updated, InvalidateAccounts: holders, Events: roleEvents(req.RoleID, holders...)}, nil
	})
}

// deleteRole deletes a role that users have only on request, and only if unassignRole would succeed for each of them.
func (s *State) deleteRole(t turn.Turn, req protocol.DeleteInstanceRole) (turn.Outcome, error) {
	isForced := req.Force == "true"
	check := func(callerRights persistence.InstanceRights, r protocol.Role, holders persistence.InstanceRoleHolders) error {
		switch {
		case r.Kind == protocol.RoleInstanceAdmin:
			return errDeleteAdmin
		case holders.Count == 0:
			return nil
		case !isForced:
			return protocol.BadRequest(protocol.ReasonRoleInUse, fmt.Sprintf(
				"Cannot delete role with %d assigned user(s). Remove all role assignments first.", holders.Count))
		}
		toUnassign := protocol.NewActionSet(protocol.InstanceRoleUnassign.Permission).Names()
		return cmp.Or(rules.CheckGrant(callerRights.IsOwner, callerRights.Actions(), toUnassign),
			checkRightsOverAccount(callerRights, holders.Rights, errChangeOwner))
	}
	then := turn.ReplyWith(nil /* success */)
	if isForced {
		then = invalidateAccount(protocol.Everybody)
	}
	return turn.Await(func(ctx context.Context) error {
		return s.db.DeleteInstanceRole(ctx, t.Lease, t.Caller.UserID, req.RoleID, check)
	}, then)
}

// checkRoleAssignment returns an error unless the caller may assign and remove the role r.
func checkRoleAssignment(callerRights persistence.InstanceRights, r protocol.Role) error {
	return rules.CheckRoleAssignment(callerRights.IsOwner, callerRights.Roles, r)
}

// checkRightsOverAccount returns an error unless the caller is allowed to remove every role that another user's
// account has. It returns errIfOwner if the account is an instance owner and the caller is not.
func checkRightsOverAccount(callerRights, accountRights persistence.InstanceRights, errIfOwner error) error {
	if accountRights.IsOwner && !callerRights.IsOwner {
		return errIfOwner
	}
	return rules.CheckAccountChange(callerRights.IsOwner, callerRights.Roles, accountRights.Roles)
}

// checkMayChangeAccount returns an error if the caller may not change an account, for example ban it. Users may change
// their own account, and instance owners any account. In all other cases checkRightsOverAccount decides.
func (s *State) checkMayChangeAccount(
	ctx context.Context, caller protocol.Caller, account protocol.UserID, errIfOwner error,
) error {
	if caller.UserID == account || caller.Owner {
		return nil
	}
	callerRights, err := s.db.InstanceRights(ctx, caller.UserID)
	if err != nil {
		return err
	}
	accountRights, err := s.db.InstanceRights(ctx, account)
	if err != nil {
		return err
	}
	return checkRightsOverAccount(callerRights, accountRights, errIfOwner)
}

func (s *State) assignRole(t turn.Turn, req protocol.AssignInstanceRole) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		return s.db.AssignInstanceRole(ctx, t.Lease, t.Caller, req.RoleID, req.UserID, checkRoleAssignment)
	}, assignmentChanged(req.RoleID, req.UserID))
}

func (s *State) unassignRole(t turn.Turn, req protocol.UnassignInstanceRole) (turn.Outcome, error) {
	return turn.Await(func(ctx context.Context) error {
		// accountRights cannot change before check runs, because Structural handlers run one at a time.
		accountRights, err := s.db.InstanceRights(ctx, req.UserID)
		if err != nil {
			return err
		}
		check := func(callerRights persistence.InstanceRights, r protocol.Role) error {
			if err := checkRoleAssignment(callerRights, r); err != nil {
				return err
			}
			return checkRightsOverAccount(callerRights, accountRights, errChangeOwner) // protects accounts with more rights
		}
		return s.db.UnassignInstanceRole(ctx, t.Lease, t.Caller, req.RoleID, req.UserID, check)
	}, assignmentChanged(req.RoleID, req.UserID))
}

// assignmentChanged is like invalidateAccount, and also informs the clients of the user who has gained or lost the role.
func assignmentChanged(role protocol.RoleID, user protocol.UserID) turn.Continuation {
	return func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{InvalidateAccounts: []protocol.UserID{user}, Events: roleEvents(role, user)}, nil
	}
}

func roleEvents(role protocol.RoleID, users ...protocol.UserID) (events []protocol.Event) {
	for _, user := range users {
		event := protocol.SemaphoreInstanceRolesUpdated.With(protocol.InstanceRoleOfUser{UserID: user, RoleID: role})
		events = append(events, event.To(protocol.UserTopic(user)))
	}
	return events
}

// invalidateAccount returns a function that drops an account from the auth caches of all nodes, and replies.
func invalidateAccount(user protocol.UserID) turn.Continuation {
	return func(turn.Turn) (turn.Outcome, error) {
		return turn.Outcome{InvalidateAccounts: []protocol.UserID{user}}, nil
	}
}
