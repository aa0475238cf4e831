package servertest

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
)

func (m move) idOf(sql string, args ...any) (id string) {
	m.Helper()
	m.must(m.db.QueryRow(within(m), sql, args...).Scan(&id))
	return id
}

func (m move) invite(token string) string {
	var invite struct{ Code string }
	m.do(token, "POST", "/invite", map[string]any{"communityIds": []string{m.community}}, &invite)
	return invite.Code
}

func TestInvitesAndSanctionsAfterMove(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	m := startMove(t)
	m.setRegistration("INVITE_ONLY")
	code := m.invite(m.owner.Token)
	logIn := func(user fake.ID, code string) (u ssoUser, err error) {
		attempt, err := m.start(ssoVisit{slug: "discord", invite: code})
		m.must(err)
		finish := protocol.FinishSSO{Ticket: attempt.Ticket, CallbackURL: m.discord.Authorize(attempt.URL, user)}
		err = m.try("", "POST", "/auth/sso/login", finish, &u)
		return u, err
	}
	for user, code := range map[fake.ID]string{fake.Spammer: code, fake.Tom: code, fake.Stranger: "unknown"} {
		if _, err := logIn(user, code); err == nil {
			t.Errorf("%s has joined with %s", user, code)
		}
	}
	for user, more := range map[fake.ID]string{fake.IDAt(77): "", fake.Stranger: "", fake.Mia: " staff"} {
		_, err := logIn(user, code)
		m.must(err)
		m.expectChannels(m.arrive(user).AccessToken, "Porch general help"+more)
	}
	m.expectRow("2", `SELECT uses FROM instance_invite WHERE code = $1`, code)
	m.awaitRow(`SELECT author_id = $1 FROM message WHERE search_text = 'not me'`, m.arrive(fake.Stranger).ID)

	// A member claims the profile of someone who has left Discord during a timeout, and one that is banned.
	m.discord.Edit(func() { m.discord.Members = slices.Delete(m.discord.Members, 3, 4) })
	m.importGuild()
	_, token := m.register("lion")
	m.do(token, "POST", "/invite/"+code+"/accept", nil, nil)
	claim := func(user fake.ID) {
		var link struct{ Token string }
		placeholder := persistence.ImportedID("discord", "app_user", user.String()).String()
		m.do(m.owner.Token, "POST", "/users/admin/"+placeholder+"/claim-link", nil, &link)
		m.do(token, "POST", "/placeholder/claim", map[string]any{"token": link.Token}, nil)
	}
	claim(fake.Tom)
	var mine protocol.CommunityPermissions
	if m.do(token, "GET", "/channels/community/"+m.community+"/permissions/me", nil, &mine); mine.Channels[0].TimedOutUntil == nil {
		t.Error("the merge has ended the timeout")
	}
	claim(fake.Spammer)
	m.expectChannels(token, "")
	m.expectRow("lion", `SELECT username FROM community_ban b JOIN app_user u ON u.id = b.user_id WHERE b.active`)
}

func TestModeratorOfDiscordTemplate(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	m := startMove(t)
	const managing = fake.ManageChannels | fake.ManageRoles | fake.Move
	m.discord.Edit(func() {
		g := m.discord.Guild
		g.Roles[1].Name, g.Roles[2].Name, g.Roles[2].Permissions = "Member", "Moderator", managing
		hidden := []fake.Overwrite{{ID: g.ID, Deny: fake.View}}
		g.Channel("staff").Overwrites, g.Channel("Porch").Overwrites = hidden, hidden
		g.Channel("help").Overwrites = []fake.Overwrite{{ID: g.ID, Deny: managing}}
		g.Channel("drop-box").More = fake.Object{"nsfw": true}
	})
	founder, founderToken := m.register("founder")
	moderator, token := m.register("mod")
	var created struct{ ID string }
	create := func(name, template string) error {
		return m.try(founderToken, "POST", "/community", map[string]any{"name": name, "discordTemplate": template, "owned": true}, &created)
	}
	link := "discord.new/" + fake.TemplateCode
	expectError(t, "without the permission", "403", create("By link", link))
	creator := m.idOf(`SELECT id::text FROM role WHERE kind = 'COMMUNITY_CREATOR'`)
	m.do(m.owner.Token, "POST", "/roles/instance/"+creator+"/assign", map[string]any{"userId": founder}, nil)
	m.refused(protocol.ErrDiscordTemplate.Reason, create("By link", "nonsense"))
	file, _ := json.Marshal(m.discord.Template())
	m.must(create("By file", string(file)))
	m.must(create("By link", link))
	m.community = created.ID
	m.expectChannels(founderToken, "Porch drop-box general help staff")
	m.expectRow(founder, `SELECT string_agg(user_id::text, '') FROM membership WHERE community_id = $1`, m.community)

	named := func(table, name string) string {
		return m.idOf(`SELECT id::text FROM `+table+` WHERE community_id = $1 AND name = $2`, m.community, name)
	}
	m.do(token, "POST", "/invite/"+m.invite(m.owner.Token)+"/accept", nil, nil)
	assignment := map[string]any{"userId": moderator, "roleId": named("role", "Moderator")}
	m.do(founderToken, "POST", "/roles/community/"+m.community+"/assign", assignment, nil)
	m.expectChannels(token, "general help")
	for _, path := range []string{"/start?communityId=" + m.community, "/channels/community/" + m.community + "/permissions"} {
		var reply json.RawMessage
		if m.do(token, "GET", path, nil, &reply); strings.Contains(string(reply), named("channel", "staff")) {
			t.Errorf("%s lists the hidden channel", path)
		}
	}
	into := map[string]any{"channelId": named("channel", "Porch")}
	expectError(t, "move", "403", m.try(token, "POST", "/moderation/move/"+m.community+"/"+moderator, into, nil))
	body := map[string]any{"topic": "New", "preset": "NORMAL", "communityId": m.community}
	for _, request := range [][2]string{{"PATCH", ""}, {"POST", "/move"}, {"POST", "/move-up"}, {"PUT", "/overwrites"}, {"DELETE", ""}} {
		try := func(token, channel string) error {
			return m.try(token, request[0], "/channels/"+named("channel", channel)+request[1], body, nil)
		}
		for _, closed := range []string{"staff", "drop-box", "help"} {
			expectError(t, request[0]+request[1]+" "+closed, "403", try(token, closed))
		}
		m.must(try(token, "general"))
	}
	var overrides protocol.ChannelOverrides
	m.do(founderToken, "GET", "/channels/"+named("channel", "help")+"/overwrites", nil, &overrides)
	m.do(founderToken, "PUT", "/channels/"+named("channel", "help")+"/overwrites", overrides, nil)
}
