package servertest

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// namesItsActor has the logged operations whose events may tell members who performed them.
var namesItsActor = map[string]string{
	"message.pin":           "pinning is no sanction, and the channel shows who did it",
	"message.unpin":         "the same",
	"emoji.create":          "the actor is the author",
	"sticker.create":        "the same",
	"scheduledEvent.create": "the same",
	"thread.update":         "the same, of the thread's new name",
}

// TestMembersLearnNoReasonOrModerator performs every operation that is logged or takes a reason. No event may name the actor to
// other members. Neither an event nor an answer may show the reason to a member who isn't affected.
func TestMembersLearnNoReasonOrModerator(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	const reason = "confidential"
	rows, database := readMatrix(t), pgtest.URL(t)
	stale, n := readStaleViews(t, rows), startWalkedNode(t, database)
	stage := newStage(t, database, n, n)
	for _, r := range rows {
		_, takesReason := r.op.Request().FieldByName("Reason")
		if !stale.usesRow(r) || r.name != r.op.Name || !takesReason && !r.op.IsLogged() {
			continue
		}
		actor := personaOf('A')
		if !slices.Contains(r.allowed(), actor) {
			actor = r.allowed()[0]
		}
		t.Run(r.name, func(t *testing.T) {
			s := stage.newScene(t, actor)
			a := newAudience(t, s, "witness", "target")
			c := call{r.op, s.fill(t, r.request)}
			if takesReason {
				c.input["reason"] = reason
			}
			if got := c.send(t, n, s.token); got.status != r.status {
				t.Fatal(got)
			}
			a.awaitDelivery(t, n)
			for _, v := range a.viewers {
				for _, e := range v.takeEvents() {
					namesActor := strings.Contains(string(e.payload), s.vars["me"]) && namesItsActor[r.name] == ""
					if namesActor || v.name == "witness" && strings.Contains(string(e.payload), reason) {
						t.Errorf("the %s received %s %s", v.name, e.name, e.payload)
					}
				}
			}
			if takesReason {
				expectInNoAnswer(t, s, rows, reason)
			}
		})
	}
}

// expectInNoAnswer reads all that a member may read, as the witness of a scene.
func expectInNoAnswer(t *testing.T, s *scene, rows []row, text string) {
	t.Helper()
	token := s.stage.token(t, s.id("witness"), newID())
	for _, r := range rows {
		if r.op.Method != http.MethodGet || r.name != r.op.Name || !slices.Contains(r.allowed(), personaOf('m')) {
			continue
		}
		c := call{r.op, s.fill(t, strings.ReplaceAll(r.request, "$silenced", "$target"))}
		if got := c.send(t, s.stage.nodes[0], token); strings.Contains(got.body, text) {
			t.Errorf("%s answers a member with %s", r.name, got)
		}
	}
}
