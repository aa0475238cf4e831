package servertest

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// eventShapes collects the names of all events that TestEvents causes, and the types of their fields.
var eventShapes = shapes{kinds: map[string]string{}}

// shapes has the JSON type of every field of every event.
type shapes struct {
	mu    sync.Mutex
	kinds map[string]string // "event.field": string, number, bool, object, list or null
}

// add records the fields of an event.
func (s *shapes) add(event string, payload json.RawMessage) {
	var v any
	if json.Unmarshal(payload, &v) != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.walk(event, v)
}

func (s *shapes) walk(at string, v any) {
	kind := "null"
	switch v := v.(type) {
	case map[string]any:
		kind = "object"
		for name, field := range v {
			s.walk(at+"."+snowflakePattern.ReplaceAllString(name, "ID"), field)
		}
	case []any:
		kind = "list"
		for _, item := range v {
			s.walk(at+"[]", item)
		}
	case string:
		kind = "string"
	case float64:
		kind = "number"
	case bool:
		kind = "bool"
	}
	if was := s.kinds[at]; was == "" || was == "null" {
		s.kinds[at] = kind
	}
}

// compare fails the test for events and fields of the previous release that are missing or have another type.
// With ROOKERY_TEST_RECORD it writes the list for a new release instead.
func (s *shapes) compare(t *testing.T, file string) {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if dir := os.Getenv("ROOKERY_TEST_RECORD"); dir != "" {
		var lines strings.Builder
		for _, at := range slices.Sorted(maps.Keys(s.kinds)) {
			lines.WriteString(at + " " + s.kinds[at] + "\n")
		}
		if err := os.WriteFile(filepath.Join(dir, file), []byte(lines.String()), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	released, err := os.ReadFile(previousRelease.path(file))
	if err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(released) {
		at, was, _ := strings.Cut(strings.TrimSpace(string(line)), " ")
		if is := s.kinds[at]; is != was && was != "null" && is != "null" {
			t.Errorf("%s is %q, was %q", at, is, was)
		}
	}
}
