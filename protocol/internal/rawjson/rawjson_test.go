package rawjson

import (
	"encoding/json"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestSkipValue(t *testing.T) {
	for _, value := range []string{
		`1`, `-1.5e9`, `true`, `null`, `""`, `"a\"]b"`, `"\\"`, `[]`, `[1,[2,"]"],{"a":"}"}]`, `{}`, `{"a":{"b":[]},"c":"\\\""}`,
	} {
		for _, rest := range []string{"", ",2", "]", "}", " ]"} {
			if got := SkipValue([]byte(value+rest), 0); got != len(value) {
				t.Errorf("SkipValue(%q) = %d, want %d", value+rest, got, len(value))
			}
		}
	}
}

func TestInteger(t *testing.T) {
	for literal, want := range map[string]int64{"0": 0, "7": 7, "9007199254740991": 1<<53 - 1} {
		if got, ok := Integer([]byte(literal)); !ok || got != want {
			t.Errorf("Integer(%q) = %d, %v", literal, got, ok)
		}
	}
	for _, literal := range []string{"", "-1", "1.0", "1e3", "9007199254740992", "99999999999999999", "x"} {
		if _, ok := Integer([]byte(literal)); ok {
			t.Errorf("Integer(%q) must return false", literal)
		}
	}
}

func TestAppendStringAndUnquote(t *testing.T) {
	testenv.Check(t, func(t *rapid.T) {
		s := rapid.String().Draw(t, "s")
		literal := AppendString(nil, s)
		var decoded string
		if err := json.Unmarshal(literal, &decoded); err != nil || decoded != s {
			t.Fatalf("AppendString(%q) = %s, which encoding/json decodes to %q, %v", s, literal, decoded, err)
		}
		if got, ok := Unquote(literal); !ok || got != s {
			t.Fatalf("Unquote(%s) = %q, %v", literal, got, ok)
		}
	})
}

func FuzzSkipValue(f *testing.F) {
	f.Add([]byte(`{"a":[1,"x"]}`))
	f.Add([]byte(`"\`))
	f.Fuzz(func(t *testing.T, b []byte) {
		start := SkipSpace(b, 0)
		end := SkipValue(b, start)
		if end > len(b) {
			t.Fatalf("SkipValue returned %d for a text of %d bytes", end, len(b))
		}
		if json.Valid(b) && SkipSpace(b, end) != len(b) {
			t.Fatalf("SkipValue(%s) = %s, which is not the end", strconv.Quote(string(b)), strconv.Itoa(end))
		}
	})
}
