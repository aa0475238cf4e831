package servertest

import (
	"bufio"
	"fmt"
	"maps"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// accessFile lists the requests that succeed although they name an object the caller does not own.
const accessFile = "testdata/access.txt"

// wrongIDKinds are the ways in which the test replaces a valid id.
var wrongIDKinds = []string{"foreign", "deleted", "unknown", "malformed", "zero", "number", "null", "absent"}

// accessPersonas send the requests: the admin and a member of another community, a user without a
// community, and the owner of the instance. The owner may access every object, so only ids of no
// object are wrong for the owner.
var accessPersonas = map[string]persona{"admin": personaOf('A'), "member": personaOf('m'), "outsider": personaOf('n'), "owner": personaOf('O')}

// accessExceptions are the lines of accessFile: "operation field kinds callers # reason". A * stands
// for all kinds or callers.
type accessExceptions []*accessException

type accessException struct {
	row, field, kinds, callers string
	used                       bool
}

func readExceptions(t *testing.T, rows []row) (list accessExceptions) {
	t.Helper()
	for _, words := range readExceptionFile(t, accessFile, 4, rows) {
		list = append(list, &accessException{words[0], words[1], words[2], words[3], false})
	}
	return list
}

// readExceptionFile reads a file of exceptions to a test of the matrix. Each line has the name of a
// row, more words and, after a #, a reason. It returns the words of each line, without the reason.
func readExceptionFile(t *testing.T, path string, wordCount int, rows []row) (list [][]string) {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	for lines := bufio.NewScanner(f); lines.Scan(); {
		text, reason, _ := strings.Cut(lines.Text(), "#")
		words := strings.Fields(text)
		switch {
		case len(words) == 0:
			continue
		case len(words) != wordCount || strings.TrimSpace(reason) == "":
			t.Errorf("%s: %q must have %d words and a reason", path, lines.Text(), wordCount)
			continue
		case !slices.ContainsFunc(rows, func(r row) bool { return r.name == words[0] }):
			t.Errorf("%s: the matrix has no row %s", path, words[0])
		}
		list = append(list, words)
	}
	return list
}

// find returns the exception that allows an attempt, or nil. An exception applies to one line of
// the matrix or to all lines of an operation.
func (l accessExceptions) find(a accessAttempt) *accessException {
	in := func(list, word string) bool { return list == "*" || slices.Contains(strings.Split(list, ","), word) }
	for _, e := range l {
		if (e.row == a.row.name || e.row == a.row.op.Name) && in(e.field, a.field) && in(e.kinds, a.kind) && in(e.callers, a.caller) {
			return e
		}
	}
	return nil
}

// accessAttempt is a request of the matrix in which one id is replaced.
type accessAttempt struct {
	row    row
	field  string // or "all": every id is foreign
	kind   string
	caller string
}

func (a accessAttempt) String() string {
	return fmt.Sprintf("%s with %s %s as %s", a.row.name, a.kind, a.field, a.caller)
}

// sceneReference matches a field whose value is a variable of the scene.
var sceneReference = regexp.MustCompile(`"([a-zA-Z]+)":\s*(\[?)"\$([a-zA-Z]+)"`)

// idFields maps each request field that holds an id to the variable of the scene that it holds.
func (r row) idFields() map[string]string {
	fields := map[string]string{}
	for _, m := range sceneReference.FindAllStringSubmatch(r.request, -1) {
		if m[3] != "new" {
			fields[m[1]] = m[3]
		}
	}
	return fields
}

// kindApplies reports whether a field can have a wrong id of this kind. Path and query parameters
// are always present and always text, and an optional field may be missing.
func (r row) kindApplies(field, kind string) bool {
	if kind != "number" && kind != "null" && kind != "absent" {
		return true
	}
	for i := range r.op.Request().NumField() {
		f := r.op.Request().Field(i)
		if json, _, _ := strings.Cut(f.Tag.Get("json"), ","); json == field {
			return f.Tag.Get("path") == "" && f.Tag.Get("query") == "" && (kind == "number" || !strings.Contains(f.Tag.Get("rule"), "optional"))
		}
	}
	return false
}

// accessAttempts returns the attempts for a row: each id field with each kind of wrong id, and all
// id fields with foreign ids together. Except in soak tests, only the admin sends ids that name no object.
func (r row) accessAttempts() (list []accessAttempt) {
	fields := r.idFields()
	for _, caller := range slices.Sorted(maps.Keys(accessPersonas)) {
		for _, field := range slices.Sorted(maps.Keys(fields)) {
			for _, kind := range wrongIDKinds {
				isRepetition := caller != "admin" && kind != "foreign" && !testenv.IsSoak()
				if !isRepetition && (caller != "owner" || kind != "foreign") && r.kindApplies(field, kind) {
					list = append(list, accessAttempt{r, field, kind, caller})
				}
			}
		}
		if len(fields) > 1 && caller != "owner" {
			list = append(list, accessAttempt{r, "all", "foreign", caller})
		}
	}
	return list
}

// accessTest has the scenes that the attempts use: one for each caller, and one of a community that
// none of the callers belongs to.
type accessTest struct {
	stage   *stage
	scenes  map[string]*scene
	foreign *scene
	deleted *scene // deleted before the test

	leftovers map[string]bool   // by row: result of isLeftover
	checksums map[string]string // by table
	contents  map[string]string // by table: its rows when the checksum was computed
}

func newAccessTest(t *testing.T, stage *stage, deleted *scene) *accessTest {
	t.Helper()
	a := &accessTest{stage: stage, scenes: map[string]*scene{}, foreign: stage.newScene(t, personaOf('A')), deleted: deleted, leftovers: map[string]bool{}, checksums: map[string]string{}, contents: map[string]string{}}
	for name, p := range accessPersonas {
		a.scenes[name] = stage.newScene(t, p)
	}
	return a
}

// withOwnScenes returns a test for one attempt, whose changes must not affect the other attempts.
func (a *accessTest) withOwnScenes(t *testing.T, attempt accessAttempt) *accessTest {
	t.Helper()
	return &accessTest{
		scenes:  map[string]*scene{attempt.caller: a.stage.newSceneFor(t, accessPersonas[attempt.caller], attempt.row.request)},
		foreign: a.stage.newSceneFor(t, personaOf('A'), attempt.row.request),
		deleted: a.deleted,
	}
}

// wrongID returns the replacement for the id that scenes store in a variable.
func (a *accessTest) wrongID(attempt accessAttempt, variable string) any {
	switch attempt.kind {
	case "foreign":
		return a.foreign.vars[variable]
	case "deleted":
		return a.deleted.vars[variable]
	case "unknown":
		return newID().String()
	case "malformed":
		return "not-a-uuid"
	case "number":
		return 17
	case "null":
		return nil
	default:
		return "00000000-0000-0000-0000-000000000000"
	}
}

// request returns the body of an attempt, with the wrong id in place.
func (a *accessTest) request(t *testing.T, attempt accessAttempt) map[string]any {
	t.Helper()
	input := a.scenes[attempt.caller].fill(t, attempt.row.request)
	for field, name := range attempt.row.idFields() {
		if field != attempt.field && attempt.field != "all" {
			continue
		}
		if attempt.kind == "absent" {
			delete(input, field)
			continue
		}
		if _, list := input[field].([]any); list {
			input[field] = []any{a.wrongID(attempt, name)}
			continue
		}
		input[field] = a.wrongID(attempt, name)
	}
	return input
}

// TestObjectAccess sends every request with ids that the caller may not use. The server must refuse
// each request and change nothing.
func TestObjectAccess(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	rows := readMatrix(t)
	exceptions := readExceptions(t, rows)
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	stage := newStage(t, url, n)
	shared := newAccessTest(t, stage, stage.newDeletedScene(t, rows))
	before := shared.tableContents(t)
	var unchecked []string // rows whose requests came after before was read
	expectNoChange := func() {
		t.Helper()
		after := shared.tableContents(t)
		for table, contents := range after {
			if before[table] != contents {
				t.Errorf("refused requests of %q changed table %s\n%s", unchecked, table, diffRows(before[table], contents))
			}
		}
		before, unchecked = after, nil
	}
	for _, r := range rows {
		if r.op.Public && len(r.idFields()) == 0 {
			continue
		}
		unchecked = append(unchecked, r.name)
		changes := false
		for _, attempt := range r.accessAttempts() {
			target := shared
			exception := exceptions.find(attempt)
			if exception != nil && r.op.Method != http.MethodGet {
				if !changes {
					expectNoChange()
				}
				target, changes = shared.withOwnScenes(t, attempt), true
			}
			answer := call{r.op, target.request(t, attempt)}.send(t, n, target.scenes[attempt.caller].token)
			switch {
			case answer.status == http.StatusNotFound, answer.status == http.StatusForbidden, answer.status == http.StatusBadRequest:
			case answer.status >= 500, exception == nil:
				t.Errorf("%s: got %s, want 400, 403 or 404", attempt, answer)
			default:
				exception.used = true
			}
		}
		switch {
		case changes:
			stage.awaitAccountDeletions(t)
			before, unchecked = shared.tableContents(t), nil
		case len(unchecked) == 20: // reading all tables takes longer than the requests
			expectNoChange()
		}
	}
	expectNoChange()
	for _, e := range exceptions {
		if !e.used && testenv.IsSoak() {
			t.Errorf("%s: the exception for %s of %s is not needed", accessFile, e.field, e.row)
		}
	}
	expectCleanLogs(t, n)
}

// changingTables are tables that the server changes without a request.
var changingTables = []string{
	"change_mark", "actor_lease", "goose_db_version", "storage_claim", "server_registration", "commit_stamp", "cleanup",
}

// tableContents returns the rows of each table. It leaves out rows of the deleted scene, because
// the server purges them in the background.
func (a *accessTest) tableContents(t *testing.T) map[string]string {
	t.Helper()
	ctx := within(t)
	rows, err := a.stage.db.Query(ctx, `SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename NOT LIKE 'river%' AND tablename <> ALL ($1)`, changingTables)
	if err != nil {
		t.Fatal(err)
	}
	tables, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatal(err)
	}
	rowText := func(table string) string {
		if table == "app_user" { // the server updates these columns in the background
			return "(to_jsonb(x) - '{last_seen,still_online,folded_name,name_parts}'::text[])::text"
		}
		if table == "file" { // the server measures pictures in the background
			return "(to_jsonb(x) - '{width,height}'::text[])::text"
		}
		return "x::text"
	}
	// Most tables have not changed since the last call. Their number of rows and the sum of xmin, the transactions that
	// wrote the rows, show that without reading the rows.
	batch, changedTables := &pgx.Batch{}, []string(nil)
	for _, table := range tables {
		batch.Queue(`SELECT count(*) || ':' || coalesce(sum(xmin::text::bigint), 0) FROM ` + pgx.Identifier{table}.Sanitize()).QueryRow(func(row pgx.Row) error {
			var checksum string
			err := row.Scan(&checksum)
			if a.checksums[table] != checksum {
				a.checksums[table] = checksum
				changedTables = append(changedTables, table)
			}
			return err
		})
	}
	if err := a.stage.db.SendBatch(ctx, batch).Close(); err != nil {
		t.Fatal(err)
	}
	batch = &pgx.Batch{}
	for _, table := range changedTables {
		batch.Queue(`SELECT ` + rowText(table) + ` FROM ` + pgx.Identifier{table}.Sanitize() + ` x ORDER BY 1`).Query(func(rows pgx.Rows) error {
			contents, err := pgx.CollectRows(rows, pgx.RowTo[string])
			contents = slices.DeleteFunc(contents, a.isLeftover)
			if table == "report" { // a job alerts the owners to the deletions that have made the deleted scene
				contents = slices.DeleteFunc(contents, isRemovalAlert)
			}
			a.contents[table] = strings.Join(contents, "\n")
			return err
		})
	}
	if err := a.stage.db.SendBatch(ctx, batch).Close(); err != nil {
		t.Fatal(err)
	}
	return maps.Clone(a.contents)
}

// isLeftover reports whether a row contains an id of the deleted scene.
func (a *accessTest) isLeftover(row string) bool {
	leftover, known := a.leftovers[row]
	if !known {
		for _, id := range a.deleted.vars {
			leftover = leftover || strings.Contains(row, id)
		}
		a.leftovers[row] = leftover
	}
	return leftover
}

func isRemovalAlert(row string) bool { return strings.Contains(row, ",removals,") }

// diffRows returns the rows that only one of two table contents has.
func diffRows(before, after string) string {
	oldRows, newRows := strings.Split(before, "\n"), strings.Split(after, "\n")
	var lines []string
	for _, row := range oldRows {
		if !slices.Contains(newRows, row) {
			lines = append(lines, "- "+row)
		}
	}
	for _, row := range newRows {
		if !slices.Contains(oldRows, row) {
			lines = append(lines, "+ "+row)
		}
	}
	return strings.Join(lines, "\n")
}
