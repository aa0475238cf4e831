package archive

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/loosejson"
)

// readAll returns the values of a reader, "too long" for those that are, and the error at the end.
func readAll(next func() ([]byte, error)) (values []string, err error) {
	for {
		value, err := next()
		switch {
		case err == nil:
			values = append(values, string(value))
		case errors.Is(err, ErrTooLong):
			values = append(values, "too long")
		default:
			return values, err
		}
	}
}

func TestElements(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		text, want string
		err        error
	}{
		{"\ufeff [ ]", "", io.EOF},
		{"\xff\xfe[\x00\"\x00\xfc\x00\"\x00]\x00", `"ü"`, io.EOF},
		{`[{"a":"}]\"["}, {"b":[1,{}]} ,3,"x" , null]`, `{"a":"}]\"["}|{"b":[1,{}]}|3|"x" |null`, io.EOF},
		{`[{"a":1}{"b":2}]`, `{"a":1}|{"b":2}`, io.EOF},                 // a comma is missing
		{`[{"a":bad},{"b":2}]`, `{"a":bad}|{"b":2}`, io.EOF},            // only the first is damaged
		{`[{"a":1},{"b":`, `{"a":1}`, io.ErrUnexpectedEOF},              // truncated
		{`[{"a":1}`, `{"a":1}`, io.ErrUnexpectedEOF},                    //
		{`[{"a":"0123456789012345678901234"},1]`, "too long|1", io.EOF}, // the limit is 20 here
		{`{"ok":false}`, "", ErrNoList},
		{``, "", ErrNoList},
	} {
		e := NewElements(strings.NewReader(row.text))
		e.limit = 20
		got, err := readAll(e.Next)
		if strings.Join(got, "|") != row.want || !errors.Is(err, row.err) || e.Count() != len(got) && !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Errorf("%s: %q, %v, count %d", row.text, got, err, e.Count())
		}
	}
}

func TestLines(t *testing.T) {
	t.Parallel()
	l := NewLines(strings.NewReader("a\r\n\n" + strings.Repeat("x", 100_000) + "\nlast"))
	l.limit = 70_000
	got, err := readAll(l.Next)
	if strings.Join(got, "|") != "a\r\n|\n|too long|last" || !errors.Is(err, io.EOF) || l.Count() != 4 {
		t.Errorf("%q %v", got, err)
	}
}

// TestElementsAreThoseOfJSON compares Elements with encoding/json for random lists.
func TestElementsAreThoseOfJSON(t *testing.T) {
	t.Parallel()
	value := rapid.OneOf(
		rapid.Map(rapid.String(), func(s string) any { return s }), rapid.Map(rapid.Float64Range(-1e9, 1e9), func(f float64) any { return f }),
		rapid.Map(rapid.SliceOf(rapid.StringOf(rapid.SampledFrom([]rune(`[]{},:"\ a`)))), func(s []string) any { return s }),
		rapid.Map(rapid.MapOf(rapid.String(), rapid.Bool()), func(m map[string]bool) any { return m }),
	)
	testenv.Check(t, func(t *rapid.T) {
		list := rapid.SliceOf(value).Draw(t, "list")
		indent := rapid.SampledFrom([]string{"", " ", "\t"}).Draw(t, "indent")
		text, err := json.MarshalIndent(list, "", indent)
		if err != nil {
			t.Fatal(err)
		}
		got, err := readAll(NewElements(bytes.NewReader(text)).Next)
		if !errors.Is(err, io.EOF) || len(got) != len(list) {
			t.Fatalf("%d of %d elements, %v", len(got), len(list), err)
		}
		for i, v := range list {
			want, _ := json.Marshal(v)
			var compact bytes.Buffer
			if err := json.Compact(&compact, []byte(got[i])); err != nil || compact.String() != string(want) {
				t.Fatalf("%s instead of %s, %v", got[i], want, err)
			}
		}
	})
}

func FuzzElements(f *testing.F) {
	f.Add([]byte(`[{"a":"}"},1,[2]]`))
	f.Add([]byte("\ufeff[\"\\"))
	f.Fuzz(func(t *testing.T, data []byte) {
		values, err := readAll(NewElements(bytes.NewReader(data)).Next)
		if err == nil || len(values) > len(data) {
			t.Errorf("%d values, %v", len(values), err)
		}
		if json.Valid(data) && bytes.HasPrefix(bytes.TrimSpace(data), []byte("[")) && !errors.Is(err, io.EOF) {
			t.Errorf("a valid list gives %v", err)
		}
	})
}

func TestDecode(t *testing.T) {
	t.Parallel()
	type value struct {
		ID   Text   `json:"id"`
		At   Number `json:"at"`
		List []Text `json:"list"`
		Flag bool   `json:"flag"`
		Last Text   `json:"last"`
	}
	for text, want := range map[string]value{
		`{"id":1434139102.000002,"at":"12","last":"x"}`:     {ID: "1434139102.000002", At: 12, Last: "x"},
		`{"id":{"a":1},"at":1.7e12,"last":"x"}`:             {At: 1_700_000_000_000, Last: "x"},
		`{"id":null,"at":[1],"list":["a",2,[]],"last":"x"}`: {List: []Text{"a", "2", ""}, Last: "x"},
		`{"id":true,"at":1e99,"list":null,"last":"x"}`:      {ID: "true", Last: "x"},
	} {
		var got value
		wrong, err := loosejson.Decode([]byte(text), &got)
		gotText, _ := json.Marshal(got)
		wantText, _ := json.Marshal(want)
		if err != nil || wrong != "" || string(gotText) != string(wantText) {
			t.Errorf("%s: %s %q %v", text, gotText, wrong, err)
		}
	}
	var got value
	if wrong, err := loosejson.Decode([]byte(`{"list":"a","flag":{},"last":"x"}`), &got); wrong != "list" || err != nil || got.Last != "x" {
		t.Errorf("%+v %q %v", got, wrong, err)
	}
	for _, text := range []string{`5`, `[]`, `{"id":`, ``} {
		if _, err := loosejson.Decode([]byte(text), &got); err == nil {
			t.Errorf("%q is decoded", text)
		}
	}
}
