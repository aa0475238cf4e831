package servertest

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// interactionTest has a member who uses a bot. The member is on the first node, where the bot also has its socket, and
// the bot sends its requests to the second. The bot may read, but not send.
type interactionTest struct {
	*scene
	t         *testing.T
	tokens    map[string]string // by name in the scene
	user, bot *nativeClient
}

func newInteractionTest(t *testing.T) *interactionTest {
	t.Helper()
	return newInteractionTestIn(t, sharedStage(t).newCommunity(t, personaOf('A')))
}

func newInteractionTestIn(t *testing.T, s *scene) *interactionTest {
	t.Helper()
	it, stage := &interactionTest{scene: s, t: t}, s.stage
	it.tokens = map[string]string{"me": it.token}
	for _, name := range []string{"target", "witness"} {
		it.tokens[name] = stage.token(t, it.id(name), newID())
	}
	created := it.must("me", "bot.create", `{"name":"Dice"}`)
	it.vars["dice"], it.tokens["dice"] = created.Get("bot.user.id").Str, created.Get("token").Str
	it.must("me", "bot.add", `{"communityId":"$community","botId":"$dice","actions":[]}`)
	it.overrideForBot("second", "CREATE_MESSAGE")
	it.user = dialNative(t, stage.nodes[0], it.tokens["target"])
	it.user.awaitEvent("ready")
	return it
}

func (it *interactionTest) overrideForBot(channel, denied string) {
	it.t.Helper()
	it.must("me", "override.set",
		`{"id":"$`+channel+`","preset":"CUSTOM","overwrites":[{"targetType":"MEMBER","userId":"$dice","allow":[],"deny":["`+denied+`"]}]}`)
}

func (it *interactionTest) try(caller, operation, request string) answer {
	it.t.Helper()
	all, n := protocol.Operations(), it.stage.nodes[0]
	if caller == "dice" {
		n = it.stage.nodes[1]
	}
	op := all[slices.IndexFunc(all, func(o *protocol.Operation) bool { return o.Name == operation })]
	return call{op, it.fill(it.t, request)}.send(it.t, n, it.tokens[caller])
}

func (it *interactionTest) must(caller, operation, request string) gjson.Result {
	it.t.Helper()
	got := it.try(caller, operation, request)
	if got.status >= 300 {
		it.t.Fatalf("%s %s: %s", operation, request, got)
	}
	return gjson.Parse(got.body)
}

func (it *interactionTest) mustFail(caller, operation, request string, reason protocol.Reason) {
	it.t.Helper()
	if got := it.try(caller, operation, request); gjson.Get(got.body, "errorCode").Str != string(reason) {
		it.t.Errorf("%s %s: %s, want %s", operation, request, got, reason)
	}
}

// expect compares values of got with pairs of a path and a text.
func (it *interactionTest) expect(got gjson.Result, pairs ...string) {
	it.t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		want := variable.ReplaceAllStringFunc(pair[1], func(name string) string { return it.vars[name[1:]] })
		if value := got.Get(variable.ReplaceAllStringFunc(pair[0], func(name string) string { return it.vars[name[1:]] })).String(); value != want {
			it.t.Errorf("%s is %q, want %q, in %s", pair[0], value, want, got.Raw)
		}
	}
}

// start lets the member begin an interaction, whose ID becomes $interaction, and returns what the bot receives.
func (it *interactionTest) start(operation, request string) gjson.Result {
	it.t.Helper()
	it.vars["interaction"] = it.must("target", operation, request).Get("id").Str
	return gjson.ParseBytes(it.bot.awaitFrame("the interaction", func(f frame) bool {
		return f.Ev == "interactionCreated" && gjson.GetBytes(f.D, "id").Str == it.vars["interaction"]
	}).D)
}

func (it *interactionTest) userEvent(name string) gjson.Result {
	it.t.Helper()
	return gjson.ParseBytes(it.user.awaitEvent(name).D)
}

func (it *interactionTest) upload(caller, name string) {
	it.t.Helper()
	file := uploader{it.t, it.stage.nodes[0], it.tokens[caller]}.mustUpload(name+".txt", "text/plain", []byte(name),
		map[string]any{"resourceType": protocol.FileAttachment})
	it.vars[name] = file.ID.String()
}

func textContent(text, rich string) string {
	quoted, _ := json.Marshal(text)
	return `{"spans":[{"type":"PLAINTEXT","text":` + string(quoted) + `}],"rich":{` + rich + `}}`
}

const (
	nativeCommands = `{"commands":[
		{"type":"CHAT","name":"roll","description":"d","options":[
			{"type":"STRING","name":"secret","description":"d","autocomplete":true},
			{"type":"MENTIONABLE","name":"who","description":"d"},
			{"type":"CHANNEL","name":"where","description":"d","channelTypes":["TEXT"]},
			{"type":"ATTACHMENT","name":"file","description":"d"}]},
		{"type":"CHAT","name":"kick","description":"d","needs":["KICK_USER"],"notInDms":true},
		{"type":"MESSAGE","name":"Quote"}]}`
	useRoll      = `{"channelId":"$second","commandId":"$roll"}`
	nativeButton = `"components":[{"components":[{"type":"BUTTON","style":"PRIMARY","label":"Again","customId":"again"}]}]`
)

func TestInteractions(t *testing.T) {
	testenv.Part(t, "bots")
	t.Parallel()
	it := newInteractionTest(t)
	it.testRegistration()
	it.mustFail("target", "command.use", useRoll, protocol.ReasonBotOffline)
	it.bot = dialNative(t, it.stage.nodes[0], it.tokens["dice"])
	it.bot.awaitEvent("ready")
	it.testValues()
	it.testPublicAnswers()
	it.testPrivateAnswers()
	it.testThreadAndDM()
	it.testExpiry()
	it.testLostAccess()
}

func (it *interactionTest) testRegistration() {
	first := it.must("dice", "command.set", nativeCommands)
	it.vars["roll"], it.vars["kick"], it.vars["quote"] = first.Get("0.id").Str, first.Get("1.id").Str, first.Get("2.id").Str
	it.expect(it.userEvent("commandsChanged"), "botId", "$dice")
	it.expect(it.must("dice", "command.set", nativeCommands), "0.id", "$roll", "0.updatedAt", first.Get("0.updatedAt").Str)

	it.vars["local"] = it.must("dice", "command.save", `{"communityId":"$community","command":{"type":"USER","name":"Hug"}}`).Get("id").Str
	it.expect(it.userEvent("commandsChanged"), "communityId", "$community") // so the repeated list has caused none
	it.mustFail("dice", "command.save", `{"communityId":"`+newID().String()+`","command":{"type":"USER","name":"Hug"}}`, protocol.ReasonForbidden)
	it.expect(it.must("target", "command.list", `{"channelId":"$second"}`), "commands.#.name", `["Hug","Quote","roll"]`, "bots.#.id", `["$dice"]`)
	it.expect(it.must("me", "command.list", `{"channelId":"$second"}`), "commands.#", "4")
	it.must("dice", "command.delete", `{"communityId":"$community","id":"$local"}`)
	it.expect(it.must("dice", "command.mine", `{"communityId":"$community"}`), "#", "0")
	it.mustFail("target", "command.use", `{"channelId":"$second","commandId":"$kick"}`, protocol.ReasonCommandNotFound)
}

func (it *interactionTest) testValues() {
	it.upload("target", "mine")
	it.upload("witness", "theirs")
	it.must("target", "channelmember.leave", `{"channelId":"$hidden"}`)
	for name, values := range map[string][]string{"who": {"$second"}, "where": {"$hidden", "$voice", "$category"}, "file": {"$theirs"}} {
		for _, value := range values {
			request := `{"channelId":"$second","commandId":"$roll","options":[{"name":"` + name + `","value":"` + value + `"}]}`
			it.expect(gjson.Parse(it.try("target", "command.use", request).body), "details.brokenRules.0.field", name)
		}
	}
	got := it.start("command.use", `{"channelId":"$second","commandId":"$roll","locale":"de","options":[
		{"name":"who","value":"$role"},{"name":"where","value":"$general"},{"name":"file","value":"$mine"}]}`)
	it.expect(got, "user.id", "$target", "locale", "de", "resolved.roleIds.0", "$role", "resolved.channels.0.name", "general",
		"resolved.attachments.0.filename", "mine.txt")
	it.must("dice", "file.metadata", `{"id":"$mine"}`)

	it.expect(it.start("command.complete", `{"channelId":"$second","commandId":"$roll","focused":"secret","nonce":"n"}`), "type", "AUTOCOMPLETE")
	it.mustFail("dice", "interaction.answer", `{"id":"$interaction","type":"THINKING"}`, protocol.ReasonValidationFailed)
	it.must("dice", "interaction.answer", `{"id":"$interaction","type":"CHOICES","choices":[{"name":"Six","value":"6"}]}`)
	it.expect(it.userEvent("interactionAnswered"), "nonce", "n", "choices.0.name", "Six")
}

func (it *interactionTest) testPublicAnswers() {
	it.mustFail("dice", "message.send", `{"channelId":"$second","spans":[{"type":"PLAINTEXT","text":"x"}]}`, protocol.ReasonDeniedInChannel)
	it.start("command.use", `{"channelId":"$second","commandId":"$roll","options":[{"name":"secret","value":"swordfish"}]}`)
	it.mustFail("dice", "interaction.followUp", `{"id":"$interaction","content":`+textContent("early", "")+`}`, protocol.ReasonInteractionNotFound)
	it.mustFail("dice", "interaction.answer", `{"id":"$interaction","type":"MESSAGE"}`, protocol.ReasonValidationFailed)
	thinking := it.must("dice", "interaction.answer", `{"id":"$interaction","type":"THINKING"}`).Get("message")
	it.expect(thinking, "extra.interaction.thinking", "true", "extra.interaction.userId", "$target", "spans.1.text", "Thinking…\nAnswer to /roll")
	it.mustFail("dice", "interaction.answer", `{"id":"$interaction","type":"THINKING"}`, protocol.ReasonAlreadyAnswered)
	it.vars["answer"] = thinking.Get("id").Str
	it.must("dice", "interaction.followUp", `{"id":"$interaction","content":`+textContent("4", nativeButton)+`}`)
	seen := it.must("witness", "message.get", `{"id":"$answer"}`)
	it.expect(seen, "extra.interaction.thinking", "", "editedAt", "", "spans.#.text", `["4","\n[Again]\nAnswer to /roll"]`)
	if strings.Contains(seen.Raw, "swordfish") {
		it.t.Errorf("the answer reveals an option: %s", seen.Raw)
	}
	elsewhere := `{"id":"$interaction","content":{"channelId":"$general","spans":[{"type":"PLAINTEXT","text":"more"}]}}`
	more := it.must("dice", "interaction.followUp", elsewhere)
	it.expect(more, "channelId", "$second", "extra.interaction.followUp", "true")
	it.vars["more"] = more.Get("id").Str
	it.must("dice", "interaction.deleteAnswer", `{"id":"$interaction","messageId":"$more"}`)
	it.mustFail("dice", "interaction.getAnswer", `{"id":"$interaction","messageId":"$more"}`, protocol.ReasonMessageNotFound)

	it.expect(it.start("command.use", `{"channelId":"$second","commandId":"$quote","targetId":"$answer"}`), "message.id", "$answer")
	it.mustFail("dice", "interaction.getAnswer", `{"id":"$interaction","messageId":"$answer"}`, protocol.ReasonMessageNotFound)
	it.mustFail("target", "command.use", `{"channelId":"$general","commandId":"$quote","targetId":"$answer"}`, protocol.ReasonMessageNotFound)

	it.mustFail("target", "component.use", `{"channelId":"$second","messageId":"$answer","customId":"other"}`, protocol.ReasonComponentNotFound)
	it.start("component.use", `{"channelId":"$second","messageId":"$answer","customId":"again"}`)
	it.must("dice", "interaction.answer", `{"id":"$interaction","type":"MODAL","modal":{"customId":"m","title":"Sides","fields":[
		{"label":"Sides","component":{"type":"TEXT_INPUT","style":"SHORT","customId":"sides"}}]}}`)
	it.vars["opener"] = it.vars["interaction"]
	const submit = `{"channelId":"$second","interactionId":"$opener","fields":[{"customId":"sides","values":["20"]}]}`
	it.mustFail("witness", "modal.submit", submit, protocol.ReasonInteractionNotFound)
	it.expect(it.start("modal.submit", submit), "fields.0.values.0", "20", "message.id", "$answer")
	updated := it.must("dice", "interaction.answer", `{"id":"$interaction","type":"UPDATE","content":`+textContent("17", "")+`}`)
	it.expect(updated, "message.id", "$answer", "message.spans.0.text", "17", "message.extra.components.#", "1")
	it.mustFail("target", "modal.submit", submit, protocol.ReasonInteractionNotFound)
}

func (it *interactionTest) testPrivateAnswers() {
	it.start("command.use", useRoll)
	it.must("dice", "interaction.answer", `{"id":"$interaction","type":"THINKING","private":true}`)
	it.vars["whisper"] = it.userEvent("privateAnswer").Get("message.id").Str
	it.upload("dice", "result")
	it.must("dice", "interaction.editAnswer",
		`{"id":"$interaction","messageId":"original","content":{"attachments":["$result"],"rich":{`+nativeButton+`}}}`)
	it.expect(it.userEvent("privateAnswer"), "message.id", "$whisper", "message.extra.interaction.thinking", "", "message.attachments.#", "1")
	it.must("target", "file.metadata", `{"id":"$result"}`)
	it.must("dice", "file.metadata", `{"id":"$result"}`)

	const press = `{"channelId":"$second","messageId":"$whisper","customId":"again"}`
	it.mustFail("witness", "component.use", press, protocol.ReasonMessageNotFound)
	it.mustFail("witness", "file.metadata", `{"id":"$result"}`, protocol.ReasonForbidden)
	it.must("witness", "privateAnswer.dismiss", `{"id":"$whisper"}`)
	it.expect(it.must("witness", "privateAnswer.list", `{"channelId":"$second"}`), "#", "0")
	it.expect(it.must("me", "message.list", `{"channelId":"$second"}`), "messages.#.id", `["$answer"]`)

	it.start("component.use", press)
	it.must("dice", "interaction.answer", `{"id":"$interaction","type":"DEFERRED_UPDATE"}`)
	it.must("dice", "interaction.editAnswer", `{"id":"$interaction","messageId":"original","content":`+textContent("5", "")+`}`)
	it.expect(it.must("target", "privateAnswer.list", `{"channelId":"$second"}`), "#.spans.0.text", `["5"]`)
	it.must("dice", "interaction.deleteAnswer", `{"id":"$interaction","messageId":"original"}`)
	it.expect(it.userEvent("privateAnswerDeleted"), "messageId", "$whisper")
}

func (it *interactionTest) testThreadAndDM() {
	reply := `{"id":"$interaction","type":"MESSAGE","content":` + textContent("6", "") + `}`
	it.start("command.use", `{"channelId":"$second","parentMessageId":"$answer","commandId":"$roll"}`)
	it.expect(it.must("dice", "interaction.answer", reply), "message.parentMessageId", "$answer")

	it.vars["chat"] = it.must("target", "dm.create", `{"userIds":["$dice"]}`).Get("id").Str
	it.expect(it.must("target", "command.list", `{"directMessageGroupId":"$chat"}`), "commands.#.name", `["Quote","roll"]`)
	it.start("command.use", `{"directMessageGroupId":"$chat","commandId":"$roll"}`)
	it.expect(it.must("dice", "interaction.answer", reply), "message.directMessageGroupId", "$chat")
}

func (it *interactionTest) testExpiry() {
	it.start("command.use", useRoll)
	it.stage.exec(it.t, `UPDATE interaction SET answer_by = now() - interval '1 hour' WHERE id = $1`, it.id("interaction"))
	it.mustFail("dice", "interaction.answer", `{"id":"$interaction","type":"THINKING"}`, protocol.ReasonInteractionNotFound)
	it.stage.exec(it.t, `UPDATE interaction SET expires_at = now() - interval '1 hour' WHERE bot_id = $1`, it.id("dice"))
	if got := it.try("dice", "file.metadata", `{"id":"$mine"}`); got.status < http.StatusBadRequest {
		it.t.Errorf("the bot still reads the attachment of an expired interaction: %s", got)
	}
}

func (it *interactionTest) testLostAccess() {
	const press = `{"channelId":"$second","messageId":"$answer","customId":"again"}`
	it.start("component.use", press)
	it.must("dice", "interaction.answer", `{"id":"$interaction","type":"DEFERRED_UPDATE"}`)
	it.overrideForBot("second", "READ_CHANNEL")
	for _, isPrivate := range []string{"true", "false"} {
		it.mustFail("dice", "interaction.followUp", `{"id":"$interaction","private":`+isPrivate+`,"content":`+textContent("x", "")+`}`, protocol.ReasonForbidden)
	}
	it.mustFail("dice", "interaction.getAnswer", `{"id":"$interaction","messageId":"original"}`, protocol.ReasonMessageNotFound)
	it.expect(it.must("target", "command.list", `{"channelId":"$second"}`), "commands.#", "0")
	it.mustFail("target", "command.use", useRoll, protocol.ReasonCommandNotFound)
	it.mustFail("target", "component.use", press, protocol.ReasonComponentNotFound)

	it.must("me", "moderation.timeout", `{"communityId":"$community","userId":"$target","durationSeconds":600}`)
	it.expect(it.must("target", "command.list", `{"channelId":"$general"}`), "commands.#", "0")
	it.mustFail("target", "command.use", `{"channelId":"$general","commandId":"$roll"}`, protocol.ReasonTimedOut)
	it.mustFail("target", "component.use", press, protocol.ReasonTimedOut)
}
