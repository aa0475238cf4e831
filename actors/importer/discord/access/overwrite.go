package access

import (
	"slices"

	"github.com/rookery-chat/rookery/protocol/discord"
)

// overwrites answers what members can do in one channel on Discord.
type overwrites struct {
	*Guild
	channelType        discord.ChannelType
	ofEveryone         discord.Overwrite
	ofRoles, ofMembers map[discord.Snowflake]discord.Overwrite
	deniedToAnyRole    discord.Permissions
}

func (g *Guild) overwritesOf(c Channel) *overwrites {
	o := &overwrites{Guild: g, channelType: c.Type, ofRoles: map[discord.Snowflake]discord.Overwrite{}, ofMembers: map[discord.Snowflake]discord.Overwrite{}}
	for _, entry := range c.Overwrites {
		entry.Deny &^= entry.Allow
		switch _, isRole := g.roles[entry.ID]; {
		case entry.Type == discord.OverwriteMember:
			o.ofMembers[entry.ID] = entry
		case entry.ID == g.id:
			o.ofEveryone = entry
		case isRole && !g.base(entry.ID).Has(discord.Administrator):
			o.ofRoles[entry.ID] = entry
			o.deniedToAnyRole |= entry.Deny
		}
	}
	return o
}

// apply is Discord's rule: the overwrite for everyone, and then the later ones.
func (o *overwrites) apply(bits discord.Permissions, later ...discord.Overwrite) discord.Permissions {
	if bits.Has(discord.Administrator) {
		return bits
	}
	bits = bits&^o.ofEveryone.Deny | o.ofEveryone.Allow
	for _, entry := range later {
		bits = bits&^entry.Deny | entry.Allow
	}
	return bits
}

// certainFor returns what the holders of a role have, whatever their other roles.
func (o *overwrites) certainFor(role discord.Snowflake, own discord.Overwrite) discord.Permissions {
	return o.apply(o.base(role), discord.Overwrite{Deny: o.deniedToAnyRole, Allow: o.ofRoles[role].Allow}, own)
}

// ofMember returns what a member has, or is certain to have if their roles are unknown.
func (o *overwrites) ofMember(user discord.Snowflake) discord.Permissions {
	roles, isKnown := o.members[user]
	if !isKnown {
		return o.certainFor(o.id, o.ofMembers[user])
	}
	return o.ofHolder(roles, o.ofMembers[user])
}

func (o *overwrites) ofHolder(roles []discord.Snowflake, own discord.Overwrite) discord.Permissions {
	var combined discord.Overwrite
	for _, role := range roles {
		combined.Allow, combined.Deny = combined.Allow|o.ofRoles[role].Allow, combined.Deny|o.ofRoles[role].Deny
	}
	return o.apply(o.base(roles...), combined, own)
}

// alwaysGives reports whether every holder of a role has some bits.
func (o *overwrites) alwaysGives(role discord.Snowflake, bits discord.Permissions) bool {
	for user, entry := range o.ofMembers {
		roles, isKnown := o.members[user]
		if entry.Deny&bits != 0 && (!isKnown || role == o.id || slices.Contains(roles, role)) {
			return false
		}
	}
	return o.certainFor(role, discord.Overwrite{}).Has(bits)
}
