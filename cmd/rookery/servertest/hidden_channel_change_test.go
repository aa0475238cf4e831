package servertest

import (
	"fmt"
	"slices"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/protocol"
)

// accessChange changes a watchedCommunity, on the server and in the test's record.
type accessChange struct {
	description string
	apply       func()
}

// maxWatchedTexts is the number of pushes that a node sends to one user at a time. More would have to wait.
const maxWatchedTexts = 3

// changes generates the changes that are possible now. The first steps have each kind of change once.
func (c *watchedCommunity) changes() *rapid.Generator[accessChange] {
	kinds := []func(*rapid.T) accessChange{
		c.drawAssignment, c.drawCategoryOverrides, c.drawNewChannel, c.drawChannelOverrides, c.drawRoleActions,
		c.drawPrivacy, c.drawAssignment, c.drawChannelOverrides, c.drawCategoryOverrides, c.drawMove,
	}
	if c.step <= len(kinds) {
		return rapid.Custom(kinds[c.step-1])
	}
	return rapid.Custom(func(t *rapid.T) accessChange { return evenly(t, kinds)(t) })
}

// evenly draws an element. rapid.SampledFrom alone prefers the first ones, which a short run could not make up for.
func evenly[T any](t *rapid.T, list []T) T {
	n := 0
	for range 12 {
		n *= 2
		if rapid.Bool().Draw(t, "bit") {
			n++
		}
	}
	return list[n%len(list)]
}

// drawOverrides draws overrides of seeing, and of joining calls, for everyone, the roles and the members.
func (c *watchedCommunity) drawOverrides(t *rapid.T) (list []protocol.Override, description string) {
	list = []protocol.Override{}
	add := func(name string, o protocol.Override, states ...string) {
		o.Allow, o.Deny = []string{}, []string{}
		for _, action := range []string{"READ_CHANNEL", "JOIN_CHANNEL"} {
			switch evenly(t, states) {
			case "allow":
				o.Allow = append(o.Allow, action)
			case "deny":
				o.Deny = append(o.Deny, action)
			}
		}
		if len(o.Allow)+len(o.Deny) > 0 {
			list, description = append(list, o), fmt.Sprintf("%s %s +%v -%v;", description, name, o.Allow, o.Deny)
		}
	}
	add("everyone", protocol.Override{TargetType: protocol.TargetEveryone}, "deny", "deny", "allow", "inherit")
	for _, r := range c.roles {
		o := protocol.Override{TargetType: protocol.TargetRole, RoleID: new(parsedID[protocol.RoleID](r.id))}
		add(r.name, o, "deny", "allow", "inherit", "inherit", "inherit")
	}
	for _, m := range c.subjects() {
		o := protocol.Override{TargetType: protocol.TargetMember, UserID: new(parsedID[protocol.UserID](m.id))}
		add(m.name, o, "deny", "allow", "inherit", "inherit", "inherit", "inherit", "inherit")
	}
	return list, description
}

// readAccess records the overrides and lists that a change has left. Package community tests which those must be.
func (c *watchedCommunity) readAccess() {
	for _, ch := range c.channels {
		var access protocol.ChannelOverrides
		var list []protocol.ChannelMembership
		c.manage("GET", "/api/channels/"+ch.id+"/overwrites", nil, &access)
		if access.IsPrivate {
			c.manage("GET", "/api/channel-membership/channel/"+ch.id, nil, &list)
		}
		ch.overrides, ch.isPrivate, ch.entered = access.Overrides, access.IsPrivate, map[*watchedMember]bool{}
		for _, m := range c.subjects() {
			ch.entered[m] = slices.ContainsFunc(list, func(entry protocol.ChannelMembership) bool { return entry.UserID.String() == m.id })
		}
	}
}

func (c *watchedCommunity) drawChannelOverrides(t *rapid.T) accessChange {
	ch := evenly(t, c.channels)
	overrides, description := c.drawOverrides(t)
	body := map[string]any{
		"preset": protocol.PresetCustom, "overwrites": overrides, "isPrivate": rapid.Bool().Draw(t, "isPrivate"), "includesView": true,
	}
	return accessChange{fmt.Sprint("overrides of ", ch.name, ", private: ", body["isPrivate"], description), func() {
		c.manage("PUT", "/api/channels/"+ch.id+"/overwrites", body, nil)
		c.readAccess()
	}}
}

func (c *watchedCommunity) drawCategoryOverrides(t *rapid.T) accessChange {
	category := evenly(t, c.categories)
	overrides, description := c.drawOverrides(t)
	return accessChange{"overrides of " + category.name + ":" + description, func() {
		path := "/api/categories/community/" + c.id + "/" + category.id + "/overwrites"
		c.manage("PUT", path, map[string]any{"preset": protocol.PresetCustom, "overwrites": overrides}, nil)
		category.overrides = overrides
		c.readAccess()
	}}
}

func (c *watchedCommunity) drawRoleActions(t *rapid.T) accessChange {
	role := evenly(t, c.roles)
	actions := append([]string{"READ_COMMUNITY", "VIEW_MODERATION_LOGS"}, evenly(t, [][]string{
		{},
		{"READ_CHANNEL"},
		{"READ_MESSAGE"},
		{"READ_CHANNEL", "READ_MESSAGE", "JOIN_CHANNEL"},
		{"READ_CHANNEL", "READ_MESSAGE", "JOIN_CHANNEL"},
		{"READ_CHANNEL", "READ_MESSAGE", "UPDATE_CHANNEL"},
	})...)
	return accessChange{fmt.Sprint("actions of ", role.name, ": ", actions), func() {
		var updated protocol.Role
		c.manage("PUT", c.rolesPath()+"/"+role.id, map[string]any{"actions": actions}, &updated)
		role.actions = updated.Actions // with those that are split from them
	}}
}

func (c *watchedCommunity) drawAssignment(t *rapid.T) accessChange {
	m, role := evenly(t, c.subjects()), evenly(t, c.roles)
	return accessChange{fmt.Sprintf("%s has %s: %t", m.name, role.name, !m.roles[role]), func() { c.toggleRole(m, role) }}
}

func (c *watchedCommunity) toggleRole(m *watchedMember, role *watchedRole) {
	if m.roles[role] {
		c.manage("DELETE", c.rolesPath()+"/users/"+m.id+"/roles/"+role.id, nil, nil)
	} else {
		c.manage("POST", c.rolesPath()+"/assign", map[string]any{"userId": m.id, "roleId": role.id}, nil)
	}
	m.roles[role] = !m.roles[role]
}

// drawPrivacy makes a channel private or public, or changes the members of a private one.
func (c *watchedCommunity) drawPrivacy(t *rapid.T) accessChange {
	private := slices.DeleteFunc(slices.Clone(c.channels), func(ch *watchedChannel) bool { return !ch.isPrivate })
	if len(private) == 0 || evenly(t, []bool{true, false, false}) {
		ch := evenly(t, c.channels)
		return accessChange{fmt.Sprintf("%s is private: %t", ch.name, !ch.isPrivate), func() {
			c.manage("PATCH", "/api/channels/"+ch.id, map[string]any{"isPrivate": !ch.isPrivate}, nil)
			c.readAccess()
		}}
	}
	ch, m := evenly(t, private), evenly(t, c.subjects())
	return accessChange{fmt.Sprintf("%s is in %s: %t", m.name, ch.name, !ch.entered[m]), func() {
		if ch.entered[m] {
			c.manage("DELETE", "/api/channel-membership/channel/"+ch.id+"/user/"+m.id, nil, nil)
		} else {
			c.manage("POST", "/api/channel-membership", map[string]any{"channelId": ch.id, "userId": m.id}, nil)
		}
		ch.entered[m] = !ch.entered[m]
	}}
}

// drawMove moves a channel into another category, with or without its overrides, or syncs it with its own.
func (c *watchedCommunity) drawMove(t *rapid.T) accessChange {
	ch, category, syncs := evenly(t, c.channels), evenly(t, c.categories), rapid.Bool().Draw(t, "syncs")
	if category == ch.category {
		return accessChange{"sync " + ch.name, func() {
			c.manage("POST", "/api/channels/"+ch.id+"/sync-permissions", map[string]any{"includesView": syncs}, nil)
			c.readAccess()
		}}
	}
	return accessChange{fmt.Sprintf("move %s to %s, synced: %t", ch.name, category.name, syncs), func() {
		c.manage("POST", "/api/channels/"+ch.id+"/move", map[string]any{"categoryId": category.id, "syncPermissions": syncs}, nil)
		ch.category = category
		c.readAccess()
	}}
}

func (c *watchedCommunity) drawNewChannel(t *rapid.T) accessChange {
	if len(c.textChannels()) == maxWatchedTexts {
		return c.drawPrivacy(t)
	}
	category := evenly(t, c.categories)
	return accessChange{"a new channel in " + category.name, func() { c.createChannel("cabin", protocol.ChannelText, category) }}
}
