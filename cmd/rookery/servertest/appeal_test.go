package servertest

import (
	"sync"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

func TestAppealAgainstTimeout(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 1)
	stage := newStage(t, database, nodes...)
	for name, check := range map[string]func(*interactionTest){
		"extended, by the last entry":  func(it *interactionTest) { checkGrantsExtendedTimeout(it, "0") },
		"extended, by the first entry": func(it *interactionTest) { checkGrantsExtendedTimeout(it, "1") },
		"AutoMod's, by the timeout":    func(it *interactionTest) { checkGrantsAutoModTimeout(it, "timeout") },
		"AutoMod's, by the removal":    func(it *interactionTest) { checkGrantsAutoModTimeout(it, "removal") },
		"a later one stays":            checkGrantKeepsLaterTimeout,
		"two grants at once":           checkGrantsOnce,
	} {
		t.Run(name, func(t *testing.T) { check(stage.newRogueAdmin(t)) })
	}
	expectCleanLogs(t, nodes...)
}

// timeoutNotices returns the target's staff messages about timeouts, the newest first.
func (it *interactionTest) timeoutNotices() gjson.Result {
	return it.must("target", "staffMessage.list", `{}`).Get(`#(kind=="timeout")#`)
}

func checkGrantsExtendedTimeout(it *interactionTest, appealedIndex string) {
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":600,"deleteMessageSeconds":604800}`)
	await(it.t, "the cleanup", func() bool { return !it.isShown("message") })
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":6000}`)
	it.appealNotice(it.timeoutNotices().Get(appealedIndex))
	it.expect(it.must("founder", "report.grant", ofAppeal), "isPartial", "false")
	it.expect(it.timeoutNotices(), `#(liftedAt%"2*")#|#`, "2")
	it.awaitRestores()
	it.sendInGeneral("target", "thanks")
	if !it.isShown("message") {
		it.t.Error("the message has stayed in the trash")
	}
}

func checkGrantsAutoModTimeout(it *interactionTest, appealedKind string) {
	const text = "Does anyone know when the regatta starts?"
	it.must("me", "automod.create", `{"communityId":"$community",
		"rule":{"name":"Flood","kind":"REPEATS","enabled":true,"limit":1,"block":true,"removeCopies":true,"timeoutSeconds":600}}`)
	it.vars["copy"] = it.sendInGeneral("target", text)
	await(it.t, "the message", func() bool { return it.isShown("copy") })
	again := `{"channelId":"$second","attachments":[],"spans":[{"type":"PLAINTEXT","text":"` + text + `"}]}`
	it.try("target", "message.send", again)
	await(it.t, "the sanction", func() bool { return !it.isShown("copy") && it.noticeOf("timeout").Exists() })
	// The removal has its own entry only if it was stored before the timeout.
	it.stage.exec(it.t, `INSERT INTO staff_message (user_id, community_id, kind, text, created_at, act_ids)
		SELECT user_id, community_id, 'removal', text, created_at, act_ids FROM staff_message WHERE user_id = $1 AND kind = 'timeout'
		ON CONFLICT DO NOTHING`, it.id("target"))
	it.appeal(appealedKind)
	it.expect(it.must("founder", "report.grant", ofAppeal), "isPartial", "false")
	it.awaitRestores()
	it.expect(it.must("target", "staffMessage.list", `{}`), `#(liftedAt%"2*")#|#`, "3") // both, and the reply
	it.must("target", "message.send", again)
	if !it.isShown("copy") {
		it.t.Error("the message has stayed in the trash")
	}
}

func checkGrantKeepsLaterTimeout(it *interactionTest) {
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":600,"reason":"First"}`)
	it.appeal("timeout")
	it.must("founder", "moderation.timeout", ofTarget+`,"durationSeconds":604800,"reason":"Second","deleteMessageSeconds":604800}`)
	await(it.t, "the cleanup", func() bool { return !it.isShown("message") })
	it.expect(it.must("founder", "report.grant", ofAppeal), "isPartial", "false")
	it.awaitRestores()
	it.expect(it.timeoutNotices(), `#(liftedAt%"2*")#.text`, `["First"]`)
	it.mustFail("target", "message.send", `{"channelId":"$general","attachments":[],"spans":[{"type":"PLAINTEXT","text":"hi"}]}`,
		protocol.ReasonTimedOut)
	if it.isShown("message") {
		it.t.Error("what the later timeout has removed is back")
	}
}

func checkGrantsOnce(it *interactionTest) {
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":600}`)
	it.appeal("timeout")
	var grants sync.WaitGroup
	for range 4 {
		grants.Go(func() {
			got := it.try("founder", "report.grant", ofAppeal)
			if got.status >= 300 && gjson.Get(got.body, "errorCode").Str != string(protocol.ReasonReportNotFound) {
				it.t.Errorf("a grant got %s", got)
			}
		})
	}
	grants.Wait()
	it.expect(it.must("target", "staffMessage.list", `{}`), `#(kind=="appealReply")#|#`, "1")
	it.sendInGeneral("target", "thanks")
}
