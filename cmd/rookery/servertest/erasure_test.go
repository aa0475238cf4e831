package servertest

import (
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// tablesWith lists the tables that have a word in any text or JSON.
func (s *stage) tablesWith(t *testing.T, word string) []string {
	t.Helper()
	rows, _ := s.db.Query(within(t), `SELECT tablename FROM pg_tables WHERE CASE WHEN schemaname IN ('public', 'river') THEN
		query_to_xml(format('SELECT 1 FROM %I.%I x WHERE x::text ~* %L LIMIT 1', schemaname, tablename, $1::text), false, true, '')::text <> '' END`, word)
	tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	return tables
}

// TestErasedWordsStayNowhere spreads the words of a user ("zorble") and of a community ("quaffle"), deletes both, and
// searches all tables. A feature that copies text belongs here.
func TestErasedWordsStayNowhere(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	n := startCluster(t, database, 1)[0]
	stage := newStage(t, database, n, n)
	it := newInteractionTestIn(t, stage.newCommunity(t, personaOf('A')))
	it.bot = dialNative(t, n, it.tokens["dice"])
	it.bot.awaitEvent("ready")
	it.vars["roll"] = it.must("dice", "command.set", nativeCommands).Get("0.id").Str
	it.start("command.use", useRoll)
	stage.exec(t, `UPDATE app_user SET username = 'zorble' WHERE id = $1`, it.id("witness"))
	const (
		mention = `"spans":[{"type":"PLAINTEXT","text":"scam "},{"type":"USER_MENTION","text":"@zorble","userId":"$witness"},
			{"type":"PLAINTEXT","text":" "},{"type":"USER_MENTION","text":"@(R&D) \"Zorble\"","userId":"$witness"}]`
		inGeneral   = `{"channelId":"$general","attachments":[],`
		inCommunity = `{"communityId":"$community",`
	)
	for _, step := range []struct{ caller, operation, request, idName string }{
		{"me", "community.update", `{"id":"$community","description":"quaffle"}`, ""},
		{"me", "joining.update", inCommunity + `"rules":"quaffle"}`, ""},
		{"me", "automod.create", inCommunity + `"rule":{"name":"quaffle","kind":"WORDS","enabled":true,"words":["scam"],"alert":true}}`, ""},
		{"witness", "profile.update", `{"displayName":"Zorble Z","bio":"zorble"}`, ""},
		{"me", "nickname.set", inCommunity + `"userId":"$witness","nickname":"(R&D) \"Zorble\""}`, ""},
		{"witness", "message.send", inGeneral + `"spans":[{"type":"PLAINTEXT","text":"zorble scam"}]}`, "own"},
		{"witness", "thread.update", `{"parentMessageId":"$own","name":"zorble"}`, ""},
		{"me", "thread.update", `{"parentMessageId":"$own","name":"Tides"}`, ""},
		{"me", "message.forward", `{"channelId":"$second","messageId":"$own"}`, ""},
		{"target", "message.send", inGeneral + mention + `}`, "mention"},
		{"target", "message.forward", `{"channelId":"$second","messageId":"$mention"}`, ""},
		{"witness", "report.message", `{"messageId":"$mention","category":"spam"}`, ""},
		{"dice", "interaction.answer", `{"id":"$interaction","type":"MESSAGE","private":true,"content":{` + mention + `}}`, ""},
	} {
		it.vars[step.idName] = it.must(step.caller, step.operation, step.request).Get("id").Str
	}
	const queue = inCommunity + `"userId":"$target"}`
	await(t, "the alerts are stored", func() bool { return it.must("me", "report.list", queue).Get("reports.#").Int() == 3 })
	if tables := stage.tablesWith(t, "zorble"); !slices.Contains(tables, "report") || !slices.Contains(tables, "private_answer") {
		t.Fatalf("before the erasure, the search finds only %v", tables)
	}

	session := newID()
	it.tokens["witness"] = stage.token(t, it.id("witness"), session)
	stage.exec(t, `INSERT INTO reauthentication (user_id, session_id, expires_at) VALUES ($1, $2, 'infinity')`, it.id("witness"), session)
	it.must("witness", "account.setUsername", `{"username":"renamed"}`)
	it.must("witness", "account.erase", `{"currentPassword":"`+load.Password+`"}`)
	stage.exec(t, `UPDATE app_user SET erasing_at = erasing_at - interval '1 minute' WHERE id = $1`, it.id("witness"))
	runJob(t, stage.db, "account.erase")
	await(t, "the account is deleted", func() bool { return !slices.Contains(stage.tablesWith(t, "zorble"), "app_user") })
	runJob(t, stage.db, "forward.clear")
	if tables := stage.tablesWith(t, "zorble"); len(tables) > 0 {
		t.Errorf("the user's words stay in %v", tables)
	}
	it.expect(it.must("me", "report.list", queue), `reports.#(kind=="automod").evidence.0.text`, "scam @Deleted user @Deleted user",
		`reports.#(kind=="message").evidence.0.spans.1.text`, "@Deleted user")

	it.must("me", "community.delete", `{"id":"$community"}`)
	stage.expireTrash(t)
	if tables := stage.tablesWith(t, "quaffle"); len(tables) > 0 {
		t.Errorf("the community's words stay in %v", tables)
	}
}

// TestErasedEventLeavesAuditLog has a moderator's entries repeat the texts of an event, before and after its author is erased.
func TestErasedEventLeavesAuditLog(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	database := pgtest.URL(t)
	stage := newStage(t, database, startWalkedNode(t, database))
	s := stage.newCommunity(t, personaOf('M'))
	it := &interactionTest{scene: s, t: t, tokens: map[string]string{"me": s.token, "founder": stage.token(t, s.id("founder"), newID())}}
	create := func(caller, name, text string) (event string) {
		it.vars[name] = it.must(caller, "scheduledEvent.create",
			`{"communityId":"$community","name":"`+text+`","description":"`+text+`","location":"`+text+`",`+eventTimes+`}`).Get("id").Str
		return `{"communityId":"$community","eventId":"$` + name + `"`
	}
	old := create("me", "old", "zorble")
	stage.exec(t, `DELETE FROM audit_entry`) // as if they had expired
	it.must("founder", "scheduledEvent.delete", old+`}`)
	it.must("me", "scheduledEvent.delete", create("me", "own", "zorble")+`}`)
	it.must("me", "scheduledEvent.delete", create("founder", "foreign", "quaffle")+`}`)
	upcoming, edited := create("me", "upcoming", "zorble"), create("founder", "edited", "Quiz")
	it.must("me", "scheduledEvent.update", edited+`,"location":"zorble"}`)
	if !slices.Contains(stage.tablesWith(t, "zorble"), "audit_entry") {
		t.Fatal("the audit log lacks the texts before the erasure")
	}

	stage.eraseAccounts(t, it.vars["me"])
	it.must("founder", "scheduledEvent.delete", upcoming+`}`)
	it.vars["item"] = it.must("founder", "trash.list", `{"communityId":"$community"}`).Get("items.0.id").Str
	stage.exec(t, `DELETE FROM trash_item WHERE id = $1`, it.id("item")) // the upcoming event had outlived the erasure
	it.must("founder", "scheduledEvent.update", edited+`,"location":"Pub"}`)
	if tables := stage.tablesWith(t, "zorble"); len(tables) > 0 {
		t.Errorf("the user's words stay in %v", tables)
	}
	it.expect(it.must("founder", "audit.list", `{"communityId":"$community"}`),
		"entries.#", "10", `entries.#(targetId=="$foreign").targetName`, "quaffle")
}
