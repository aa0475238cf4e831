package community

import (
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/protocol"
)

func TestTemplates(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	admin := w.newUser("ada")
	for _, c := range []struct {
		template, language             string
		announcements, hidden, joinsIn string // names of channels; empty: none
		membersInvite, hasRules        bool
	}{
		{"FRIENDS", "en", "announcements", "", "general", true, false},
		{"FRIENDS", "de", "ankündigungen", "", "allgemein", true, false},
		{"CLUB", "en", "announcements", "board", "general", false, false},
		{"CLUB", "de", "ankündigungen", "vorstand", "allgemein", false, false},
		{"PUBLIC", "en", "announcements", "moderators", "", true, true},
		{"PUBLIC", "de", "ankündigungen", "moderation", "", true, true},
	} {
		name := c.template + c.language
		w.activate(protocol.NewID[protocol.CommunityID]())
		w.mustSucceed(w.run(w.s.createCommunity(w.turn(admin), protocol.CreateCommunity{Name: name, Template: &c.template, Language: &c.language})))
		w.flatList()
		if joinsIn, _ := w.s.channelByID(protocol.ValueOr(w.s.joining.JoinChannelID, protocol.ChannelID{})); joinsIn.Name != c.joinsIn {
			t.Errorf("%s: joins are announced in %q", name, joinsIn.Name)
		}
		if hasRules := w.s.joining.Rules != nil; hasRules != c.hasRules {
			t.Errorf("%s: has rules: %v", name, hasRules)
		}
		actionsOf := func(kind protocol.RoleKind, channel protocol.Channel) protocol.ActionSet {
			role, _ := w.s.defaultRole(kind)
			member := rules.Member{Joined: true, Roles: []protocol.RoleID{role.ID}, RoleActions: protocol.ParseActionSet(role.Actions)}
			return rules.ChannelActions(member, w.s.channelFor(channel, protocol.UserID{}))
		}
		for _, channel := range w.s.channels {
			member := actionsOf(protocol.RoleMember, channel)
			if member.Has(protocol.ActionReadMessage) == (channel.Name == c.hidden) || member.Has(protocol.ActionMentionEveryone) ||
				channel.Name == c.announcements && member.Has(protocol.ActionCreateMessage) {
				t.Errorf("%s: members may do in %s: %v", name, channel.Name, member.Names())
			}
			if !actionsOf(protocol.RoleModerator, channel).Has(protocol.ActionCreateMessage) || !w.s.canRead(channel, admin.UserID) {
				t.Errorf("%s: %s is closed to moderators or the founder", name, channel.Name)
			}
		}
		for _, channel := range []string{c.announcements, c.hidden} {
			if _, exists := w.s.channelNamed(channel); !exists && channel != "" {
				t.Errorf("%s: there is no channel %s", name, channel)
			}
		}
		if role, _ := w.s.defaultRole(protocol.RoleMember); slices.Contains(role.Actions, "CREATE_INVITE") != c.membersInvite {
			t.Errorf("%s: members have %v", name, role.Actions)
		}
	}
}
