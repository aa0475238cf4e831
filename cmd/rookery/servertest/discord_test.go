package servertest

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// discordCaller calls Discord's routes as a bot in the community of a scene.
type discordCaller struct {
	t     *testing.T
	node  *node
	token string
	admin load.API // the bot's owner, who is the scene's "me"
	scene *scene

	// ids has what paths and bodies use as $name: guild, bot, the scene's channels, and its members me, founder and target.
	ids map[string]string
}

// newDiscordCaller adds a bot to a new community. It has the actions besides those of every member.
func newDiscordCaller(t *testing.T, stage *stage, actions ...string) *discordCaller {
	t.Helper()
	scene := stage.newCommunity(t, personaOf('A'))
	b := &discordCaller{t: t, node: stage.nodes[len(stage.nodes)-1], scene: scene, ids: map[string]string{}}
	b.admin = stage.nodes[0].api().WithToken(scene.token)
	var created protocol.BotWithToken
	b.asAdmin("POST", "/api/bots", map[string]any{"name": "Dice"}, &created)
	b.token, scene.vars["discordBot"] = created.Token, created.Bot.User.ID.String()
	add := map[string]any{"botId": created.Bot.User.ID, "actions": append([]string{}, actions...)}
	b.asAdmin("POST", "/api/community/"+scene.vars["community"]+"/bots", add, nil)

	b.ids["bot"] = discordCall[discord.User](b, "GET", "/users/@me", "").ID.String()
	b.ids["guild"] = discordCall[[]discord.OwnGuild](b, "GET", "/users/@me/guilds", "")[0].ID.String()
	for _, c := range discordCall[[]discord.Channel](b, "GET", "/guilds/$guild/channels", "") {
		b.ids[string(c.Name)] = c.ID.String()
	}
	discordCall[[]discord.Member](b, "GET", "/guilds/$guild/members", "") // gives each member an ID
	for _, name := range []string{"me", "founder", "target"} {
		var id string
		if err := stage.db.QueryRow(within(t), `SELECT id::text FROM snowflake WHERE target = $1`, scene.id(name)).Scan(&id); err != nil {
			t.Fatal(err)
		}
		b.ids[name] = id
	}
	return b
}

// asAdmin calls our own API as the bot's owner.
func (b *discordCaller) asAdmin(method, path string, body, reply any) {
	b.t.Helper()
	if err := b.admin.Call(within(b.t), method, path, body, reply); err != nil {
		b.t.Fatalf("%s %s: %v", method, path, err)
	}
}

// expand replaces each $name.
func (b *discordCaller) expand(text string) string {
	var pairs []string
	for name, id := range b.ids {
		pairs = append(pairs, "$"+name, id)
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

// send sends a request to a path below /api/v10. A header has the form "Name: value".
func (b *discordCaller) send(method, path string, body io.Reader, headers ...string) response {
	b.t.Helper()
	req, err := http.NewRequestWithContext(within(b.t), method, b.node.url()+"/api/v10"+b.expand(path), body)
	if err != nil {
		b.t.Fatal(err)
	}
	for _, line := range append([]string{"Authorization: Bot " + b.token, "Content-Type: application/json"}, headers...) {
		name, value, _ := strings.Cut(line, ": ")
		req.Header.Set(name, value)
	}
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		b.t.Fatal(err)
	}
	defer res.Body.Close()
	var text bytes.Buffer
	if _, err := text.ReadFrom(res.Body); err != nil {
		b.t.Fatal(err)
	}
	wantType := "application/json"
	if res.StatusCode == http.StatusNoContent {
		wantType = ""
	}
	if got := res.Header.Get("Content-Type"); got != wantType {
		b.t.Errorf("%s %s: status %d with the content type %q", method, path, res.StatusCode, got)
	}
	expectReplyType(b.t, res, text.String())
	return response{res, text.String()}
}

// discordCall sends JSON, and returns the reply of a request that must succeed.
func discordCall[Reply any](b *discordCaller, method, path, body string, headers ...string) Reply {
	b.t.Helper()
	return discordReply[Reply](b.t, b.send(method, path, strings.NewReader(b.expand(body)), headers...))
}

func discordReply[Reply any](t *testing.T, res response) (reply Reply) {
	t.Helper()
	if res.StatusCode >= 300 || res.body != "" && json.Unmarshal([]byte(res.body), &reply) != nil {
		t.Fatalf("%s %s: %d %s", res.Request.Method, res.Request.URL.Path, res.StatusCode, res.body)
	}
	return reply
}

// expectError fails the test unless a request fails with the status and the code of want.
func (b *discordCaller) expectError(want *discord.Error, method, path, body string, headers ...string) {
	b.t.Helper()
	res := b.send(method, path, strings.NewReader(b.expand(body)), headers...)
	got := discord.Error{Status: res.StatusCode}
	if json.Unmarshal([]byte(res.body), &got) != nil || !got.Is(want) {
		b.t.Errorf("%s %s: %d %s, want %v", method, path, res.StatusCode, res.body, want)
	}
}
