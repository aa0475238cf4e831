package servertest

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
)

// discord sends a request to the second node. Only those about commands have the bot's token.
func (it *interactionTest) discord(method, path, body string) gjson.Result {
	it.t.Helper()
	path = variable.ReplaceAllStringFunc(path, func(name string) string { return it.vars[name[1:]] })
	req, err := http.NewRequestWithContext(within(it.t), method, it.stage.nodes[1].url()+"/api/v10"+path, strings.NewReader(body))
	if err != nil {
		it.t.Fatal(err)
	}
	req.Header.Set("Content-Type", "application/json")
	if !strings.Contains(path, it.vars["token"]) {
		req.Header.Set("Authorization", "Bot "+it.tokens["dice"])
	}
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		it.t.Fatal(err)
	}
	defer res.Body.Close()
	reply, err := io.ReadAll(res.Body)
	if err != nil {
		it.t.Fatal(err)
	}
	expectReplyType(it.t, res, string(reply))
	return gjson.ParseBytes(reply)
}

// TestDiscordInteractions has the gateway on one node, and sends the answers to the other.
func TestDiscordInteractions(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	it := newInteractionTest(t)
	it.vars["token"] = "none yet"
	gateway := connectTyped(t, it.stage.nodes[0], it.tokens["dice"], discord.IntentGuilds)
	start := func(operation, request string) gjson.Result {
		t.Helper()
		it.must("target", operation, request)
		got := gjson.ParseBytes(gateway.Await(discord.EventInteractionCreate).Data)
		it.vars["id"], it.vars["token"] = got.Get("id").Str, got.Get("token").Str
		return got
	}
	const (
		commands = "/applications/$app/commands"
		callback = "/interactions/$id/$token/callback?with_response=true"
		answers  = "/webhooks/$app/$token"
		button   = `{"type":1,"components":[{"type":2,"style":1,"label":"Again","custom_id":"again"}]}`
	)
	it.vars["app"] = it.discord("GET", "/users/@me", "").Get("id").Str
	registered := it.discord("PUT", commands, `[
		{"name":"roll","description":"d","options":[{"type":1,"name":"die","description":"d","options":[
			{"type":4,"name":"sides","description":"d","choices":[{"name":"Six","value":6}]},{"type":6,"name":"for","description":"d"}]}]},
		{"name":"reset","description":"d","default_member_permissions":"0"}]`)
	it.expect(registered, "0.options.0.options.0.choices", `[{"name":"Six","value":6}]`, "1.default_member_permissions", "0")
	it.vars["command"] = registered.Get("0.id").Str
	it.expect(it.discord("PATCH", commands+"/$command", `{"description":"Roll"}`), "id", "$command", "description", "Roll", "options.#", "1")
	listed := it.must("target", "command.list", `{"channelId":"$second"}`)
	it.expect(listed, "commands.#.name", `["roll"]`)
	it.vars["roll"] = listed.Get("commands.0.id").Str

	got := start("command.use", `{"channelId":"$second","commandId":"$roll","subcommand":["die"],
		"options":[{"name":"sides","value":"6"},{"name":"for","value":"$dice"}]}`)
	it.expect(got, "type", "2", "data.id", "$command", "data.options.0.name", "die", "data.options.0.options.#.value", `[6,"$app"]`,
		"data.resolved.users.$app|bot", "true", "data.resolved.members.$app|roles.#", "1", "entitlements", "[]")
	if member, bot := discord.Permissions(got.Get("member.permissions").Uint()), discord.Permissions(got.Get("app_permissions").Uint()); !member.Has(discord.SendMessages) ||
		bot.Has(discord.SendMessages) {
		t.Errorf("the member has the permissions %d, and the bot %d", member, bot)
	}
	it.expect(it.discord("POST", callback, `{"type":5}`), "interaction.response_message_loading", "true", "resource.message.type", "20")
	it.expect(it.discord("POST", callback, `{"type":5}`), "code", "40060")
	edited := it.discord("PATCH", answers+"/messages/%40original", `{"components":[{"type":17,"components":[{"type":10,"content":"4"},`+button+`]}]}`)
	it.expect(edited, "flags", "0", "embeds.0.description", "4", "components.0.components.0.custom_id", "again", "interaction_metadata.id", "$id")
	it.vars["whisper"] = it.discord("POST", answers, `{"content":"psst","flags":64}`).Get("id").Str
	it.expect(it.discord("PATCH", answers+"/messages/$whisper", `{"content":"hush"}`), "id", "$whisper", "flags", "64", "content", "hush")
	it.discord("DELETE", answers+"/messages/$whisper", "")
	it.expect(it.discord("GET", answers+"/messages/$whisper", ""), "code", "10008")
	it.expect(it.discord("POST", answers+"-wrong", `{"content":"x"}`), "code", "10015")

	it.vars["answer"] = it.must("target", "message.list", `{"channelId":"$second"}`).Get("messages.0.id").Str
	got = start("component.use", `{"channelId":"$second","messageId":"$answer","customId":"again"}`)
	it.expect(got, "type", "3", "data.component_type", "2", "message.id", edited.Get("id").Str)
	it.expect(it.discord("POST", callback, `{"type":9,"data":{"custom_id":"m","title":"Sides","components":[
		{"type":1,"components":[{"type":4,"style":1,"label":"Sides","custom_id":"sides"}]},
		{"type":18,"label":"For","component":{"type":5,"custom_id":"for"}}]}}`), "resource.type", "9")
	it.vars["opener"] = gjson.GetBytes(it.user.awaitFrame("the modal", func(f frame) bool { return gjson.GetBytes(f.D, "modal").Exists() }).D, "id").Str
	got = start("modal.submit", `{"channelId":"$second","interactionId":"$opener",
		"fields":[{"customId":"sides","values":["20"]},{"customId":"for","values":["$dice"]}]}`)
	it.expect(got, "type", "5", "data.components.0.components.0.value", "20", "data.components.1.component.values", `["$app"]`)
	it.expect(it.discord("POST", callback, `{"type":7,"data":{"content":"17","components":[]}}`),
		"resource.message.id", edited.Get("id").Str, "resource.message.content", "17", "resource.message.components", "[]")

	n := it.stage.nodes[1] // logs the refused requests
	await(t, "the log has a callback", func() bool {
		n.mu.Lock()
		defer n.mu.Unlock()
		log := strings.Join(n.logs, "\n")
		if strings.Contains(log, "/"+protocol.InteractionTokenPrefix) {
			t.Fatal("the log has the token of an interaction")
		}
		return strings.Contains(log, "/TOKEN/callback")
	})
}
