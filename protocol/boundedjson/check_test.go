package boundedjson

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

type optional[T any] struct{ Value *T }

func (optional[T]) WrappedType() reflect.Type { return reflect.TypeFor[T]() }

type large struct {
	Padding [400]byte `json:"-"`
	Name    string    `json:"name"`
	Next    *large    `json:"next"`
	Items   []large   `json:"items"`
}

type request struct {
	large
	Words    []string          `json:"words"`
	Optional optional[[]large] `json:"optional"`
	Later    json.RawMessage   `json:"later"`
	Any      any               `json:"any"`
}

func list(element string, n int) string {
	return "[" + strings.Repeat(element+",", n-1) + element + "]"
}

func TestCheck(t *testing.T) {
	t.Parallel()
	nested := func(depth int) string { return strings.Repeat("[", depth) + strings.Repeat("]", depth) }
	for _, c := range []struct {
		name, field, value string
		want               error
	}{
		{"deepest", "other", nested(MaxDepth - 1), nil},
		{"too deep", "other", nested(MaxDepth), ErrTooDeep},
		{"brackets in a string", "name", `"\"` + nested(MaxDepth) + `"`, nil},
		{"longest", "words", list(`"word"`, MaxElements), nil},
		{"too long", "words", list(`"word"`, MaxElements+1), ErrTooManyElements},
		{"skipped", "other", list("{}", 100_000), nil},
		{"a few empty structs", "items", list("{}", 100), nil},
		{"many filled structs", "items", list(`{"name":"`+strings.Repeat("n", 80)+`"}`, 2000), nil},
		{"many empty structs", "items", list("{}", 2000), ErrTooManyElements},
		{"of the wrong type", "items", list("0", 2000), ErrTooManyElements},
		{"null", "items", list("null", 2000), ErrTooManyElements},
		{"in short lists", "items", list(`{"items":`+list("{}", 50)+"}", 50), ErrTooManyElements},
		{"behind pointers", "items", list(strings.Repeat(`{"next":`, 50)+"{}"+strings.Repeat("}", 50), 50), ErrTooManyElements},
		{"in another case", "ITEMſ", list("{}", 2000), ErrTooManyElements},
		{"under an escaped name", `\u0069tems`, list("{}", 2000), ErrTooManyElements},
		{"in a wrapper", "optional", list("{}", 2000), ErrTooManyElements},
		{"decoded later", "later", list(list("{}", 300), 300), ErrTooManyElements},
		{"of any type", "any", list(list("{}", 300), 300), ErrTooManyElements},
	} {
		if err := Unmarshal([]byte(` { "`+c.field+`" : `+c.value+" }"), new(request)); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", c.name, err, c.want)
		}
	}
}

// checkPasses verifies that the walk survives any text, and that no valid value before a long list hides that list.
func checkPasses(t rapid.TB, value string) {
	_ = Check([]byte(value), reflect.TypeFor[request]())
	text := `{"next":` + value + `,"items":` + list("0", 1000+len(value)) + "}"
	if err := Check([]byte(text), reflect.TypeFor[request]()); err == nil && json.Valid([]byte(value)) {
		t.Errorf("%s hides the next field", value)
	}
}

func TestCheckPassesAnyValue(t *testing.T) {
	t.Parallel()
	token := rapid.SampledFrom([]string{"[", "]", "{", "}", ",", ":", " ", `"`, `\`, `"items":`, `"]\\"`, "null", "-1e3", "[]", `{"next":{}}`})
	testenv.Check(t, func(t *rapid.T) { checkPasses(t, strings.Join(rapid.SliceOf(token).Draw(t, "tokens"), "")) })
}

func FuzzCheck(f *testing.F) {
	f.Add(`{"items":["]\\",{"next":[]}],"\"":null}`)
	f.Fuzz(func(t *testing.T, value string) { checkPasses(t, value) })
}
