package importer

import (
	"context"
	"fmt"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

var errRoleRefused = fmt.Errorf("a role can't be stored, and its members would escape what it denies. "+
	"A community has at most %d roles, including its 3 default ones", protocol.MaxRoles)

func (w *recordWriter) addRoleList(list RoleList) error {
	if err := w.flush(); err != nil {
		return err
	}
	if w.hasRefusedRole {
		return errRoleRefused
	}
	order := roleOrder{Community: w.communityOf(list.Community)}
	for _, r := range list.Roles {
		order.IDs = append(order.IDs, r.ID)
		w.mirror(stateRole, protocol.AnyID(r.ID), KindRolePermissions, settingsOfRole(order.Community, r))
	}
	w.mirror(stateRoleOrder, protocol.AnyID(order.Community), uncounted, order)
	return nil
}

type fromDiscord protocol.CommunityID

func (c fromDiscord) Store(ctx context.Context, tx pgx.Tx) error {
	return persistence.MarkFromDiscord(ctx, tx, protocol.CommunityID(c))
}

func settingsOfRole(community protocol.CommunityID, r protocol.Role) roleSettings {
	return roleSettings{community, r.ID, r.Actions, r.Hoist, r.Mentionable}
}

type roleSettings struct {
	Community          protocol.CommunityID
	ID                 protocol.RoleID
	Actions            []string
	Hoist, Mentionable bool
}

func (s roleSettings) Store(ctx context.Context, tx pgx.Tx) error {
	return persistence.ChangeRoleIn(ctx, tx, s.Community, s.ID, func(r *protocol.Role) {
		r.Actions, r.Hoist, r.Mentionable = s.Actions, s.Hoist, s.Mentionable
		r.SelfAssignable = r.SelfAssignable && rules.CheckSelfAssignable(*r, protocol.ActionSet{}) == nil
	})
}

// roleOrder sorts some roles, the highest first, within the places that they have among the others.
type roleOrder struct {
	Community protocol.CommunityID
	IDs       []protocol.RoleID
}

func (o roleOrder) Store(ctx context.Context, tx pgx.Tx) error {
	roles, err := persistence.RolesIn(ctx, tx, o.Community)
	if err != nil {
		return err
	}
	var all []protocol.RoleID
	for _, r := range rules.HighestFirst(roles) {
		all = append(all, r.ID)
	}
	unplaced := slices.DeleteFunc(slices.Clone(o.IDs), func(id protocol.RoleID) bool { return !slices.Contains(all, id) })
	for i, id := range all {
		if slices.Contains(o.IDs, id) {
			all[i], unplaced = unplaced[0], unplaced[1:]
		}
	}
	moved, err := rules.Reorder(roles, all, rules.Standing{InstanceOwner: true})
	if err != nil {
		return err
	}
	return importdb.PlaceRoles(ctx, tx, moved)
}
