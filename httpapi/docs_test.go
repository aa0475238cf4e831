package httpapi

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"maps"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// expectedOperations lists the operations that clients rely on, one a line: method, path, id,
// success statuses, query parameters.
//
//go:embed testdata/operations.txt
var expectedOperations string

// openAPI has the parts of the document that the tests check.
type openAPI struct {
	OpenAPI string
	Paths   map[string]map[string]struct {
		OperationID string
		Description string
		Parameters  []struct {
			Name, In string
			Required bool
		}
		Responses map[string]any
		Tags      []string
	}
}

func readDocument(t *testing.T) (raw []byte, doc openAPI) {
	t.Helper()
	raw = testDocs().openAPI
	if err := json.Unmarshal(raw, &doc); err != nil {
		t.Fatal(err)
	}
	return raw, doc
}

// TestDocumentHasExpectedOperations checks the document against expectedOperations.
func TestDocumentHasExpectedOperations(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	_, doc := readDocument(t)
	for line := range strings.Lines(strings.TrimSpace(expectedOperations)) {
		fields := append(strings.Fields(line), "") // without query parameters, the last column is missing
		method, path, id, statuses, wantQuery := fields[0], fields[1], fields[2], fields[3], strings.TrimPrefix(fields[4], "?")
		route := method + " " + path
		op, ok := doc.Paths[path][strings.ToLower(method)]
		if !ok {
			t.Errorf("%s is not described", route)
			continue
		}
		if op.OperationID != id {
			t.Errorf("%s has the operation id %s, want %s", route, op.OperationID, id)
		}
		for status := range strings.SplitSeq(statuses, ",") {
			if op.Responses[status] == nil {
				t.Errorf("%s has no response with status %s", route, status)
			}
		}
		var inPath, inQuery []string
		for _, p := range op.Parameters {
			if p.In == "path" {
				inPath = append(inPath, "{"+p.Name+"}")
			} else {
				inQuery = append(inQuery, p.Name)
			}
		}
		wantPath := regexp.MustCompile(`{\w+}`).FindAllString(path, -1)
		slices.Sort(inPath)
		slices.Sort(wantPath)
		if !slices.Equal(inPath, wantPath) {
			t.Errorf("%s has the path parameters %q, want %q", route, inPath, wantPath)
		}
		for name := range strings.SplitSeq(wantQuery, ",") {
			if name != "" && !slices.Contains(inQuery, name) {
				t.Errorf("%s has no query parameter %s", route, name)
			}
		}
	}
}

// TestOperationIDs checks that ids are unique and have the form Tag + "Controller_" + method,
// because generated clients derive the names of functions from them.
func TestOperationIDs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	_, doc := readDocument(t)
	form := regexp.MustCompile(`^([A-Z][A-Za-z]*)Controller_[a-z][A-Za-z]*$`)
	routes := map[string]string{}
	for path, item := range doc.Paths {
		for method, op := range item {
			route := method + " " + path
			if m := form.FindStringSubmatch(op.OperationID); m == nil || !slices.Equal(op.Tags, m[1:]) {
				t.Errorf("%s has the id %q and the tags %q, want Tag + Controller_ + method with one tag", route, op.OperationID, op.Tags)
			}
			if other := routes[op.OperationID]; other != "" {
				t.Errorf("%s and %s have the same id %s", route, other, op.OperationID)
			}
			routes[op.OperationID] = route
		}
	}
}

// TestDocumentHasEveryOperation checks that each operation is described with its errors, and that
// no type of a message between actors appears in the document.
func TestDocumentHasEveryOperation(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	raw, doc := readDocument(t)
	for _, op := range protocol.Operations() {
		if op.Method == "" {
			continue
		}
		got := doc.Paths[op.Path][strings.ToLower(op.Method)]
		if got.Responses[strconv.Itoa(op.SuccessStatus())] == nil || got.Responses["500"] == nil || len(got.Tags) != 1 {
			t.Errorf("%s is described as %+v, want a success, the error 500 and one tag", op.Name, got)
		}
		// Some operations of the edge are public and have the error 401 too, such as the login.
		if has401 := got.Responses["401"] != nil; has401 == op.Public && op.Home != protocol.KindEdge {
			t.Errorf("%s: an operation must either be public or have the error 401", op.Name)
		}
		if got.Responses["403"] == nil && (op.Permission != protocol.ActionNone || strings.HasPrefix(op.Name, "file.")) {
			t.Errorf("%s lacks the error 403", op.Name)
		}
		if strings.Contains(got.Description, "Native websocket") == op.RESTOnly {
			t.Errorf("%s has RESTOnly %v, but the description %s", op.Name, op.RESTOnly, got.Description)
		}
		if name := op.ResponseType().Name(); strings.HasSuffix(name, "Grant") {
			t.Errorf("%s returns a %s, which is for actors: set Operation.ClientReply to the type that clients get", op.Name, name)
		}
	}
	raw = regexp.MustCompile(`"description":"(\\.|[^"\\])*",|,"description":"(\\.|[^"\\])*"`).ReplaceAll(raw, nil)
	for _, want := range []string{
		`"username":{"maxLength":32,"minLength":2,"type":"string"}`, // rules

		`"lastSeen":{"format":"date-time","type":["string","null"]}`,                                                                                      // nullable, but required
		`{"name":"limit","in":"query","schema":{"default":50,"type":"integer"}}`,                                                                          // query parameter
		`{"name":"channelId","in":"path","required":true,"schema":{"format":"uuid","type":"string"}}`,                                                     // path parameter
		`"accessToken":{"type":"string"},"isNewAccount":{"type":"boolean"},"refreshToken":{"type":"string"}},"required":["accessToken"],"type":"object"}`, // omitempty
		`"fileRetentionDays":{"maximum":36500,"minimum":1,"type":["integer","null"]},"isPrivate":`,                                                        // body besides path parameters
		`"NotificationAuthorDto":{"$ref":"#/components/schemas/AuthorDto"}`,                                                                               // alias
		`"spans":{"items":{"$ref":"#/components/schemas/SpanDto"},"type":"array"}`,
		`"metadata":{"type":["object","null"]}`,
		`{"name":"unreadOnly","in":"query","schema":{"type":"boolean"}}`,
		`"registrationMode":{"enum":["OPEN","INVITE_ONLY","CLOSED"],"type":"string"}`,
	} {
		if !strings.Contains(string(raw), want) {
			t.Errorf("the document has no %s", want)
		}
	}
}

// openAPISchema is the official JSON schema of OpenAPI documents, from
// https://spec.openapis.org/oas/3.1/schema/2022-10-07 (Apache License 2.0).
//
//go:embed testdata/openapi-3.1-schema.json
var openAPISchema []byte

// TestDocumentIsValid checks the document against openAPISchema, and that each schema in it is
// valid JSON Schema 2020-12 without broken references.
func TestDocumentIsValid(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	raw, _ := readDocument(t)
	parse := func(b []byte) any {
		v, err := jsonschema.UnmarshalJSON(bytes.NewReader(b))
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	const official, own = "https://spec.openapis.org/oas/3.1/schema/2022-10-07", "https://rookery.test/openapi.json"
	c := jsonschema.NewCompiler()
	c.AssertFormat()
	document := parse(raw)
	for url, resource := range map[string]any{official: parse(openAPISchema), own: document} {
		if err := c.AddResource(url, resource); err != nil {
			t.Fatal(err)
		}
	}
	schema, err := c.Compile(official)
	if err != nil {
		t.Fatal(err)
	}
	if err := schema.Validate(document); err != nil {
		t.Errorf("%v", err)
	}
	checked := 0
	for _, place := range schemasIn(document, "#") {
		if _, err := c.Compile(own + place); err != nil {
			t.Errorf("%s: %v", place, err)
		}
		checked++
	}
	if checked < 100 {
		t.Errorf("%d schemas were checked, want at least 100", checked)
	}
}

// schemasIn returns the paths of all schemas in a document: of the members named "schema" and of
// the components.
func schemasIn(v any, at string) (places []string) {
	switch v := v.(type) {
	case map[string]any:
		for name, member := range v {
			place := at + "/" + strings.NewReplacer("~", "~0", "/", "~1", "{", "%7B", "}", "%7D").Replace(name)
			if name == "schema" || at == "#/components/schemas" {
				places = append(places, place)
				continue
			}
			places = append(places, schemasIn(member, place)...)
		}
	case []any:
		for i, member := range v {
			places = append(places, schemasIn(member, at+"/"+strconv.Itoa(i))...)
		}
	}
	return places
}

// TestServeDocs checks the headers and content of the documentation, and that it can be turned off.
func TestServeDocs(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	addr := startServer(t, Config{APIDocs: true, Service: limitedService(time.Now)}, nil)
	page := call(t, addr, "GET", "/api-docs/", "")
	policy := page.header.Get("Content-Security-Policy")
	if page.status != 200 || !strings.Contains(policy, "default-src 'none'; script-src 'sha256-") || strings.Contains(policy, "unsafe") {
		t.Errorf("the page has status %d and the policy %q, want 200 and only scripts with a hash", page.status, policy)
	}
	for _, outside := range []string{"http://", "https://", "src=", "onclick", "innerHTML", "eval("} {
		if strings.Contains(page.body, outside) {
			t.Errorf("the page has %q, want no external resources or unsafe scripts", outside)
		}
	}
	for _, path := range []string{"/api/openapi.json", "/api/asyncapi.json"} {
		doc := call(t, addr, "GET", path, "")
		if doc.status != 200 || !json.Valid([]byte(doc.body)) || doc.header.Get("Etag") == "" ||
			doc.header.Get("X-Ratelimit-Limit-Short") != "20" {
			t.Errorf("%s has status %d and headers %v, want 200 with a tag and rate limits", path, doc.status, doc.header)
		}
	}
	addr = startServer(t, Config{}, nil)
	for _, path := range []string{"/api-docs", "/api/openapi.json", "/api/asyncapi.json"} {
		if a := call(t, addr, "GET", path, ""); a.status != 404 {
			t.Errorf("%s without APIDocs: got %d, want 404", path, a.status)
		}
	}
}

// TestPageNamesTheTransport checks that the page explains how to connect, because most Socket.IO
// clients start with long polling, which this server refuses.
func TestPageNamesTheTransport(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	page := testDocs().page
	if !bytes.Contains(page, []byte(`transports: ["websocket"]`)) {
		t.Error("the page does not say how to connect")
	}
}

// TestAsyncAPIHasEverything checks that each operation of sockets and each event is described.
func TestAsyncAPIHasEverything(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	var doc struct {
		Operations map[string]struct{ Action, Summary string }
	}
	if err := json.Unmarshal(testDocs().asyncAPI, &doc); err != nil {
		t.Fatal(err)
	}
	want := map[string]string{}
	for _, op := range protocol.Operations() {
		if !op.RESTOnly {
			want[op.Name] = "receive"
		}
	}
	for name := range strings.FieldsSeq("hello ping ack focus typing.start typing.stop presence.online member.window") {
		want[name] = "receive"
	}
	for _, name := range slices.AppendSeq([]string{"ready", "resumed", "reset", "pong"}, maps.Keys(protocol.EventPayloads())) {
		want["on."+name] = "send"
	}
	for id, action := range want {
		if got := doc.Operations[id]; got.Action != action || got.Summary == "" {
			t.Errorf("%s is described as %+v, want the action %s and a summary", id, got, action)
		}
	}
	if len(doc.Operations) != len(want) {
		t.Errorf("the document has %d operations, want %d", len(doc.Operations), len(want))
	}
}

// TestAsyncAPIIsValid gives the document to the official parser.
func TestAsyncAPIIsValid(t *testing.T) {
	testenv.Part(t, "packages")
	t.Parallel()
	testenv.File(t, "httpapi/testdata/asyncapi/node_modules")
	parser := exec.CommandContext(t.Context(), testenv.Program(t, "node"), "testdata/asyncapi/parse.js")
	parser.Stdin, parser.Stderr = bytes.NewReader(testDocs().asyncAPI), t.Output()
	out, err := parser.Output()
	if err != nil {
		t.Fatal(err)
	}
	var result struct {
		Problems   []string
		Operations int
	}
	if err := json.Unmarshal(out, &result); err != nil {
		t.Fatalf("%s: %v", out, err)
	}
	for _, problem := range result.Problems {
		t.Error(problem)
	}
	if result.Operations < len(protocol.Operations()) {
		t.Errorf("the parser found only %d operations and events", result.Operations)
	}
}

var testDocs = sync.OnceValue(func() *apiDocs { return newAPIDocs(Config{Version: "1.2.3", Operations: protocol.Operations()}) })
