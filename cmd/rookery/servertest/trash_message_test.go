package servertest

import (
	"net/http"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

func newRemovalTest(t *testing.T, stage *stage) *interactionTest {
	s := stage.newScene(t, personaOf('A'))
	it := &interactionTest{scene: s, t: t, tokens: map[string]string{"me": s.token}}
	for _, name := range []string{"target", "witness", "owner"} {
		it.tokens[name] = stage.token(t, s.id(name), newID())
	}
	return it
}

const restoreItem = `{"communityId":"$community","itemId":"$item"}`

func TestRemovedMessagesComeBack(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	stage := newStage(t, database, nodes...)
	for _, c := range []struct{ op, request, kind, name, count string }{
		{"message.remove", `{"messageId":"$first"}`, "THREAD", "Title", "2"},
		{"message.delete", `{"id":"$first"}`, "MESSAGES", "zorble", "1"},
		{"message.removeMany", `{"channelId":"$general","messageIds":["$first","$answer"]}`, "MESSAGES", "zorble", "2"},
		{"thread.remove", `{"parentMessageId":"$first"}`, "THREAD", "Title", "1"},
		{"thread.removeName", `{"parentMessageId":"$first"}`, "THREAD_NAME", "Title", "1"},
		{"reaction.clear", `{"messageId":"$first"}`, "REACTIONS", "zorble", "1"},
	} {
		t.Run(c.op, func(t *testing.T) {
			it := newRemovalTest(t, stage)
			it.vars["first"] = it.sendInGeneral("target", "zorble")
			reply := `{"parentMessageId":"$first","spans":[{"type":"PLAINTEXT","text":"zorble too"}]}`
			it.vars["answer"] = it.must("witness", "thread.reply", reply).Get("id").Str
			it.must("target", "thread.update", `{"parentMessageId":"$first","name":"Title"}`)
			it.must("witness", "reaction.add", `{"messageId":"$first","emoji":"👍"}`)
			view := func() string {
				return it.must("witness", "message.get", `{"id":"$first"}`).Raw +
					it.must("witness", "search.community", `{"communityId":"$community","q":"zorble"}`).Get("#.id").Raw
			}
			before := view()
			it.must("me", c.op, c.request)
			items := it.must("me", "trash.list", `{"communityId":"$community","targetId":"$first"}`).Get("items")
			it.expect(items, "#", "1", "0.kind", c.kind, "0.name", c.name, "0.count", c.count)
			it.vars["item"] = items.Get("0.id").Str
			reader := dialNative(t, nodes[1], it.tokens["witness"])
			reader.awaitEvent("ready")
			it.must("me", "trash.restore", restoreItem)
			reader.awaitEvent("gap")
			if after := view(); after != before {
				t.Errorf("before: %s\nafter: %s", before, after)
			}
		})
	}
	t.Run("report.deleteMessage", func(t *testing.T) {
		it := newRemovalTest(t, stage)
		it.vars["first"] = it.sendInGeneral("target", "zorble")
		stage.exec(t, `UPDATE report SET message_id = $2 WHERE id = $1`, it.id("serverReport"), it.id("first"))
		it.must("owner", "report.deleteMessage", `{"reportId":"$serverReport"}`)
		it.vars["item"] = it.must("owner", "trash.list", `{"communityId":"$community","targetId":"$first"}`).Get("items.0.id").Str
		if got := it.try("me", "trash.restore", restoreItem); got.status != http.StatusForbidden {
			t.Errorf("a community's admin undoes an act of the server's staff: %v", got)
		}
		it.must("owner", "trash.restore", restoreItem)
		runJob(t, stage.db, "message.restore")
		it.must("witness", "message.get", `{"id":"$first"}`)
	})
	expectCleanLogs(t, nodes...)
}

func TestKilledWhileRestoringMessages(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	const total = 10000
	database := pgtest.URL(t)
	n := joinCluster(t, database, nil)
	stage := newStage(t, database, n)
	it := newRemovalTest(t, stage)
	count := func(rows string) (n int) {
		if err := stage.db.QueryRow(within(t), `SELECT count(*) FROM `+rows).Scan(&n); err != nil {
			t.Fatal(err)
		}
		return n
	}
	const hidden = `message WHERE search_text = 'many' AND deleted_at IS NOT NULL`
	stage.exec(t, `
		WITH sent AS (
			INSERT INTO message (id, channel_id, seq, author_id, search_text)
			SELECT gen_random_uuid(), $1, 1000 + n, $2, 'many' FROM generate_series(1, $4::int) AS n RETURNING id)
		INSERT INTO message_mention (message_id, user_id) SELECT id, $3
		FROM sent`, it.id("general"), it.id("target"), it.id("witness"), total)
	it.must("me", "moderation.ban", `{"communityId":"$community","userId":"$target","deleteMessageSeconds":3600}`)
	runJob(t, stage.db, "ban.cleanup")
	await(t, "all messages are removed", func() bool { return count(hidden) == total })
	if count(`trash_item i JOIN audit_entry a ON a.id = i.act_id WHERE a.kind = 'moderation.ban' AND i.count >= 10000`) != 1 {
		t.Error("the ban has no item with all messages")
	}
	it.vars["item"] = it.must("me", "trash.list", `{"communityId":"$community"}`).Get("items.#(count>=10000).id").Str
	notifications := count("notification")

	lock := lockTable(t, stage.db, "message", "ROW SHARE")
	const blockBatch = `SELECT FROM message WHERE id = (SELECT id FROM ` + hidden + ` ORDER BY id OFFSET 9000 LIMIT 1) FOR UPDATE`
	if _, err := lock.Exec(within(t), blockBatch); err != nil {
		t.Fatal(err)
	}
	it.expect(it.must("me", "trash.restore", restoreItem), "restoring", "true")
	await(t, "some messages are restored", func() bool { return count(hidden) < total })
	n.crash()
	if err := lock.Rollback(within(t)); err != nil || count(hidden) == 0 {
		t.Fatalf("the node was not killed in between: %v", err)
	}
	n.start()
	runJob(t, stage.db, "message.restore")
	await(t, "the item is restored", func() bool { return count("trash_item WHERE restoring") == 0 })
	runJob(t, stage.db, "ban.cleanup")
	if left, added := count(hidden), count("notification")+count("notice")-notifications; left != 0 || added > 0 {
		t.Errorf("%d messages are still hidden, and there are %d new notifications", left, added)
	}
	it.expect(it.must("witness", "message.list", `{"channelId":"$general"}`), "messages.0.searchText", "many")
}
