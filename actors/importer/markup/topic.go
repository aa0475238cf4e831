package markup

import (
	"slices"
	"strings"
)

// Topic returns the topic of a channel that has two descriptions, such as a topic and a purpose: one line for each.
func Topic(first, second string) string {
	lines := slices.Compact([]string{strings.TrimSpace(first), strings.TrimSpace(second)})
	return strings.TrimSpace(strings.Join(lines, "\n"))
}
