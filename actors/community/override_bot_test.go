package community

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

func TestWhomTheOverridesOfABotRestrict(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w, admin := newWorldWithCommunity(t)
	mod, vip, bot := w.newMember(admin, "mod"), w.newMember(admin, "vip"), w.newMember(admin, "bot")
	modRole, vipRole := w.roleNamed("Moderator").ID, w.createCustomRole("VIP").ID
	w.mustSucceed(w.assign(admin, mod, modRole))
	w.mustSucceed(w.assign(admin, vip, vipRole))
	w.mustSucceed(w.assign(admin, bot, w.createCustomRole("Bot", "MANAGE_CHANNEL_PERMISSIONS", "UPDATE_MEMBER").ID))
	person := bot
	bot.Bot = true
	everyone := protocol.Override{TargetType: protocol.TargetEveryone, Deny: view}
	role := func(id protocol.RoleID) protocol.Override {
		return protocol.Override{TargetType: protocol.TargetRole, RoleID: &id, Deny: view}
	}
	member := func(c protocol.Caller) protocol.Override {
		return protocol.Override{TargetType: protocol.TargetMember, UserID: &c.UserID, Deny: view}
	}
	for _, c := range []struct {
		name     string
		by       protocol.Caller
		override protocol.Override
		readers  string // the initials of admin, mod, vip and bot; empty: refused
	}{
		{"everyone", bot, everyone, "ab"},
		{"everyone, by a person", person, everyone, ""},
		{"a higher role", bot, role(vipRole), "amb"},
		{"a higher member", bot, member(vip), "amb"},
		{"a higher role that moderates", bot, role(modRole), ""},
		{"a moderator", bot, member(mod), ""},
		{"own channel, a role that moderates", bot, role(modRole), "avb"},
		{"own channel, a moderator", bot, member(mod), "avb"},
		{"own channel, an admin", bot, member(admin), "amvb"},
		{"the role of admins", bot, role(w.roleNamed("Community Admin").ID), "amvb"},
		{"an admin", bot, member(admin), "amvb"},
	} {
		creator := admin
		if strings.HasPrefix(c.name, "own") {
			creator = bot
		}
		channel := w.newChannel(creator, c.name, protocol.ChannelText, false)
		r := w.run(w.s.mergeOverrides(w.turn(c.by), protocol.ChangeOverrides{ID: channel.ID, Overrides: []protocol.Override{c.override}}))
		var readers string
		for i, m := range []protocol.Caller{admin, mod, vip, bot} {
			if r.err == nil && w.s.canRead(channel, m.UserID) {
				readers += "amvb"[i : i+1]
			}
		}
		if readers != c.readers {
			t.Errorf("hiding from %s: readers %q, want %q; error %v", c.name, readers, c.readers, r.err)
		}
	}

	blue, muted := w.createCustomRole("Blue").ID, w.createCustomRole("Muted").ID
	w.mustSucceed(w.setOverrides(admin, w.s.channels[0].ID, role(muted)))
	wantError(t, w.assign(person, admin, blue).err, errRolesOfHigherMember)
	w.mustSucceed(w.assign(bot, admin, blue))
	wantError(t, w.assign(bot, admin, muted).err, errRolesOfHigherMember)
}
