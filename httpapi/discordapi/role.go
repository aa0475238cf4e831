package discordapi

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/discord/translate"
)

func init() {
	register(
		route{method: "POST", path: "/guilds/{guild}/roles", handle: createRole},
		route{method: "PATCH", path: "/guilds/{guild}/roles", handle: reorderRoles},
		route{method: "PATCH", path: "/guilds/{guild}/roles/{role}", handle: editRole},
		route{method: "DELETE", path: "/guilds/{guild}/roles/{role}", handle: deleteRole},
		route{method: "PUT", path: "/guilds/{guild}/members/{user}/roles/{role}", handle: giveRole},
		route{method: "DELETE", path: "/guilds/{guild}/members/{user}/roles/{role}", handle: takeRole},
	)
}

type roleRequest struct {
	Name        string                          `json:"name"`
	Permissions *discord.Permissions            `json:"permissions"`
	Color       discord.Optional[discord.Color] `json:"color"`
	Colors      *discord.RoleColors             `json:"colors"` // replaces Color
	Hoist       *bool                           `json:"hoist"`
	Mentionable *bool                           `json:"mentionable"`
}

// fields returns what role.create and role.update share.
func (b *roleRequest) fields(community protocol.CommunityID) translate.Fields {
	fields := translate.Fields{"communityId": community, "exactActions": true, "hoist": b.Hoist, "mentionable": b.Mentionable}
	color := b.Color
	if b.Colors != nil {
		color = discord.Some(b.Colors.Primary)
	}
	switch {
	case color.OrZero() != 0:
		fields["color"] = fmt.Sprintf("#%06x", color.OrZero())
	case color.Given:
		fields["color"] = nil
	}
	return fields
}

func otherRoleNames(o *translate.Outline, except protocol.RoleID) (names []string) {
	for _, role := range o.Native.Roles {
		if role.ID != except {
			names = append(names, role.Name)
		}
	}
	return names
}

// roleNow reads a role anew, because its position depends on all others.
func (r *request) roleNow(id protocol.RoleID) (any, error) {
	o, err := r.outline()
	if err != nil {
		return nil, err
	}
	return o.Role(id)
}

// role resolves {role}, which can be @everyone.
func (r *request) role() (*translate.Outline, protocol.Role, error) {
	id, errID := r.snowflake("role")
	o, err := r.outline()
	if err := cmp.Or(errID, err); err != nil {
		return nil, protocol.Role{}, err
	}
	role, err := o.RoleOf(id)
	return o, role, err
}

func createRole(r *request) (any, error) {
	var body roleRequest
	o, err := r.outline()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	everyone, _ := o.RoleOf(o.GuildID) // an imported community may lack it
	fields := body.fields(r.community)
	fields["hoist"] = protocol.ValueOr(body.Hoist, false)
	fields["actions"] = protocol.ParseActionSet(everyone.Actions)
	if body.Permissions != nil {
		fields["actions"] = body.Permissions.Actions()
	}
	var role protocol.Role
	err = roleNaming.use(cmp.Or(body.Name, "new role"), otherRoleNames(o, role.ID), func(name string) (err error) {
		fields["name"] = name
		role, err = translate.Do[protocol.Role](r.View, protocol.RoleCreate, fields)
		return err
	})
	if err != nil {
		return nil, err
	}
	return r.roleNow(role.ID)
}

func editRole(r *request) (any, error) {
	var body roleRequest
	o, role, err := r.role()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	if body.Permissions != nil && role.Kind == protocol.RoleMember && !body.Permissions.Has(discord.Administrator) {
		// Other roles only add to this one, so they can do without the bit.
		if err := checkHistory(^discord.PermissionsOf(protocol.ParseActionSet(role.Actions)), ^*body.Permissions); err != nil {
			return nil, err
		}
	}
	fields := body.fields(r.community)
	fields["roleId"] = role.ID
	if before := protocol.ParseActionSet(role.Actions); body.Permissions != nil && body.Permissions.Apply(before) != before {
		fields["actions"] = body.Permissions.Apply(before)
	}
	if body.Name == "" || role.Kind == protocol.RoleMember { // libraries send @everyone back
		body.Name = role.Name
	}
	err = roleNaming.use(body.Name, otherRoleNames(o, role.ID), func(name string) error {
		fields["name"] = name
		return do(r, protocol.RoleUpdate, fields)
	})
	if err != nil {
		return nil, err
	}
	return r.roleNow(role.ID)
}

func reorderRoles(r *request) (any, error) {
	var body []struct {
		ID       discord.Snowflake `json:"id"`
		Position *int              `json:"position"`
	}
	o, err := r.outline()
	if err := cmp.Or(err, r.read(&body)); err != nil {
		return nil, err
	}
	wanted := map[protocol.AnyID]int{}
	for _, entry := range body {
		role, err := o.RoleOf(entry.ID)
		if err != nil {
			return nil, err
		}
		if entry.Position != nil {
			wanted[protocol.AnyID(role.ID)] = *entry.Position
		}
	}
	var lowestFirst []placed
	for i, role := range slices.Backward(o.Roles()) {
		lowestFirst = append(lowestFirst, placed{protocol.AnyID(o.Native.Roles[i].ID), role.Position})
	}
	order := reordered(lowestFirst, wanted)
	slices.Reverse(order)
	if err := do(r, protocol.RoleReorder, translate.Fields{"communityId": r.community, "roleIds": order}); err != nil {
		return nil, err
	}
	return listRoles(r)
}

func deleteRole(r *request) (any, error) {
	_, role, err := r.role()
	if err != nil {
		return nil, err
	}
	return nil, do(r, protocol.RoleForceDelete, translate.Fields{"communityId": r.community, "roleId": role.ID})
}

// assignment resolves a member and a role other than @everyone.
func (r *request) assignment() (translate.Fields, error) {
	o, role, err := r.role()
	if err != nil {
		return nil, err
	}
	if role.Kind == protocol.RoleMember {
		return nil, errEveryoneRole
	}
	user, err := r.member()
	return translate.Fields{"communityId": o.Native.Community.ID, "userId": user, "roleId": role.ID}, err
}

var errEveryoneRole = discord.NewError(http.StatusBadRequest, 50028, "Invalid Role")

func giveRole(r *request) (any, error) {
	fields, err := r.assignment()
	if err != nil {
		return nil, err
	}
	return nil, unless(protocol.ReasonRoleAlreadyAssigned, do(r, protocol.RoleAssign, fields))
}

func takeRole(r *request) (any, error) {
	fields, err := r.assignment()
	if err != nil {
		return nil, err
	}
	return nil, unless(protocol.ReasonRoleNotAssigned, do(r, protocol.RoleUnassign, fields))
}
