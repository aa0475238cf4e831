package access

import "github.com/rookery-chat/rookery/protocol/discord"

// HasPrivateChat reports whether someone may see a voice channel on Discord, but not the history of its text chat. Here
// they would read it if they can join the call.
func (g *Guild) HasPrivateChat(c Channel) bool { return g.viewersMayLack(c, reading) }

// viewersMayLack reports whether someone who sees a voice channel may lack one of the bits, which include View Channel.
func (g *Guild) viewersMayLack(c Channel, needed discord.Permissions) bool {
	if !IsVoice(c.Type) {
		return false
	}
	o := g.overwritesOf(c)
	var deniedToViewers discord.Permissions
	for _, entry := range o.ofRoles {
		if !entry.Deny.Has(discord.ViewChannel) {
			deniedToViewers |= entry.Deny
		}
	}
	for role := range g.roles {
		worst := discord.Overwrite{Allow: o.ofRoles[role].Allow, Deny: deniedToViewers}
		if worst.Allow.Has(discord.ViewChannel) { // it also shows the channel to those from whom another role hides it
			worst.Deny = o.deniedToAnyRole
		}
		if bits := o.apply(g.base(role), worst); bits.Has(discord.ViewChannel) && !bits.Has(needed) {
			return true
		}
	}
	for user, entry := range o.ofMembers {
		if (entry.Allow|entry.Deny)&needed != 0 && !entry.Deny.Has(discord.ViewChannel) && !o.ofMember(user).Has(needed) {
			return true
		}
	}
	return false
}
