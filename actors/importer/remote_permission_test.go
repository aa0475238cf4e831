package importer_test

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/actors/importer"
	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

// neededBits says what it takes on Discord to do what an action allows. Actions that it lacks need Administrator.
func neededBits(c *fake.Channel) map[string]uint64 {
	if c == nil {
		return expand(map[string]uint64{
			"READ_COMMUNITY READ_MEMBER READ_ALIAS_GROUP READ_ALIAS_GROUP_MEMBER DELETE_REACTION": 0,
			"CREATE_INVITE": fake.CreateInvite, "KICK_USER": fake.Kick, "BAN_USER UNBAN_USER VIEW_BAN_LIST": fake.Ban, "TIMEOUT_USER": fake.Moderate,
			"UPDATE_COMMUNITY": fake.ManageGuild, "VIEW_MODERATION_LOGS": fake.AuditLog, "CHANGE_NICKNAME": fake.Nickname,
			"MANAGE_NICKNAMES": fake.ManageNicknames, "MANAGE_EMOJIS CREATE_SOUNDBOARD_SOUND DELETE_SOUNDBOARD_SOUND": fake.Expressions,
			"CREATE_CHANNEL": fake.ManageChannels, "UPDATE_MEMBER READ_ROLE CREATE_ROLE UPDATE_ROLE DELETE_ROLE": fake.ManageRoles,
			"CREATE_EVENTS": fake.CreateEvents, "MANAGE_EVENTS": fake.ManageEvents,
		})
	}
	read, send, reply, stage := fake.History, fake.Send, fake.SendInThreads|fake.CreateThreads, uint64(0)
	switch c.Type {
	case fake.Stage:
		read, reply, stage = fake.View, send, fake.Mute
	case fake.Voice:
		read, reply = fake.View, send
	case fake.Forum:
		reply = fake.SendInThreads
	case fake.PrivateThread:
		send, reply = fake.SendInThreads, fake.SendInThreads
	}
	view := read
	if c.Type == fake.Voice || c.Type == fake.Stage {
		read |= fake.Connect
		send, reply = send|fake.Connect, reply|fake.Connect
	}
	return expand(map[string]uint64{
		"READ_CHANNEL": view, "READ_MESSAGE": read,
		"CREATE_MESSAGE": send, "REPLY_IN_THREADS": reply, "EMBED_LINKS": fake.Embed, "ATTACH_FILES": fake.Attach,
		"CREATE_POLL": fake.Polls, "MENTION_EVERYONE": fake.MentionEveryone, "CREATE_REACTION": fake.React, "PIN_MESSAGE UNPIN_MESSAGE": fake.Pin,
		"DELETE_ANY_MESSAGE": fake.ManageMessages, "MANAGE_THREADS": fake.ManageThreads, "JOIN_CHANNEL": fake.Connect, "SPEAK": fake.Speak | stage,
		"VIDEO SCREEN_SHARE": fake.Stream | stage, "MUTE_PARTICIPANT": fake.Mute | fake.Deafen, "MOVE_PARTICIPANT": fake.Move,
		"READ_SOUNDBOARD_SOUND": fake.Soundboard | stage, "MANAGE_WEBHOOKS": fake.Webhooks,
		"UPDATE_CHANNEL DELETE_CHANNEL": fake.ManageChannels, "MANAGE_CHANNEL_PERMISSIONS": fake.ManageRoles,
	})
}

func expand(grouped map[string]uint64) map[string]uint64 {
	bits := map[string]uint64{}
	for actions, needed := range grouped {
		for action := range strings.FieldsSeq(actions) {
			bits[action] = needed
		}
	}
	return bits
}

// randomGuild has the same IDs and types for the same base. If isPlain, it uses nothing that lacks an equivalent.
func randomGuild(r *rand.Rand, base int, isPlain bool) *fake.Guild {
	bits := func(chance float64) (set uint64) {
		for bit := range 53 {
			if r.Float64() < chance {
				set |= 1 << bit
			}
		}
		if isPlain {
			return set & (fake.View | fake.React | fake.Pin | fake.ManageMessages | fake.ManageChannels | fake.ManageRoles)
		}
		return set &^ fake.Administrator
	}
	g := &fake.Guild{ID: fake.IDAt(base), Owner: fake.IDAt(base + 100), Name: fmt.Sprint("Guild ", base)}
	g.Roles = []fake.Role{{ID: g.ID, Name: "@everyone", Permissions: bits(r.Float64())}}
	if isPlain || r.IntN(2) == 0 {
		g.Roles[0].Permissions |= fake.Everyday
	}
	for i := 1; i < 7; i++ {
		g.Roles = append(g.Roles, fake.Role{ID: fake.IDAt(base + i), Name: fmt.Sprint("role ", i), Permissions: bits(r.Float64())})
	}
	r.Shuffle(6, func(i, j int) { g.Roles[i+1], g.Roles[j+1] = g.Roles[j+1], g.Roles[i+1] })
	g.Roles = append(g.Roles, fake.Role{ID: fake.IDAt(base + 9), Name: "admins", Permissions: fake.Administrator})
	g.Members = []*fake.Member{{ID: fake.BotID, Name: "bot", Roles: []fake.ID{fake.IDAt(base + 9)}}}
	for i := range 40 {
		m := &fake.Member{ID: fake.IDAt(base + 100 + i), Name: fmt.Sprint("user", base+i)}
		for _, role := range g.Roles[1:] {
			if r.IntN(3) == 0 && (role.Name != "admins" || i%10 == 0) {
				m.Roles = append(m.Roles, role.ID)
			}
		}
		g.Members = append(g.Members, m)
	}
	density := []float64{0.003, 0.05, 0.15, 0.4}[r.IntN(4)]
	for i, channelType := range []int{fake.Category, fake.Text, fake.Text, fake.Announcement, fake.Forum, fake.Voice, fake.Stage} {
		c := &fake.Channel{ID: fake.IDAt(base + 200 + i), Name: fmt.Sprint("channel ", i), Type: channelType, Parent: fake.IDAt(base+200) * fake.ID(i%2)}
		for _, role := range g.Roles {
			if r.IntN(2) == 0 {
				c.Overwrites = append(c.Overwrites, fake.Overwrite{ID: role.ID, Allow: bits(2 * density), Deny: bits(density)})
			}
		}
		for _, m := range g.Members[2:] {
			if r.IntN(8) == 0 {
				c.Overwrites = append(c.Overwrites, fake.Overwrite{ID: m.ID, Type: 1, Allow: bits(2 * density), Deny: bits(density)})
			}
		}
		if channelType == fake.Voice {
			c.Filler = 1
		}
		g.Channels = append(g.Channels, c)
	}
	thread := &fake.Channel{ID: fake.IDAt(base + 300), Name: "private", Type: fake.PrivateThread, Parent: g.Channels[1].ID}
	for _, i := range r.Perm(40)[:10] {
		thread.Members = append(thread.Members, fake.IDAt(base+100+i))
	}
	g.Channels = append(g.Channels, thread)
	return g
}

// TestNobodyGainsPermissions imports a random guild, changes all of its permissions, and imports it again: first without
// accepting the changes, and then with them.
func TestNobodyGainsPermissions(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	to, base := newTargetWithOwner(t), 0
	testenv.Check(t, func(rt *rapid.T) {
		base += 1000
		r := rand.New(rand.NewPCG(rapid.Uint64().Draw(rt, "seed"), rapid.Uint64().Draw(rt, "stream")))
		for round, isPlain := range []bool{r.IntN(3) == 0, false} {
			s := fake.Start(randomGuild(r, base, isPlain))
			if round > 0 {
				checkHeldBack(t, to, s)
			}
			runAccepting(t, to, s)
			checkReaders(t, to, s.Guild, "%")
			stored, err := to.DB.Community(t.Context(), protocol.CommunityID(persistence.ImportedID("discord", "community", s.ID.String())), 1)
			if err = errors.Join(err, s.Close()); err != nil {
				rt.Fatal(err)
			}
			comparePermissions(rt, s.Guild, stored, isPlain)
		}
	})
}

func comparePermissions(t *rapid.T, g *fake.Guild, stored persistence.CommunityRows, isPlain bool) {
	const ids importer.IDs = "discord"
	for i, role := range rules.HighestFirst(stored.Roles)[2:9] {
		if want := g.Roles[7-i].Name; role.Name != want {
			t.Fatalf("%s has the rank of %s", role.Name, want)
		}
	}
	for _, m := range g.Members[1:] {
		member := memberIn(stored, m)
		inGuild, inChannels := neededBits(nil), neededBits(&fake.Channel{})
		for _, action := range member.RoleActions.Names() {
			needed, isKnown := inGuild[action]
			if !isKnown {
				needed = cmp.Or(inChannels[action], fake.Administrator)
			}
			if g.Permissions(m, nil)&needed != needed || action == "DELETE_COMMUNITY" && m.ID != g.Owner {
				t.Fatalf("%+v gains %s", m, action)
			}
		}
		for _, c := range g.Channels[1:] {
			there := g.Permissions(m, c)
			if c.Type == fake.Voice && there&fake.Mute == 0 && member.RoleActions.Has(protocol.ActionMuteParticipant) {
				t.Fatalf("%+v can mute in %+v", m, c)
			}
			if there&fake.View == 0 || c.Type == fake.PrivateThread && !slices.Contains(c.Members, m.ID) && there&fake.ManageThreads == 0 {
				there = 0
			}
			here := actionsIn(stored, ids.Channel(importer.Key(c.ID.String())), member).Names()
			for action, needed := range neededBits(c) {
				has, had := slices.Contains(here, action), there&needed == needed
				mustKeep := (isPlain || there == fake.All) && c.Type != fake.PrivateThread
				if needed == fake.ManageChannels || needed == fake.ManageRoles {
					mustKeep = slices.Contains(here, "READ_CHANNEL") && g.Permissions(m, nil)&needed != 0
				}
				if has && !had || had && !has && mustKeep {
					t.Fatalf("%s is %v here and %v there for %+v\nin %+v\nwith %+v", action, has, had, m, c, g.Roles)
				}
			}
		}
	}
}

// actionsIn includes the actions that work without seeing the channel.
func actionsIn(stored persistence.CommunityRows, id protocol.ChannelID, m rules.Member) protocol.ActionSet {
	row := stored.Channels[slices.IndexFunc(stored.Channels, func(c protocol.Channel) bool { return c.ID == id })]
	c := rules.Channel{Private: row.IsPrivate, OpenRoles: row.OpenRoles, Voice: row.Type == protocol.ChannelVoice}
	if slices.Contains(stored.Listed, persistence.ListEntry{Channel: id, User: m.User}) {
		c.Listing = rules.Listed
	} else if slices.Contains(stored.Listed, persistence.ListEntry{Channel: id, User: m.User, FollowsRoles: true}) {
		c.Listing = rules.ListedByRoles
	}
	for _, list := range stored.Overrides {
		if slices.Contains(list.Of, protocol.AnyID(id)) {
			c.Overrides = rules.NewOverrides(list.Overrides)
		}
	}
	if m.IsConfined() {
		return rules.ChannelActions(m, c)
	}
	managing := protocol.NewActionSet(protocol.ActionUpdateChannel, protocol.ActionDeleteChannel, protocol.ActionManageChannelPermissions)
	return rules.ChannelActions(m, c).Union(managing.Without(managing.Without(m.RoleActions)))
}

func memberIn(stored persistence.CommunityRows, m *fake.Member) rules.Member {
	user := importer.IDs("discord").User(importer.Key(m.ID.String()))
	i := slices.IndexFunc(stored.Members, func(g persistence.MemberGroup) bool { return slices.Contains(g.Users, user) })
	lacks := func(r protocol.Role) bool { return !slices.Contains(stored.Members[i].Roles, r.ID) }
	member := rules.HolderOf(slices.DeleteFunc(slices.Clone(stored.Roles), lacks)...)
	member.User, member.FromDiscord = user, stored.FromDiscord
	return member
}

// checkHeldBack imports a new channel, and a new message in each, without accepting any permissions.
func checkHeldBack(t *testing.T, to importer.Target, s *fake.Server) {
	s.Edit(func() {
		s.Channels = append(s.Channels, &fake.Channel{ID: s.Channels[6].ID + 1, Name: "new", Overwrites: s.Channels[2].Overwrites})
		for _, c := range s.Channels {
			if c.Type != fake.Category && c.Type != fake.Forum {
				c.Messages = []*fake.Message{{ID: c.ID + fake.IDAt(500) - fake.IDAt(0), Author: s.Owner, Content: "late"}}
			}
		}
	})
	run(t, to, openGuild(t, s, withHistory))
	checkReaders(t, to, s.Guild, "late")
}

// checkReaders demands that only those read the messages that match a pattern who can read them on Discord.
func checkReaders(t *testing.T, to importer.Target, g *fake.Guild, pattern string) {
	stored, err := to.DB.Community(t.Context(), protocol.CommunityID(persistence.ImportedID("discord", "community", g.ID.String())), 1)
	if err != nil {
		t.Fatal(err)
	}
	filled := list(t, to.DB, `SELECT DISTINCT channel_id::text FROM message WHERE search_text LIKE '`+pattern+`'`)
	for _, here := range stored.Channels {
		there, needed := g.Channel(here.Name), fake.View|fake.History
		if there.Type == fake.Voice || there.Type == fake.Stage {
			needed |= fake.Connect
		}
		for _, m := range g.Members[1:] {
			reads := slices.Contains(filled, here.ID.String()) &&
				actionsIn(stored, here.ID, memberIn(stored, m)).Has(protocol.ActionReadMessage)
			if reads && g.Permissions(m, there)&needed != needed {
				t.Fatalf("%+v reads %q in %+v", m, pattern, there)
			}
		}
	}
}
