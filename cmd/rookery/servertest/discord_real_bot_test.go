package servertest

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"fmt"
	"image"
	"image/png"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/actors/gateway/gatewaytest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// These are requests that published bots make.

func TestGatewayVersion9HasContent(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	c := newObservedCommunity(t, discord.IntentGuilds|discord.IntentGuildMessages)
	old := gatewaytest.Dial(t, c.stage.nodes[1].url(), "v=9&encoding=json")
	old.Expect(discord.OpHello)
	old.Identify(c.token, discord.IntentGuilds|discord.IntentGuildMessages)
	c.do(sendIn("$general", "hi"), "MESSAGE_CREATE content=")
	if got := valueAt(old.Await(discord.EventMessageCreate), "content"); got != "hi" {
		t.Errorf("the content is %q", got)
	}
}

func TestGatewayAuditAndInviteEvents(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	const intents, entry = discord.IntentGuilds | discord.IntentGuildModeration | discord.IntentGuildInvites, "GUILD_AUDIT_LOG_ENTRY_CREATE guild_id=$Guild "
	c := newObservedCommunity(t, intents|discord.IntentGuildMessages)
	unprivileged, ada := c.bot, c.newUser("ada")
	id, token := createBot(t, c.api(c.owner.Token), unique("bot"))
	addBot(t, c.api(c.owner.Token), c.owner.Community, id, "VIEW_MODERATION_LOGS", "UPDATE_COMMUNITY")
	c.do(`early=POST /api/invite/community/$community`)
	c.bot = connectTyped(t, c.stage.nodes[1], token, intents&^discord.IntentGuilds|discord.IntentGuildMembers)

	c.do(`DELETE /api/community-invites/$community/$early`, "INVITE_DELETE guild_id=$Guild channel_id=$General")
	var invite protocol.Invite
	if err := c.api(c.owner.Token).Call(within(t), "POST", c.expand("/api/invite/community/$community"), map[string]int{"maxUses": 1}, &invite); err != nil {
		t.Fatal(err)
	}
	c.expect("INVITE_CREATE inviter.id=$Owner uses=0 max_uses=1 code>Code")
	c.doAs(ada, "POST /api/invite/"+invite.Code+"/accept", "GUILD_MEMBER_ADD user.id>Ada", "INVITE_DELETE code=$Code")

	c.do(`secret=POST /api/channels {"name":"secret","communityId":"$community","type":"TEXT","isPrivate":true}`)
	c.do("hidden=" + sendIn("$secret", "hidden"))
	c.do("POST /api/moderation/pin/$hidden")
	c.doAs(ada, "shown="+sendIn("$general", "shown"))
	c.do("POST /api/moderation/pin/$shown", entry+"action_type=74 target_id=$Ada options.channel_id=$General")
	c.do(`POST /api/roles/community/$community {"name":"Crew","actions":["READ_MESSAGE"]}`, entry+"action_type=30 user_id=$Owner")
	c.do(`POST /api/moderation/kick/$community/$ada {"reason":"spam"}`, "GUILD_MEMBER_REMOVE", entry+"action_type=20 target_id=$Ada reason=spam id>Kick")
	if log := fetch(t, "GET", c.stage.nodes[0].url()+c.expand("/api/v10/guilds/$Guild/audit-logs"), token).body; !strings.Contains(log, c.vars["Kick"]) {
		t.Errorf("the log lacks the entry of the event: %s", log)
	}

	c.do(sendIn("$general", "last"))
	for _, m := range unprivileged.Until(func(m gatewaytest.Message) bool {
		return m.Name == discord.EventMessageCreate && valueAt(m, "author.id") == c.vars["Owner"]
	}) {
		if strings.Contains(m.Name, "AUDIT") || strings.Contains(m.Name, "INVITE") {
			t.Errorf("a bot without the permission got %s", m.Name)
		}
	}
}

func (b *discordCaller) copyID(kind, id string) string {
	b.t.Helper()
	var found protocol.DiscordID
	b.asAdmin("GET", "/api/discord-ids/"+kind+"/"+id, nil, &found)
	return found.ID
}

func (b *discordCaller) sayAsAdmin(text string) (m protocol.Message) {
	b.t.Helper()
	b.asAdmin("POST", "/api/messages", map[string]any{"channelId": b.scene.vars["general"], "spans": plainSpans(text), "attachments": []string{}}, &m)
	return m
}

// newestIn returns what members get of the last message in a channel of the scene.
func (b *discordCaller) newestIn(channel string) protocol.Message {
	b.t.Helper()
	var page struct{ Messages []protocol.Message }
	b.asAdmin("GET", "/api/messages/channel/"+b.scene.vars[channel]+"?limit=1", nil, &page)
	return page.Messages[0]
}

func (b *discordCaller) createWebhook(channel string) (path string) {
	w := discordCall[discord.Webhook](b, "POST", "/channels/$"+channel+"/webhooks", `{"name":"Bridge"}`)
	return "/webhooks/" + w.ID.String() + "/" + w.Token + "?wait=true"
}

func grayPNG(t *testing.T) []byte {
	var picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8))); err != nil {
		t.Fatal(err)
	}
	return picture.Bytes()
}

func TestDiscordIDsAndLinks(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t), "MANAGE_WEBHOOKS")
	vars, first := b.scene.vars, b.sayAsAdmin("first").ID.String()
	b.ids["first"] = discordCall[discord.Channel](b, "GET", "/channels/$general", "").LastMessageID.String()
	discordCall[any](b, "POST", "/channels/$general/messages/$first/threads", `{"name":"Talk","auto_archive_duration":60.0}`)
	reply := discordCall[discord.Message](b, "POST", "/channels/$first/messages", `{"content":"reply"}`).ID
	if last := discordCall[discord.Channel](b, "GET", "/channels/$first", "").LastMessageID; last != reply {
		t.Errorf("the thread's last message is %s, want %s", last, reply)
	}
	var roles []protocol.RoleSummary
	b.asAdmin("GET", "/api/roles/community/"+vars["community"]+"/summaries", nil, &roles)
	for _, c := range [][3]string{
		{"community", vars["community"], "guild"}, {"channel", vars["general"], "general"}, {"user", vars["discordBot"], "bot"},
		{"message", first, "first"}, {"thread", first, "first"}, {"role", roles[len(roles)-1].ID.String(), "guild"},
	} {
		if got := b.copyID(c[0], c[1]); got != b.ids[c[2]] {
			t.Errorf("the ID of the %s is %s, want %s", c[0], got, b.ids[c[2]])
		}
	}

	me := discordCall[discord.User](b, "PATCH", "/users/@me", `{"username":"Lucky","avatar":"data:image/png;base64,`+base64.StdEncoding.EncodeToString(grayPNG(t))+`"}`)
	if me.Avatar == nil || *me.GlobalName != "Lucky" {
		t.Fatalf("the bot is %+v", me)
	}
	there, here := b.expand("https://discord.com/channels/$guild/"), b.node.url()+"/c/"+vars["community"]+"/"+vars["general"]
	jump, avatar := b.expand(there+"$general/$first"), b.expand("/avatars/$bot/")+*me.Avatar+".webp?size=64"
	const foreign = "https://discord.com/channels/1/2/3 https://cdn.discordapp.com/avatars/$bot/0123456789abcdef0123456789abcdef.png"
	sent := b.expand("[a](" + jump + "), " + there + "$general. <#$first> `<#$first>` " + foreign)
	want := b.expand("[a](" + here + "/" + first + "), " + here + ". <" + here + "?thread=" + first + "> `<#$first>` " + foreign)
	for _, path := range []string{"/channels/$second/messages", b.createWebhook("second")} {
		back := discordCall[discord.Message](b, "POST", path, fmt.Sprintf(`{"content":%q,"embeds":[{"description":%q,"thumbnail":{"url":%q}}],
			"components":[{"type":1,"components":[{"type":2,"style":5,"label":"Jump","url":%[2]q}]}]}`, sent, jump, "https://cdn.discordapp.com"+avatar))
		if back.Content != sent || back.Embeds[0].Description != jump || back.Components[0].Components[0].URL != jump {
			t.Errorf("the sender reads %+v", back)
		}
		m := b.newestIn("second")
		if embed := m.Extra.Embeds[0]; *m.Spans[0].Text != want || embed.Description != here+"/"+first || m.Extra.Components[0].Components[0].URL != embed.Description ||
			*embed.Thumbnail != (protocol.EmbedPicture{URL: b.node.url() + discord.CDNPath + avatar, IsLocal: true, Width: 8, Height: 8}) {
			t.Errorf("members read %q and %s", *m.Spans[0].Text, m.Extra.AppendJSON(nil))
		}
	}
	elsewhere := strings.Replace(here, b.node.url(), "https://elsewhere.example", 1) + "/" + first + " "
	b.sayAsAdmin(elsewhere + here + "/" + first + " " + here + "?thread=" + first)
	if got := discordCall[[]discord.Message](b, "GET", "/channels/$general/messages?limit=1.0", "")[0].Content; got != elsewhere+jump+" "+there+b.ids["first"] {
		t.Errorf("the bot reads %q", got)
	}
}

func TestBotAnswersForItsWebhook(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t), "MANAGE_WEBHOOKS")
	gateway := connectTyped(t, b.node, b.token, discord.IntentGuilds)
	const body = `{"content":"vote","components":[{"type":1,"components":[
		{"type":2,"style":1,"custom_id":"yes","emoji":{"name":"👍"}},{"type":2,"style":5,"label":"Why","url":"https://example.com"}]}]}`
	if m := discordCall[discord.Message](b, "POST", b.createWebhook("general"), body); m.ApplicationID.String() != b.ids["bot"] {
		t.Errorf("the application is %s", m.ApplicationID)
	}
	b.asAdmin("POST", "/api/components/use", map[string]any{"channelId": b.scene.vars["general"], "messageId": b.newestIn("general").ID, "customId": "yes"}, nil)
	click := gateway.Await(discord.EventInteractionCreate)
	discordCall[any](b, "POST", "/interactions/"+valueAt(click, "id")+"/"+valueAt(click, "token")+"/callback", `{"type":7,"data":{"content":"counted"}}`)
	if m := b.newestIn("general"); *m.Spans[0].Text != "counted" || m.Extra.Name != "Bridge" {
		t.Errorf("after the answer: %q by %q", *m.Spans[0].Text, m.Extra.Name)
	}

	ofPerson := newHook(t, b.scene, "second", protocol.WebhookDiscord)
	if m := ofPerson.expect(200, "POST", ofPerson.path()+"?wait=true&with_components=true", body); strings.Contains(m, `"yes"`) || !strings.Contains(m, `"Why"`) {
		t.Errorf("want only the link from a person's webhook: %s", m)
	}
}

func TestWebhookAvatarURL(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	var fetches atomic.Int32
	picture, isSent := grayPNG(t), make(chan struct{})
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fetches.Add(1)
		select {
		case <-isSent:
			_, _ = w.Write(picture)
		case <-r.Context().Done():
		}
	}))
	t.Cleanup(site.Close)
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2, "--link-previews", "on", "--outbound-allow", "127.0.0.1", "--outbound-deny", "0.0.0.0/0,::/0")
	b := newDiscordCaller(t, newStage(t, database, nodes...), "MANAGE_WEBHOOKS")
	gateway, webhook := connectTyped(t, b.node, b.token, discord.IntentGuildMessages), b.createWebhook("general")
	body := `{"content":"x","username":"Ida","avatar_url":"` + site.URL + `/ida.png"}`
	hash := protocol.ValueOr(discordCall[discord.Message](b, "POST", webhook, body).Author.Avatar, "")
	close(isSent)
	first := valueAt(gateway.Await(discord.EventMessageUpdate), "author.avatar")
	b.node = nodes[0]
	discordCall[any](b, "POST", webhook, body)
	second := valueAt(gateway.Await(discord.EventMessageCreate), "author.avatar")
	served := fetch(t, "GET", b.node.url()+"/api/cdn/avatars/1/"+hash+".png", "")
	shown := fetch(t, "GET", b.node.url()+"/api/file/"+b.newestIn("general").Extra.AvatarID.String(), b.scene.token)
	if first != hash || second != hash || served.StatusCode != http.StatusOK || shown.body != served.body || fetches.Load() != 1 {
		t.Errorf("hashes %q, %q and %q; status %d and %d after %d fetches", hash, first, second, served.StatusCode, shown.StatusCode, fetches.Load())
	}
	expectCleanLogs(t, nodes...)
}

func TestBotRefusals(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t))
	list := func() (lines []string) {
		var refusals []protocol.BotRefusal
		b.asAdmin("GET", "/api/bots/"+b.scene.vars["discordBot"]+"/refusals", nil, &refusals)
		for _, r := range refusals {
			lines = append(lines, r.Request+": "+cmp.Or(r.Permission, r.Reason))
		}
		return slices.Sorted(slices.Values(lines))
	}
	const member = "/guilds/$guild/members/$target"
	for _, path := range []string{member, member, "/invites/secret", "/stage-instances/" + b.token} {
		b.send("DELETE", path, nil)
	}
	want := []string{
		b.expand("DELETE /v10/guilds/$guild/members/$target: KICK_USER"), "DELETE /v10/invites/…: Unknown Invite",
		"DELETE /v10/stage-instances/…: Rookery does not support stages",
	}
	if got := list(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	for i := range protocol.MaxBotRefusals {
		b.send("GET", fmt.Sprint("/users/", i), nil)
	}
	if got := list(); len(got) != protocol.MaxBotRefusals || slices.Contains(got, want[0]) {
		t.Errorf("want only the newest: %q", got)
	}
}
