package discordtest

import "slices"

// Permission bits.
const (
	CreateInvite, Kick, Ban, Administrator, ManageChannels, ManageGuild uint64 = 1 << 0, 1 << 1, 1 << 2, 1 << 3, 1 << 4, 1 << 5
	React, AuditLog, Stream, View, Send, ManageMessages                 uint64 = 1 << 6, 1 << 7, 1 << 9, 1 << 10, 1 << 11, 1 << 13
	Embed, Attach, History, MentionEveryone, Connect, Speak             uint64 = 1 << 14, 1 << 15, 1 << 16, 1 << 17, 1 << 20, 1 << 21
	Mute, Deafen, Move, Nickname, ManageNicknames, ManageRoles          uint64 = 1 << 22, 1 << 23, 1 << 24, 1 << 26, 1 << 27, 1 << 28
	Webhooks, Expressions, ManageThreads, CreateThreads, SendInThreads  uint64 = 1 << 29, 1 << 30, 1 << 34, 1 << 35, 1 << 38
	Moderate, Soundboard, Polls, Pin, All                               uint64 = 1 << 40, 1 << 42, 1 << 49, 1 << 51, 1<<53 - 1

	Everyday = View | History | Send | React | Embed | Attach | Polls | CreateThreads | SendInThreads | Connect | Speak | Stream | Soundboard | Nickname
)

// Permissions is Discord's documented algorithm, without its implicit denials. c is nil for the guild itself.
func (g *Guild) Permissions(m *Member, c *Channel) (bits uint64) {
	for _, r := range g.Roles {
		if r.ID == g.ID || slices.Contains(m.Roles, r.ID) {
			bits |= r.Permissions
		}
	}
	switch {
	case m.ID == g.Owner || bits&Administrator != 0:
		return All
	case c == nil:
		return bits
	case c.isThread():
		c = g.Channel(c.Parent.String())
	}
	for _, targets := range [][]ID{{g.ID}, m.Roles, {m.ID}} {
		var allow, deny uint64
		for _, o := range c.Overwrites {
			if slices.Contains(targets, o.ID) {
				allow, deny = allow|o.Allow, deny|o.Deny
			}
		}
		bits = bits&^deny | allow
	}
	return bits
}
