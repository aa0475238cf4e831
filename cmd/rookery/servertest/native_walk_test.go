package servertest

import (
	"encoding/json"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
	"github.com/rookery-chat/rookery/protocol"
)

// restOnlyReasons lists the operations that are not available over the native protocol.
var restOnlyReasons = map[string]string{
	"file.upload":     "the body is a stream of bytes, up to 500 MB",
	"file.get":        "the answer is a stream of bytes",
	"file.thumbnail":  "the answer is a picture",
	"replay.playlist": "the answer is a playlist for players",
	"replay.segment":  "the answer is a stream of bytes",
	"replay.stream":   "the answer is a stream of bytes",
	"backup.download": "the answer is an archive of any size",
	"account.export":  "the answer is an archive of any size",
	"import.append":   "the body is a part of a file",
	"upload.append":   "the body is a part of a file",
	"upload.finish":   "the HTTP server stores the file",
	"import.part":     "the body is a part of a file",

	"replay.getSnapshot":    "the answer is a stream of bytes",
	"calendarFeed.download": "the answer is a file for calendar apps",
}

// nativeShapes lists the operations whose answer has another shape than over REST. An empty shape means
// that only the request differs.
var nativeShapes = map[string]struct{ shape, reason string }{
	"message.send":      {`{"id":"","sentAt":"","seq":0}`, "the message itself arrives as an event"},
	"thread.reply":      {`{"id":"","sentAt":"","seq":0}`, "the message itself arrives as an event"},
	"dm.send":           {`{"id":"","sentAt":"","seq":0}`, "there is no REST form"},
	"presence.bulk":     {`{"idleUserIds":[],"presence":{"any id":false}}`, "a caller with a socket is online"},
	"session.login":     {`{"accessToken":"","refreshToken":""}`, "there is no cookie for the refresh token"},
	"session.refresh":   {"", "the refresh token is in the body, not in a cookie"},
	"account.password":  {`{"accessToken":"","refreshToken":""}`, "there is no cookie for the refresh token"},
	"session.logout":    {"closed", "it closes the socket"},
	"account.delete":    {"closed", "it closes the socket"},
	"account.erase":     {"closed", "it closes the socket"},
	"voice.pulse":       {`{"channelId":"","success":false}`, "there is no REST form"},
	"account.resetLink": {`{"expiresAt":"","token":"","url":""}`, "the url is a path"},
}

// TestNativeMatchesREST performs every operation over the native protocol and over REST, as the same persona
// in equal scenes. Both answers must have the same status, and bodies of the same shape.
func TestNativeMatchesREST(t *testing.T) {
	testenv.Part(t, "operations")
	t.Parallel()
	rows := readMatrix(t)
	url := pgtest.URL(t)
	n := startNode(t, "--database-url", url, "--debug-panel")
	schemas := checkSchemas(t, n)
	schemas.checksRequests = true
	scenes := newPersonaScenes(t, newStage(t, url, n))
	for _, op := range protocol.Operations() {
		r, p := successfulAttempt(t, rows, op)
		t.Run(op.Name, func(t *testing.T) {
			r.compareWithREST(t, scenes, slices.Index(personas, p))
		})
	}
	schemas.expectAtLeast(t, 470, nativeRequests)
	schemas.expectAtLeast(t, 470, nativeReplies)
	expectCleanLogs(t, n)
}

// successfulAttempt finds a row of the matrix in which the operation succeeds, and a persona that may
// perform it. For an operation that never succeeds it returns the first row and the instance owner.
func successfulAttempt(t *testing.T, rows []row, op *protocol.Operation) (row, persona) {
	t.Helper()
	var first *row
	for i := range rows {
		r := &rows[i]
		if r.op != op {
			continue
		}
		if first == nil {
			first = r
		}
		if r.status >= 300 {
			continue
		}
		for _, p := range r.allowed() {
			if p != anonymous {
				return *r, p
			}
		}
	}
	if first == nil {
		t.Fatalf("%s has no line in the matrix", op.Name)
	}
	return *first, personaOf('O')
}

// compareWithREST performs the row as personas[i] over both protocols and compares the answers.
func (r row) compareWithREST(t *testing.T, scenes personaScenes, i int) {
	n, scene := scenes.stage.nodes[0], scenes.forAttempt(t, r, i)
	client := dialNative(t, n, scene.token)
	client.awaitEvent("ready")
	client.send(map[string]any{"id": 1, "op": r.op.Name, "d": scene.fill(t, r.request)})
	f, closed := client.replyOrClose(1)
	reason := restOnlyReasons[r.op.Name]
	if (reason != "") != r.op.RESTOnly {
		t.Errorf("the operation has RESTOnly %v, but restOnlyReasons has %q", r.op.RESTOnly, reason)
	}
	if reason != "" {
		if f.Err == nil || f.Err.Code != "unknown_op" {
			t.Errorf("got %+v, want unknown_op: %s", f, reason)
		}
		return
	}
	if r.op == &protocol.EmailSaveSettings.Operation && f.Err != nil && f.Err.Code == "invalid" {
		return // a valid row would turn on email for all other rows
	}
	if f.Err != nil && (f.Err.Code == "unknown_op" || f.Err.Status >= 500 && f.Err.Status != r.status || f.Err.Code == "invalid") {
		t.Fatalf("the native protocol returned %+v, want success or a refusal", f.Err)
	}
	native := shapeOf(t, f.OK)
	if closed {
		native = "closed"
	}
	other, differs := nativeShapes[r.op.Name]
	if other.shape == "closed" && !closed { // the reply may arrive before the connection closes
		if f.Err != nil {
			t.Errorf("got %+v, want success or a closed connection", f.Err)
		}
		if f, closed = client.replyOrClose(1); !closed {
			t.Errorf("the server replied twice: %s %+v", f.OK, f.Err)
		}
		return
	}
	if differs && other.shape != "" {
		if f.Err != nil || native != other.shape {
			t.Errorf("got %s %+v, want %s: %s", native, f.Err, other.shape, other.reason)
		}
		return
	}
	if r.op.Path == "" {
		t.Fatalf("the operation has no REST form: add its shape to nativeShapes")
	}
	scene = scenes.forAttempt(t, r, i) // the first request may have changed the other one
	rest, err := call{r.op, scene.fill(t, r.request)}.rest(within(t), n, scene.token)
	if err != nil {
		t.Fatal(err)
	}
	r.compareAnswers(t, f, rest, differs)
}

// compareAnswers compares a reply of the native protocol with the answer of REST. If differs is set, the
// messages of errors may be different.
func (r row) compareAnswers(t *testing.T, f frame, rest answer, differs bool) {
	t.Helper()
	switch {
	case f.Err != nil && f.Err.Status != rest.status:
		t.Errorf("the native protocol returned %+v, REST %s, want the same status", f.Err, rest)
	case f.Err == nil && rest.status != r.op.SuccessStatus():
		t.Errorf("the native protocol returned %s, REST %s, want success from both", f.OK, rest)
	case f.Err != nil && !differs:
		var refusal errorBody
		if err := json.Unmarshal([]byte(rest.body), &refusal); err != nil || refusal.Message != any(f.Err.Message) {
			t.Errorf("the native protocol returned %+v, REST %s, want the same message", f.Err, rest)
		}
	case f.Err == nil:
		native, want := shapeOf(t, f.OK), shapeOf(t, json.RawMessage(rest.body))
		if !compatibleShapes(decodeJSON(t, json.RawMessage(native)), decodeJSON(t, json.RawMessage(want))) {
			t.Errorf("native answers %s\nREST answers   %s", native, want)
		}
	}
	if rest.status >= 300 && r.status < 300 && len(r.allowed()) > 0 {
		t.Errorf("the matrix says that the operation succeeds, but REST answered %s", rest)
	}
}

// replyOrClose waits for the reply to a request, or until the server closes the connection with 4004.
func (c *nativeClient) replyOrClose(id int64) (f frame, closed bool) {
	c.t.Helper()
	for {
		f, code := c.readFrameOrClose()
		switch {
		case code == 4004:
			return f, true
		case code != 0:
			c.t.Fatalf("the server closed the connection with %d, want 4004 or a reply", code)
		case f.ID == id:
			return f, false
		}
	}
}

var uuidPattern = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

// shapeOf reduces JSON to its shape: it empties all values, merges the items of each list into one, and
// replaces keys that are ids. Answers about two equal scenes have the same shape.
func shapeOf(t *testing.T, raw json.RawMessage) string {
	t.Helper()
	if len(raw) == 0 {
		return "null"
	}
	var v any
	if err := json.Unmarshal(raw, &v); err != nil {
		t.Fatalf("%s: %v", raw, err)
	}
	text, err := json.Marshal(shapeOfValue(v))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func shapeOfValue(v any) any {
	switch v := v.(type) {
	case string:
		return ""
	case float64:
		return 0
	case bool:
		return false
	case []any:
		var all any
		for _, item := range v {
			all = mergeShapes(all, shapeOfValue(item))
		}
		if all == nil {
			return []any{}
		}
		return []any{all}
	case map[string]any:
		out := map[string]any{}
		for _, k := range slices.Sorted(maps.Keys(v)) {
			if k == "placeholder" || k == "bot" { // most users lack them, and other tests add users at the same time
				continue
			}
			name := k
			if uuidPattern.MatchString(k) {
				name = "any id"
			}
			out[name] = mergeShapes(out[name], shapeOfValue(v[k]))
		}
		return out
	default:
		return nil
	}
}

// compatibleShapes reports whether two shapes may belong to the same type. Null and empty lists are
// compatible with everything.
func compatibleShapes(a, b any) bool {
	switch x := a.(type) {
	case nil:
		return true
	case map[string]any:
		y, ok := b.(map[string]any)
		if !ok || len(x) != len(y) {
			return b == nil
		}
		for k, v := range x {
			w, has := y[k]
			if !has || !compatibleShapes(v, w) {
				return false
			}
		}
		return true
	case []any:
		y, ok := b.([]any)
		return b == nil || ok && (len(x) == 0 || len(y) == 0 || compatibleShapes(x[0], y[0]))
	default:
		return b == nil || a == b
	}
}

// mergeShapes returns a shape with the fields of both.
func mergeShapes(a, b any) any {
	switch {
	case a == nil:
		return b
	case b == nil:
		return a
	}
	switch x := a.(type) {
	case map[string]any:
		y, ok := b.(map[string]any)
		if !ok {
			return a
		}
		for k, v := range y {
			x[k] = mergeShapes(x[k], v)
		}
		return x
	case []any:
		y, ok := b.([]any)
		switch {
		case !ok || len(y) == 0:
			return a
		case len(x) == 0:
			return b
		}
		return []any{mergeShapes(x[0], y[0])}
	}
	return a
}

// TestNativeExceptionsAreDocumented checks that the manual of the native protocol names every operation that
// differs from REST.
func TestNativeExceptionsAreDocumented(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	raw, err := os.ReadFile("../../../deploy/docs/native-protocol.md")
	if err != nil {
		t.Fatal(err)
	}
	text := string(raw)
	for name := range restOnlyReasons {
		if !strings.Contains(text, name) {
			t.Errorf("deploy/docs/native-protocol.md does not mention %s", name)
		}
	}
	for name := range nativeShapes {
		if !strings.Contains(text, name) {
			t.Errorf("deploy/docs/native-protocol.md does not mention %s", name)
		}
		if !slices.ContainsFunc(protocol.Operations(), func(op *protocol.Operation) bool { return op.Name == name }) {
			t.Errorf("nativeShapes has %s, but there is no such operation", name)
		}
	}
}
