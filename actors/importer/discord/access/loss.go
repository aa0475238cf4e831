package access

import (
	"fmt"
	"maps"
	"slices"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// maxHolders limits the combinations of roles that the report compares in each channel.
const maxHolders = 2000

// holder is a combination of roles, there and here.
type holder struct {
	roles []discord.Snowflake
	here  rules.Member
}

func (g *Guild) holderOf(roles []discord.Snowflake) holder {
	h := holder{roles, rules.Member{Joined: true}}
	for _, role := range append([]discord.Snowflake{g.id}, roles...) {
		h.here.Roles = append(h.here.Roles, g.RoleID(role))
		for a := range channelBits {
			if g.hasByRole(role, a) {
				h.here.RoleActions = h.here.RoleActions.Union(set(a))
			}
		}
	}
	return h
}

// findHolders lists each role by itself, and the combinations that members have.
func (g *Guild) findHolders() {
	for role := range g.roles {
		g.holders = append(g.holders, g.holderOf([]discord.Snowflake{role}))
	}
	seen := map[string]bool{}
	for _, user := range slices.Sorted(maps.Keys(g.members)) {
		roles := slices.Sorted(slices.Values(g.members[user]))
		if key := fmt.Sprint(roles); len(roles) > 1 && !seen[key] && len(seen) < maxHolders {
			seen[key], g.holders = true, append(g.holders, g.holderOf(roles))
		}
	}
}

func (t *translation) lostBy(overrides *rules.Overrides) (lost protocol.ActionSet) {
	for _, h := range t.holders {
		lost = lost.Union(t.lostByHolder(h, discord.Overwrite{}, overrides))
	}
	for user, own := range t.ofMembers {
		h := t.holderOf(t.members[user])
		h.here.User = t.ids.User(importer.Key(user.String()))
		lost = lost.Union(t.lostByHolder(h, own, overrides))
	}
	return lost
}

func (t *translation) lostByHolder(h holder, own discord.Overwrite, overrides *rules.Overrides) (lost protocol.ActionSet) {
	there, here := t.ofHolder(h.roles, own), rules.ChannelActions(h.here, rules.Channel{Overrides: overrides})
	switch {
	case !there.Has(discord.ViewChannel):
		return lost
	case !here.Has(protocol.ActionReadChannel):
		return set(protocol.ActionReadChannel)
	}
	ofMessages := set(send).WithSplits().Without(set(send, reply))
	for a, bits := range channelBits {
		isUseless := ofCalls.Has(a) && !IsVoice(t.channelType) || ofMessages.Has(a) && !here.Has(send) || a == reply && IsVoice(t.channelType)
		isUseless = isUseless || IsVoice(t.channelType) && !there.Has(discord.Connect)
		if !isUseless && !here.Has(a) && there.Has(bits&^(discord.CreatePublicThreads|discord.DeafenMembers)) {
			lost = lost.Union(set(a))
		}
	}
	return lost
}

// LockedOut returns the roles whose holders read a channel on Discord, but not with its overrides here.
func (g *Guild) LockedOut(c Channel, overrides []protocol.Override) (roles []discord.Snowflake) {
	there, here := g.overwritesOf(c), rules.Channel{Overrides: rules.NewOverrides(overrides)}
	for _, h := range g.holders[:len(g.roles)] {
		if there.ofHolder(h.roles, discord.Overwrite{}).Has(c.bitsToRead()) &&
			!rules.ChannelActions(h.here, here).Has(protocol.ActionReadChannel) {
			roles = append(roles, h.roles[0])
		}
	}
	return roles
}
