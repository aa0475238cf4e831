package access

import (
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// Channel is a channel, a category, or a private thread with the overwrites of its parent.
type Channel struct {
	Type       discord.ChannelType
	Overwrites []discord.Overwrite
	HasHistory bool // a voice channel has the messages of its text chat here
}

func (c Channel) bitsToRead() discord.Permissions {
	if IsVoice(c.Type) && c.HasHistory {
		return chatting
	}
	return bitsIn(c.Type, protocol.ActionReadChannel)
}

// Guild translates the permissions of one guild.
type Guild struct {
	ids          importer.IDs
	id           discord.Snowflake // also of @everyone
	roles        map[discord.Snowflake]discord.Permissions
	members      map[discord.Snowflake][]discord.Snowflake
	channels     []*overwrites
	holders      []holder
	mutesLocally map[discord.Snowflake]bool // roles that some voice channel keeps from muting, which as a role they could do everywhere
}

// New takes the roles that people can have, those of each known member, and all channels.
func New(ids importer.IDs, id discord.Snowflake, roles []discord.Role, members map[discord.Snowflake][]discord.Snowflake, channels []Channel) *Guild {
	g := &Guild{ids: ids, id: id, members: members, roles: map[discord.Snowflake]discord.Permissions{}}
	for _, r := range roles {
		g.roles[r.ID] = r.Permissions
	}
	for _, c := range channels {
		g.channels = append(g.channels, g.overwritesOf(c))
	}
	g.mutesLocally = map[discord.Snowflake]bool{}
	for role := range g.roles {
		g.mutesLocally[role] = !g.base(role).Has(discord.Administrator) &&
			slices.ContainsFunc(g.channels, func(c *overwrites) bool {
				return IsVoice(c.channelType) && !c.alwaysGives(role, channelBits[mute])
			})
	}
	g.findHolders()
	return g
}

// RoleID returns the ID that a role has here.
func (g *Guild) RoleID(role discord.Snowflake) protocol.RoleID {
	if role == g.id {
		return g.ids.DefaultRole(importer.Key(g.id.String()), protocol.RoleMember)
	}
	return g.ids.Role(importer.Key(role.String()))
}

// base returns what the holder of some roles has outside of channels.
func (g *Guild) base(roles ...discord.Snowflake) discord.Permissions {
	bits := g.roles[g.id]
	for _, role := range roles {
		bits |= g.roles[role]
	}
	if bits.Has(discord.Administrator) {
		return discord.AllPermissions
	}
	return bits
}

// hasByRole reports whether the holder of a role has an overridable action here. Unlike on Discord, it would work
// without the permission to read, so it needs that too.
func (g *Guild) hasByRole(role discord.Snowflake, a protocol.Action) bool {
	return g.base(role).Has(channelBits[a]|reading) && (a != mute || !g.mutesLocally[role])
}

// Actions returns the actions of a role. isStricter means that it loses something that it has only in some channels.
func (g *Guild) Actions(role discord.Snowflake) (actions protocol.ActionSet, isStricter bool) {
	own, base := g.roles[role], g.base(role)
	if own.Has(discord.Administrator) {
		return rules.AdministratorActions(), false
	}
	if actions = (own & guildWide).Actions(); role == g.id {
		actions = actions.Union(unconditional)
	}
	for a, bits := range channelBits {
		if g.hasByRole(role, a) && (own&bits != 0 || !g.hasByRole(g.id, a)) {
			actions = actions.Union(set(a))
		}
	}
	for _, part := range partly {
		if base.Has(part.bits) && own&part.bits != 0 {
			actions = actions.Union(part.actions)
		}
	}
	for _, bit := range eventBits {
		switch {
		case !own.Has(bit):
		case slices.ContainsFunc(g.channels, func(c *overwrites) bool { return IsVoice(c.channelType) && !c.alwaysGives(role, bit) }):
			isStricter = true
		default:
			actions = actions.Union(bit.Actions())
		}
	}
	for _, m := range managing {
		if own.Has(m.bits) {
			actions = actions.Union(m.actions)
		}
		isStricter = isStricter || !base.Has(m.bits) &&
			slices.ContainsFunc(g.channels, func(c *overwrites) bool { return c.ofRoles[role].Allow.Has(m.bits) })
	}
	return actions, isStricter
}
