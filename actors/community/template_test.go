package community

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
	"github.com/rookery-chat/rookery/protocol/names"
)

func TestTemplates(t *testing.T) {
	testenv.Part(t, "packages")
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
		role, _ := w.s.defaultRole(protocol.RoleMember)
		createsEvents, notifiesAll := slices.Contains(role.Actions, "CREATE_EVENTS"), w.s.row.DefaultNotificationLevel == protocol.LevelAll
		if isFriends := c.template == "FRIENDS"; createsEvents != isFriends || notifiesAll != isFriends {
			t.Errorf("%s: members create events: %v, all messages notify: %v", name, createsEvents, notifiesAll)
		}
	}
}

// Templates skip the checks of requests, so a translation could make settings that an admin can't save again.
func TestTemplatesInEveryLanguage(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	w := newWorld(t)
	admin := w.newUser("ada")
	for _, language := range locales.All() {
		for template := range templates {
			req := protocol.CreateCommunity{Name: template + " in " + language.Tag, Template: &template, Language: &language.Tag}
			w.activate(protocol.NewID[protocol.CommunityID]())
			w.mustSucceed(w.run(w.s.createCommunity(w.turn(admin), req)))
			checkTemplateTexts(t, w.s, language.Template())
		}
	}
}

func checkTemplateTexts(t *testing.T, s *State, words locales.Template) {
	checkLength := func(text string, limit int) {
		if protocol.CountCharacters(text) > limit {
			t.Errorf("%s: %q has more than %d characters", s.row.Name, text, limit)
		}
	}
	isTaken := map[string]bool{}
	checkName := func(kind, name string, limit int) {
		checkLength(name, limit)
		key := kind + strings.ToLower(name)
		if isTaken[key] || !names.Visible(name) || names.Clean(name) != name {
			t.Errorf("%s: the %s name %q is invalid, or is used twice", s.row.Name, kind, name)
		}
		isTaken[key] = true
	}
	checkLength(protocol.ValueOr(s.joining.Rules, ""), 4000)
	checkName("rule", words.AutoModMentionSpam(), protocol.MaxAutoModRuleName)
	checkName("rule", words.AutoModNewAccounts(), protocol.MaxAutoModRuleName)
	checkName("rule", words.AutoModAllowance(), protocol.MaxAutoModRuleName)
	for _, k := range s.categories {
		checkName("category", k.Name, 100)
	}
	for _, c := range s.channels {
		checkName("channel", c.Name, 100)
		checkLength(protocol.ValueOr(c.Topic, ""), 1024)
		forum := protocol.ValueOr(c.Forum, protocol.Forum{})
		checkLength(forum.Guidelines, protocol.MaxGuidelines)
		for _, tag := range forum.Tags {
			checkName("tag", tag.Name, protocol.MaxTagName)
		}
	}
}
