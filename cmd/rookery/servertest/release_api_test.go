package servertest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestReleasedAPI compares the OpenAPI description with that of the previous release. The server must still
// accept every request of that release, and return every field.
func TestReleasedAPI(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.URL(t))
	is := decodeJSON(t, []byte(getOK(t, n.url()+"/api/openapi.json"))).(map[string]any)
	was := decodeJSON(t, previousRelease.readGzip(t, "openapi.json.gz")).(map[string]any)
	d := apiDiff{requestSchemas: map[string]bool{}}
	schemas := was["components"].(map[string]any)["schemas"].(map[string]any)
	for _, path := range was["paths"].(map[string]any) {
		for _, op := range path.(map[string]any) {
			d.markRequestSchemas(op.(map[string]any)["requestBody"], schemas)
		}
	}
	d.compare(was["paths"], is["paths"], "", false)
	for name, schema := range schemas {
		d.compare(schema, is["components"].(map[string]any)["schemas"].(map[string]any)[name], name, d.requestSchemas[name])
	}
	for _, line := range d.losses {
		t.Error(line)
	}
}

// websocketNamePattern matches the names of an operation on websockets, which are in its description.
var websocketNamePattern = regexp.MustCompile("(Native websocket|Socket\\.IO): `[^`]+`")

// apiDiff collects what an OpenAPI description lacks compared with an older one.
type apiDiff struct {
	requestSchemas map[string]bool // names of schemas that requests use
	losses         []string
}

// markRequestSchemas adds the schemas that a part of a request refers to.
func (d *apiDiff) markRequestSchemas(v any, schemas map[string]any) {
	switch v := v.(type) {
	case map[string]any:
		if ref, ok := v["$ref"].(string); ok {
			name := strings.TrimPrefix(ref, "#/components/schemas/")
			if !d.requestSchemas[name] {
				d.requestSchemas[name] = true
				d.markRequestSchemas(schemas[name], schemas)
			}
		}
		for _, part := range v {
			d.markRequestSchemas(part, schemas)
		}
	case []any:
		for _, part := range v {
			d.markRequestSchemas(part, schemas)
		}
	}
}

// compare adds what the new description lacks. at is the position for messages. inRequest means that the
// value describes a request, where limits may only become wider.
func (d *apiDiff) compare(was, is any, at string, inRequest bool) {
	switch was := was.(type) {
	case map[string]any:
		now, ok := is.(map[string]any)
		if !ok {
			d.losses = append(d.losses, at+" is missing")
			return
		}
		for key, v := range was {
			inside := inRequest || key == "requestBody" || key == "parameters"
			switch key {
			case "summary", "tags", "example", "required":
			case "properties": // their names are no keywords
				properties, _ := now[key].(map[string]any)
				for name, schema := range v.(map[string]any) {
					d.compare(schema, properties[name], at+"."+name, inside)
				}
			case "description":
				for _, name := range websocketNamePattern.FindAllString(fmt.Sprint(v), -1) {
					if !strings.Contains(fmt.Sprint(now[key]), name) {
						d.losses = append(d.losses, at+" has no "+name)
					}
				}
			case "maxLength", "maximum", "maxItems", "minLength", "minimum", "minItems", "pattern", "format":
				d.compareLimit(key, v, now[key], at, inside)
			default:
				d.compare(v, now[key], at+"."+key, inside)
			}
		}
		d.compareRequired(was, now, at, inRequest)
	case []any:
		now, _ := is.([]any)
		for _, v := range was { // in any order
			if v == "integer" && inRequest && slices.Contains(now, any("number")) { // numbers include integers
				continue
			}
			if !slices.ContainsFunc(now, func(other any) bool {
				part := apiDiff{requestSchemas: d.requestSchemas}
				part.compare(v, other, at, inRequest)
				return len(part.losses) == 0
			}) {
				d.losses = append(d.losses, fmt.Sprintf("%s lacks %s", at, jsonExcerpt(v)))
			}
		}
	default:
		if types, _ := is.([]any); was != is && (!inRequest || !slices.Contains(types, was)) { // a request may accept null too
			d.losses = append(d.losses, fmt.Sprintf("%s is %v, was %v", at, is, was))
		}
	}
}

// compareLimit compares a limit such as maxLength. The limits of requests may only become wider, those of
// answers may change.
func (d *apiDiff) compareLimit(key string, was, is any, at string, inRequest bool) {
	before, number := was.(float64)
	after, _ := is.(float64)
	switch {
	case !inRequest, is == nil, was == is:
	case number && strings.HasPrefix(key, "max") && after >= before, number && strings.HasPrefix(key, "min") && after <= before:
	default:
		d.losses = append(d.losses, fmt.Sprintf("%s.%s is %v, was %v", at, key, is, was))
	}
}

// compareRequired compares the lists of required fields. Requests must not require more than before, answers
// must not have fewer.
func (d *apiDiff) compareRequired(was, is map[string]any, at string, inRequest bool) {
	before, isList := was["required"].([]any)
	after, _ := is["required"].([]any)
	if !isList && was["required"] != nil { // a parameter or body has true or false
		if is["required"] == true && was["required"] != true {
			d.losses = append(d.losses, at+" is required now")
		}
		return
	}
	if inRequest {
		before, after = after, before
	}
	for _, name := range before {
		if !slices.Contains(after, name) {
			d.losses = append(d.losses, fmt.Sprintf("%s.%v is required by only one version", at, name))
		}
	}
}
