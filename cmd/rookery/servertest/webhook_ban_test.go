package servertest

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// bannedHook is a webhook in the channel "general" whose URL the moderator "target" has.
type bannedHook struct {
	*interactionTest
	hook *hook
}

func newBannedHook(t *testing.T, stage *stage) bannedHook {
	t.Helper()
	it := newInteractionTestIn(t, stage.newCommunity(t, personaOf('A')))
	for _, name := range []string{"owner", "founder"} {
		session := newID()
		it.tokens[name] = it.stage.token(t, it.id(name), session)
		it.stage.exec(t, `INSERT INTO reauthentication (user_id, session_id, expires_at) VALUES ($1, $2, 'infinity')`, it.id(name), session)
	}
	it.must("me", "role.assign", `{"communityId":"$community","userId":"$target","roleId":"$moderatorRole"}`)
	b := bannedHook{it, newHook(t, it.scene, "general", protocol.WebhookDiscord)}
	b.vars["hook"] = b.hook.ID.String()
	b.resetURL("target")
	return b
}

const ofHook = `{"channelId":"$general","webhookId":"$hook"`

func (b bannedHook) resetURL(caller string) {
	b.t.Helper()
	if err := json.Unmarshal([]byte(b.must(caller, "webhook.renew", ofHook+`}`).Raw), &b.hook.Webhook); err != nil {
		b.t.Fatal(err)
	}
}

func (b bannedHook) expectStopped(isStopped bool) {
	b.t.Helper()
	b.hook.expect(map[bool]int{true: 403, false: 204}[isStopped], "POST", b.hook.path(), `{"content":"hello"}`)
	if list := b.must("founder", "webhook.list", `{"channelId":"$general"}`); list.Get("0.isStopped").Bool() != isStopped {
		b.t.Errorf("must be stopped: %t, but the list is %s", isStopped, list.Raw)
	}
}

func TestBanStopsWebhook(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t) // its own, because the test waits until no account is being deleted
	stage := newStage(t, database, startCluster(t, database, 2)...)
	const member, account = `{"communityId":"$community","userId":"$target"`, `{"id":"$target","banned":`
	type step func(bannedHook)
	do := func(caller, operation, request string) step {
		return func(b bannedHook) { b.must(caller, operation, request) }
	}
	sql := func(statement string) step {
		return func(b bannedHook) { b.stage.exec(b.t, statement, b.id("target")) }
	}
	stopped, works := func(b bannedHook) { b.expectStopped(true) }, func(b bannedHook) { b.expectStopped(false) }
	reset := func(b bannedHook) { b.resetURL("me") }
	ban, unban := do("me", "moderation.ban", member+`}`), do("me", "moderation.unban", member+`}`)
	serverBan, serverUnban := do("owner", "user.ban", account+`true}`), do("owner", "user.ban", account+`false}`)
	deleteAccount := func(b bannedHook) { b.deleteAccounts("owner", "target") }
	restoreAccount := func(b bannedHook) { b.restoreAccount("target") }
	undo := func(b bannedHook) {
		const find = `SELECT id::text FROM trash_item WHERE community_id = $1 AND kind = 'BAN'`
		var item string
		if err := b.stage.db.QueryRow(within(b.t), find, b.id("community")).Scan(&item); err != nil {
			b.t.Fatal(err)
		}
		b.must("me", "trash.restore", `{"communityId":"$community","itemId":"`+item+`"}`)
	}
	giveToBot := func(b bannedHook) {
		b.must("me", "role.assign", `{"communityId":"$community","userId":"$dice","roleId":"$moderatorRole"}`)
		b.resetURL("dice")
	}
	for name, steps := range map[string][]step{
		"unban":      {works, ban, stopped, unban, works, ban, stopped},
		"reset":      {ban, reset, works},
		"undo":       {ban, stopped, undo, works},
		"server ban": {serverBan, stopped, serverUnban, works, serverBan, reset, works},
		"both bans":  {ban, serverBan, unban, stopped},
		"many":       {do("owner", "user.banMany", `{"userIds":["$target"]}`), stopped},
		"raid": {
			sql(`INSERT INTO newcomer (community_id, user_id, joined_at)
				SELECT community_id, user_id, now() FROM membership WHERE user_id = $1`),
			do("me", "raid.ban", `{"communityId":"$community","userIds":["$target"]}`), stopped,
		},
		"expiry": {
			do("me", "moderation.ban", member+`,"expiresAt":"2090-01-01T00:00:00Z"}`), stopped,
			sql(`UPDATE community_ban SET expires_at = now() - interval '1 second' WHERE user_id = $1`), works,
		},
		"bans before the upgrade": {
			ban, sql(`UPDATE community_ban SET created_at = '2020-01-01' WHERE user_id = $1`), works,
			serverBan, sql(`UPDATE app_user SET banned_at = '2020-01-01' WHERE id = $1`), works, unban, ban, stopped,
		},
		"kick":                      {do("me", "moderation.kick", member+`}`), works},
		"ban of an earlier holder":  {reset, ban, works},
		"deleted account":           {deleteAccount, works},
		"banned, deleted, reset":    {serverBan, deleteAccount, stopped, reset, works},
		"banned, deleted, restored": {ban, deleteAccount, stopped, restoreAccount, stopped, unban, works, deleteAccount, works},
		"bot":                       {giveToBot, do("owner", "user.ban", `{"id":"$dice","banned":true}`), stopped},
		"server ban of a bot's owner": {
			giveToBot, do("owner", "user.ban", `{"id":"$me","banned":true}`), stopped,
			func(b bannedHook) { b.deleteAccounts("owner", "me") }, stopped,
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBannedHook(t, stage)
			for _, step := range steps {
				step(b)
			}
		})
	}
}

func TestStoppedWebhookRefusesEveryUse(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	b := newBannedHook(t, sharedStage(t))
	h, path := b.hook, b.hook.path()
	message := path + "/messages/" + h.idIn(h.expect(200, "POST", path+"?wait=true", `{"content":"before"}`), "id")
	b.must("me", "moderation.ban", `{"communityId":"$community","userId":"$target"}`)
	for _, request := range [][2]string{
		{"POST", path}, {"POST", path + "/slack"}, {"POST", path + "/github"}, {"POST", "/hooks/" + h.Token},
		{"GET", path}, {"PATCH", path}, {"DELETE", path}, {"GET", message}, {"PATCH", message}, {"DELETE", message},
	} {
		h.expect(403, request[0], request[1], `{"content":"after","text":"after","name":"after"}`, "X-GitHub-Event: ping")
	}
	b.mustFail("me", "webhook.test", ofHook+`,"text":"after"}`, protocol.ReasonWebhookStopped)
	if messages := h.messages(); len(messages) != 1 || describeHookMessage(messages[0]) != "before" {
		t.Errorf("the messages are %+v", messages)
	}
	if last := h.deliveries()[0]; last.Status != 403 || !strings.Contains(last.Detail, "stopped by a ban") {
		t.Errorf("the last delivery is %+v", last)
	}
}

func TestBanNamesVisibleWebhooks(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	b := newBannedHook(t, sharedStage(t))
	for channel, creator := range map[string]string{"hidden": "target", "second": "dice"} {
		b.stage.exec(t, `INSERT INTO webhook (id, channel_id, name, style, token_hash, created_by) VALUES ($1, $2, $3, 'DISCORD', $4, $5)`,
			newID(), b.id(channel), creator, randomHash(), b.id(creator))
	}
	b.expect(b.must("me", "webhook.listForBan", `{"communityId":"$community"}`),
		"#.channelName", `["general","second"]`, "#.createdBy", `["$target","$dice"]`, "0.name", "Hook")
	const ofTarget = `{"userIds":["$target"]}`
	b.expect(b.must("owner", "webhook.listForServerBan", ofTarget), "#.channelName", `["general","hidden"]`)
	b.expect(b.must("owner", "webhook.listForServerBan", `{"userIds":["$me"]}`), "#.channelName", `["second"]`)

	manager := b.stage.newCommunity(t, personaOf('U'))
	b.vars["manager"], b.tokens["manager"] = manager.vars["me"], manager.token
	b.expect(b.must("manager", "webhook.listForServerBan", ofTarget), "#", "0")
	b.must("owner", "member.add", `{"communityId":"$community","userId":"$manager"}`)
	b.expect(b.must("manager", "webhook.listForServerBan", ofTarget), "#.channelName", `["general"]`)
}
