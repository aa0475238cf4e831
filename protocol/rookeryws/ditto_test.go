package rookeryws

import (
	"bytes"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

// expandDittos does what the manual asks of a client.
func expandDittos(value any) {
	switch v := value.(type) {
	case map[string]any:
		for _, part := range v {
			expandDittos(part)
		}
	case []any:
		for i, element := range v {
			expandDittos(element)
			if own, _ := element.(map[string]any); own["^"] != nil {
				whole := maps.Clone(v[i-1].(map[string]any))
				delete(own, "^")
				maps.Copy(whole, own)
				v[i] = whole
			}
		}
	}
}

func randomValue(random *rand.Rand, depth int) any {
	if depth == 0 || random.IntN(3) == 0 {
		return []any{nil, true, 1.5, "", `"^":1,[{`, strings.Repeat("ü\\", 200), []any{1, "a"}}[random.IntN(7)]
	}
	list := make([]any, random.IntN(6))
	for i := range list {
		object := map[string]any{}
		for _, key := range []string{"a", "b", `c"`}[random.IntN(2)*random.IntN(4):] {
			object[key] = randomValue(random, depth-1)
		}
		list[i] = []any{object, object, object, nil}[random.IntN(4)]
	}
	return list
}

func FuzzDittos(f *testing.F) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 100 {
		text, _ := json.Marshal(randomValue(random, 3))
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var want, got any
		if json.Unmarshal(text, &want) != nil {
			return
		}
		if text, _ = json.Marshal(want); bytes.Contains(text, []byte(`"^":`)) { // no reply has this key, or a key twice
			return
		}
		err := json.Unmarshal(WithDittos(text), &got)
		if expandDittos(got); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s became %s: %v", text, WithDittos(text), err)
		}
	})
}

func TestDittos(t *testing.T) {
	t.Parallel()
	long := `"topic":"` + strings.Repeat("x", minDittoBytes) + `"`
	got := WithDittos([]byte(`{"list":[{"id":1,` + long + `},{"id":2,` + long + `},{"id":2}]}`))
	if want := `{"list":[{"id":1,` + long + `},{"^":1,"id":2},{"id":2}]}`; string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
