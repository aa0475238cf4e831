package servertest

import (
	"encoding/hex"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/actors/service/email/emailtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestErasureCoversEveryText fills every text field of every operation that writes, erases the writers, and searches all
// tables. Unless textsFile says why not, each field must be stored before the erasure, and gone after it.
func TestErasureCoversEveryText(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	database, smtp := pgtest.URL(t), emailtest.Start(t, "starttls")
	n := startWalkedNode(t, database, append(smtp.Flags(), "--push-private", variablePrefix+"SSL_CERT_FILE="+smtp.CertFile)...)
	w := &erasureWalk{
		markers: newMarkers(t), t: t, stage: newStage(t, database, n, n), accepted: map[textField]bool{}, refusals: map[string]answer{},
	}
	for _, r := range append(readMatrix(t), furtherTextRows()...) {
		w.writeRow(r)
	}
	w.writeInteractions()
	w.expectStored()

	w.stage.eraseAccounts(t, w.writers...)
	for f, columns := range w.search() {
		columns = slices.DeleteFunc(columns, func(column string) bool { return w.exceptions.allow(f.operation, f.path, column) })
		if len(columns) > 0 {
			t.Errorf("%s stays in %v", f, columns)
		}
	}
	w.exceptions.expectAllUsed(t)
	expectCleanLogs(t, n)
}

type erasureWalk struct {
	*markers
	t        *testing.T
	stage    *stage
	writers  []string // their IDs
	accepted map[textField]bool
	refusals map[string]answer // the last one of each operation
}

// Parts of requests with one of each nested object, for markers.fill.
const (
	blankSelect  = `{"type":"STRING_SELECT","url":null,"options":[{}]}`
	blankContent = `"spans":[{"type":"PLAINTEXT"}],"rich":{"embeds":[{"fields":[{}],"image":{},"thumbnail":{}}],"components":[
		{"components":[{"type":"BUTTON","style":"LINK","customId":null}]},{"components":[` + blankSelect + `]}]}`
	blankCommand = `{"type":"CHAT","options":[{"type":"STRING","choices":[{}]}]}`
	eventTimes   = `"schedule":{"timeZone":"UTC","start":"2090-05-01T18:00","end":"2090-05-01T19:00"}`
)

// furtherTextRows reaches the fields that the requests of the matrix don't: those in nested objects, and those that exclude others.
func furtherTextRows() (rows []row) {
	const (
		wordRule = `"rule":{"kind":"WORDS","block":true,"sites":null}}`
		linkRule = `"rule":{"kind":"LINKS","block":true,"words":null,"patterns":null,"allowed":null}}`
		look     = `{"base":"#000000","accent":"#ffffff","tint":1}`
	)
	for _, r := range []struct{ operation, persona, request string }{
		{"appearance.update", "m", `{"customDark":` + look + `,"customLight":` + look + `}`},
		{"automod.create", "A", `{"communityId":"$community",` + wordRule},
		{"automod.create", "A", `{"communityId":"$community",` + linkRule},
		{"automod.update", "A", `{"communityId":"$community","ruleId":"$autoModRule",` + wordRule},
		{"automod.update", "A", `{"communityId":"$community","ruleId":"$autoModRule",` + linkRule},
		{"command.save", "B", `{"command":` + blankCommand + `}`},
		{"command.set", "B", `{"commands":[` + blankCommand + `]}`},
		{"dm.send", "B", `{"directMessageGroupId":"$dm","attachments":[],` + blankContent + `}`},
		{"email.set", "m", `{}`},
		{"file.upload", "m", `{"resourceType":"MESSAGE_ATTACHMENT"}`},
		{"message.edit", "B", `{"id":"$own",` + blankContent + `}`},
		{"message.send", "B", `{"channelId":"$general","attachments":[],` + blankContent + `}`},
		{"post.create", "B", `{"channelId":"$forum",` + blankContent + `}`},
		{"preference.arrange", "m", `{"communities":[{"communityId":"$community"}]}`},
		{"role.create", "A", `{"communityId":"$community","actions":["READ_MESSAGE"],"selfAssignable":true}`},
		{"role.update", "A", `{"communityId":"$community","roleId":"$openRole"}`},
		{"scheduledEvent.create", "M", `{"communityId":"$community",` + eventTimes + `}`},
		{"scheduledEvent.update", "M", `{"communityId":"$community","eventId":"$event",` + eventTimes + `}`},
		{"thread.reply", "B", `{"parentMessageId":"$message","attachments":[],` + blankContent + `}`},
	} {
		rows = append(rows, row{op: operationNamed(r.operation), cells: r.persona, request: r.request})
	}
	return rows
}

// writerOf returns the least privileged persona that may send a row, unless the row writes no text.
func (m *markers) writerOf(r row) (writer persona, ok bool) {
	letters := "mMACIB"
	if r.name == r.op.Name { // a variant for owners only repeats the request in a hidden channel
		letters += "O"
	}
	i := strings.IndexAny(letters, r.cells)
	if i < 0 || r.op.Method == http.MethodGet || len(m.textFields(r.op)) == 0 || m.exceptions.allow(r.name, "-", "skipped") {
		return persona{}, false
	}
	return personaOf(letters[i]), true
}

// writeRow sends a row in a new scene.
func (w *erasureWalk) writeRow(r row) {
	writer, ok := w.writerOf(r)
	if !ok {
		return
	}
	s := w.stage.newSceneFor(w.t, writer, r.request)
	got := w.write(call{r.op, s.fill(w.t, r.request)}, s.token)
	switch {
	case got.status >= 300:
	case r.op.Name == "user.register":
		w.writers = append(w.writers, gjson.Get(got.body, "id").Str)
	case s.caller.bot: // it is erased with its owner
		w.writers = append(w.writers, s.vars["founder"])
	default:
		w.writers = append(w.writers, s.vars["me"])
	}
}

func (w *erasureWalk) write(c call, token string) answer {
	earlier := maps.Clone(w.fields)
	got := w.fill(c).send(w.t, w.stage.nodes[0], token)
	if got.status >= 300 {
		w.refusals[c.op.Name] = got
		return got
	}
	for marker, f := range w.fields {
		if _, isOld := earlier[marker]; !isOld {
			w.accepted[f] = true
		}
	}
	return got
}

// writeInteractions has the operations that need a connected bot.
func (w *erasureWalk) writeInteractions() {
	it := newInteractionTestIn(w.t, w.stage.newCommunity(w.t, personaOf('A')))
	w.writers = append(w.writers, it.vars["me"], it.vars["target"])
	it.bot = dialNative(w.t, w.stage.nodes[0], it.tokens["dice"])
	it.bot.awaitEvent("ready")
	it.vars["roll"] = it.must("dice", "command.set", nativeCommands).Get("0.id").Str
	write := func(caller, operation, request string) string {
		return gjson.Get(w.write(call{operationNamed(operation), it.fill(w.t, request)}, it.tokens[caller]).body, "id").Str
	}
	const (
		roll    = `{"channelId":"$second","commandId":"$roll","options":[{"name":"secret"}]`
		reply   = `{"id":"$interaction",`
		content = `"content":{` + blankContent + `}}`
	)
	begin := func() { it.vars["interaction"] = write("target", "command.use", roll+`}`) }
	begin()
	write("dice", "interaction.answer", reply+`"type":"MESSAGE",`+content)
	write("dice", "interaction.followUp", reply+content)
	write("dice", "interaction.followUp", reply+`"private":true,`+content)
	it.vars["answer"] = it.must("dice", "interaction.followUp", reply+`"content":`+textContent("4", nativeButton)+`}`).Get("id").Str
	write("target", "component.use", `{"channelId":"$second","messageId":"$answer","customId":"again"}`)
	write("dice", "interaction.editAnswer", reply+`"messageId":"$answer",`+content)
	begin()
	write("dice", "interaction.answer", reply+`"type":"MODAL","modal":{"fields":[
		{"label":null},{"text":null,"component":`+blankSelect+`}]}}`)
	begin()
	it.must("dice", "interaction.answer", reply+`"type":"MODAL","modal":{"customId":"m","title":"Dice","fields":[
		{"label":"Sides","component":{"type":"TEXT_INPUT","style":"SHORT","customId":"sides"}}]}}`)
	write("target", "modal.submit", `{"channelId":"$second","interactionId":"$interaction","fields":[{"customId":"sides"}]}`)
	it.vars["interaction"] = write("target", "command.complete", roll+`,"focused":"secret"}`)
	write("dice", "interaction.answer", reply+`"type":"CHOICES","choices":[{}]}`)
}

func (w *erasureWalk) expectStored() {
	stored := w.search()
	for _, op := range protocol.Operations() {
		if op.Method == http.MethodGet {
			continue
		}
		var unwritten, unstored []string
		for _, f := range w.textFields(op) {
			if !w.accepted[f] {
				unwritten = append(unwritten, f.path)
			} else if stored[f] == nil && !w.exceptions.allow(f.operation, f.path, "unstored") {
				unstored = append(unstored, f.path)
			}
		}
		if len(unwritten) > 0 {
			w.t.Errorf("%s has not accepted %v (%s): see %s", op.Name, unwritten, w.refusals[op.Name], textsFile)
		}
		if len(unstored) > 0 {
			w.t.Errorf("%s has not stored %v: see %s", op.Name, unstored, textsFile)
		}
	}
}

// search returns the columns, as table.column, that have the markers of each field, also in binary data.
func (w *erasureWalk) search() map[textField][]string {
	ctx := within(w.t)
	rows, _ := w.stage.db.Query(ctx, `SELECT format('%I.%I', schemaname, tablename), tablename FROM pg_tables
		WHERE schemaname NOT IN ('pg_catalog', 'information_schema')`)
	var selects []string
	var qualified, table, column, marker string
	_, err := pgx.ForEachRow(rows, []any{&qualified, &table}, func() error {
		selects = append(selects, `SELECT '`+table+`.' || c.key, lower(m.groups[1]) FROM `+qualified+` x,
			json_each_text(to_json(x)) c, regexp_matches(c.value, $1, 'gi') m (groups) WHERE x::text ~* $1`)
		return nil
	})
	if err != nil {
		w.t.Fatal(err)
	}
	found := map[textField][]string{}
	rows, _ = w.stage.db.Query(ctx, strings.Join(selects, " UNION ALL "), markerPattern.String()+`|7a71(?:3[0-9])+717a`)
	_, err = pgx.ForEachRow(rows, []any{&column, &marker}, func() error {
		if decoded, err := hex.DecodeString(marker); err == nil {
			marker = string(decoded)
		}
		if f, isMarker := w.fields[marker]; isMarker && !slices.Contains(found[f], column) {
			found[f] = append(found[f], column)
		}
		return nil
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return found
}

// eraseAccounts erases users, and runs the jobs that finish an erasure.
func (s *stage) eraseAccounts(t *testing.T, users ...string) {
	t.Helper()
	// Neither an owner of the server nor the last admin of a community can be erased.
	s.exec(t, `UPDATE app_user SET role = 'USER' WHERE id::text = ANY ($1)`, users)
	s.exec(t, `INSERT INTO membership (id, user_id, community_id) SELECT gen_random_uuid(), $1, id FROM community ON CONFLICT DO NOTHING`,
		s.ownerID)
	s.exec(t, `INSERT INTO role_assignment (id, user_id, community_id, role_id)
		SELECT gen_random_uuid(), $1, community_id, id FROM role WHERE name = 'Community Admin' ON CONFLICT DO NOTHING`, s.ownerID)
	owner := s.nodes[0].api().WithToken(s.newSceneFor(t, personaOf('O'), "").token)
	for batch := range slices.Chunk(users, 25) { // all at once could outlast the timeout
		for _, user := range batch {
			if err := owner.Call(within(t), "POST", "/api/users/admin/"+user+"/erase", nil, nil); err != nil {
				t.Fatal(err)
			}
		}
		s.exec(t, `UPDATE app_user SET erasing_at = erasing_at - interval '1 minute' WHERE erasing_at IS NOT NULL`)
		runJob(t, s.db, "account.erase")
		s.awaitAccountDeletions(t)
	}
	s.exec(t, `UPDATE file SET deleted_at = deleted_at - interval '1 day' WHERE deleted_at IS NOT NULL`)
	for _, job := range []string{"forward.clear", "community.purge", "file.sweep", "upload.expire"} {
		runJob(t, s.db, job)
	}
}
