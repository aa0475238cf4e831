package servertest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/tidwall/gjson"

	"github.com/rookery-chat/rookery/protocol"
)

// appSchemas are the files that Semaphore Chat publishes. Its apps are more tolerant than a validator of JSON Schema: they accept
// unknown values of an enum, and take an absent field for null.
type appSchemas struct {
	api    appAPI
	floor  appAPI // of the oldest server that the apps accept; it is optional
	events struct {
		Server, Client map[string]struct{ Payload, Ack *appSchema }
	}
}

// appAPI is an OpenAPI 3.0 document.
type appAPI struct {
	Paths      map[string]map[string]appRoute // by path and method
	Components struct{ Schemas map[string]*appSchema }
}

type appRoute struct {
	Responses map[string]struct {
		Content map[string]struct{ Schema *appSchema }
	}
}

type appSchema struct {
	Ref                  string `json:"$ref"`
	AllOf                []*appSchema
	Type, Format         string
	Nullable             bool
	Required             []string
	Properties           map[string]*appSchema
	AdditionalProperties json.RawMessage // a schema or a boolean
	Items                *appSchema
}

func readAppSchemas(t *testing.T, dir fs.FS) *appSchemas {
	t.Helper()
	s := &appSchemas{}
	for name, into := range map[string]any{"openapi.json": &s.api, "socket-events.json": &s.events, "floor-openapi.json": &s.floor} {
		content, err := fs.ReadFile(dir, name)
		if errors.Is(err, fs.ErrNotExist) && into == &s.floor {
			continue
		}
		if err = cmp.Or(err, json.Unmarshal(content, into)); err != nil {
			t.Fatalf("read the schema %s: %v", name, err)
		}
	}
	return s
}

// The sections of the report. Those of declinedFeatures follow.
const (
	sectionFaults    = "Faults"
	sectionLater     = "Fields that the apps will require when they drop older servers"
	sectionUnchecked = "Not checked, because the walk got no such answer or event"
)

// declinedFeatures has what Rookery leaves out on purpose, and matches the findings that are about it.
var declinedFeatures = map[string]*regexp.Regexp{
	"encrypted DMs":             regexp.MustCompile(`e2ee|[sS]ealed|/encryption|dmEncryption|\.encryptedDms`),
	"their forms for providers": regexp.MustCompile(`/oidc|/auth/methods|/provider-link|\.passwordSignIn`),
	"login by code":             regexp.MustCompile(`/device-link|\.deviceLink`),
	"custom invite links":       regexp.MustCompile(`/invite/custom/|\.allowsSignUp`),
	"clips made by the app":     regexp.MustCompile(`POST /api/livekit/clips:|/replay-voices|\.hasVoices`),
	"sounds through the server": regexp.MustCompile(`[eE]ntrance|/soundboard/channel/|soundboardSound(Played|Stopped)`),
	"declining without a login": regexp.MustCompile(`/push/decline`),
	"expiry of sockets":         regexp.MustCompile(`event tokenExpiring`), // ours outlive their token
}

// routesWithoutOperation have handlers of their own. The apps don't call them.
var routesWithoutOperation = []string{"GET /api/health", "POST /api/livekit/webhook", "POST /api/webhooks/{}/{}"}

// appReport has, by section, each finding with its first example.
type appReport map[string]map[string]string

func (r appReport) add(section, finding, example string) {
	for feature, pattern := range declinedFeatures {
		if pattern.MatchString(finding) {
			section, example = "Declined: "+feature, ""
		}
	}
	if r[section] == nil {
		r[section] = map[string]string{}
	}
	r[section][finding] = cmp.Or(r[section][finding], example)
}

func (r appReport) String() string {
	var text strings.Builder
	for _, section := range slices.Sorted(maps.Keys(r)) {
		fmt.Fprintf(&text, "\n%s (%d)\n", section, len(r[section]))
		for _, finding := range slices.Sorted(maps.Keys(r[section])) {
			fmt.Fprintf(&text, "  %s%s\n", finding, r[section][finding])
		}
	}
	return text.String()
}

var pathParameter = regexp.MustCompile(`\{\w+\}`)

// routeName leaves out the names of parameters, which differ between the servers.
func routeName(method, path string) string {
	return strings.ToUpper(method) + " " + pathParameter.ReplaceAllString(path, "{}")
}

// check compares the samples, and the tables of operations and events, with the schemas.
func (s *appSchemas) check(samples []appSample) appReport {
	report, bySubject := appReport{}, map[string][]answer{}
	for _, op := range protocol.Operations() {
		bySubject[routeName(op.Method, op.Path)] = nil
	}
	for _, route := range routesWithoutOperation {
		bySubject[route] = nil
	}
	for name := range s.events.Server {
		if event := (protocol.Event{Name: name}); event.IsReadBySemaphore() {
			bySubject["event "+name] = nil
		}
	}
	for _, sample := range samples {
		subject := sample.subject()
		if sample.op != nil {
			subject = routeName(sample.op.Method, sample.op.Path)
		}
		if sample.status < http.StatusBadRequest {
			bySubject[subject] = append(bySubject[subject], sample.answer)
		}
	}
	checkSubject := func(subject string, status int, schema *appSchema) {
		answers, exists := bySubject[subject]
		if !exists {
			report.add(sectionFaults, subject+": missing", "")
		} else if len(answers) == 0 {
			report.add(sectionUnchecked, subject, "")
		}
		for _, a := range answers {
			if a.status != status {
				report.add(sectionFaults, fmt.Sprintf("%s: status %d instead of %d", subject, a.status, status), "")
			}
			s.checkValue(schema, gjson.Parse(a.body), subject, func(section, finding string) {
				report.add(section, finding, ", in "+subject)
			})
		}
	}
	for path, routes := range s.api.Paths {
		for method, route := range routes {
			success := slices.Min(slices.Collect(maps.Keys(route.Responses)))
			status, _ := strconv.Atoi(success) // without a status, no answer matches
			checkSubject(routeName(method, path), status, route.Responses[success].Content["application/json"].Schema)
		}
	}
	for name, event := range s.events.Server {
		checkSubject("event "+name, 0, event.Payload)
	}
	for name, event := range s.events.Client {
		if event.Ack != nil {
			checkSubject("ack "+name, 0, event.Ack)
		}
	}
	return report
}

// resolve follows references. name is that of the last one, if any.
func (s *appSchemas) resolve(schema *appSchema) (resolved *appSchema, name string) {
	for {
		switch {
		case schema.Ref != "":
			name = path.Base(schema.Ref)
			schema = cmp.Or(s.api.Components.Schemas[name], &appSchema{Type: "the undefined " + name})
		case len(schema.AllOf) > 0:
			schema = schema.AllOf[0]
		default:
			return schema, name
		}
	}
}

// checkValue reports a field by the name of its schema, so that one fault is one finding wherever it occurs.
func (s *appSchemas) checkValue(declared *appSchema, value gjson.Result, at string, report func(section, finding string)) {
	if declared == nil || declared.Nullable && value.Raw == "null" {
		return
	}
	schema, name := s.resolve(declared)
	if !schema.accepts(value) {
		report(sectionFaults, at+": not "+cmp.Or(schema.Format, schema.Type))
		return
	}
	if schema.Type == "array" {
		for _, item := range value.Array() {
			s.checkValue(schema.Items, item, at+"[]", report)
		}
	}
	at = cmp.Or(name, at)
	fields := value.Map()
	if ofAll := new(appSchema); json.Unmarshal(schema.AdditionalProperties, ofAll) == nil {
		for _, field := range fields {
			s.checkValue(ofAll, field, at+".*", report)
		}
	}
	for key, property := range schema.Properties {
		field, isRequired := fields[key], slices.Contains(schema.Required, key) && !property.Nullable
		older := s.floor.Components.Schemas[name]
		switch {
		case field.Type != gjson.Null, field.Exists() && property.Type == "array": // an optional list can be absent, but not null
			s.checkValue(property, field, at+"."+key, report)
		case isRequired && older != nil && !slices.Contains(older.Required, key):
			report(sectionLater, at+"."+key+": absent or null")
		case isRequired:
			report(sectionFaults, at+"."+key+": absent or null")
		}
	}
}

func (s *appSchema) accepts(value gjson.Result) bool {
	var err error
	switch {
	case s.Type == "integer":
		_, err = strconv.ParseInt(value.Raw, 10, 64)
	case s.Format == "date-time":
		_, err = time.Parse(time.RFC3339, value.Str)
	case s.Format == "uuid":
		_, err = protocol.ParseID[protocol.AnyID](value.Str)
	}
	return err == nil && map[string]bool{
		"": true, "object": value.IsObject(), "array": value.IsArray(), "boolean": value.IsBool(),
		"string": value.Type == gjson.String, "number": value.Type == gjson.Number, "integer": true,
	}[s.Type]
}

// checkPublishedSchemas is the work of "make semaphore-check".
func checkPublishedSchemas(t *testing.T, dir string) {
	t.Helper()
	schemas := readAppSchemas(t, os.DirFS(dir))
	report := schemas.check(walkAsApp(t, func(row) bool { return true }))
	fmt.Fprintln(t.Output(), report)
	if faults := len(report[sectionFaults]); faults > 0 {
		t.Errorf("%d faults", faults)
	}
}

func TestSemaphoreSchemaCheck(t *testing.T) {
	t.Parallel()
	const bird = `{"content":{"application/json":{"schema":{"$ref":"#/components/schemas/Bird"}}}}`
	schemas := readAppSchemas(t, fstest.MapFS{
		"openapi.json": {Data: []byte(`{"paths":{
			"/api/channels/{bird}":{"get":{"responses":{"200":` + bird + `,"default":{}}},"delete":{"responses":{"204":{}}}},
			"/api/nests":{"get":{"responses":{"200":{}}}},
			"/api/e2ee/nests":{"get":{"responses":{"200":{}}}}},
			"components":{"schemas":{"Bird":{"type":"object","required":["flies","mate","ringed"],"properties":{
				"flies":{"type":"boolean"},"ringed":{"type":"boolean"},"kind":{"type":"string","enum":["rook"]},
				"mate":{"nullable":true,"allOf":[{"$ref":"#/components/schemas/Bird"}]},
				"id":{"type":"string","format":"uuid"},"seen":{"type":"string","format":"date-time"},
				"eggs":{"type":"array","items":{"type":"integer"}},
				"calls":{"type":"object","additionalProperties":{"type":"string"}}}}}}}`)},
		"floor-openapi.json": {Data: []byte(`{"components":{"schemas":{"Bird":{"required":["flies","mate"]}}}}`)},
		"socket-events.json": {Data: []byte(`{"client":{"typingStart":{},"subscribeAll":{"ack":{"type":"object"}}},
			"server":{"userTyping":{"payload":{"$ref":"./openapi.json#/components/schemas/Bird"}},"hatched":{}}}`)},
	})
	const route, good = "GET /api/channels/{}", `"flies":false,"ringed":false`
	for body, want := range map[string]string{
		`{` + good + `,"kind":"crow","id":null,"new":1,"eggs":[2],"seen":"2090-05-01T18:00:00+02:00"}`: "",

		`{"ringed":true}`:                          "Bird.flies: absent or null",
		`{` + good + `,"mate":{"ringed":true}}`:    "Bird.flies: absent or null",
		`{"flies":0,"ringed":true}`:                "Bird.flies: not boolean",
		`{` + good + `,"eggs":null}`:               "Bird.eggs: not array",
		`{` + good + `,"eggs":[1,1.5]}`:            "Bird.eggs[]: not integer",
		`{` + good + `,"calls":{"a":1}}`:           "Bird.calls.*: not string",
		`{` + good + `,"id":"7"}`:                  "Bird.id: not uuid",
		`{` + good + `,"seen":"2090-05-01T18:00"}`: "Bird.seen: not date-time",
		`[]`: route + ": not object",
		``:   route + ": not object",
	} {
		report := schemas.check([]appSample{{op: &protocol.ChannelGet.Operation, answer: answer{http.StatusOK, body}}})
		maps.DeleteFunc(report[sectionFaults], func(finding, _ string) bool { return strings.HasSuffix(finding, ": missing") })
		if got := strings.Join(slices.Collect(maps.Keys(report[sectionFaults])), "; "); got != want {
			t.Errorf("%s: got the faults %q, want %q", body, got, want)
		}
	}
	got := schemas.check([]appSample{
		{op: &protocol.ChannelGet.Operation, answer: answer{http.StatusCreated, `{"flies":true}`}},
		{op: &protocol.ChannelDelete.Operation, answer: answer{status: http.StatusForbidden}},
		{event: "userTyping", answer: answer{body: `{"ringed":true}`}},
		{ack: "subscribeAll", answer: answer{body: `"ACK"`}},
	}).String()
	const want = `
Declined: encrypted DMs (1)
  GET /api/e2ee/nests: missing

Faults (5)
  Bird.flies: absent or null, in event userTyping
  GET /api/channels/{}: status 201 instead of 200
  GET /api/nests: missing
  ack subscribeAll: not object, in ack subscribeAll
  event hatched: missing

` + sectionLater + ` (1)
  Bird.ringed: absent or null, in GET /api/channels/{}

` + sectionUnchecked + ` (1)
  DELETE /api/channels/{}
`
	if got != want {
		t.Errorf("got the report%s\nwant%s", got, want)
	}
}
