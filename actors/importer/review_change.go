package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/persistence/importdb"
	"github.com/rookery-chat/rookery/protocol"
)

const everyoneName = "@everyone"

func (c *comparison) roleName(id protocol.RoleID) string {
	if id == c.there.everyone() {
		return everyoneName
	}
	here, _ := c.roleHere(id)
	return Printable(cmp.Or(here.Name, c.there.roles[id].Name))
}

// compareRoles also holds back the permissions of a new role, because the overrides that limit it may be held back.
func (c *comparison) compareRoles(community protocol.CommunityID) {
	order := roleOrder{Community: community}
	var names []string
	var positions []int
	for _, r := range c.there.list.Roles {
		order.IDs = append(order.IDs, r.ID)
		key := stateKey{stateRole, protocol.AnyID(r.ID)}
		here, exists := c.roleHere(r.ID)
		if exists {
			positions = append(positions, here.Position)
		} else if isDeleted := c.lastDigest(key) != ""; isDeleted {
			delete(c.there.roles, r.ID)
			continue
		}
		names = append(names, c.roleName(r.ID))
		var changes []protocol.PermissionChange
		if old, next := protocol.ParseActionSet(here.Actions), protocol.ParseActionSet(r.Actions); old != next {
			changes = append(changes, protocol.PermissionChange{
				Kind: protocol.ChangeOfRole, Target: c.roleName(r.ID), Allow: next.Without(old).Names(), Deny: old.Without(next).Names(),
			})
		}
		c.hold(key, settingsOfRole(community, r), changes...)
	}
	var changes []protocol.PermissionChange
	if !slices.IsSorted(positions) {
		changes = append(changes, protocol.PermissionChange{Kind: protocol.ChangeOfOrder, Target: strings.Join(names, ", ")})
	}
	c.hold(stateKey{stateRoleOrder, protocol.AnyID(community)}, order, changes...)
}

func (c *comparison) comparePlaces() {
	for _, k := range c.there.categories {
		c.comparePlace(Printable(k.Name), c.w.permissionsOfCategory(k))
	}
	for _, origin := range c.there.channels {
		for _, channel := range c.w.review.channels[origin.Key] {
			c.comparePlace("#"+Printable(channel.Name), c.w.permissionsOfChannel(channel))
		}
	}
}

func (c *comparison) comparePlace(name string, wanted permissions) {
	stored, exists := c.overrides[wanted.ID]
	if !exists {
		c.codeOfAll = extendedCode(c.codeOfAll, digestOf(wanted))
		return
	}
	changes := c.overrideChanges(name, stored, wanted.withAccounts())
	switch isPrivate := c.channels[wanted.ID].IsPrivate; {
	case wanted.IsPrivate && !isPrivate:
		changes = append(changes, protocol.PermissionChange{Kind: protocol.ChangeToPrivate, Place: name})
	case !wanted.IsPrivate && isPrivate && c.isPrivateAsImported(wanted.ID):
		changes = append(changes, protocol.PermissionChange{Kind: protocol.ChangeToPublic, Place: name})
	}
	c.hold(stateKey{stateOverrides, wanted.ID}, wanted, changes...)
}

func (c *comparison) isPrivateAsImported(channel protocol.AnyID) bool {
	var found []importdb.PrivateChannel
	if c.err == nil {
		found, c.err = c.w.Import.PrivateChannels(c.w.ctx, []protocol.ChannelID{protocol.ChannelID(channel)})
	}
	return len(found) > 0 && found[0].AsImported
}

func (c *comparison) overrideChanges(place string, old, next *rules.Overrides) (changes []protocol.PermissionChange) {
	if old.Equal(next) {
		return nil
	}
	before, after := old.List(), next.List()
	for _, target := range rules.NewOverrides(slices.Concat(before, after)).List() {
		allowed, denied := effectOn(target, before)
		allow, deny := effectOn(target, after)
		name := everyoneName
		if target.RoleID != nil {
			name = c.roleName(*target.RoleID) // empty if it was deleted here
		} else if target.UserID != nil {
			name = Printable(cmp.Or(c.there.userNames[*target.UserID], target.UserID.String()))
		}
		if name != "" && (allow != allowed || deny != denied) {
			changes = append(changes, protocol.PermissionChange{
				Kind: protocol.ChangeOfOverride, Place: place, Target: name, Allow: allow.Without(allowed).Names(),
				Deny: deny.Without(denied).Names(), Inherit: allowed.Union(denied).Without(allow.Union(deny)).Names(),
			})
		}
	}
	return changes
}

func effectOn(target protocol.Override, list []protocol.Override) (allow, deny protocol.ActionSet) {
	if i := slices.IndexFunc(list, target.HasTargetOf); i >= 0 {
		return protocol.ParseActionSet(list[i].Allow), protocol.ParseActionSet(list[i].Deny)
	}
	return allow, deny
}
