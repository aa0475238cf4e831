package importer_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
)

func TestLongTextIsReportedOnce(t *testing.T) {
	t.Parallel()
	m := onDay(1, 0)
	m.Text = []importer.Span{{Text: "a"}, {Text: strings.Repeat("x", 100_000)}, {Text: "b"}, {Text: "c"}}
	to := newTargetWithOwner(t)
	if report := run(t, to, exportOf(m)); !strings.Contains(report, "its text is too long: shortened: 1 ") {
		t.Errorf("the report does not count one change:\n%s", report)
	}
	lengths := list(t, to.DB, `SELECT length(span ->> 'text')::text FROM message, json_array_elements(spans::json) AS span`)
	if !slices.Equal(lengths, []string{"100000"}) {
		t.Errorf("the spans have the lengths %v, want one of 100000", lengths)
	}
}
