package servertest

import (
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	fake "github.com/rookery-chat/rookery/actors/importer/discord/discordtest"
	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// move is a cluster that has imported fake.Sample, and has Discord as a provider.
type move struct {
	ssoStage
	discord   *fake.Server
	community string
}

func startMove(t *testing.T, flags ...string) move {
	m, database := move{discord: fake.Start(fake.Sample())}, pgtest.URL(t)
	t.Cleanup(func() { m.must(m.discord.Close()) })
	m.ssoStage = ssoStage{T: t, nodes: startCluster(t, database, 2, append(m.discord.Flags(), flags...)...), db: connectPool(t, database)}
	var err error
	m.owner, err = m.nodes[0].api().Setup(within(t))
	m.must(err)
	m.importGuild()
	var moved []protocol.MovedCommunity
	m.do(m.owner.Token, "GET", "/instance/arrivals", nil, &moved)
	m.community = moved[0].ID.String()
	m.refused(protocol.ReasonInviteNotFound, m.try("", "GET", "/arrivals/"+m.community, nil, nil))
	m.confirmPassword(m.owner.Token)
	m.do(m.owner.Token, "PUT", "/instance/sso/providers/discord", map[string]any{
		"name": "discord", "issuer": "discord", "clientId": fake.BotID, "clientSecret": fake.ClientSecret, "enabled": true, "allowsRegistration": true,
	}, nil)
	return m
}

func (m move) importGuild() {
	var list []protocol.Import
	awaitState := func(state string) {
		await(m.T, state, func() bool {
			if err := m.try(m.owner.Token, "GET", "/instance/imports", nil, &list); err == nil && list[0].Error != nil {
				m.Fatal(*list[0].Error)
			}
			return len(list) > 0 && list[0].State == state
		})
	}
	const tokens = `SELECT count(*) FROM import_task WHERE position($1 IN encrypted_token) = 0`
	m.do(m.owner.Token, "POST", "/instance/imports/discord", map[string]any{"token": fake.Token, "history": true}, nil)
	awaitState(protocol.ImportReady)
	m.expectRow("1", tokens, []byte(fake.Token))
	m.do(m.owner.Token, "POST", "/instance/imports/"+list[0].ID.String()+"/start", nil, nil)
	awaitState(protocol.ImportDone)
	m.expectRow("0", `SELECT count(encrypted_token) FROM import_task`)
}

func (m move) authorize(user fake.ID, token string) protocol.FinishSSO {
	attempt, err := m.start(ssoVisit{slug: "discord", token: token, purpose: protocol.SSOForLink})
	m.must(err)
	return protocol.FinishSSO{Ticket: attempt.Ticket, CallbackURL: m.discord.Authorize(attempt.URL, user)}
}

func (m move) arrive(user fake.ID) (u ssoUser) {
	m.Helper()
	m.do("", "POST", "/auth/sso/login", m.authorize(user, ""), &u)
	m.do(u.AccessToken, "GET", "/users/profile", nil, &u)
	return u
}

func (m move) authorizeErasure(user fake.ID) protocol.FinishSSO {
	var invite protocol.ArrivalInvite
	var attempt protocol.SSOAttempt
	m.do("", "GET", "/arrivals/"+m.community, nil, &invite)
	m.do("", "POST", "/auth/sso/start-erasure", map[string]any{"providerId": invite.ProviderID}, &attempt)
	return protocol.FinishSSO{Ticket: attempt.Ticket, CallbackURL: m.discord.Authorize(attempt.URL, user)}
}

func (m move) expectChannels(token, want string) {
	m.Helper()
	var channels []struct{ Name string }
	_ = m.try(token, "GET", "/channels/community/"+m.community, nil, &channels) // outsiders have none
	var got []string
	for _, c := range channels {
		got = append(got, c.Name)
	}
	if slices.Sort(got); strings.Join(got, " ") != want {
		m.Errorf("channels %v, want %s", got, want)
	}
}

func (m move) awaitRow(sql string, args ...any) {
	await(m.T, sql, func() (found bool) { return m.db.QueryRow(within(m), sql, args...).Scan(&found) == nil && found })
}

func TestArrival(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	m := startMove(t)
	newcomer := fake.IDAt(200)
	m.discord.Edit(func() { // Discord has unbanned one, whose ban is still here
		m.discord.Members = slices.Insert(m.discord.Members, 5, &fake.Member{ID: fake.Spammer, Name: "spammer"})
		m.discord.Members = append(m.discord.Members, &fake.Member{ID: newcomer, Name: "mia.k", Roles: []fake.ID{fake.StaffRole}})
	})
	for user, want := range map[fake.ID]*protocol.Error{
		fake.Stranger: protocol.ErrNotDiscordMember, fake.Pia: protocol.ErrNotDiscordMember, fake.Spammer: protocol.ErrNotDiscordMember, fake.Tom: protocol.ErrDiscordTimeout,
	} {
		m.refused(want.Reason, m.finishLogin(m.authorize(user, "")))
	}
	m.refused(protocol.ReasonSSOAttemptInvalid, m.finishLogin(m.authorizeErasure(fake.Mia)))
	m.refused(protocol.ReasonSSOAttemptInvalid, m.try("", "POST", "/auth/sso/erase", m.authorize(fake.Mia, ""), nil))
	m.setRegistration("CLOSED")
	m.refused(protocol.ReasonRegistrationClosed, m.finishLogin(m.authorize(fake.Mia, "")))
	m.setRegistration("INVITE_ONLY")

	mia := m.arrive(fake.Mia)
	m.expectChannels(mia.AccessToken, "Porch general help staff")
	m.expectRow("mia.k Queen Bee", `SELECT u.username || ' ' || s.nickname FROM message m JOIN app_user u ON u.id = m.author_id
		JOIN membership s ON s.user_id = u.id WHERE m.pinned AND u.id = $1`, mia.ID)
	m.do(mia.AccessToken, "PATCH", "/account/password", map[string]any{"newPassword": load.Password}, &mia)
	m.refused(protocol.ErrDiscordClaimed.Reason, m.try("", "POST", "/auth/sso/erase", m.authorizeErasure(fake.Mia), nil))
	namesake := m.arrive(newcomer)
	m.expectChannels(namesake.AccessToken, "Porch general help staff")

	leo, leoToken := m.register("lion")
	m.confirmPassword(leoToken)
	m.refused(protocol.ErrDiscordClaimed.Reason, m.try(leoToken, "POST", "/account/sso/finish", m.authorize(fake.Mia, leoToken), nil))
	m.do(leoToken, "POST", "/account/sso/finish", m.authorize(fake.Leo, leoToken), nil)
	m.expectChannels(leoToken, "Porch Surprise general help")
	m.awaitRow(`SELECT true FROM poll_vote v JOIN message m ON m.author_id = v.user_id WHERE v.user_id = $1`, leo)
	var moved []protocol.MovedCommunity
	if m.do(m.owner.Token, "GET", "/instance/arrivals", nil, &moved); moved[0].Arrived != 3 || moved[0].Waiting != 2 {
		t.Errorf("arrivals: %+v", moved)
	}

	// The final import follows Discord for those who have arrived, and neither it nor a login undoes a kick or an erasure.
	m.do("", "POST", "/auth/sso/erase", m.authorizeErasure(fake.Stranger), nil)
	m.do(m.owner.Token, "POST", "/moderation/kick/"+m.community+"/"+namesake.ID, map[string]any{}, nil)
	m.discord.Edit(func() {
		m.discord.Member(fake.Mia).Roles, m.discord.Member(fake.Leo).Roles = nil, []fake.ID{fake.StaffRole}
	})
	m.importGuild()
	m.expectChannels(mia.AccessToken, "Porch general help")
	m.expectChannels(m.arrive(fake.Leo).AccessToken, "Porch Surprise general help staff")
	m.expectChannels(m.arrive(newcomer).AccessToken, "")
	m.expectRow("0", `SELECT count(*) FROM message m LEFT JOIN app_user u ON u.id = m.author_id WHERE search_text = 'not me' AND u.erasing_at IS NULL`)
	m.refused(protocol.ErrDiscordErased.Reason, m.finishLogin(m.authorize(fake.Stranger, "")))

	m.do(m.owner.Token, "POST", "/moderation/kick/"+m.community+"/"+persistence.ImportedID("discord", "app_user", fake.Olga.String()).String(), map[string]any{}, nil)
	m.refused(protocol.ErrNotDiscordMember.Reason, m.finishLogin(m.authorize(fake.Olga, "")))

	m.checkCards()
}

func TestOwnerArrives(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	m := startMove(t)
	expectOwner := func(want string) {
		t.Helper()
		var community struct{ OwnerID string }
		if m.do(m.owner.Token, "GET", "/community/"+m.community, nil, &community); community.OwnerID != want {
			t.Errorf("the owner is %q, want %s", community.OwnerID, want)
		}
		m.expectRow(want, `SELECT owner_id::text FROM community WHERE id = $1`, m.community)
	}
	expectOwner(persistence.ImportedID("discord", "app_user", fake.Olga.String()).String())
	m.do(m.owner.Token, "PATCH", "/community/"+m.community, map[string]any{"description": "still manageable"}, nil)

	olga, token := m.register("gardener")
	m.confirmPassword(token)
	m.do(token, "POST", "/account/sso/finish", m.authorize(fake.Olga, token), nil)
	expectOwner(olga)

	m.discord.Edit(func() { m.discord.Owner = fake.Mia })
	m.importGuild()
	expectOwner(olga)
}

func (m move) checkCards() {
	var invite struct{ Code string }
	m.do(m.owner.Token, "POST", "/invite", map[string]any{"communityIds": []string{m.community}}, &invite)
	base := m.nodes[0].url()
	for _, path := range []string{"/discord/" + m.community, "/join/" + invite.Code} {
		page := fetch(m.T, "GET", base+path, "").body
		for _, want := range []string{`title" content="Garden Club"`, `description" content="Seeds &amp; &lt;soil&gt;"`, `image" content="` + base + path + `/icon"`} {
			if !strings.Contains(page, `<meta property="og:`+want) {
				m.Errorf("%s lacks %s:\n%s", path, want, page)
			}
		}
		link := fetch(m.T, "GET", base+path+"/icon", "").Header.Get("Location")
		if icon, err := png.DecodeConfig(strings.NewReader(fetch(m.T, "GET", base+link, "").body)); icon.Width != 64 {
			m.Errorf("icon of %s: %+v, %v", path, icon, err)
		}
	}
	_, err := m.db.Exec(within(m), `UPDATE instance_invite SET valid_until = now() - interval '1 hour'`)
	m.must(err)
	for _, ending := range []string{"", "/icon"} {
		if fetch(m.T, "GET", base+"/join/"+invite.Code+ending, "").body != fetch(m.T, "GET", base+"/join/unknown"+ending, "").body {
			m.Errorf("an expired invite differs from an unknown one at %q", ending)
		}
	}
}

func TestImportGuildByCommand(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	s, tokenFile := fake.Start(fake.Sample()), filepath.Join(t.TempDir(), "token")
	defer s.Close()
	inUTF16 := "\xfe\xff\x00" + strings.Join(strings.Split(fake.Token+"\r\n", ""), "\x00")
	if err := os.WriteFile(tokenFile, []byte(inUTF16), 0o600); err != nil {
		t.Fatal(err)
	}
	command := append([]string{"import", "discord", "--data", t.TempDir(), "--database-url", pgtest.URL(t)}, s.Flags()...)
	if got := readTotals(t, runCommand(t, append(command, "--token-file", tokenFile, "--history")...))["messages"]; got.imported != 272 {
		t.Errorf("messages: %+v", got)
	}
	if got := readTotals(t, runCommand(t, append(command, "discord.new/"+fake.TemplateCode)...))["channels"]; got.imported != 5 {
		t.Errorf("channels of the template: %+v", got)
	}
}
