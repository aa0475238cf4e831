package slack

import (
	"iter"
	"strings"
)

// maxInlineBackticks is the longest run of backticks whose code must end on the same line.
const maxInlineBackticks = 2

// splitAtCode splits a text in Slack's markup, and yields each piece with whether it is code. Code includes its backticks.
// Code in one or two backticks must end on the same line. Code in three or more can span several lines.
func splitAtCode(text string) iter.Seq2[string, bool] {
	return func(yield func(piece string, isCode bool) bool) {
		begin := 0 // of the text that was not yielded yet
		// neverClosed[n] is true if the rest of the text has no run of n backticks. It avoids repeating a failed search.
		neverClosed := map[int]bool{}
		for at := 0; at < len(text); {
			next := strings.IndexByte(text[at:], '`')
			if next < 0 {
				break
			}
			at += next
			backticks := countBackticks(text[at:])
			end := -1 // index after the closing backticks; -1: there are none
			if !neverClosed[backticks] {
				end = findCodeEnd(text, at+backticks, backticks)
				if end < 0 && backticks > maxInlineBackticks { // findCodeEnd has searched all lines, not only this one
					neverClosed[backticks] = true
				}
			}
			if end < 0 {
				at += backticks
				continue
			}
			if at > begin && !yield(text[begin:at], false) {
				return
			}
			if !yield(text[at:end], true) {
				return
			}
			at, begin = end, end
		}
		if begin < len(text) {
			yield(text[begin:], false)
		}
	}
}

// countBackticks returns with how many backticks a text begins.
func countBackticks(text string) int { return len(text) - len(strings.TrimLeft(text, "`")) }

// findCodeEnd returns the index just after the backticks that close a piece of code, or -1 if there are none. codeStart
// is the index just after the opening backticks. The closing run must have exactly as many backticks as the opening
// run.
func findCodeEnd(text string, codeStart, backticks int) int {
	limit := len(text)
	if backticks <= maxInlineBackticks {
		if restOfLine := strings.IndexByte(text[codeStart:], '\n'); restOfLine >= 0 {
			limit = codeStart + restOfLine
		}
	}
	for at := codeStart; at < limit; {
		next := strings.IndexByte(text[at:limit], '`')
		if next < 0 {
			return -1
		}
		at += next
		found := countBackticks(text[at:])
		at += found
		if found == backticks {
			return at
		}
	}
	return -1
}
