package markup

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/importer"
)

func TestPreviewOfLinkBeforePunctuation(t *testing.T) {
	const page = "https://e.example/12"
	for _, c := range []struct {
		text, address, want string
		isInSpoiler         bool
	}{
		{"see " + page + ".", page + ".", page, false},
		{page + "?!", page + "?!", page, false},
		{"(" + page + "), too", page + "),", page, false},
		{"https://e.example/1 and " + page + "...", page + "...", page, false},
		{page + ".5 ||" + page + ".||", page + ".", page, true},
		{page + ".", page + "3.", "", false},
		{"`" + page + ".`", page + ".", "", false},
	} {
		links := LinksOf([]importer.Span{{Text: c.text}})
		if got, isInSpoiler := links.Find(c.address); got != c.want || isInSpoiler != c.isInSpoiler {
			t.Errorf("%q in %q: got %q, %v; want %q, %v", c.address, c.text, got, isInSpoiler, c.want, c.isInSpoiler)
		}
	}
}
