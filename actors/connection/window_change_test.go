package connection

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestWindowChange(t *testing.T) {
	t.Parallel()
	rowsOf := func(letters string) (rows []json.RawMessage) {
		for _, letter := range letters {
			rows = append(rows, json.RawMessage(string(letter)))
		}
		return rows
	}
	for _, c := range []struct {
		name           string
		compact, quiet bool
		rows, groups   string        // before: "abcd" and "1"
		after          time.Duration // the last event
		want           string
	}{
		{name: "nothing", rows: "abcd", groups: "1", want: "no event"},
		{name: "insert", rows: "axbc", groups: "1", want: "4 rows 1=x 2=b 3=c"},
		{name: "compact insert", compact: true, rows: "axbc", groups: "1", want: "4 rows 1=x {2 1 2}"},
		{name: "compact removal", compact: true, rows: "bcd", groups: "1", want: "3 rows {0 1 3}"},
		{name: "compact rotation", compact: true, rows: "dabc", groups: "1", want: "4 rows {0 3 1} {1 0 3}"},
		{name: "last row removed", compact: true, quiet: true, rows: "abc", groups: "2", want: "3 rows groups=2"},
		{name: "headings", compact: true, rows: "abcd", groups: "2", want: "4 rows groups=2"},
		{name: "quiet headings", quiet: true, rows: "abcd", groups: "2", want: "4 rows groups=2"},
		{name: "compact quiet headings", compact: true, quiet: true, rows: "abcd", groups: "2", want: "no event"},
		{name: "the same later", compact: true, quiet: true, rows: "abcd", groups: "2", after: headingInterval, want: "4 rows groups=2"},
	} {
		w := &memberWindow{compact: c.compact, quiet: c.quiet, rows: rowsOf("abcd"), groups: json.RawMessage("1")}
		event, ok := w.change(rowsOf(c.rows), json.RawMessage(c.groups), int64(c.after))
		got := []string{fmt.Sprint(event.Count, " rows")}
		for _, r := range event.Rows {
			got = append(got, fmt.Sprintf("%d=%s", r.Index, r.Row))
		}
		for _, m := range event.Moved {
			got = append(got, fmt.Sprint(m))
		}
		if event.Groups != nil {
			got = append(got, "groups="+string(event.Groups))
		}
		wantGroups := c.groups
		if !ok {
			got, wantGroups = []string{"no event"}, "1"
		}
		if text := strings.Join(got, " "); text != c.want || string(w.groups) != wantGroups {
			t.Errorf("%s: got %q and the groups %s, want %q and %s", c.name, text, w.groups, c.want, wantGroups)
		}
	}
}
