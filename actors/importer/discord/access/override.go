package access

import (
	"maps"

	"github.com/rookery-chat/rookery/actors/importer"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// verdicts says for some actions whether an override allows or denies them.
type verdicts map[protocol.Action]bool

const send, reply, mute = protocol.ActionCreateMessage, protocol.ActionReplyInThreads, protocol.ActionMuteParticipant

// translation has the overrides of a channel as far as they are decided.
type translation struct {
	*overwrites
	implied  discord.Permissions // what every action needs, because nothing else hides the channel from those who can't read it
	everyone verdicts

	toRead, toChat discord.Permissions // toChat is what the actions of a text chat need in addition
	administrators verdicts
}

// Overrides returns the overrides of a channel. lost is what some member can do there only on Discord.
func (g *Guild) Overrides(c Channel) (list []protocol.Override, lost protocol.ActionSet) {
	t := &translation{overwrites: g.overwritesOf(c), everyone: verdicts{}, toRead: c.bitsToRead()}
	if g.viewersMayLack(c, chatting) && !c.HasHistory {
		t.toChat = discord.Connect
	}
	t.decideEveryone()
	t.administrators = t.ofAdministrator()
	list = append(list, t.everyone.override(protocol.Override{}, t.ofEveryone))
	for role := range g.roles {
		if role != g.id {
			list = append(list, t.ofRole(role).override(protocol.Override{RoleID: new(g.RoleID(role))}, t.ofRoles[role]))
		}
	}
	for user, entry := range t.ofMembers {
		list = append(list, t.ofUser(user).override(protocol.Override{UserID: new(g.ids.User(importer.Key(user.String())))}, entry))
	}
	owner := g.ids.DefaultRole(importer.Key(g.id.String()), protocol.RoleCommunityAdmin)
	overrides := rules.NewOverrides(append(list, t.administrators.override(protocol.Override{RoleID: &owner}, discord.Overwrite{})))
	return overrides.List(), t.lostBy(overrides)
}

// IsOpen reports whether every member can read a channel.
func (g *Guild) IsOpen(c Channel) bool {
	return c.Type != discord.ChannelPrivateThread && g.overwritesOf(c).alwaysGives(g.id, c.bitsToRead())
}

// LetsRead reports whether a known member can read the history of a channel on Discord.
func (g *Guild) LetsRead(user discord.Snowflake, c Channel) bool {
	c.HasHistory = true
	return g.overwritesOf(c).ofMember(user).Has(c.bitsToRead())
}

func (t *translation) bits(a protocol.Action) discord.Permissions {
	switch {
	case a == protocol.ActionReadChannel:
		return t.toRead
	case ofCalls.Has(a):
		return bitsIn(t.channelType, a) | t.implied
	}
	return bitsIn(t.channelType, a) | t.implied | t.toChat
}

// decideEveryone relies on the order of the actions: reading comes first, and sending before replying.
func (t *translation) decideEveryone() {
	for _, a := range protocol.OverridableActions {
		if channelBits[a] == 0 {
			continue
		}
		bits := t.bits(a)
		_, namesSending := t.everyone[send]
		isAllowed := t.apply(t.base()).Has(bits)
		mustSay := t.ofEveryone.Deny&bits != 0 || isAllowed && t.ofEveryone.Allow&bits != 0 || a == reply && namesSending
		for role := range t.roles {
			mustSay = mustSay || t.hasByRole(role, a) && !t.apply(t.base(role)).Has(bits)
		}
		if mustSay || isAllowed && !t.hasByRole(t.id, a) {
			t.everyone[a] = isAllowed
		} else if a == protocol.ActionReadChannel && !isAllowed {
			t.implied = bits
		}
	}
}

// inherits reports whether the holder of a role has an action after the override for everyone.
func (t *translation) inherits(role discord.Snowflake, a protocol.Action) bool {
	if isAllowed, isNamed := t.everyone[a]; isNamed {
		return isAllowed
	}
	return t.hasByRole(role, a)
}

func (t *translation) ofRole(role discord.Snowflake) verdicts {
	if t.roles[role].Has(discord.Administrator) {
		return t.administrators
	}
	v, entry, certain := verdicts{}, t.ofRoles[role], t.certainFor(role, discord.Overwrite{})
	for a := range channelBits {
		switch bits := t.bits(a); {
		case entry.Deny&bits != 0:
			v[a] = false
		case certain.Has(bits) && (entry.Allow&bits != 0 || !t.inherits(role, a) && (a != mute || IsVoice(t.channelType))):
			v[a] = true
		}
	}
	// What an override says about sending applies to replies too, unless it names them.
	_, namesReplies := v[reply]
	switch maySend, namesSending := v[send]; {
	case !namesSending || namesReplies:
	case maySend && t.inherits(role, send) && !certain.Has(t.bits(reply)):
		delete(v, send) // it matters only to those whom another role silences
	default:
		v[reply] = certain.Has(t.bits(reply))
	}
	return v
}

func (t *translation) ofUser(user discord.Snowflake) verdicts {
	v, entry, held := verdicts{}, t.ofMembers[user], t.ofMember(user)
	for a := range channelBits {
		if (entry.Allow|entry.Deny)&t.bits(a) != 0 && (held.Has(t.bits(a)) || entry.Deny&t.bits(a) != 0) {
			v[a] = held.Has(t.bits(a))
		}
	}
	if _, namesSending := v[send]; namesSending {
		v[reply] = held.Has(t.bits(reply))
	}
	return v
}

// ofAdministrator undoes the denials for everyone and for roles, which don't apply to administrators on Discord.
func (t *translation) ofAdministrator() verdicts {
	v := verdicts{}
	for a := range channelBits {
		if isAllowed, isNamed := t.everyone[a]; isNamed && !isAllowed || t.deniedToAnyRole&t.bits(a) != 0 {
			v[a] = true
		}
	}
	if v[send] || t.mayDenyReplies() {
		v[reply] = true
	}
	return v
}

func (t *translation) mayDenyReplies() bool {
	for role := range t.roles {
		if role != t.id && !t.roles[role].Has(discord.Administrator) {
			if isAllowed, isNamed := t.ofRole(role)[reply]; isNamed && !isAllowed {
				return true
			}
		}
	}
	return false
}

// override adds what an overwrite says about managing. Each of those actions has one bit, so it needs no translation.
func (v verdicts) override(target protocol.Override, entry discord.Overwrite) protocol.Override {
	for _, m := range managing {
		if entry.Allow.Has(m.bits) {
			target.Allow = append(target.Allow, m.actions.Names()...)
		} else if entry.Deny.Has(m.bits) {
			target.Deny = append(target.Deny, m.actions.Names()...)
		}
	}
	if maySend, namesSending := v[send]; namesSending && v[reply] == maySend {
		v = maps.Clone(v)
		delete(v, reply)
	}
	for a, isAllowed := range v {
		if isAllowed {
			target.Allow = append(target.Allow, a.String())
		} else {
			target.Deny = append(target.Deny, a.String())
		}
	}
	return target
}
