package rules

import (
	"regexp"
	"strings"
)

// ambiguous matches text between two pairs of bars that may not be one whole spoiler, because of spaces or other marks.
var ambiguous = regexp.MustCompile("^$|^\\s|\\s$|[\n|`\\\\*_~]")

// HideSpoilers replaces ||spoilers|| with dots, for places that cannot hide text. Call it before shortening the text,
// which could cut off the closing bars. If it takes a Markdown parser to tell which bars belong together, as in
// "a || b ||c||", it hides everything from the first bars to the last. The web client has the same rule (text/spoiler.ts).
func HideSpoilers(text string) string {
	const dots = "•••"
	parts := strings.Split(text, "||")
	if len(parts) < 3 {
		return text
	}
	last := len(parts) - 1
	visible := []string{parts[0]}
	for i := 1; i <= last; i += 2 {
		if i == last || ambiguous.MatchString(parts[i]) {
			return parts[0] + dots + parts[last]
		}
		visible = append(visible, parts[i+1])
	}
	return strings.Join(visible, dots)
}
