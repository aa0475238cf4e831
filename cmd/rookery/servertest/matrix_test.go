package servertest

import (
	"bufio"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// matrixFile lists which persona may perform which operation. Its first lines explain the format.
const matrixFile = "testdata/matrix.txt"

// row is a line of the matrix: an operation with one example request.
type row struct {
	name    string // operation or operation/variant
	op      *protocol.Operation
	cells   string // the expected outcome for each persona, in the order of personas
	status  int    // HTTP status of success
	request string // JSON, with $variables of the scene
}

// Expected outcomes of a cell. A persona's own letter means success.
const (
	cellDenied   = '.' // the persona lacks a permission: 403 "Forbidden resource", or 401 without a login
	cellRefused  = 'x' // a rule of the operation forbids it: 403 or 401 with another message
	cellNotFound = '-' // the persona has permission, but the requested thing does not exist: 400, 404 or 409
)

// readMatrix parses the matrix file and reports malformed and repeated lines.
func readMatrix(t *testing.T) []row {
	t.Helper()
	f, err := os.Open(matrixFile)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	ops := map[string]*protocol.Operation{}
	for _, op := range protocol.Operations() {
		ops[op.Name] = op
	}
	var rows []row
	seen := map[string]bool{}
	lines := bufio.NewScanner(f)
	for n := 1; lines.Scan(); n++ {
		line := strings.TrimSpace(lines.Text())
		if line == "" || line[0] == '#' {
			continue
		}
		r, err := readRow(line, ops)
		if err == nil && seen[r.name] {
			err = fmt.Errorf("%s is listed twice", r.name)
		}
		if err != nil {
			t.Errorf("%s:%d: %q: %v", matrixFile, n, line, err)
			continue
		}
		seen[r.name] = true
		rows = append(rows, r)
	}
	return rows
}

// checkEveryOperationListed fails the test for operations that the matrix does not list.
func checkEveryOperationListed(t *testing.T, rows []row) {
	t.Helper()
	for _, op := range protocol.Operations() {
		if !slices.ContainsFunc(rows, func(r row) bool { return r.op == op }) {
			t.Errorf("%s has no line for %s", matrixFile, op.Name)
		}
	}
}

func readRow(line string, ops map[string]*protocol.Operation) (row, error) {
	fields := strings.Fields(line)
	if len(fields) < 2 {
		return row{}, fmt.Errorf("the line needs an operation and its cells")
	}
	r := row{name: fields[0], cells: fields[1], request: "{}"}
	name, _, _ := strings.Cut(r.name, "/")
	if r.op = ops[name]; r.op == nil {
		return r, fmt.Errorf("there is no operation %s", name)
	}
	if len(r.cells) == len(personas)-1 {
		r.cells += r.defaultCellOfBot()
	}
	if len(r.cells) != len(personas) {
		return r, fmt.Errorf("%d cells, want one for each of %d personas", len(r.cells), len(personas))
	}
	for i, p := range personas {
		if c := r.cells[i]; c != p.letter && c != cellDenied && c != cellRefused && c != cellNotFound {
			return r, fmt.Errorf("cell %d is %q, want %q, %q, %q or %q", i+1, c, p.letter, cellDenied, cellRefused, cellNotFound)
		}
	}
	r.status = r.op.SuccessStatus()
	if len(fields) > 2 && fields[2][0] == '=' {
		var err error
		if r.status, err = strconv.Atoi(fields[2][1:]); err != nil {
			return r, err
		}
	}
	if at := strings.IndexByte(line, '{'); at >= 0 {
		r.request = line[at:]
	}
	return r, nil
}

// defaultCellOfBot returns the last cell of a line that leaves it out. The bot has the same role as the persona A.
func (r row) defaultCellOfBot() string {
	if !r.op.Public && !r.op.AllowsBots() {
		return string(cellRefused)
	}
	return strings.ReplaceAll(r.cells[1:2], "A", "B")
}

// allowed lists the personas for which the operation succeeds.
func (r row) allowed() (list []persona) {
	for i, p := range personas {
		if r.cells[i] == p.letter {
			list = append(list, p)
		}
	}
	return list
}

// personaScenes has one scene for each persona. Attempts that change nothing share it.
type personaScenes struct {
	stage    *stage
	byLetter map[byte]*scene
}

func newPersonaScenes(t *testing.T, stage *stage) personaScenes {
	t.Helper()
	c := personaScenes{stage, map[byte]*scene{}}
	for _, p := range personas {
		c.byLetter[p.letter] = stage.newScene(t, p)
	}
	return c
}

// changesData reports whether the request changes data when personas[i] sends it. Reads and refused
// requests change nothing.
func (r row) changesData(i int) bool {
	return r.cells[i] == personas[i].letter && r.op.Method != http.MethodGet
}

// forAttempt returns the shared scene of personas[i], or a new scene if the request will change it.
func (c personaScenes) forAttempt(t *testing.T, r row, i int) *scene {
	t.Helper()
	if r.changesData(i) || r.op.IsLogged() && r.cells[i] == personas[i].letter { // a read can be logged too
		return c.stage.newSceneFor(t, personas[i], r.request)
	}
	return c.byLetter[personas[i].letter]
}

// perform sends the row's request as the caller of the scene.
func (r row) perform(t *testing.T, n *node, scene *scene) answer {
	t.Helper()
	defer scene.stage.awaitCapacity(r)()
	return call{r.op, scene.fill(t, r.request)}.send(t, n, scene.token)
}

// awaitCapacity waits until the servers can take a request of the row at once. Call done after the request.
//
// All scenes share the instance actor, which makes one change at a time. The deadline of a request includes its time in
// the actor's queue, and slow changes, such as deletions of accounts, would use it up.
func (s *stage) awaitCapacity(r row) (done func()) {
	if r.op.Home != protocol.KindInstance {
		return limitPasswordHashing(r.request)
	}
	s.instanceActor.Lock()
	return s.instanceActor.Unlock
}

// limitPasswordHashing waits for a free slot if the request makes the server hash a password. Call done after the request.
func limitPasswordHashing(request string) (done func()) {
	if !strings.Contains(request, "assword") {
		return func() {}
	}
	passwordSlots <- struct{}{}
	return func() { <-passwordSlots }
}

// passwordSlots limits concurrent requests that hash passwords. Hashing is slow on purpose: if all
// requests did it at once, the last ones would exceed the server's request timeout.
var passwordSlots = make(chan struct{}, 2)

// checkPersona sends the request as personas[i] and compares the answer with the cell.
func (r row) checkPersona(t *testing.T, c personaScenes, i int) {
	t.Helper()
	p := personas[i]
	got := r.perform(t, c.stage.nodes[0], c.forAttempt(t, r, i))
	if wrong := r.mismatch(i, got); wrong != "" {
		t.Errorf("%s as %s %s: %s", r.name, p.name, wrong, got)
	}
}

// mismatch describes how the answer to personas[i] differs from what the cell expects. It returns ""
// if the answer is as expected.
func (r row) mismatch(i int, got answer) string {
	p, cell := personas[i], r.cells[i]
	refusal := got.status == http.StatusUnauthorized || got.status == http.StatusForbidden
	switch {
	case got.status >= 500 && got.status != r.status:
		return "breaks the server"
	case cell == p.letter && got.status == r.status:
		return ""
	case cell == p.letter && refusal:
		return "is denied, but must be allowed"
	case cell == p.letter:
		return fmt.Sprintf("does not answer %d", r.status)
	case got.status < 300:
		return "is allowed, but must not be"
	case cell == cellNotFound && !refusal:
		return ""
	case cell == cellNotFound:
		return "is denied, want an error that says that nothing is there"
	default:
		return got.refusalProblem(r.op, p == anonymous, cell == cellRefused)
	}
}

// TestMatrix performs every operation as every persona over REST.
func TestMatrix(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	rows := readMatrix(t)
	checkEveryOperationListed(t, rows)
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url, "--public-url", publicOrigin)
	schemas := checkSchemas(t, n)
	scenes := newPersonaScenes(t, newStage(t, url, n))
	t.Run("public pages", scenes.checkPublicPages)
	var performed []row // fewer than all if subtests are selected
	for _, r := range rows {
		t.Run(r.name, func(t *testing.T) {
			performed = append(performed, r)
			var all sync.WaitGroup
			const workers = 3 // more would starve the servers of other tests
			for first := range workers {
				all.Go(func() {
					for i := first; i < len(personas); i += workers {
						r.checkPersona(t, scenes, i)
					}
				})
			}
			all.Wait()
		})
	}
	scenes.checkAuditLog(t, performed)
	schemas.expectAtLeast(t, 380, restAnswers)
	expectCleanLogs(t, n)
}

// TestMatrixNative performs the rows over the native websocket, as the personas whose permissions
// differ most. The outcome has to be the same as over REST. Only soak tests make the changes that are allowed,
// because TestNativeMatchesREST makes one with each operation.
func TestMatrixNative(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	rows := readMatrix(t)
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url)
	schemas := checkSchemas(t, n)
	scenes := newPersonaScenes(t, newStage(t, url, n))
	letters := "AnBOmt"[:testenv.Size(3, 6)]
	for i, p := range personas {
		if strings.IndexByte(letters, p.letter) < 0 {
			continue
		}
		t.Run(p.name, func(t *testing.T) {
			// Requests that change nothing share a connection.
			shared := dialNative(t, n, scenes.byLetter[p.letter].token)
			shared.awaitEvent("ready")
			for id, r := range rows {
				if r.noNativeForm() || r.changesData(i) && !testenv.IsSoak() {
					continue
				}
				scene := scenes.forAttempt(t, r, i)
				request := call{r.op, scene.fill(t, r.request)}
				got := func() answer {
					defer scenes.stage.awaitCapacity(r)()
					if r.changesData(i) {
						return request.native(t, n, scene.token)
					}
					return request.on(t, shared, int64(id+1))
				}()
				if wrong := r.mismatch(i, got); wrong != "" {
					t.Errorf("%s as %s %s: %s", r.name, p.name, wrong, got)
				}
			}
		})
	}
	schemas.expectAtLeast(t, 150, nativeReplies)
	expectCleanLogs(t, n)
}

// noNativeForm reports whether the row can't be tested over the native websocket: it transfers a stream
// of bytes, or it closes the connection before the answer arrives.
func (r row) noNativeForm() bool {
	return r.op.RESTOnly || nativeShapes[r.op.Name].shape == "closed"
}

// TestMatrixOnTwoNodes performs every operation as one persona that may, in a cluster of two nodes. The actor that
// owns the data runs on only one of them, so about half of the requests are forwarded.
func TestMatrixOnTwoNodes(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	rows := readMatrix(t)
	url := pgtest.URL(t)
	nodes := startCluster(t, url, 2)
	checkSchemas(t, nodes...)
	scenes := newPersonaScenes(t, newStage(t, url, nodes...))
	events := readStaleViews(t, rows)
	for rowIndex, r := range rows {
		allowed := r.allowed()
		if isVariant := r.name != r.op.Name; len(allowed) == 0 || isVariant && !testenv.IsSoak() {
			continue
		}
		t.Run(r.name, func(t *testing.T) {
			i := slices.Index(personas, allowed[rowIndex%len(allowed)])
			for nodeIndex, n := range nodes {
				if events.usesRow(r) && (nodeIndex == rowIndex%2 || !testenv.IsSoak()) {
					continue // TestEvents sends such requests through one of two nodes
				}
				if got := r.perform(t, n, scenes.forAttempt(t, r, i)); got.status != r.status {
					t.Errorf("%s as %s through node %d: got %s, want %d", r.name, personas[i].name, nodeIndex, got, r.status)
				}
			}
		})
	}
	expectCleanLogs(t, nodes...)
}
