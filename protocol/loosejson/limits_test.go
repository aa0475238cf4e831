package loosejson

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
)

func TestLimits(t *testing.T) {
	t.Parallel()
	nested := func(depth int) string { return strings.Repeat("[", depth) + strings.Repeat("]", depth) }
	list := func(element string, n int) string { return "[" + strings.Repeat(element+" , ", n-1) + element + "]" }
	for _, c := range []struct {
		name, text string
		want       error
	}{
		{"deepest", nested(MaxDepth), nil},
		{"too deep", `{"a":` + nested(MaxDepth) + `}`, ErrTooDeep},
		{"brackets in a string", `"\"` + nested(MaxDepth+1) + `"`, nil},
		{"after a backslash", `["\\",` + nested(MaxDepth) + `]`, ErrTooDeep},
		{"longest", list(`{"a":"[,","b":[ ]}`, MaxElements), nil},
		{"too long", list(`""`, MaxElements+1), ErrTooManyElements},
		{"too long together", list("[0]", MaxElements/2+1), ErrTooManyElements},
	} {
		if _, err := Decode([]byte(c.text), new(json.RawMessage)); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", c.name, err, c.want)
		}
	}
}

// FuzzLimits compares the depth that checkLimits finds with that of the decoder.
func FuzzLimits(f *testing.F) {
	f.Add(`{"a":["]\\",{"b":[]}]}`, uint8(MaxDepth-4))
	f.Add(`{"a":["]\\",{"b":[]}]}`, uint8(MaxDepth-3))
	f.Fuzz(func(t *testing.T, inner string, levels uint8) {
		text := strings.Repeat("[", int(levels)) + inner + strings.Repeat("]", int(levels))
		err := checkLimits([]byte(text))
		if !json.Valid([]byte(text)) || errors.Is(err, ErrTooManyElements) {
			return
		}
		depth, deepest := 0, 0
		d := json.NewDecoder(strings.NewReader(text))
		d.UseNumber()
		for token, err := d.Token(); err == nil; token, err = d.Token() {
			switch token {
			case json.Delim('['), json.Delim('{'):
				depth++
			case json.Delim(']'), json.Delim('}'):
				depth--
			}
			deepest = max(deepest, depth)
		}
		if (deepest > MaxDepth) != errors.Is(err, ErrTooDeep) {
			t.Errorf("depth %d: %v", deepest, err)
		}
	})
}
