package servertest

import (
	"strings"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	inCommunity = `{"communityId":"$community"}`
	ofTarget    = `{"communityId":"$community","userId":"$target"`
	ofAppeal    = `{"communityId":"$community","reportId":"$appeal"}`
	closeAppeal = `{"communityId":"$community","reportIds":["$appeal"]}`
)

// noticeOf returns the target's newest staff message of a kind.
func (it *interactionTest) noticeOf(kind string) gjson.Result {
	it.t.Helper()
	return it.must("target", "staffMessage.list", `{}`).Get(`#(kind=="` + kind + `")`)
}

// appeal sets $appeal.
func (it *interactionTest) appeal(kind string) {
	it.t.Helper()
	it.appealNotice(it.noticeOf(kind))
}

func (it *interactionTest) appealNotice(notice gjson.Result) {
	it.t.Helper()
	it.vars["notice"] = notice.Get("id").Str
	it.must("target", "report.appeal", `{"id":"$notice","text":"A mistake"}`)
	it.vars["appeal"] = it.must("founder", "report.list", ofTarget+`}`).Get(`reports.#(kind=="appeal").id`).Str
}

func (it *interactionTest) isShown(message string) bool {
	return it.isTrue(`count(*) = 1 FROM message WHERE id = $1 AND deleted_at IS NULL AND author_id IS NOT NULL`, it.id(message))
}

func checkRejoins(it *interactionTest) {
	refused := func() { it.mustFail("target", "member.rejoin", inCommunity, protocol.ErrForbidden.Reason) }
	it.must("founder", "joining.update", `{"communityId":"$community","rules":"Be kind"}`)
	joinedAt := it.must("founder", "moderation.member", ofTarget+`}`).Get("joinedAt").Time()
	it.must("me", "moderation.ban", ofTarget+`}`)
	refused()
	it.expectUndone("founder", 1, "")
	it.expect(it.noticeOf("ban"), "mayRejoin", "true")
	if got := it.must("target", "member.rejoin", inCommunity).Get("joinedAt").Time(); joinedAt.IsZero() || !got.Equal(joinedAt) {
		it.t.Errorf("the join date went from %s to %s", joinedAt, got)
	}
	it.sendInGeneral("target", "without accepting the rules again")
	if !it.holds("target", "given") {
		it.t.Error("the role hasn't come back")
	}
	it.expect(it.noticeOf("ban"), "mayRejoin", "")
	it.must("founder", "moderation.kick", ofTarget+`}`)
	refused()
	it.must("founder", "moderation.ban", ofTarget+`}`)
	it.must("founder", "moderation.unban", ofTarget+`}`)
	refused()
}

func checkGrantsAppeal(it *interactionTest) {
	it.must("founder", "nickname.set", ofTarget+`,"nickname":"Jay"}`)
	it.must("me", "moderation.ban", ofTarget+`,"expiresAt":"2090-01-01T00:00:00Z"}`)
	it.must("me", "moderation.ban", ofTarget+`,"deleteMessageSeconds":604800}`)
	await(it.t, "the cleanup", func() bool { return !it.isShown("message") })
	it.appeal("ban")
	it.must("founder", "role.assign", `{"communityId":"$community","userId":"$witness","roleId":"$moderatorRole"}`) // can't unban
	it.mustFail("witness", "report.grant", ofAppeal, protocol.ErrForbidden.Reason)
	it.expect(it.must("founder", "report.grant", ofAppeal), "isPartial", "false")
	it.awaitRestores()
	it.expect(it.noticeOf("appealReply"), "kind", "appealReply")
	it.expect(it.must("founder", "report.list", ofTarget+`}`), `reports.#(kind=="appeal").status`, "resolved")
	it.must("target", "member.rejoin", inCommunity)
	if !it.isShown("message") || !it.holds("target", "given") ||
		!it.isTrue(`nickname = 'Jay' FROM membership WHERE community_id = $1 AND user_id = $2`, it.id("community"), it.id("target")) {
		it.t.Error("a message, a role or the nickname is missing")
	}
}

func checkGrantsOneOfMany(it *interactionTest) {
	it.vars["spam"] = it.must("witness", "message.send",
		`{"channelId":"$general","spans":[{"type":"PLAINTEXT","text":"spam"}],"attachments":[]}`).Get("id").Str
	await(it.t, "the message", func() bool { return it.isShown("spam") })
	it.stage.exec(it.t, `INSERT INTO newcomer (community_id, user_id, joined_at) VALUES ($1, $2, now()) ON CONFLICT DO NOTHING`,
		it.id("community"), it.id("witness"))
	it.expect(it.must("me", "raid.ban", `{"communityId":"$community","userIds":["$target","$witness"],"deleteMessagesSince":"$since"}`),
		"userIds.#", "2")
	await(it.t, "the cleanup", func() bool { return !it.isShown("message") && !it.isShown("spam") })
	it.appeal("ban")
	it.mustFail("founder", "report.grant", ofAppeal, protocol.ReasonConflict)
	it.stage.exec(it.t, `DELETE FROM cleanup WHERE community_id = $1`, it.id("community")) // it would wait a minute for stragglers
	it.must("founder", "report.grant", ofAppeal)
	it.awaitRestores()
	it.must("target", "member.rejoin", inCommunity)
	it.mustFail("witness", "member.rejoin", inCommunity, protocol.ErrForbidden.Reason)
	if !it.isShown("message") || it.isShown("spam") {
		it.t.Error("only the messages of the one who has appealed must come back")
	}
	it.expectUndone("founder", 1, "")
	it.awaitRestores()
	if it.must("witness", "member.rejoin", inCommunity); !it.isShown("spam") {
		it.t.Error("the rest of the act can't be undone")
	}
}

func checkGrantReportsExpiredItems(it *interactionTest) {
	it.must("me", "moderation.ban", ofTarget+`}`)
	it.stage.exec(it.t, `UPDATE trash_item SET kept_until = NULL WHERE community_id = $1`, it.id("community"))
	it.appeal("ban")
	it.expect(it.must("founder", "report.grant", ofAppeal), "isPartial", "true")
	it.must("target", "member.rejoin", inCommunity)
}

func checkWithdrawsWarning(it *interactionTest) {
	it.must("me", "moderation.warn", ofTarget+`,"reason":"Be kind"}`)
	it.appeal("warning")
	it.must("me", "report.grant", ofAppeal)
	record := it.must("me", "moderation.member", ofTarget+`}`).Raw
	if it.noticeOf("warning").Get("liftedAt").Str == "" || strings.Contains(record, "Be kind") {
		it.t.Error("the warning has stayed")
	}
}

func checkOthersDecide(it *interactionTest) {
	it.must("me", "moderation.timeout", ofTarget+`,"durationSeconds":600}`)
	it.appeal("timeout")
	it.expect(it.must("me", "report.list", ofTarget+`}`), `reports.#(kind=="appeal").isLeftToOthers`, "true")
	it.mustFail("me", "report.close", closeAppeal, protocol.ReasonLeftToOthers)
	it.must("founder", "report.close", closeAppeal)
	it.expect(it.noticeOf("appealReply"), "kind", "appealReply", "text", "")

	it.vars["name"] = it.must("me", "profile.update", `{}`).Get("username").Str
	for text, isLeft := range map[string]string{"I have a problem with @$name.": "true", "What are the rules?": ""} {
		it.must("witness", "report.inquiry", `{"communityId":"$community","text":"`+text+`"}`)
		it.expect(it.must("me", "report.list", `{"communityId":"$community","userId":"$witness"}`), "reports.0.isLeftToOthers", isLeft)
	}

	it.must("founder", "moderation.warn", ofTarget+`,"reason":"Again"}`)
	it.appeal("warning")
	it.must("founder", "report.close", closeAppeal)
}

func checkRestoresNoOwnMessages(it *interactionTest) {
	it.vars["own"] = it.must("me", "message.send",
		`{"channelId":"$general","spans":[{"type":"PLAINTEXT","text":"rude"}],"attachments":[]}`).Get("id").Str
	it.must("founder", "message.removeMany", `{"channelId":"$general","messageIds":["$own","$message"]}`)
	it.vars["item"] = it.must("me", "trash.list", inCommunity).Get("items.0.id").Str
	it.mustFail("me", "trash.restore", `{"communityId":"$community","itemId":"$item"}`, protocol.ReasonOwnMessages)
	it.stage.exec(it.t, `UPDATE trash_item SET deleter_id = $2 WHERE id = $1`, it.id("item"), it.id("owner")) // who is no member
	it.mustFail("me", "trash.restore", `{"communityId":"$community","itemId":"$item"}`, protocol.ReasonOwnMessages)
	it.must("founder", "trash.restore", `{"communityId":"$community","itemId":"$item"}`)
}

func checkClosingChoosesStatus(it *interactionTest) {
	for _, want := range []string{"dismissed", "resolved"} {
		it.must("founder", "report.user", `{"communityId":"$community","userId":"$witness","category":"spam"}`)
		if want == "resolved" {
			it.must("me", "moderation.warn", `{"communityId":"$community","userId":"$witness","reason":"No ads"}`)
		}
		const list = `{"communityId":"$community","userId":"$witness"}`
		it.vars["appeal"] = it.must("me", "report.list", list).Get("reports.0.id").Str
		it.must("me", "report.close", closeAppeal)
		it.expect(it.must("me", "report.list", list), "reports.0.status", want)
	}
}

func checkApprovesAfterAll(it *interactionTest) {
	const decision = `{"communityId":"$community","reportIds":["$application"]`
	it.expect(it.must("me", "report.list", `{"communityId":"$community","part":"applications"}`), "reports.#.kind", `["application"]`)
	it.expect(it.must("me", "report.list", `{"communityId":"$community","part":"reports"}`), `reports.#(kind=="application")`, "")
	it.must("me", "application.decline", decision+`}`)
	it.mustFail("me", "application.approve", decision+`,"force":true}`, protocol.ErrNoApplication.Reason)
	it.expect(it.must("me", "application.approve", decision+`,"force":true,"afterAll":true}`), "decided.#", "1")
	it.mustFail("me", "application.approve", decision+`,"force":true,"afterAll":true}`, protocol.ErrNoApplication.Reason)
}
