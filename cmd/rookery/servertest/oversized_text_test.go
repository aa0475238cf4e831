package servertest

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/actors/service/email/emailtest"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// oversizedFile has the exceptions of TestOversizedTexts. Its first lines explain the format.
const oversizedFile = "testdata/oversized.txt"

// TestOversizedTexts appends 33,000 variation selectors to one text field after the other, in requests that are otherwise valid.
// The server must refuse them unless oversizedFile says why not, and must never store them.
func TestOversizedTexts(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	database, smtp := pgtest.URL(t), emailtest.Start(t, "starttls")
	n := startWalkedNode(t, database, append(smtp.Flags(), "--push-private", variablePrefix+"SSL_CERT_FILE="+smtp.CertFile)...)
	w := &oversizedWalk{
		markers: newMarkers(t), t: t, stage: newStage(t, database, n, n),
		allowed: readWalkExceptions(t, oversizedFile), tested: map[textField]bool{},
	}
	for _, r := range append(readMatrix(t), furtherTextRows()...) {
		if writer, ok := w.writerOf(r); ok {
			w.sendRow(r, writer)
		}
	}
	for _, op := range protocol.Operations() {
		for _, f := range w.textFields(op) {
			if op.Method != http.MethodGet && !w.tested[f] && !w.allowed.allow(f.operation, f.path, "untested") {
				t.Errorf("no valid request has %s: see %s", f, oversizedFile)
			}
		}
	}
	w.expectNothingStored()
	w.allowed.expectAllUsed(t)
	expectCleanLogs(t, n)
}

type oversizedWalk struct {
	*markers
	t       *testing.T
	stage   *stage
	allowed walkExceptions
	tested  map[textField]bool
}

// sendRow tries the untested fields of a row. A refusal counts only if the same request succeeds without the selectors.
func (w *oversizedWalk) sendRow(r row, writer persona) {
	var s *scene
	var valid []byte
	send := func(request string) answer {
		c := call{r.op, map[string]any{}}
		if err := json.Unmarshal([]byte(request), &c.input); err != nil {
			w.t.Fatal(err)
		}
		return c.send(w.t, w.stage.nodes[0], s.token)
	}
	prepare := func() {
		s = w.stage.newSceneFor(w.t, writer, r.request)
		valid, _ = json.Marshal(w.fill(call{r.op, s.fill(w.t, r.request)}).input) // it was JSON before
	}
	var refused []textField
	for _, f := range w.textFields(r.op) {
		if w.tested[f] {
			continue
		}
		if s == nil {
			prepare()
		}
		all := markerPattern.FindAllString(string(valid), -1)
		i := slices.IndexFunc(all, func(marker string) bool { return w.fields[marker] == f })
		if i < 0 {
			continue
		}
		switch got := send(strings.Replace(string(valid), all[i], all[i]+strings.Repeat("\uFE0F", 33_000), 1)); {
		case got.status == http.StatusBadRequest:
			refused = append(refused, f)
		case got.status < 300:
			w.tested[f] = true
			if !w.allowed.allow(f.operation, f.path, "accepted") {
				w.t.Errorf("%s takes oversized text: see %s", f, oversizedFile)
			}
			prepare() // the request has changed the scene
		}
	}
	if len(refused) > 0 && send(string(valid)).status < 300 {
		for _, f := range refused {
			w.tested[f] = true
		}
	}
}

func (w *oversizedWalk) expectNothingStored() {
	ctx := within(w.t)
	rows, _ := w.stage.db.Query(ctx, `SELECT format('%I.%I', schemaname, tablename) FROM pg_tables
		WHERE schemaname NOT IN ('pg_catalog', 'information_schema')`)
	tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		w.t.Fatal(err)
	}
	longRun := strings.Repeat("\uFE0F", protocol.MaxMessageText+1)
	for _, table := range tables {
		var isStored bool
		err := w.stage.db.QueryRow(ctx, `SELECT EXISTS (SELECT FROM `+table+` x WHERE strpos(x::text, $1) > 0)`, longRun).Scan(&isStored)
		if err != nil || isStored {
			w.t.Errorf("%s has oversized text: %t, %v", table, isStored, err)
		}
	}
}
