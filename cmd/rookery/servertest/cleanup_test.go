package servertest

import (
	"net/http"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

const (
	aboutTarget    = `{"communityId":"$community","userId":"$target"`
	banWithCleanup = `{"id":"$target","banned":true,"reason":"Spam","deleteMessageSeconds":3600}`
)

func TestCleanup(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	stage := newStage(t, database, nodes...)
	for name, check := range map[string]func(*interactionTest){
		"timeout": checkCleanupOfTimeout, "kick": checkCleanupOfKick, "permission": checkCleanupNeedsPermission,
		"server ban": checkServerBanRestores, "without restoring": checkServerBanWithoutRestoring, "many": checkBanningMany,
		"erasure": checkErasureAfterServerBan, "old DM": checkServerBanSparesOldDM, "stolen": checkUnbanReturnsOldProfile,
	} {
		t.Run(name, func(t *testing.T) { check(stage.newRogueAdmin(t)) })
	}
	expectCleanLogs(t, nodes...)
}

// expectInGeneral compares how often a word is in the channel, before and after the job has had its turn.
func (it *interactionTest) expectInGeneral(word string, want int) {
	it.t.Helper()
	for range 2 {
		found := it.must("witness", "message.list", `{"channelId":"$general"}`).Get(`messages.#(searchText=="` + word + `")#`).Array()
		if len(found) != want {
			it.t.Errorf("the channel has %q %d times, want %d", word, len(found), want)
		}
		runJob(it.t, it.stage.db, "ban.cleanup")
	}
}

func checkCleanupOfTimeout(it *interactionTest) {
	it.sendInGeneral("target", "spam")
	it.must("me", "moderation.timeout", aboutTarget+`,"durationSeconds":600,"deleteMessageSeconds":3600}`)
	it.must("me", "moderation.removeTimeout", aboutTarget+"}")
	it.sendInGeneral("target", "sorry")
	it.expectInGeneral("spam", 0)
	it.expectInGeneral("sorry", 1)
	it.expect(it.must("target", "staffMessage.list", `{}`), `#(kind=="removal")#|#`, "0")

	it.must("me", "moderation.timeout", aboutTarget+`,"durationSeconds":600,"deleteMessageSeconds":3600}`)
	it.expect(it.must("me", "trash.list", `{"communityId":"$community","targetId":"$target"}`), "items.0.name", "sorry")
	it.expectUndone("founder", 2, "")
	it.expectInGeneral("spam", 1)
	it.expect(it.must("me", "moderation.timeoutStatus", aboutTarget+"}"), "isTimedOut", "false")
}

func checkCleanupOfKick(it *interactionTest) {
	it.sendInGeneral("target", "spam")
	it.must("me", "moderation.kick", aboutTarget+`,"deleteMessageSeconds":3600}`)
	it.must("me", "member.add", aboutTarget+"}")
	it.sendInGeneral("target", "sorry")
	it.must("target", "member.leave", `{"communityId":"$community"}`)
	it.expectInGeneral("spam", 0)
	it.expectInGeneral("sorry", 1)
}

func checkCleanupNeedsPermission(it *interactionTest) {
	it.sendInGeneral("target", "spam")
	it.vars["role"] = it.must("founder", "role.create",
		`{"communityId":"$community","name":"Usher","actions":["TIMEOUT_USER"]}`).Get("id").Str
	it.must("founder", "role.assign", `{"communityId":"$community","userId":"$witness","roleId":"$role"}`)
	it.mustFail("witness", "moderation.timeout", aboutTarget+`,"durationSeconds":60,"deleteMessageSeconds":60}`, protocol.ReasonForbidden)

	it.must("founder", "override.change",
		`{"id":"$second","overwrites":[{"targetType":"MEMBER","userId":"$witness","allow":["DELETE_ANY_MESSAGE"],"deny":[]}]}`)
	it.must("witness", "moderation.timeout", aboutTarget+`,"durationSeconds":60,"deleteMessageSeconds":60}`)
	it.expectInGeneral("spam", 1)
}

// spam has the target put a word wherever the witness can see it. The founder answers in a DM and in a group DM.
func (it *interactionTest) spam(word string) {
	it.t.Helper()
	avatar := uploader{it.t, it.stage.nodes[0], it.tokens["target"]}.mustUpload("a.png", "image/png", pixel,
		map[string]any{"resourceType": "USER_AVATAR", "resourceId": it.vars["target"]})
	it.vars["avatar"] = avatar.ID.String()
	it.must("target", "profile.update", strings.ReplaceAll(`{"displayName":"*","bio":"*","status":"*","avatar":"$avatar"}`, "*", word))
	it.must("target", "nickname.setOwn", `{"communityId":"$community","nickname":"`+word+`"}`)
	it.must("target", "friend.request", `{"userId":"$witness"}`)
	it.sendInGeneral("target", word)
	for name, users := range map[string]string{"ignored": `"$witness"`, "answered": `"$founder"`, "mixed": `"$witness","$founder"`} {
		it.vars[name] = it.must("target", "dm.create", `{"userIds":[`+users+`]}`).Get("id").Str
		it.sendDirect("target", name, word)
	}
	it.sendDirect("founder", "answered", "Who is this?")
	it.sendDirect("founder", "mixed", "Stop")
	await(it.t, "the witness is notified", func() bool {
		return it.isTrue(`count(*) = 3 FROM notification WHERE user_id = $1 AND direct_message_group_id IS NOT NULL`, it.id("witness"))
	})
}

func (it *interactionTest) sendDirect(caller, group, text string) {
	it.t.Helper()
	it.must(caller, "dm.send", `{"directMessageGroupId":"$`+group+`","attachments":[],"spans":[{"type":"PLAINTEXT","text":"`+text+`"}]}`)
}

// expectSpam checks everything that shows the witness something of interactionTest.spam.
func (it *interactionTest) expectSpam(word string, isVisible bool) {
	it.t.Helper()
	for _, read := range []struct{ op, request, sign string }{
		{"dm.list", `{}`, it.vars["ignored"]},
		{"dm.list", `{}`, it.vars["mixed"]},
		{"dm.messages", `{"id":"$ignored"}`, word},
		{"receipt.counts", `{}`, it.vars["ignored"]},
		{"friend.requests", `{}`, it.vars["target"]},
		{"message.list", `{"channelId":"$general"}`, word},
		{"search.community", `{"communityId":"$community","q":"` + word + `"}`, word},
		{"user.get", `{"id":"$target"}`, word},
		{"user.get", `{"id":"$target"}`, it.vars["avatar"]},
		{"file.get", `{"id":"$avatar"}`, "PNG"},
		{"nickname.list", `{"communityId":"$community"}`, word},
	} {
		if got := it.try("witness", read.op, read.request); strings.Contains(got.body, read.sign) != isVisible {
			it.t.Errorf("%s shows %s: want %v, got %s", read.op, read.sign, isVisible, got)
		}
	}
}

func checkServerBanRestores(it *interactionTest) {
	it.spam("zorble")
	it.expectSpam("zorble", true)
	witness := dialNative(it.t, it.stage.nodes[1], it.tokens["witness"])
	witness.awaitEvent("ready")
	banned := it.must("owner", "user.ban", banWithCleanup)
	if banned.Get("banReason").Str != "Spam" || !banned.Get("restorableUntil").Exists() {
		it.t.Errorf("the ban replies with %s", banned.Raw)
	}
	witness.awaitFrame("the end of the DM", func(f frame) bool {
		return f.Ev == "dmGroupUpdated" && gjson.GetBytes(f.D, "directMessageGroupId").Str == it.vars["ignored"]
	})
	it.expectSpam("zorble", false)
	it.expect(it.must("founder", "dm.messages", `{"id":"$answered"}`), "messages.#", "2")
	it.expect(it.must("founder", "dm.messages", `{"id":"$mixed"}`), "messages.#", "2")
	it.vars["item"] = it.must("me", "trash.list", `{"communityId":"$community"}`).Get(`items.#(kind=="MESSAGES").id`).Str
	if got := it.try("me", "trash.restore", restoreItem); got.status != http.StatusForbidden {
		it.t.Errorf("a community's admin undoes a server ban's cleanup: %v", got)
	}

	it.expect(it.must("owner", "user.ban", `{"id":"$target","banned":false,"restore":true}`), "banReason", "", "restorableUntil", "")
	runJob(it.t, it.stage.db, "ban.cleanup")
	it.expectSpam("zorble", true)
	if !it.isTrue(`count(*) = 0 FROM notification WHERE user_id = $1 AND direct_message_group_id IS NOT NULL`, it.id("witness")) {
		it.t.Error("the witness has notifications")
	}
	it.expect(it.must("witness", "dm.create", `{"userIds":["$target"]}`), "id", "$ignored")
	it.sendDirect("witness", "ignored", "Welcome back")
}

func checkUnbanReturnsOldProfile(it *interactionTest) {
	it.spam("quibble")
	it.stage.exec(it.t, `UPDATE app_user SET described_at = now() - interval '8 days' WHERE id = $1`, it.id("target"))
	it.stage.exec(it.t, `UPDATE file SET uploaded_at = now() - interval '8 days' WHERE id = $1`, it.id("avatar"))
	it.must("owner", "user.ban", banWithCleanup)
	it.expectSpam("quibble", false)
	it.must("owner", "user.ban", `{"id":"$target","banned":false}`)
	it.expect(it.must("witness", "user.get", `{"id":"$target"}`), "bio", "quibble", "avatarUrl", "$avatar", "status", "")
	it.expect(it.must("witness", "friend.requests", `{}`), "received.#", "0")
	it.expectInGeneral("quibble", 0)
}

func checkServerBanWithoutRestoring(it *interactionTest) {
	it.spam("frobble")
	it.must("owner", "user.ban", banWithCleanup)
	it.must("owner", "user.ban", `{"id":"$target","banned":false}`)
	it.tokens["target"] = it.stage.token(it.t, it.id("target"), newID())
	it.must("target", "profile.update", `{"bio":"Recovered"}`)
	it.vars["fresh"] = it.must("target", "dm.create", `{"userIds":["$witness"]}`).Get("id").Str
	it.sendDirect("target", "fresh", "sorry")
	it.sendInGeneral("target", "sorry")
	it.expectInGeneral("sorry", 1)
	it.expect(it.must("witness", "dm.messages", `{"id":"$fresh"}`), "messages.#", "1")
	it.expect(it.must("witness", "user.get", `{"id":"$target"}`), "bio", "Recovered")
	it.expectSpam("frobble", false)
	it.stage.expireTrash(it.t)
	if !it.isTrue(`count(*) = 0 FROM direct_message_group WHERE id = $1`, it.id("ignored")) {
		it.t.Error("the DM outlasts the trash")
	}
}

func checkServerBanSparesOldDM(it *interactionTest) {
	it.spam("homework")
	it.stage.exec(it.t, `WITH g AS (UPDATE direct_message_group SET created_at = now() - interval '8 days' WHERE id = $1)
		UPDATE message SET sent_at = now() - interval '8 days' WHERE direct_message_group_id = $1`, it.id("ignored"))
	it.sendDirect("target", "ignored", "spam")
	await(it.t, "the message is stored", func() bool {
		return it.isTrue(`count(*) = 2 FROM message WHERE direct_message_group_id = $1`, it.id("ignored"))
	})
	it.must("owner", "user.ban", banWithCleanup)
	it.expect(it.must("witness", "dm.messages", `{"id":"$ignored"}`), "messages.#", "2")
}

func checkBanningMany(it *interactionTest) {
	it.spam("quibble")
	it.stage.exec(it.t, `UPDATE report SET user_id = $2 WHERE id = $1`, it.id("serverReport"), it.id("target"))
	it.must("owner", "user.ban", `{"id":"$target","banned":true}`)
	it.expectSpam("quibble", true)
	it.expect(it.must("owner", "user.banMany",
		`{"userIds":["$owner","$target","$community","$stranger","$target"],"deleteMessageSeconds":60}`),
		"userIds", `["$target","$stranger"]`)
	it.expectSpam("quibble", false)
	it.expect(it.must("owner", "report.listOnServer", `{"userId":"$target"}`), `reports.#(id=="$serverReport").status`, "resolved")
	it.expect(it.must("owner", "audit.listOfServer", `{"kinds":"user.ban","userId":"$target"}`), "entries.#", "2")

	it.must("witness", "report.user", `{"userId":"$stranger","category":"illegal"}`)
	it.must("owner", "user.banMany", `{"userIds":["$stranger"]}`)
	it.expect(it.must("owner", "report.listOnServer", `{"userId":"$stranger","status":"open"}`), "reports.#", "1")
}

func checkErasureAfterServerBan(it *interactionTest) {
	it.spam("wibble")
	it.must("owner", "user.ban", banWithCleanup)
	it.stage.eraseAccounts(it.t, it.vars["target"])
	it.stage.purgeDeleted(it.t)
	if tables := it.stage.tablesWith(it.t, "wibble"); len(tables) > 0 {
		it.t.Errorf("the words of an erased account stay in %v", tables)
	}
}
