package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// messageIn returns the body of a message to one of the channels of a managedGuild.
func messageIn(channel, text string) string {
	return `{"channelId":"$our_` + channel + `",` + spansOf(text) + `}`
}

func TestDeletionSparesOthersWords(t *testing.T) {
	testenv.Part(t, "bots")
	const messages = "/channels/$general/messages"
	g := newManagedGuild(t)
	start := []manageStep{
		{"plain", "POST " + messages, `{"content":"question"}`, "200; @one=id"},
		{"target", "GET /api/messages/channel/$our_general", "", "200; @our_one=messages.0.id"},
		{"target", "POST /api/threads/$our_one/replies", `{` + spansOf("answer") + `}`, "201"},
		{"plain", "GET " + messages + "/$one", "", "200; thread.id=$one"},
	}
	for _, deletion := range []manageStep{
		{"plain", "DELETE " + messages + "/$one", "", "204"},
		{"manager", "DELETE " + messages + "/$one", "", "204"},
		{"manager", "POST " + messages + "/bulk-delete", `{"messages":["$one"]}`, "204"},
		{"founder", "DELETE /api/messages/$our_one", `{"keepReplies":true}`, "204"},
	} {
		g.run(start...)
		g.run(deletion,
			manageStep{"target", "GET /api/messages/$our_one", "", "200; extra.thread.emptied=true"},
			manageStep{"plain", "GET /channels/$one/messages", "", `200; #.content=["answer"]`})
	}

	g.run(start...)
	g.run([]manageStep{
		{"manager", "PATCH /channels/$one", `{"name":"Mine"}`, "200"},
		{"founder", "DELETE /api/threads/$our_one/name", "", "200"},
		{"founder", "DELETE /api/messages/$our_one", "", "204"},
		{"plain", "GET /channels/$one/messages", "", `200; #.content=["answer"]`},
	}...)

	g.run(start...)
	g.run([]manageStep{
		{"manager", "PATCH /channels/$one", `{"name":"Mine"}`, "200"},
		{"manager", "DELETE /channels/$one", "", "200"},
		{"plain", "GET /channels/$one", "", "404; code=10003"},
	}...)
	runJob(t, sharedStage(t).db, "thread.clear")
	g.run([]manageStep{
		{"plain", "GET " + messages + "/$one", "", "200; content=question; thread="},
		{"target", "GET /api/messages/$our_one", "", "200; replyCount=0; lastReplyAt=; spans.#=1"},
		{"target", "POST /api/threads/$our_one/replies", `{` + spansOf("again") + `}`, "201"},
		{"target", "GET /api/threads/$our_one/replies?direction=older", "", `200; replies.#.searchText=["again"]`},
	}...)
}

func TestThreadNameHasItsOwnAuthor(t *testing.T) {
	testenv.Part(t, "bots")
	const thread, rules = "/api/threads/$our_one", "/api/automod/community/$our_community/rules"
	const report, queue = "POST /api/reports/message/$our_one", "GET /api/reports/community/$our_community?userId="
	g := newManagedGuild(t)
	if _, err := sharedStage(t).db.Exec(within(t), `UPDATE app_user SET created_at = now() WHERE id = $1`, g.vars["our_target"]); err != nil {
		t.Fatal(err)
	}
	if _, err := sharedStage(t).db.Exec(within(t), `WITH others AS (DELETE FROM newcomer WHERE community_id = $1 AND user_id NOT IN ($2, $3))
		INSERT INTO newcomer (community_id, user_id, joined_at) VALUES ($1, $2, now() - interval '2 min'), ($1, $3, now() - interval '1 min')
		ON CONFLICT (user_id, community_id) DO UPDATE SET joined_at = excluded.joined_at`,
		g.vars["our_community"], g.vars["our_target"], g.vars["our_witness"]); err != nil {
		t.Fatal(err)
	}
	g.run([]manageStep{
		{"plain", "POST /channels/$general/messages", `{"content":"news"}`, "200"},
		{"target", "GET /api/messages/channel/$our_general", "", "200; @our_one=messages.0.id"},
		{"founder", "POST " + rules, `{"rule":{"name":"New","kind":"NEW_ACCOUNTS","enabled":true,"block":true,"accountAgeHours":24}}`, "201; @rule=id"},
		{"target", "PATCH " + thread, `{"name":"free gift"}`, "403"},
		{"founder", "DELETE " + rules + "/$rule", "", "204"},
		{"target", "PATCH " + thread, `{"name":"free gift"}`, "200"},

		{"witness", report, `{"category":"spam","threadName":true}`, "204"},
		{"witness", report, `{"category":"spam"}`, "204"},
		{"founder", queue + "$our_target", "", `200; reports.#.ofThreadName=[true]; reports.0.messageId=$our_one; reports.0.evidence.0.text=free gift; reports.0.evidence.0.spans=`},
		{"founder", queue + "$our_plain", "", `200; reports.0.evidence.0.text=; reports.0.evidence.0.spans.#.text=["news"]`},
		{"witness", "DELETE " + thread + "/name", "", "403"},
		{"founder", "DELETE " + thread + "/name", "", "200; extra.thread=; searchText=news"},
		{"founder", newestAudit, "", "200; entries.0.kind=thread.removeName; entries.0.userId=$our_target"},
		{"founder", queue + "$our_target", "", "200; reports.#.messageId=[null]"},
		{"witness", report, `{"category":"spam","threadName":true}`, "404"},

		{"target", "PATCH " + thread, `{"name":"free gift"}`, "200"},
		{"target", "POST /api/messages/reactions", `{"messageId":"$our_one","emoji":"🎁"}`, "201"},
		{"witness", "POST /api/messages/reactions", `{"messageId":"$our_one","emoji":"🎁"}`, "201"},
		{"witness", "POST /api/messages", messageIn("general", "two"), "201; @our_two=id"},
		{"target", "PATCH /api/threads/$our_two", `{"name":"free gift"}`, "200"},
		{"founder", "GET /api/raid-protection/$our_community/newcomers", "", `200; newcomers.#.lastMessage=["free gift","two"]`},
		{"witness", "PATCH /api/threads/$our_two", `{"name":"Tides"}`, "200"},
		{"founder", "POST /api/moderation/ban/$our_community/$our_target", `{"deleteMessageSeconds":3600}`, "200"},
	}...)
	runJob(t, sharedStage(t).db, "ban.cleanup")
	g.run([]manageStep{
		{"witness", "GET /api/messages/$our_one", "", `200; searchText=news; extra.thread=; reactions.#.userIds=[["$our_witness"]]`},
		{"witness", "GET /api/messages/$our_two", "", "200; extra.thread.name=Tides"},
		{"witness", "PATCH " + thread, `{"name":"Mine"}`, "200"},
	}...)

	if _, err := sharedStage(t).db.Exec(within(t), `UPDATE app_user SET banned = true, erasing_at = now() WHERE id = $1`, g.vars["our_witness"]); err != nil {
		t.Fatal(err)
	}
	runJob(t, sharedStage(t).db, "account.erase")
	g.run(manageStep{"founder", "GET /api/messages/$our_one", "", "200; searchText=news; extra.thread="})
}

func TestEveryMessageInAForumIsCheckedAsAPost(t *testing.T) {
	testenv.Part(t, "bots")
	const needsTag = "400; message=Posts in this forum need a tag. Create a post with a title and a tag"
	const hidesWord = "scam||pi||" // the title ends before the spoiler
	newManagedGuild(t).run([]manageStep{
		{"founder", "POST /api/automod/community/$our_community/rules", `{"rule":{"name":"Words","kind":"WORDS","enabled":true,"block":true,"words":["scam"]}}`, "201"},
		{"target", "POST /api/messages", messageIn("general", hidesWord), "201; @our_one=id"},
		{"target", "POST /api/messages", messageIn("forum", hidesWord), "403"},
		{"target", "POST /api/messages", messageIn("forum", "Glue"), "201; @our_post=id"},
		{"target", "PATCH /api/messages/$our_post", `{` + spansOf(hidesWord) + `}`, "403"},
		{"founder", "PATCH /api/threads/$our_post", `{"locked":true}`, "200"},
		{"target", "PATCH /api/messages/$our_post", `{` + spansOf("Paint") + `}`, "200; extra.thread.name=Glue"},
		{"target", "DELETE /api/threads/$our_post/name", "", "403"},
		{"founder", "DELETE /api/threads/$our_post/name", "", `200; extra.thread={"name":"","locked":true}`},

		{"founder", "PATCH /api/forums/$our_forum", `{"tags":[{"name":"Hull"}],"tagRequired":true}`, "200"},
		{"target", "POST /api/messages", messageIn("forum", "Glue"), needsTag},
		{"target", "POST /api/polls", `{"channelId":"$our_forum","question":"Lunch?","answers":[{"text":"Yes"},{"text":"No"}]}`, needsTag},
		{"target", "POST /api/messages/forward", `{"messageId":"$our_one","channelId":"$our_forum"}`, needsTag},
		{"plain", "POST /channels/$forum/threads", `{"name":"Crash","message":{"content":"x"}}`, "400; code=40067"},
		{"manager", "POST /channels/$forum/webhooks", `{"name":"CI"}`, "200; @hook=id; @secret=token"},
		{"", "POST /webhooks/$hook/$secret", `{"content":"x","thread_name":"Crash"}`, "400; code=40067"},
		{"", "POST /webhooks/$hook/$secret", `{"content":"x"}`, "204"},
		{"founder", "POST /api/threads/$our_post/replies", `{` + spansOf("Replies need no tag") + `}`, "201"},
	}...)
}
