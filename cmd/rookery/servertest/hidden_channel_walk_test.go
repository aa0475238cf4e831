package servertest

import (
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/rules"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// hiddenFile has the exceptions of TestEveryReadHidesChannels. Its first lines explain the format.
const hiddenFile = "testdata/hidden.txt"

// Names in a scene.
var (
	sceneChannels = []string{"general", "second", "private", "hidden", "forum", "voice"}
	sceneContent  = []string{"message", "own", "pinned", "reacted", "post", "ownPost", "confided", "clipped", "secret", "reply", "poll",
		"shown", "confidedFile", "secretFile", "event", "webhook", "hiddenWebhook"}
)

// TestEveryReadHidesChannels fills the channels of a scene with every operation that writes there, hides them all, and
// sends every reading operation as a user and a bot who keep all their permissions. TestHiddenChannelLeaksNowhere has the
// other ways to hide a channel, and what the server sends without a request.
func TestEveryReadHidesChannels(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	database := pgtest.URL(t)
	n := startWalkedNode(t, database)
	w, rows := newLeakWalk(t, newStage(t, database, n)), readMatrix(t)
	checkEveryOperationListed(t, rows)
	var reads []row
	for _, r := range rows {
		if isRead(r.op) && !w.exceptions.allow(r.op.Name, "-", "skipped") {
			reads = append(append(reads, r), filteredByChannel(r)...)
		} else if r.name == r.op.Name && namesChannel(r) && len(r.allowed()) > 0 {
			w.write(r)
		}
	}
	w.leaveTraces()
	before := w.readAll(reads)
	w.expectEverythingSeen(before)

	for _, channel := range sceneChannels {
		w.must("founder", "channel.update", `{"id":"$`+channel+`","isPrivate":true}`)
	}
	w.must("founder", "channelmember.remove", `{"channelId":"$private","userId":"$me"}`)
	w.expectHidden("manager", before, w.readAll(reads))

	w.must("founder", "role.unassign", `{"communityId":"$community","userId":"$me","roleId":"$role"}`)
	w.must("founder", "role.unassign", `{"communityId":"$community","userId":"$robot","roleId":"$role"}`)
	w.expectHidden("member", before, w.readAll(reads))
	w.exceptions.expectAllUsed(t)
	expectCleanLogs(t, n)
}

// isRead includes the operations that use POST for the sake of a body. That admits a few writes, which mustn't leak either.
func isRead(op *protocol.Operation) bool {
	hasBody := op.SuccessStatus() == http.StatusOK && op.ResponseType() != reflect.TypeFor[protocol.None]()
	return op.Method == http.MethodGet || op.Method == http.MethodPost && hasBody && !op.IsLogged()
}

// namesChannel reports whether a request names a channel, or something in one.
func namesChannel(r row) bool {
	return slices.ContainsFunc(variable.FindAllString(r.request, -1), func(v string) bool {
		return slices.Contains(sceneChannels, v[1:]) || slices.Contains(sceneContent, v[1:])
	})
}

// filteredByChannel returns a variant for each optional channel that a request about a community leaves out.
func filteredByChannel(r row) (variants []row) {
	for field := range r.op.Request().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if field.Type == reflect.TypeFor[*protocol.ChannelID]() && strings.Contains(r.request, "$community") && !namesChannel(r) {
			variants = append(variants, row{name: r.name + "/" + name, op: r.op, request: `{"` + name + `":"$general",` + r.request[1:]})
		}
	}
	return variants
}

type leakWalk struct {
	*interactionTest
	markers    *markers
	exceptions walkExceptions
	secrets    map[string]string // what a text reveals: see the outcomes in hiddenFile
}

// newLeakWalk gives the readers "me" and "robot" the permissions of an admin. The one to manage channels comes from $role.
func newLeakWalk(t *testing.T, stage *stage) *leakWalk {
	t.Helper()
	s := stage.prepareScene(t, persona{community: "Member", instance: "Instance Admin"})
	w := &leakWalk{&interactionTest{scene: s, t: t}, newMarkers(t), readWalkExceptions(t, hiddenFile), map[string]string{}}
	w.tokens = map[string]string{"me": s.token, "robot": s.addBotUser("robot", "founder", false)}
	for _, name := range []string{"founder", "target"} {
		w.tokens[name] = stage.token(t, s.id(name), newID())
	}
	s.addMember("robot", "Member")
	auditor := s.setVar("auditor", s.insertNew("role", "name,community_id", "auditor", s.id("community")))
	for _, reader := range []string{"me", "robot"} {
		for _, role := range []protocol.AnyID{auditor, s.id("role")} {
			s.insertNew("role_assignment", "user_id,community_id,role_id", s.id(reader), s.id("community"), role)
		}
	}
	s.insertRows(t)
	stage.exec(t, `UPDATE role SET actions = '{UPDATE_CHANNEL}' WHERE id = $1`, s.id("role"))
	stage.exec(t, `UPDATE channel SET name = name || 'quaffle' WHERE community_id = $1 AND deleted_at IS NULL`, s.id("community"))
	stage.exec(t, `UPDATE message SET search_text = search_text || ' scam zorble' WHERE channel_id IS NOT NULL`)
	actions := slices.DeleteFunc(rules.DefaultCommunityRoles(0)[0].Actions, func(a string) bool { return a == "UPDATE_CHANNEL" })
	w.must("founder", "role.update", `{"communityId":"$community","roleId":"$auditor","actions":["`+strings.Join(actions, `","`)+`"]}`)
	s.vars["shown"] = uploader{t, stage.nodes[0], w.tokens["target"]}.mustUpload("zorble.png", "image/png", pixel,
		map[string]any{"resourceType": protocol.FileAttachment, "resourceId": s.vars["message"]}).ID.String()
	w.must("target", "attachment.add", `{"id":"$message","fileId":"$shown"}`)
	w.secrets["quaffle"] = "name"
	w.secrets["zorble"] = "text"
	for _, name := range slices.Concat(sceneChannels, sceneContent) {
		w.secrets[s.vars[name]] = "$" + name
	}
	return w
}

// write sends a row with markers as the founder, or as the reader if only the reader can. Without text fields, it's the
// reader who sends it, so that their own lists refer to the channels.
func (w *leakWalk) write(r row) {
	hasText := len(w.markers.textFields(r.op)) > 0
	if r.op.Method == http.MethodDelete && !hasText || w.exceptions.allow(r.op.Name, "-", "skipped") {
		return
	}
	if r.op.Method == http.MethodDelete || strings.Contains(r.name, ".remove") { // later rows need the scene's messages
		const message = `{"channelId":"$general","attachments":[],"spans":[{"type":"PLAINTEXT","text":"zorble"}]}`
		w.vars["spare"] = w.must("target", "message.send", message).Get("id").Str
		w.secrets[w.vars["spare"]] = "$spare"
		w.must("target", "thread.update", `{"parentMessageId":"$spare","name":"zorble"}`)
		r.request = strings.NewReplacer(`,"$pinned"`, "", "$message", "$spare", "$post", "$spare").Replace(r.request)
	}
	c := call{r.op, w.fill(w.t, r.request)}
	c.input["location"] = nil // it would take an event out of its channel
	c.input["slowmodeSeconds"] = nil
	w.markers.fill(c)
	if !hasText || c.send(w.t, w.stage.nodes[0], w.tokens["founder"]).status >= 300 {
		if got := c.send(w.t, w.stage.nodes[0], w.token); got.status >= 300 {
			w.t.Errorf("%s can't fill a channel (%s): see %s", r.name, got, hiddenFile)
		}
	}
	for _, marker := range markerPattern.FindAllString(fmt.Sprint(c.input), -1) {
		w.secrets[marker] = r.op.Name
	}
}

// leaveTraces adds what no single request does: an AutoMod alert, a notification, a reminder, and the log entry of an import.
func (w *leakWalk) leaveTraces() {
	w.must("founder", "automod.create",
		`{"communityId":"$community","rule":{"name":"Scams","kind":"WORDS","enabled":true,"words":["scam"],"alert":true}}`)
	mention := w.must("target", "message.send", `{"channelId":"$second","attachments":[],"spans":[
		{"type":"PLAINTEXT","text":"zorble scam "},{"type":"USER_MENTION","text":"@me","userId":"$me"}]}`).Get("id").Str
	await(w.t, "the alert and the notification are stored", func() bool {
		return strings.Contains(w.must("me", "notification.list", `{}`).Raw, mention) &&
			strings.Contains(w.must("me", "report.list", `{"communityId":"$community"}`).Raw, "zorble scam")
	})
	w.stage.exec(w.t, `UPDATE saved_message SET remind_at = now() - interval '1 second'`)
	runJob(w.t, w.stage.db, "reminder.fire")
	w.stage.exec(w.t, `INSERT INTO audit_entry (id, act_id, community_id, kind, source, was_private, reason)
		VALUES ($1, $1, $2, 'message.remove', 'USER', true, 'zorble')`, newID(), w.id("community"))
}

// reading is the answer to a row, and what it reveals beyond the request.
type reading struct {
	answer
	row     row
	reader  string
	reveals map[string]string // with an excerpt
}

func (w *leakWalk) readAll(rows []row) (all []reading) {
	for _, r := range rows {
		for _, reader := range []string{"me", "robot"} {
			c := call{r.op, w.fill(w.t, r.request)}
			if _, isPaged := c.input["limit"]; isPaged {
				c.input["limit"] = protocol.MaxPage
			}
			got := reading{c.send(w.t, w.stage.nodes[0], w.tokens[reader]), r, reader, map[string]string{}}
			if r.op.Name == "account.export" && got.status == http.StatusOK {
				got.body = fmt.Sprint(downloadExport(w.t, w.stage.nodes[0], w.token))
			}
			for text, secret := range w.secrets {
				if at := strings.Index(got.body, text); at >= 0 && !strings.Contains(fmt.Sprint(c.input), text) {
					got.reveals[secret] = got.body[max(at-60, 0) : at+len(text)]
				}
			}
			all = append(all, got)
		}
	}
	return all
}

// expectEverythingSeen proves that the walk could find a leak: with access, each operation answers, and each secret shows.
func (w *leakWalk) expectEverythingSeen(all []reading) {
	seen := map[string]string{}
	for _, got := range all {
		maps.Copy(seen, got.reveals)
		answers := slices.ContainsFunc(all, func(other reading) bool { return other.row.op == got.row.op && other.status < 300 })
		if answers || got.reader != "me" || got.row.name != got.row.op.Name {
			continue
		}
		isForOwners := strings.Trim(got.row.cells[1:], ".x") == "" && got.status == http.StatusForbidden // who see all channels
		if !isForOwners && !w.exceptions.allow(got.row.name, "-", "fails") {
			w.t.Errorf("%s fails even with access (%s): see %s", got.row.name, got.answer, hiddenFile)
		}
	}
	for _, secret := range slices.Compact(slices.Sorted(maps.Values(w.secrets))) {
		if seen[secret] == "" && !w.exceptions.allow(secret, "-", "unseen") {
			w.t.Errorf("no answer has %s even with access: see %s", secret, hiddenFile)
		}
	}
}

func (w *leakWalk) expectHidden(standing string, before, after []reading) {
	for i, got := range after {
		if namesChannel(got.row) && got.status < 300 {
			got.reveals["answers"] = got.body // even a count or a list of users says something about the channel
		}
		if !namesChannel(got.row) && got.status >= 300 && len(before[i].reveals) > 0 {
			got.reveals["fails"] = got.body // which would make the search pointless
		}
		maps.DeleteFunc(got.reveals, func(what, _ string) bool { return w.exceptions.allow(got.row.op.Name, standing, what) })
		if len(got.reveals) > 0 {
			w.t.Errorf("%s as %s (%s): %.100s", got.row.name, got.reader, standing, got.reveals)
		}
	}
}
