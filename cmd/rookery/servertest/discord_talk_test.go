package servertest

import (
	"bytes"
	"fmt"
	"image"
	"image/png"
	"mime/multipart"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

func (b *discordCaller) post(channel, body string) discord.Message {
	b.t.Helper()
	return discordCall[discord.Message](b, "POST", "/channels/"+channel+"/messages", body)
}

// adminWrites sends a text through our own API, to a path and with further fields.
func (b *discordCaller) adminWrites(path, text string, fields map[string]any) (m protocol.Message) {
	b.t.Helper()
	fields["spans"], fields["attachments"] = []map[string]any{{"type": "PLAINTEXT", "text": text}}, []string{}
	b.asAdmin("POST", path, fields, &m)
	return m
}

// history returns the texts of a page.
func (b *discordCaller) history(channel, query string) string {
	b.t.Helper()
	var texts []string
	for _, m := range discordCall[[]discord.Message](b, "GET", "/channels/"+channel+"/messages?"+query, "") {
		texts = append(texts, m.Content)
	}
	return strings.Join(texts, " ")
}

func TestDiscordReadsGuild(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t), "KICK_USER")
	if app := discordCall[discord.Application](b, "GET", "/oauth2/applications/@me", ""); app.ID.String() != b.ids["bot"] || app.Owner.ID.String() != b.ids["me"] {
		t.Errorf("application %+v", app)
	}
	guild := discordCall[discord.Guild](b, "GET", "/guilds/$guild", "")
	everyone := guild.Roles[len(guild.Roles)-1]
	if everyone.ID != guild.ID || everyone.Position != 0 || !everyone.Permissions.Has(discord.SendMessages) || !guild.Roles[0].Permissions.Has(discord.Administrator) {
		t.Errorf("roles %+v", guild.Roles)
	}
	if owner := guild.OwnerID.String(); owner != b.ids["founder"] && owner != b.ids["me"] { // both have joined at once
		t.Errorf("the owner %s is no admin", owner)
	}
	self := discordCall[discord.Member](b, "GET", "/guilds/$guild/members/$bot", "")
	if own := discordCall[discord.Role](b, "GET", "/guilds/$guild/roles/"+self.Roles[0].String(), ""); len(self.Roles) != 1 || !own.Managed || !own.Permissions.Has(discord.KickMembers) {
		t.Errorf("the bot has the roles %v, and the first is %+v", self.Roles, own)
	}
	if b.ids["hidden"] != "" || b.ids["private"] != "" {
		t.Error("the bot's list has a private channel")
	}
	first := discordCall[[]discord.Member](b, "GET", "/guilds/$guild/members?limit=2", "")
	rest := discordCall[[]discord.Member](b, "GET", "/guilds/$guild/members?limit=1000&after="+first[1].User.ID.String(), "")
	if len(rest) < 4 || first[0].User.ID >= first[1].User.ID || first[1].User.ID >= rest[0].User.ID {
		t.Errorf("pages of members: %+v, %+v", first, rest)
	}
	if found := discordCall[[]discord.Member](b, "GET", "/guilds/$guild/members/search?query=dic", ""); len(found) != 1 || !found[0].User.Bot {
		t.Errorf("the search has found %+v", found)
	}

	entry := map[string]any{"channelId": b.scene.vars["private"], "userId": b.scene.vars["discordBot"]}
	var private discord.Channel
	b.asAdmin("POST", "/api/channel-membership", entry, nil)
	for _, c := range discordCall[[]discord.Channel](b, "GET", "/guilds/$guild/channels", "") {
		if c.Name == "private" {
			private, b.ids["private"] = c, c.ID.String()
		}
	}
	letsBotIn := func(w discord.Overwrite) bool { return w.ID == self.User.ID && w.Allow.Has(discord.ViewChannel) }
	if private.ID == 0 || !private.Overwrites[0].Deny.Has(discord.ViewChannel) || !slices.ContainsFunc(private.Overwrites, letsBotIn) {
		t.Fatalf("the private channel is %+v", private)
	}
	b.asAdmin("DELETE", "/api/channel-membership/channel/"+b.scene.vars["private"]+"/user/"+b.scene.vars["discordBot"], nil, nil)
	b.expectError(discord.ErrMissingAccess, "GET", "/channels/$private", "")
	b.expectError(discord.ErrMissingAccess, "GET", "/channels/$private/messages", "")
	b.expectError(discord.ErrMissingAccess, "POST", "/channels/$private/messages", `{"content":"x"}`)

	discordCall[any](b, "DELETE", "/users/@me/guilds/$guild", "")
	b.expectError(discord.ErrUnknownGuild, "GET", "/guilds/$guild/members/$me", "")
}

func TestDiscordErrors(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t))
	b.adminWrites("/api/messages", "hers", map[string]any{"channelId": b.scene.vars["general"]})
	b.ids["hers"] = discordCall[[]discord.Message](b, "GET", "/channels/$general/messages", "")[0].ID.String()
	b.asAdmin("DELETE", "/api/channels/"+b.scene.vars["second"], nil, nil)
	b.expectError(discord.ErrUnauthorized, "GET", "/users/@me", "", "Authorization: Bot wrong")
	b.expectError(discord.ErrUnauthorized, "GET", "/users/@me", "", "Authorization: Bearer "+b.scene.token)
	for _, c := range []struct {
		want               *discord.Error
		method, path, body string
	}{
		{discord.ErrUnknownRoute, "GET", "/nothing", ""},
		{discord.Unsupported(""), "POST", "/oauth2/token", ""},
		{discord.ErrInvalidSticker, "POST", "/channels/$general/messages", `{"sticker_ids":["1"]}`},
		{discord.ErrUnknownGuild, "GET", "/guilds/1", ""},
		{discord.ErrUnknownUser, "GET", "/users/1", ""},
		{discord.ErrUnknownMember, "GET", "/guilds/$guild/members/1", ""},
		{discord.ErrUnknownChannel, "GET", "/channels/$second/messages", ""},
		{discord.ErrUnknownMessage, "GET", "/channels/$general/messages/1", ""},
		{discord.ErrUnknownMessage, "GET", "/channels/$voice/messages/$hers", ""},
		{discord.ErrUnknownEmoji, "PUT", "/channels/$general/messages/$hers/reactions/owl:1/@me", ""},
		{discord.ErrUnknownEmoji, "PUT", "/channels/$general/messages/$hers/reactions/abc/@me", ""},
		{discord.ErrForeignMessage, "PATCH", "/channels/$general/messages/$hers", `{"content":"x"}`},
		{discord.ErrMissingPermissions, "DELETE", "/channels/$general/messages/$hers", ""},
		{discord.ErrEmptyMessage, "POST", "/channels/$general/messages", `{"content":null,"embeds":null}`},
		{discord.ErrNotTextChannel, "POST", "/channels/$forum/messages", `{"content":"x"}`},
		{discord.ErrInvalidJSON, "POST", "/channels/$general/messages", `{"content":`},
		{discord.ErrInvalidForm, "POST", "/channels/$general/messages", `{"content":[7]}`},
		{discord.ErrInvalidForm, "POST", "/channels/$general/messages", `{"content":"x","message_reference":{"message_id":1}}`},
		{discord.ErrInvalidForm, "GET", "/channels/$general/messages?limit=101", ""},
		{discord.ErrInvalidForm, "GET", "/channels/x", ""},
	} {
		b.expectError(c.want, c.method, c.path, c.body)
	}
}

func TestDiscordMessages(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t), "DELETE_ANY_MESSAGE")
	const text = "<@!$me> <@$target> `<@$founder>` <#$second> <:gone:5> <t:1700000000:R>"
	const body = `{"content":"` + text + `","allowed_mentions":{"users":[$me]},"embeds":[{"description":"by <@$me>"}],"nonce":7,"enforce_nonce":true}`
	sent := b.post("$general", body)
	b.ids["sent"] = sent.ID.String()
	read := discordCall[discord.Message](b, "GET", "/channels/$general/messages/$sent", "")
	if read.Content != b.expand(text) || len(read.Mentions) != 1 || read.Mentions[0].ID.String() != b.ids["me"] || read.Embeds[0].Description != b.expand("by <@$me>") {
		t.Errorf("read back %+v", read)
	}
	var stored protocol.MessagePage
	b.asAdmin("GET", "/api/messages/channel/"+b.scene.vars["general"], nil, &stored)
	if got := stored.Messages[0].Extra.Embeds[0].Description; got != "by <@"+b.scene.vars["me"]+">" {
		t.Errorf("clients get the embed %q", got)
	}
	if again := b.post("$general", body); again.ID != sent.ID || again.Nonce != "7" {
		t.Errorf("a repeated request has sent %+v", again)
	}
	for _, flags := range []string{"4", "0"} {
		if m := discordCall[discord.Message](b, "PATCH", "/channels/$general/messages/$sent", `{"flags":`+flags+`}`); fmt.Sprint(m.Flags) != flags || m.EditedTimestamp != 0 {
			t.Errorf("with the flags %s, the message is %+v", flags, m)
		}
	}
	edited := discordCall[discord.Message](b, "PATCH", "/channels/$general/messages/$sent", `{"content":"new"}`)
	if edited.ID != sent.ID || edited.Content != "new" || len(edited.Embeds) != 1 || edited.EditedTimestamp == 0 {
		t.Errorf("edited to %+v", edited)
	}
	reply := b.post("$general", `{"content":"re","message_reference":{"message_id":$sent}}`)
	if reply.Type != discord.MessageReply || reply.Reference.MessageID != sent.ID || (*reply.Referenced).Content != "new" {
		t.Errorf("reply %+v", reply)
	}
	forward := b.post("$second", `{"message_reference":{"type":1,"channel_id":"$general","message_id":"$sent"}}`)
	if forward.Content != "" || forward.Reference.MessageID != sent.ID || forward.Snapshots[0].Message.Content != "new" {
		t.Errorf("forward %+v", forward)
	}
	discordCall[any](b, "POST", "/channels/$general/typing", "")

	hers := b.adminWrites("/api/messages", "hers", map[string]any{"channelId": b.scene.vars["general"]})
	b.adminWrites("/api/threads/"+hers.ID.String()+"/replies", "below", map[string]any{})
	b.asAdmin("POST", "/api/messages/reactions", map[string]any{"messageId": hers.ID, "emoji": "⭐\uFE0F"}, nil)
	first := discordCall[[]discord.Message](b, "GET", "/channels/$general/messages?limit=1", "")[0]
	b.ids["hers"] = first.ID.String()
	if got := first.Reactions[0].Emoji.Name; got != "⭐" {
		t.Errorf("the bot gets the reaction %+q", got)
	}
	if inThread := b.post("$hers", `{"content":"mine"}`); first.Thread.ID != first.ID || inThread.ChannelID != first.ID || b.history("$hers", "") != "mine below" {
		t.Errorf("the thread of %+v has %+v", first, inThread)
	}

	const star = "/channels/$general/messages/$hers/reactions/%E2%AD%90"
	for _, step := range []struct {
		method, path string
		want         int
	}{{"PUT", star + "/%40me", 2}, {"DELETE", star + "/$me", 1}, {"DELETE", star + "/@me", 0}, {"PUT", star + "/@me", 1}, {"DELETE", star, 0}, {"DELETE", star, 0}} {
		discordCall[any](b, step.method, step.path, "")
		if users := discordCall[[]discord.User](b, "GET", star, ""); len(users) != step.want {
			t.Errorf("after %s %s, the users are %+v", step.method, step.path, users)
		}
	}

	b.asAdmin("DELETE", "/api/threads/"+hers.ID.String(), nil, nil)
	discordCall[any](b, "POST", "/channels/$general/messages/bulk-delete", `{"messages":[$hers,"$sent","1"]}`, "X-Audit-Log-Reason: f%C3%BCr Ruhe")
	var logged int
	const count = `SELECT count(*) FROM audit_entry WHERE community_id = $1 AND reason = 'für Ruhe'`
	err := b.scene.stage.db.QueryRow(within(t), count, b.scene.id("community")).Scan(&logged)
	if got := b.history("$general", ""); got != "re" || logged != 1 {
		t.Errorf("after the deletion: %q, and %d entries in the log (%v)", got, logged, err)
	}

	dm := discordCall[discord.Channel](b, "POST", "/users/@me/channels", `{"recipient_id":"$me"}`)
	if m := b.post(dm.ID.String(), `{"content":"psst"}`); dm.Type != discord.ChannelDM || m.ChannelID != dm.ID || b.history(dm.ID.String(), "") != "psst" {
		t.Errorf("the DM %+v has %+v", dm, m)
	}
}

func TestDiscordPages(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t))
	var ids []discord.Snowflake
	for i := range 6 {
		ids = append(ids, b.post("$general", fmt.Sprintf(`{"content":"%d"}`, i)).ID)
	}
	discordCall[any](b, "DELETE", "/channels/$general/messages/"+ids[3].String(), "")
	const low = discord.SeqPeriod - 1
	for query, want := range map[string]string{
		"limit=2":                           "5 4",
		"limit=2&after=0":                   "1 0",
		"before=0":                          "",
		"limit=2&after=" + ids[1].String():  "4 2",
		"before=" + ids[2].String():         "1 0",
		"limit=3&around=" + ids[2].String(): "4 2 1",
		"limit=1&before=" + ids[3].String(): "2",
		"limit=1&after=" + ids[3].String():  "4",
		"after=" + (ids[0] &^ low).String(): "5 4 2 1 0",
		"before=" + (ids[5] | low).String(): "5 4 2 1 0",
		"limit=1&after=" + (ids[0] | low).String() + "&before=" + ids[1].String(): "0", // "before" wins
	} {
		if got := b.history("$general", query); got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}

	b.adminWrites("/api/forums/"+b.scene.vars["forum"]+"/posts", "question", map[string]any{"name": "Help"})
	post := discordCall[[]discord.Message](b, "GET", "/channels/$forum/messages", "")[0].ChannelID.String()
	b.post(post, `{"content":"answer"}`)
	if all, oldest, after := b.history(post, ""), b.history(post, "limit=1&after=0"), b.history(post, "after="+post); all != "answer question" || oldest != "question" || after != "answer" {
		t.Errorf("pages of a post: %q, %q, %q", all, oldest, after)
	}
}

func TestDiscordFiles(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	b := newDiscordCaller(t, sharedStage(t))
	var form, picture bytes.Buffer
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, 3, 2))); err != nil {
		t.Fatal(err)
	}
	parts := multipart.NewWriter(&form)
	for i, name := range []string{"a b.txt", "c.png"} {
		part, _ := parts.CreateFormFile(fmt.Sprintf("files[%d]", i), name)
		part.Write([][]byte{[]byte("hello"), picture.Bytes()}[i])
	}
	parts.WriteField("payload_json", `{"embeds":[{"image":{"url":"attachment://c.png"}}]}`)
	parts.Close()
	m := discordReply[discord.Message](t, b.send("POST", "/channels/$general/messages", &form, "Content-Type: "+parts.FormDataContentType()))
	if len(m.Attachments) != 2 || m.Embeds[0].Image.URL != m.Attachments[1].URL || m.Embeds[0].Image.Width != 3 {
		t.Fatalf("sent %+v", m)
	}
	expectDownload := func(url string, want int) {
		t.Helper()
		if res := fetch(t, "GET", url, ""); res.StatusCode != want {
			t.Errorf("%s: %d %s, want %d", url, res.StatusCode, res.body, want)
		}
	}
	text, cdn := m.Attachments[0].URL, b.node.url()+discord.CDNPath
	if res := fetch(t, "GET", text, ""); res.body != "hello" {
		t.Errorf("%s: %d %s", text, res.StatusCode, res.body)
	}
	expectDownload(strings.Replace(text, "/attachments/", "/attachments/AAAA", 1), http.StatusNotFound)
	discordCall[any](b, "PATCH", "/channels/$general/messages/"+m.ID.String(), `{"attachments":[{"id":"`+m.Attachments[1].ID.String()+`"}]}`)
	expectDownload(text, http.StatusNotFound)
	spoiler := strings.NewReader(`{"attachments":[{"id":"` + m.Attachments[1].ID.String() + `","is_spoiler":true}]}`)
	if res := b.send("PATCH", "/channels/$general/messages/"+m.ID.String(), spoiler); !strings.Contains(res.body, "does not support") {
		t.Errorf("making a sent file a spoiler: %d %s", res.StatusCode, res.body)
	}
	expectDownload(m.Attachments[1].URL, http.StatusOK)

	body, contentType := uploadBody("file", "me.png", "image/png", &picture, map[string]any{"resourceType": protocol.FileUserAvatar})
	upload, _ := http.NewRequestWithContext(within(t), "POST", b.node.url()+"/api/file-upload", body)
	upload.Header = http.Header{"Content-Type": {contentType}, "Authorization": {"Bearer " + b.scene.token}}
	res, err := http.DefaultClient.Do(upload)
	if err != nil {
		t.Fatal(err)
	}
	var stored bytes.Buffer
	stored.ReadFrom(res.Body)
	b.asAdmin("PATCH", "/api/users/profile", map[string]any{"avatar": discordReply[protocol.File](t, response{res, stored.String()}).ID}, nil)
	hash := *discordCall[discord.User](b, "GET", "/users/$me", "").Avatar
	expectDownload(cdn+b.expand("/avatars/$me/")+hash+".webp?size=64", http.StatusOK)
	expectDownload(cdn+b.expand("/icons/$guild/")+hash+".png", http.StatusNotFound)
	expectDownload(cdn+"/embed/avatars/5.png", http.StatusOK)

	discordCall[any](b, "DELETE", "/users/@me/guilds/$guild", "")
	expectDownload(m.Attachments[1].URL, http.StatusNotFound)
}
