package servertest

import (
	"encoding/json"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// autoModTest is a scene in which the founder writes rules for a member on another node.
type autoModTest struct {
	*scene
	t             *testing.T
	admin, member *nativeClient
	requests      int64
}

func newAutoModTest(t *testing.T) *autoModTest {
	t.Helper()
	return newAutoModTestAs(t, 'm')
}

func newAutoModTestAs(t *testing.T, letter byte) *autoModTest {
	t.Helper()
	t.Parallel()
	stage := sharedStage(t)
	a := &autoModTest{scene: stage.newScene(t, personaOf(letter)), t: t}
	a.admin, a.member = dialNative(t, stage.nodes[0], a.adminToken()), dialNative(t, stage.nodes[1], a.token)
	a.admin.awaitEvent("ready")
	a.member.awaitEvent("ready")
	return a
}

func (a *autoModTest) adminToken() string { return a.stage.token(a.t, a.id("founder"), newID()) }

// try calls an operation in the scene's community. fields are members of a JSON object, with $names as in matrix.txt.
func (a *autoModTest) try(c *nativeClient, op, fields string) frame {
	a.t.Helper()
	a.requests++
	request := strings.TrimSuffix(`{"communityId":"$community",`+fields, ",") + "}"
	return c.call(a.requests, op, json.RawMessage(os.Expand(request, func(name string) string { return a.vars[name] })))
}

func (a *autoModTest) must(c *nativeClient, op, fields string) string {
	a.t.Helper()
	reply := a.try(c, op, fields)
	if reply.Err != nil {
		a.t.Fatalf("%s %s: %+v", op, fields, reply.Err)
	}
	return string(reply.OK)
}

func (a *autoModTest) mustBlock(op, fields string) {
	a.t.Helper()
	if reply := a.try(a.member, op, fields); reply.Err == nil || reply.Err.Message != "Blocked by AutoMod: Not here" {
		a.t.Errorf("%s %s is not blocked: %+v", op, fields, reply.Err)
	}
}

func (a *autoModTest) setRule(settings string) {
	a.t.Helper()
	a.must(a.admin, "automod.update", `"ruleId":"$autoModRule","rule":{"name":"Scams","enabled":true,"explanation":"Not here",`+settings+`}`)
}

func (a *autoModTest) awaitAnswer(op, text string) {
	a.t.Helper()
	await(a.t, op+" has "+text, func() bool { return strings.Contains(a.must(a.admin, op, ""), text) })
}

const blocksScams = `"kind":"WORDS","words":["scam"],"block":true`

func saying(text string) string {
	return `"attachments":[],"spans":[{"type":"PLAINTEXT","text":"` + text + `"}]`
}

func sayingIn(channel, text string) string { return `"channelId":"$` + channel + `",` + saying(text) }

func TestAutoModBlocksEveryPath(t *testing.T) {
	testenv.Part(t, "server")
	a := newAutoModTest(t)
	a.must(a.member, "message.edit", `"id":"$ownDirect",`+saying("scam"))
	a.must(a.member, "message.send", sayingIn("general", "the channel now caches that there is no rule"))
	a.stage.exec(t, `UPDATE file SET filename = 'a_scam.png' WHERE id = $1`, a.id("upload"))
	a.setRule(blocksScams + `,"alert":true`)
	for _, c := range [][2]string{
		{"clip.share", `"clipId":"$clip","destination":"channel","targetChannelId":"$general","caption":"scam"`},
		{"message.send", sayingIn("general", "s**са**m")},
		{"message.send", `"channelId":"$general","attachments":["$upload"],"spans":[{"type":"PLAINTEXT","text":""}]`},
		{"message.edit", `"id":"$own",` + saying("scam")},
		{"message.edit", `"id":"$own","attachments":["$upload"]`},
		{"attachment.add", `"id":"$own","fileId":"$upload"`},
		{"message.forward", `"channelId":"$general","messageId":"$ownDirect"`},
		{"thread.reply", `"parentMessageId":"$message",` + saying("scam")},
		{"thread.update", `"parentMessageId":"$message","name":"scam"`},
		{"post.create", `"name":"scam",` + sayingIn("forum", "fine")},
		{"poll.create", `"channelId":"$general","question":"scam?","answers":[{"text":"Yes"}]`},
		{"poll.create", `"channelId":"$general","question":"Lunch?","answers":[{"text":"scam"}]`},
		{"reaction.add", `"messageId":"$message","emoji":"scam"`},
		{"nickname.setOwn", `"nickname":"ＳＣＡＭ"`},
	} {
		a.setRule(blocksScams + `,"alert":true`) // so that each path has to fetch the rules
		a.mustBlock(c[0], c[1])
	}
	old, body := newSocketClient(t, "member", a.vars["me"], a.token, a.stage.nodes[0]), load.MessageBody(a.vars["general"], "scam")
	if err := old.api.Call(within(t), "POST", "/api/messages", body, nil); status(err) != 403 || !strings.Contains(err.Error(), "AUTOMOD_BLOCKED") {
		t.Errorf("REST: %v", err)
	}
	if err := old.socket.Emit("sendMessage", body); err != nil {
		t.Fatal(err)
	}
	old.awaitEvent("exception", "Blocked by AutoMod: Not here")
	if page := a.must(a.admin, "message.list", `"channelId":"$general"`); strings.Contains(page, "scam") {
		t.Errorf("a blocked text is in the history: %s", page)
	}
	a.must(a.member, "message.send", `"directMessageGroupId":"$dm",`+saying("scam"))
	a.must(a.admin, "automod.delete", `"ruleId":"$autoModRule"`)
	a.must(a.member, "message.send", sayingIn("general", "scam"))
}

func TestAutoModExemptions(t *testing.T) {
	testenv.Part(t, "server")
	a := newAutoModTest(t)
	a.setRule(blocksScams + `,"exemptRoleIds":["$role"],"exemptChannelIds":["$private"]`)
	scam := sayingIn("general", "scam")
	a.must(a.admin, "message.send", scam)
	a.must(a.member, "message.send", sayingIn("private", "scam"))
	a.mustBlock("message.send", scam)
	a.must(a.admin, "role.assign", `"userId":"$me","roleId":"$role"`)
	a.must(a.member, "message.send", scam)
	a.must(a.admin, "role.unassign", `"userId":"$me","roleId":"$role"`)
	a.mustBlock("message.send", scam)

	a.stage.exec(t, `UPDATE app_user SET created_at = now() - interval '90 minutes' WHERE id = $1`, a.id("me"))
	a.setRule(`"kind":"NEW_ACCOUNTS","accountAgeHours":2,"block":true`)
	a.mustBlock("message.send", scam)
	a.setRule(`"kind":"NEW_ACCOUNTS","accountAgeHours":1,"block":true`)
	a.must(a.member, "message.send", scam)

	a.token = a.adminToken()
	webhook := newHook(t, a.scene, "general", protocol.WebhookDiscord)
	a.setRule(blocksScams)
	webhook.expect(204, "POST", webhook.path(), `{"content":"scam"}`)
	a.setRule(blocksScams + `,"checkBots":true,"alert":true`)
	webhook.expect(400, "POST", webhook.path(), `{"embeds":[{"title":"a relayed scam"}]}`)
	webhook.expect(204, "POST", webhook.path(), `{"content":"fine"}`)
	a.awaitAnswer("report.list", "a relayed scam")
}

func TestAutoModChecksAdminBots(t *testing.T) {
	testenv.Part(t, "server")
	a := newAutoModTestAs(t, 'B')
	const checksBots, exemptsBot = blocksScams + `,"checkBots":true`, `,"exemptRoleIds":["$botRole"]`
	scam := sayingIn("general", "scam")
	a.setRule(blocksScams)
	a.must(a.member, "message.send", scam)
	for rule, want := range map[string]string{checksBots: `"caught":1`, checksBots + exemptsBot: `"caught":0`} {
		if got := a.must(a.admin, "automod.dryRun", `"rule":{"name":"x",`+rule+`}`); !strings.Contains(got, want) {
			t.Errorf("the dry run of %s lacks %s: %s", rule, want, got)
		}
	}
	a.setRule(checksBots)
	a.mustBlock("message.send", scam)
	a.mustBlock("message.edit", `"id":"$own","rich":{"embeds":[{"footer":"scam"}]}`)
	a.setRule(checksBots + exemptsBot)
	a.must(a.member, "message.send", scam)
}

func TestAutoModAlertsAndTimesOut(t *testing.T) {
	testenv.Part(t, "server")
	a := newAutoModTest(t)
	a.setRule(`"kind":"LINKS","alert":true`)
	a.must(a.member, "message.send", sayingIn("general", "[look](<https://a.invalid>)"))
	a.awaitAnswer("report.list", "a.invalid")

	a.setRule(blocksScams + `,"timeoutSeconds":600`)
	a.mustBlock("message.send", sayingIn("general", "scam"))
	a.admin.awaitEvent("userTimedOut")
	await(t, "the timeout applies", func() bool {
		reply := a.try(a.member, "message.send", sayingIn("private", "fine"))
		return reply.Err != nil && reply.Err.Code == string(protocol.CodeTimedOut)
	})
	for _, list := range []string{"audit.list", "moderation.logs", "moderation.timeouts"} {
		if got := a.must(a.admin, list, ""); strings.Count(got, "AutoMod: Scams") != 1 {
			t.Errorf("%s must have the timeout once: %s", list, got)
		}
	}
}

func TestAutoModStopsSimultaneousRepeats(t *testing.T) {
	testenv.Part(t, "server")
	a := newAutoModTest(t)
	a.setRule(`"kind":"REPEATS","limit":2,"block":true`)
	var sends sync.WaitGroup
	var blocked atomic.Int32
	for i, channel := range []string{"general", "private", "forum"} {
		sends.Go(func() {
			body := load.MessageBody(a.vars[channel], "Free gift"+strings.Repeat("!", i))
			if err := a.stage.nodes[i%2].api().WithToken(a.token).Call(within(t), "POST", "/api/messages", body, nil); err != nil {
				if blocked.Add(1); !strings.Contains(err.Error(), "REPEATS") {
					t.Error(err)
				}
			}
		})
	}
	if sends.Wait(); blocked.Load() != 1 {
		t.Errorf("%d of 3 messages were blocked, want 1", blocked.Load())
	}
	a.must(a.member, "message.send", sayingIn("general", "Something else"))
	if got := a.must(a.admin, "automod.dryRun", `"rule":{"name":"x","kind":"REPEATS","limit":1,"block":true}`); strings.Count(got, "Free gift") != 1 {
		t.Errorf("the dry run must catch the second message: %s", got)
	}
}

// With a rule on repeats, every message waits for the community, so many are waiting whenever permissions change.
func TestWaitingMessagesSurviveAChangeOfRules(t *testing.T) {
	testenv.Part(t, "server")
	a := newAutoModTest(t)
	api := a.stage.nodes[1].api().WithToken(a.token)
	a.setRule(`"kind":"REPEATS","limit":2,"block":true`)
	for round := range 8 {
		var sends sync.WaitGroup
		for i := range 10 {
			sends.Go(func() {
				if err := api.Call(within(t), "POST", "/api/messages", load.MessageBody(a.vars["general"], variedText(round, i)),
					nil); err != nil {
					t.Error(err)
				}
			})
		}
		a.setRule(`"kind":"REPEATS","block":true,"limit":` + strconv.Itoa(3+round))
		sends.Wait()
	}
}

func TestAutoModCoversNames(t *testing.T) {
	testenv.Part(t, "server")
	a := newAutoModTest(t)
	reader := dialNative(t, a.stage.nodes[0], a.token)
	reader.awaitEvent("ready")
	awaitNickname := func(user, start string) {
		t.Helper()
		if got := string(reader.awaitEvent("nicknameChanged").D); !strings.Contains(got, a.vars[user]) || !strings.Contains(got, `"nickname":`+start) {
			t.Fatalf("got %s, want a nickname of %s that begins with %s", got, user, start)
		}
	}
	a.must(a.member, "profile.update", `"displayName":"Scam King"`)
	a.setRule(blocksScams + `,"alert":true`)
	a.must(a.member, "message.send", sayingIn("general", "my name is older than the rule"))
	awaitNickname("me", `"Member `)
	a.awaitAnswer("report.list", "Scam King")
	a.mustBlock("nickname.setOwn", `"nickname":""`)
	a.must(a.member, "profile.update", `"displayName":"Wren"`)
	awaitNickname("me", "null")
	a.must(a.member, "profile.update", `"displayName":"Sсаm Wren"`)
	awaitNickname("me", `"Member `)
	a.must(a.admin, "nickname.set", `"userId":"$me","nickname":"Little Wren"`)
	awaitNickname("me", `"Little Wren`)
	if log := a.must(a.admin, "audit.list", ""); !strings.Contains(log, "Little Wren") || !strings.Contains(log, "AutoMod: Scams") {
		t.Errorf("the audit log lacks a nickname: %s", log)
	}

	a.stage.exec(t, `UPDATE app_user SET display_name = 'scam' WHERE id = $1`, a.id("stranger"))
	a.must(a.admin, "member.add", `"userId":"$stranger"`)
	awaitNickname("stranger", `"Member `)
}

// TestAutoModHidesChannels lets the member edit rules, but not see the hidden channel.
func TestAutoModHidesChannels(t *testing.T) {
	testenv.Part(t, "server")
	a := newAutoModTest(t)
	target := dialNative(t, a.stage.nodes[0], a.stage.token(t, a.id("target"), newID()))
	target.awaitEvent("ready")
	a.must(target, "message.send", sayingIn("general", "an open scam"))
	a.must(target, "message.send", sayingIn("hidden", "a secret scam"))
	a.must(a.admin, "message.send", sayingIn("general", "an exempt scam"))
	a.setRule(blocksScams + `,"exemptChannelIds":["$hidden"]`)
	a.must(a.admin, "role.update", `"roleId":"$role","actions":["UPDATE_COMMUNITY","VIEW_MODERATION_LOGS"]`)
	a.must(a.admin, "role.assign", `"userId":"$me","roleId":"$role"`)
	if reply := a.try(a.member, "automod.create", `"rule":{"name":"x","enabled":true,"timeoutSeconds":60,`+blocksScams+`}`); reply.Err == nil {
		t.Error("a member who can't time out has a rule do it")
	}

	rule := `"rule":{"name":"Scams","enabled":true,` + blocksScams + `}`
	var run protocol.DryRun
	if err := json.Unmarshal([]byte(a.must(a.member, "automod.dryRun", rule)), &run); err != nil ||
		run.Caught != 1 || run.Exempt != 1 || run.Hits[0].Text != "an open scam" {
		t.Errorf("dry run = %+v, %v", run, err)
	}
	seen := a.must(a.member, "automod.list", "") + a.must(a.member, "automod.update", `"ruleId":"$autoModRule",`+rule) + a.must(a.member, "audit.list", "")
	if strings.Contains(seen, a.vars["hidden"]) {
		t.Errorf("an answer names the hidden channel: %s", seen)
	}
	a.must(target, "message.send", sayingIn("hidden", "this scam is still exempt"))
}
