package importer

import (
	"strings"
	"testing"
)

func TestLongTextIsReportedOnce(t *testing.T) {
	t.Parallel()
	m, long := &MessageRow{}, strings.Repeat("x", maxText)
	spans := new(recordWriter).convertText(m, []Span{{Text: "a"}, {Text: long}, {Text: "b"}, {Text: "c"}})
	if len(spans) != 1 || len(*spans[0].Text) != maxText || len(m.Changes) != 1 {
		t.Errorf("%d spans, changes %q, want one span and one change", len(spans), m.Changes)
	}
}
