package loosejson

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

var repairs = map[string]string{
	"{\n\t\"a\":\"b\nc\td\x1b\"}":  "{\n\t" + `"a":"b\u000ac\u0009d\u001b"}`,
	"{\"a\":[1,2, \n],}":           "{\"a\":[1,2 \n]}",
	`["a,]","\",}",]`:              `["a,]","\",}"]`,
	`["a\u0000b` + "\x00" + `c"]`:  `["abc"]`,
	`["\\u0000","\\\u0000","\\",]`: `["\\u0000","\\","\\"]`,
	`{"a":"\`:                      `{"a":"\`,
	`[1,`:                          `[1,`,
}

func TestRepair(t *testing.T) {
	t.Parallel()
	for text, want := range repairs {
		if got := Repair([]byte(text)); string(got) != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

// TestRepairKeepsTheTexts writes a list as a script does that escapes only quotes and backslashes.
func TestRepairKeepsTheTexts(t *testing.T) {
	t.Parallel()
	escape := strings.NewReplacer(`"`, `\"`, `\`, `\\`)
	pieces := rapid.SliceOf(rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{"\n", "\t", "\x00", `"`, `\`, "u0000", ",", "]", "}"})))
	testenv.Check(t, func(t *rapid.T) {
		var got, want []string
		list := "["
		for _, p := range rapid.SliceOf(pieces).Draw(t, "texts") {
			text := strings.Join(p, "")
			list += `"` + escape.Replace(text) + "\",\n"
			want = append(want, strings.ReplaceAll(text, "\x00", ""))
		}
		if err := json.Unmarshal(Repair([]byte(list+"]")), &got); err != nil || !slices.Equal(got, want) {
			t.Fatalf("got %q, %v, want %q", got, err, want)
		}
	})
}

// FuzzRepair checks that valid JSON stays valid, and changes only if it has a NUL.
func FuzzRepair(f *testing.F) {
	for text, repaired := range repairs {
		f.Add([]byte(text))
		f.Add([]byte(repaired))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		got := Repair(data)
		if len(got) > 6*len(data) {
			t.Errorf("%d bytes became %d", len(data), len(got))
		}
		if json.Valid(data) && (!json.Valid(got) || !bytes.Contains(data, []byte(`\u0000`)) && !bytes.Equal(got, data)) {
			t.Errorf("%q became %q", data, got)
		}
	})
}
