package servertest

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/rookery-chat/rookery/protocol"
)

// apiDocument is a description of the API that the server under test serves. All tests share it.
type apiDocument struct {
	path string

	mu       sync.Mutex
	root     any
	compiler *jsonschema.Compiler // it compiles each schema once, at its first use
}

var (
	openAPI  = &apiDocument{path: "/api/openapi.json"}
	asyncAPI = &apiDocument{path: "/api/asyncapi.json"}
)

// documentHost only names the documents for the compiler, which fetches nothing.
const documentHost = "https://rookery.test"

// load fetches the document from a node, unless an earlier test has done that.
func (d *apiDocument) load(t testing.TB, n *node, draft *jsonschema.Draft) {
	t.Helper()
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.compiler != nil {
		return
	}
	var raw json.RawMessage
	if err := n.api().Call(t.Context(), "GET", d.path, nil, &raw); err != nil {
		t.Fatal(err)
	}
	root, err := jsonschema.UnmarshalJSON(bytes.NewReader(raw))
	if err != nil {
		t.Fatal(err)
	}
	forbidUnknownFields(root)
	compiler := jsonschema.NewCompiler()
	compiler.DefaultDraft(draft)
	compiler.AssertFormat()
	if err := compiler.AddResource(documentHost+d.path, root); err != nil {
		t.Fatal(err)
	}
	d.root, d.compiler = root, compiler
}

func forbidUnknownFields(v any) {
	switch v := v.(type) {
	case map[string]any:
		for _, part := range v {
			forbidUnknownFields(part)
		}
		if v["properties"] != nil {
			v["additionalProperties"] = false
		}
	case []any:
		for _, part := range v {
			forbidUnknownFields(part)
		}
	}
}

// has reports whether the document has something at these keys.
func (d *apiDocument) has(keys ...string) bool {
	at := d.root
	for _, key := range keys {
		parent, _ := at.(map[string]any)
		at = parent[key]
	}
	return at != nil
}

// validate checks a value against the schema at these keys.
func (d *apiDocument) validate(value any, keys ...string) error {
	var pointer strings.Builder
	for _, key := range keys {
		pointer.WriteString("/" + url.PathEscape(strings.ReplaceAll(key, "/", "~1")))
	}
	d.mu.Lock()
	schema, err := d.compiler.Compile(documentHost + d.path + "#" + pointer.String())
	d.mu.Unlock()
	if err != nil {
		return err
	}
	return schema.Validate(value)
}

// traffic is a kind of value that a schemaCheck counts.
type traffic string

const (
	restAnswers    traffic = "successful REST answers"
	nativeRequests traffic = "native requests"
	nativeReplies  traffic = "successful native replies"
	nativeEvents   traffic = "native events"
)

// schemaCheck compares traffic with the OpenAPI and AsyncAPI documents.
type schemaCheck struct {
	checksRequests bool // set it if the test sends only requests that a correct client would send

	mu         sync.Mutex
	seen       map[traffic]map[string]bool // names of operations or events
	violations map[string]string           // the first example of each
}

// checkSchemas makes the test fail if the nodes send what their documents don't describe. It sees the answers of call.rest
// and the frames of each nativeClient.
func checkSchemas(t testing.TB, nodes ...*node) *schemaCheck {
	t.Helper()
	openAPI.load(t, nodes[0], jsonschema.Draft2020)
	asyncAPI.load(t, nodes[0], jsonschema.Draft7)
	c := &schemaCheck{seen: map[traffic]map[string]bool{}, violations: map[string]string{}}
	for _, n := range nodes {
		n.schemas = c
	}
	t.Cleanup(func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		for _, violation := range slices.Sorted(maps.Keys(c.violations)) {
			t.Errorf("%s\n%.600s", violation, c.violations[violation])
		}
	})
	return c
}

// expectAtLeast fails the test if it has checked fewer different operations or events, unless subtests were selected.
func (c *schemaCheck) expectAtLeast(t *testing.T, floor int, what traffic) {
	t.Helper()
	c.mu.Lock()
	defer c.mu.Unlock()
	t.Logf("%d different %s were checked against their schemas", len(c.seen[what]), what)
	if len(c.seen[what]) < floor && !selectsSubtests() {
		t.Errorf("want at least %d different %s", floor, what)
	}
}

func selectsSubtests() bool {
	return strings.Contains(flag.Lookup("test.run").Value.String()+flag.Lookup("test.skip").Value.String(), "/")
}

func (c *schemaCheck) count(what traffic, name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.seen[what] == nil {
		c.seen[what] = map[string]bool{}
	}
	c.seen[what][name] = true
}

// check validates JSON against the schema at these keys of a document.
func (c *schemaCheck) check(subject string, raw []byte, d *apiDocument, keys ...string) {
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(raw))
	if err == nil {
		expandDittos(value)
		err = d.validate(value, keys...)
	}
	if err != nil {
		c.report(subject, raw, err)
	}
}

func (c *schemaCheck) report(subject string, example []byte, err error) {
	violation := fmt.Sprintf("%s: %v", subject, err)
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, isKnown := c.violations[violation]; !isKnown {
		c.violations[violation] = string(example)
	}
}

// expandDittos does what the manual of the native protocol asks of a client.
func expandDittos(value any) {
	switch v := value.(type) {
	case map[string]any:
		for _, part := range v {
			expandDittos(part)
		}
	case []any:
		for i, item := range v {
			expandDittos(item)
			if own, _ := item.(map[string]any); own["^"] != nil {
				whole := maps.Clone(v[i-1].(map[string]any))
				delete(own, "^")
				maps.Copy(whole, own)
				v[i] = whole
			}
		}
	}
}

// checkAnswer checks an answer of REST.
func (c *schemaCheck) checkAnswer(op *protocol.Operation, a answer) {
	subject := fmt.Sprintf("the answer %d of %s", a.status, op.Name)
	response := []string{"paths", op.Path, strings.ToLower(op.Method), "responses", strconv.Itoa(a.status)}
	schema := slices.Concat(response, []string{"content", "application/json", "schema"})
	switch {
	case a.status >= http.StatusBadRequest:
		c.check(subject, []byte(a.body), openAPI, "components", "schemas", "Error")
	case !openAPI.has(response...):
		c.report(subject, []byte(a.body), errors.New("the status is not described"))
	case op.Serves != "": // a file
	case a.body == "" && op.ResponseType().Kind() == reflect.Pointer: // only the response's description can say so
	case openAPI.has(schema...):
		c.count(restAnswers, op.Name)
		c.check(subject, []byte(a.body), openAPI, schema...)
	case a.body != "":
		c.report(subject, []byte(a.body), errors.New("the body is not described"))
	}
}

// sentRequest is a frame that a client has sent.
type sentRequest struct {
	Op  string
	ID  int64
	raw []byte
}

// checkRequest checks a frame that the server has accepted.
func (c *schemaCheck) checkRequest(r sentRequest) {
	if c.checksRequests {
		c.count(nativeRequests, r.Op)
		c.check("the request "+r.Op, r.raw, asyncAPI, "channels", r.Op, "messages", r.Op, "payload")
	}
}

// checkFrame checks a frame of the server. request is what it replies to, if anything.
func (c *schemaCheck) checkFrame(f frame, raw []byte, request sentRequest) {
	switch {
	case f.Ev != "":
		c.count(nativeEvents, f.Ev)
		c.check("the event "+f.Ev, raw, asyncAPI, "channels", "on."+f.Ev, "messages", "on."+f.Ev, "payload")
	case f.Err != nil:
		c.check("the error of "+request.Op, raw, asyncAPI, "components", "messages", "error", "payload")
	case request.Op != "": // otherwise the test has written the request to the connection itself
		c.checkRequest(request)
		c.count(nativeReplies, request.Op)
		c.check("the reply to "+request.Op, raw, asyncAPI, "channels", request.Op, "messages", request.Op+".ok", "payload")
	}
}
