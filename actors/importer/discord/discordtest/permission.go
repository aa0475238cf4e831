package discordtest

import "slices"

// Permission bits.
const (
	CreateInvite    uint64 = 1 << 0
	Kick            uint64 = 1 << 1
	Ban             uint64 = 1 << 2
	Administrator   uint64 = 1 << 3
	ManageChannels  uint64 = 1 << 4
	ManageGuild     uint64 = 1 << 5
	React           uint64 = 1 << 6
	AuditLog        uint64 = 1 << 7
	Stream          uint64 = 1 << 9
	View            uint64 = 1 << 10
	Send            uint64 = 1 << 11
	ManageMessages  uint64 = 1 << 13
	Embed           uint64 = 1 << 14
	Attach          uint64 = 1 << 15
	History         uint64 = 1 << 16
	MentionEveryone uint64 = 1 << 17
	Connect         uint64 = 1 << 20
	Speak           uint64 = 1 << 21
	Mute            uint64 = 1 << 22
	Deafen          uint64 = 1 << 23
	Move            uint64 = 1 << 24
	Nickname        uint64 = 1 << 26
	ManageNicknames uint64 = 1 << 27
	ManageRoles     uint64 = 1 << 28
	Webhooks        uint64 = 1 << 29
	Expressions     uint64 = 1 << 30
	ManageEvents    uint64 = 1 << 33
	ManageThreads   uint64 = 1 << 34
	CreateThreads   uint64 = 1 << 35
	SendInThreads   uint64 = 1 << 38
	Moderate        uint64 = 1 << 40
	Soundboard      uint64 = 1 << 42
	CreateEvents    uint64 = 1 << 44
	Polls           uint64 = 1 << 49
	Pin             uint64 = 1 << 51
	All             uint64 = 1<<53 - 1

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
