package servertest

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// textsFile has the exceptions for the text fields of requests. Its first lines explain the format.
const textsFile = "testdata/texts.txt"

// markerPattern matches a marker: a unique word that a test writes into a field, and then looks for.
var markerPattern = regexp.MustCompile(`zq[0-9]+qz`)

// textField is a field of a request, with a path such as rule.words.
type textField struct{ operation, path string }

func (f textField) String() string { return f.operation + " " + f.path }

// markers fills the text fields of requests, and remembers where each marker went.
type markers struct {
	exceptions walkExceptions
	site       string // for URLs
	fields     map[string]textField
}

func newMarkers(t *testing.T) *markers {
	t.Helper()
	site := httptest.NewTLSServer(http.NotFoundHandler())
	t.Cleanup(site.Close)
	return &markers{readWalkExceptions(t, textsFile), site.URL, map[string]textField{}}
}

// startWalkedNode starts a node whose media server refuses all requests.
func startWalkedNode(t *testing.T, database string, args ...string) *node {
	t.Helper()
	media := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(media.Close)
	mediaURL := "ws://" + media.Listener.Addr().String()
	return startNode(t, append(args, "--database-url", database, "--public-url", publicOrigin, "--livekit-url", mediaURL)...)
}

func (m *markers) next(f textField) string {
	marker := fmt.Sprintf("zq%dqz", len(m.fields))
	m.fields[marker] = f
	return marker
}

// textFields lists the fields of an operation that take free text, at any depth.
func (m *markers) textFields(op *protocol.Operation) (fields []textField) {
	m.visit(textField{op.Name, ""}, []reflect.Type{op.Request()}, nil, func(f textField) { fields = append(fields, f) })
	return fields
}

// fill writes a marker into each text field of the objects that a request has. It leaves out fields that are null.
func (m *markers) fill(c call) call {
	m.visit(textField{c.op.Name, ""}, []reflect.Type{c.op.Request()}, []any{c.input}, func(textField) {})
	maps.DeleteFunc(c.input, func(_ string, v any) bool { return v == nil })
	return c
}

// visit reports the text fields of the last of some nested types, and fills them in the objects of that type.
func (m *markers) visit(parent textField, types []reflect.Type, objects []any, found func(textField)) {
	for _, field := range reflect.VisibleFields(types[len(types)-1]) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		f := textField{parent.operation, strings.TrimPrefix(parent.path+"."+name, ".")}
		typ, container := elementOf(field.Type)
		if field.Type == reflect.TypeFor[json.RawMessage]() && name == "content" { // of a bot's answer
			typ = protocol.MessageEdit.Operation.Request()
		}
		canHaveText := typ.Kind() == reflect.String || typ.Kind() == reflect.Struct && !slices.Contains(types, typ)
		if !canHaveText || notFreeText.MatchString(string(field.Tag)) || name == "" || m.exceptions.allow(f.operation, f.path, "skipped") {
			continue
		}
		var children []any
		for _, object := range objects {
			value, isGiven := object.(map[string]any)[name]
			switch list, isList := value.([]any); {
			case isGiven && value == nil:
			case typ.Kind() == reflect.String:
				object.(map[string]any)[name] = m.valueFor(f, container)
			case isList:
				children = append(children, list...)
			case isGiven:
				children = append(children, value)
			}
		}
		if typ.Kind() == reflect.String {
			found(f)
		} else {
			m.visit(f, append(slices.Clip(types), typ), children, found)
		}
	}
}

// notFreeText matches the tag of a field that clients can't send, or whose rule admits no words.
var notFreeText = regexp.MustCompile(`json:"-"|enum[:=]|rule:"([^"]*,)?(uuid|language|timeZone|hourMinute|eachAction)\b`)

// elementOf returns the type inside pointers, patches, slices and maps. Arbitrary JSON counts as a string.
func elementOf(typ reflect.Type) (element reflect.Type, container reflect.Kind) {
	for {
		switch kind := typ.Kind(); {
		case typ == reflect.TypeFor[json.RawMessage]() || kind == reflect.Interface:
			return reflect.TypeFor[string](), container
		case kind == reflect.Slice || kind == reflect.Map:
			typ, container = typ.Elem(), kind
		case kind == reflect.Pointer:
			typ = typ.Elem()
		case protocol.IsPatch(reflect.Zero(typ).Interface()):
			value, _ := typ.FieldByName("Value")
			typ = value.Type
		default:
			return typ, container
		}
	}
}

func (m *markers) valueFor(f textField, container reflect.Kind) any {
	text := m.next(f)
	switch name := strings.ToLower(f.path); {
	case matchesAny("*url,link,endpoint", name):
		text = m.site + "/" + text
	case name == "email":
		text += "@example.test"
	case name == "rule.sites":
		text += ".test"
	case matchesAny("*password,*secret", name):
		text += " is long enough"
	}
	switch container {
	case reflect.Slice:
		return []string{text}
	case reflect.Map: // translations
		return map[string]string{"de": text}
	default:
		return text
	}
}

// walkExceptions are lines with three words and a reason. Each word lists patterns of path.Match, separated by commas.
type walkExceptions []*walkException

type walkException struct {
	words  []string
	isUsed bool
}

func readWalkExceptions(t *testing.T, file string) (list walkExceptions) {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(content)) {
		text, reason, _ := strings.Cut(line, "#")
		if words := strings.Fields(text); len(words) == 3 && strings.TrimSpace(reason) != "" {
			list = append(list, &walkException{words: words})
		} else if len(words) > 0 {
			t.Errorf("%s: %q must have 3 words and a reason", file, line)
		}
	}
	return list
}

func (l walkExceptions) allow(words ...string) bool {
	for _, e := range l {
		if slices.EqualFunc(e.words, words, matchesAny) {
			e.isUsed = true
			return true
		}
	}
	return false
}

func (l walkExceptions) expectAllUsed(t *testing.T) {
	t.Helper()
	for _, e := range l {
		if !e.isUsed {
			t.Errorf("the exception %v is not needed", e.words)
		}
	}
}

func matchesAny(patterns, word string) bool {
	return slices.ContainsFunc(strings.Split(patterns, ","), func(pattern string) bool {
		matches, _ := path.Match(pattern, word)
		return matches
	})
}
