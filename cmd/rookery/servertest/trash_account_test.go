package servertest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// newAccountTrashTest has the server's owner twice: "owner" with a fresh login, and "thief" without one. "me" owns the community.
func newAccountTrashTest(t *testing.T, stage *stage) *interactionTest {
	t.Helper()
	s := stage.newScene(t, personaOf('A'))
	stage.exec(t, `UPDATE community SET owner_id = $2 WHERE id = $1`, s.id("community"), s.id("me"))
	it := &interactionTest{scene: s, t: t, tokens: map[string]string{
		"me": s.token, "thief": stage.token(t, s.id("owner"), newID()), "manager": stage.newScene(t, personaOf('I')).token,
	}}
	for _, name := range []string{"founder", "target", "witness", "owner"} {
		session := newID()
		it.tokens[name] = stage.token(t, s.id(name), session)
		stage.exec(t, `INSERT INTO reauthentication (user_id, session_id, expires_at) VALUES ($1, $2, 'infinity')`, s.id(name), session)
	}
	return it
}

func (it *interactionTest) isTrue(condition string, args ...any) (result bool) {
	it.t.Helper()
	if err := it.stage.db.QueryRow(within(it.t), `SELECT `+condition, args...).Scan(&result); err != nil {
		it.t.Fatal(err)
	}
	return result
}

func (it *interactionTest) awaitSettledAccounts() {
	it.t.Helper()
	await(it.t, "restoring and purging", func() bool { return it.isTrue(`count(decision) = 0 FROM trash_account`) })
}

func (it *interactionTest) deleteAccounts(caller string, names ...string) {
	it.t.Helper()
	for _, name := range names {
		it.must(caller, "user.delete", `{"id":"$`+name+`"}`)
	}
	it.stage.awaitAccountDeletions(it.t)
}

func (it *interactionTest) restoreAccount(name string) {
	it.t.Helper()
	it.must("owner", "user.restore", `{"id":"$`+name+`"}`)
	it.awaitSettledAccounts()
}

func TestAccountTrash(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	nodes := startCluster(t, database, 2)
	stage := newStage(t, database, nodes...)
	for name, check := range map[string]func(*interactionTest){
		"every read": checkReadsOfRestoredAccount, "all by one admin": checkRestoringAllAccounts,
		"changes meanwhile": checkAccountAfterChanges, "erasure": checkErasureOfTrashedAccounts, "final": checkFinalAccountDeletions,
	} {
		t.Run(name, func(t *testing.T) { check(newAccountTrashTest(t, stage)) })
	}
	expectCleanLogs(t, nodes...)
}

func checkReadsOfRestoredAccount(it *interactionTest) {
	read := func(callers ...string) map[string]answer {
		answers := map[string]answer{}
		for _, r := range readMatrix(it.t) {
			if r.op.Method == http.MethodGet && r.op.Name != "trash.accounts" && r.op.Name != "account.export" {
				for _, caller := range callers {
					answers[caller+" "+r.name] = it.try(caller, r.op.Name, r.request)
				}
			}
		}
		return answers
	}
	it.vars["sent"] = it.sendInGeneral("me", "hello")
	it.must("me", "thread.update", `{"parentMessageId":"$sent","name":"greetings"}`)
	it.must("target", "message.send",
		`{"channelId":"$general","attachments":[],"spans":[{"type":"USER_MENTION","text":"@$me.name","userId":"$me"}]}`)
	before := read("me", "target", "owner")
	socket := dialNative(it.t, it.stage.nodes[1], it.tokens["witness"])
	socket.awaitEvent("ready")

	it.deleteAccounts("owner", "me")
	socket.awaitEvent("userDeleted")
	for name, got := range read("target", "owner") {
		if got.status < 300 && strings.Contains(got.body, it.vars["me.name"]) {
			it.t.Errorf("%s shows the deleted account: %.500s", name, got)
		}
	}
	it.expect(it.must("owner", "trash.accounts", `{}`), "items.0.name", "$me.name", `items.#(id=="$ownBot").id`, "")
	it.expect(it.must("founder", "audit.list", `{"communityId":"$community"}`), "entries.0.kind", "community.loseOwner")

	it.restoreAccount("me")
	socket.awaitEvent("userRestored")
	if got := it.try("me", "user.profile", `{}`); got.status != http.StatusUnauthorized {
		it.t.Errorf("the old session gets %s", got)
	}
	it.tokens["me"] = it.must("", "session.login", `{"username":"$me.name","password":"`+load.Password+`"}`).Get("accessToken").Str
	for name, got := range read("me", "target", "owner") {
		was := before[name]
		lacks := func(v string) bool { return strings.Count(got.body, it.vars[v]) < strings.Count(was.body, it.vars[v]) }
		hasLost := got.status != was.status || slices.ContainsFunc([]string{"me", "me.name", "ownBot"}, lacks)
		if hasLost && !strings.Contains(name, " notification.") {
			it.t.Errorf("%s\nbefore: %.700s\nafter: %.700s", name, was, got)
		}
	}
	it.expect(it.must("me", "community.get", `{"id":"$community"}`), "ownerId", "$me")
	it.sendInGeneral("me", "back")
}

func checkRestoringAllAccounts(it *interactionTest) {
	it.must("owner", "community.setOwner", `{"id":"$community","userId":"$founder"}`)
	it.vars["pair"] = it.must("me", "dm.create", `{"userIds":["$friend"],"isGroup":false}`).Get("id").Str
	it.must("owner", "community.purge", `{"id":"$trashedCommunity"}`)
	it.deleteAccounts("manager", "friend", "me", "bot", "banned")
	it.deleteAccounts("owner", "stranger")
	it.stage.purgeDeleted(it.t)
	it.restoreAccount("friend") // has the friendship, whose other side is still deleted
	it.must("owner", "user.restore", `{"id":"$banned","sameDeleter":true}`)
	it.awaitSettledAccounts()
	for condition, name := range map[string]string{
		`count(*) = 1 FROM friendship WHERE id = $1`:                        "friendship",
		`count(*) = 2 FROM direct_message_group_member WHERE group_id = $1`: "pair",
		`count(*) = 1 FROM community_ban WHERE user_id = $1`:                "banned",
		`count(*) = 1 FROM role WHERE bot_id = $1`:                          "bot",
		`count(*) = 0 FROM app_user WHERE id = $1`:                          "stranger",
	} {
		if !it.isTrue(condition, it.vars[name]) {
			it.t.Errorf("false for %s: %s", name, condition)
		}
	}
}

func checkAccountAfterChanges(it *interactionTest) {
	it.stage.exec(it.t, `UPDATE app_user SET email = 'taken@example.com' WHERE id = $1`, it.id("me"))
	it.must("owner", "user.ban", `{"id":"$me","banned":true}`)
	it.expect(it.must("founder", "audit.list", `{"communityId":"$community"}`), "entries.0.kind", "community.loseOwner")
	it.deleteAccounts("owner", "me")
	it.stage.exec(it.t, `UPDATE app_user SET email = 'taken@example.com', username = $2 WHERE id = $1`,
		it.id("stranger"), it.vars["me.name"])
	it.must("owner", "community.setOwner", `{"id":"$community","userId":"$founder"}`)
	it.must("owner", "channel.delete", `{"id":"$general"}`)
	it.stage.expireTrash(it.t)
	it.restoreAccount("me")
	it.expect(it.must("owner", "user.adminGet", `{"id":"$me"}`), "banned", "true", "email", "")
	it.expect(it.must("founder", "community.get", `{"id":"$community"}`), "ownerId", "$founder")
}

func checkErasureOfTrashedAccounts(it *interactionTest) {
	t, stage := it.t, it.stage
	it.sendInGeneral("witness", "zorble")
	it.sendInGeneral("target", "quaffle")
	it.must("thief", "user.erase", `{"id":"$witness"}`)
	runJob(t, stage.db, "account.erase")
	it.restoreAccount("witness")
	it.expect(it.must("me", "message.list", `{"channelId":"$general"}`), "messages.1.authorId", "$witness")

	it.must("thief", "user.erase", `{"id":"$witness"}`)
	stage.exec(t, `UPDATE trash_account SET kept_until = deleted_at WHERE id = $1`, it.id("witness"))
	runJob(t, stage.db, "trash.expire")
	it.deleteAccounts("manager", "target")
	it.mustFail("thief", "user.purge", `{"id":"$target"}`, protocol.ErrReauthenticationRequired.Reason)
	it.must("owner", "user.purge", `{"id":"$target","eraseMessages":true}`)
	it.mustFail("owner", "user.restore", `{"id":"$target"}`, protocol.ReasonNotInTrash)
	it.awaitSettledAccounts()
	stage.exec(t, `UPDATE app_user SET erasing_at = erasing_at - interval '1 minute' WHERE erasing_at IS NOT NULL`)
	runJob(t, stage.db, "account.erase")
	stage.awaitAccountDeletions(t)
	runJob(t, stage.db, "community.purge")
	for _, text := range []string{"zorble", "quaffle", it.vars["witness.name"]} {
		if tables := stage.tablesWith(t, text); len(tables) > 0 {
			t.Errorf("%s stays in %v", text, tables)
		}
	}
}

func checkFinalAccountDeletions(it *interactionTest) {
	it.deleteAccounts("owner", "ownBot")
	it.must("me", "account.delete", `{"currentPassword":"`+load.Password+`"}`)
	it.must("owner", "trash.configure", `{"days":0}`)
	it.deleteAccounts("owner", "target")
	it.must("owner", "trash.configure", `{"days":14}`)
	for _, name := range []string{"me", "ownBot", "target"} {
		it.mustFail("owner", "user.restore", `{"id":"$`+name+`"}`, protocol.ReasonNotInTrash)
	}
}

func TestAccountRestorationSurvivesKill(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	node := startCluster(t, database, 1)[0]
	it := newAccountTrashTest(t, newStage(t, database, node))
	it.stage.exec(t, `INSERT INTO message (id, channel_id, seq, author_id, spans, search_text)
		SELECT gen_random_uuid(), $1, 1000 + n, $2, '[]', 'old' FROM generate_series(1, 10000) AS n`, it.id("general"), it.id("target"))
	it.deleteAccounts("manager", "target")

	blocker, err := pgx.Connect(t.Context(), database)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := blocker.Exec(t.Context(), `BEGIN; SELECT FROM message WHERE seq > 10000 FOR UPDATE`); err != nil {
		t.Fatal(err)
	}
	it.must("owner", "user.restore", `{"id":"$target"}`)
	node.crash()
	_ = blocker.Close(t.Context())
	node.start()
	it.must("owner", protocol.InstanceGet.Name, `{}`) // starts the actor
	it.awaitSettledAccounts()
	if !it.isTrue(`count(*) = 10000 FROM message WHERE author_id = $1 AND search_text = 'old'`, it.id("target")) {
		t.Error("messages have lost their author")
	}
}
