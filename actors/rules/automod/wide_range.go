package automod

import (
	"cmp"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
)

// maxFoldedRange is the widest range of characters whose other cases a pattern also matches.
const maxFoldedRange = 1024

// The syntax of character classes, as regexp/syntax reads it.
const (
	classCharacter = `(?:\\x\{\w*\}|\\x\w\w|\\[0-7]{1,3}|\\.|[^\]])`
	rangeEnd       = `(?:-` + classCharacter + `)?`
	classItem      = `\[:\^?\w+:\]|\\[pP](?:\{[^}]*\}|.)|\\[dDsSwW]|` + classCharacter + rangeEnd
)

var (
	escapeOrClass = regexp.MustCompile(`(?s)\\Q.*?(?:\\E|$)|\\.|\[(\^?)((?:\]` + rangeEnd + `)?(?:` + classItem + `)*)(\]?)`)
	itemOfClass   = regexp.MustCompile(`(?s)\]` + rangeEnd + `|` + classItem)
)

// unfoldWideRanges rewrites a pattern so that the parser doesn't add other cases to its wide ranges. The parser would visit
// each of their characters, which takes milliseconds per range, and would make [\x{80}-\x{FFFF}] match k because of the
// Kelvin sign. Readings have only small letters, which a wide range has anyway.
func unfoldWideRanges(source string) (rewritten string, err error) {
	rewritten = escapeOrClass.ReplaceAllStringFunc(source, func(token string) string {
		parts := escapeOrClass.FindStringSubmatch(token)
		negation, items, end := parts[1], itemOfClass.FindAllString(parts[2], -1), parts[3]
		if !slices.ContainsFunc(items, isWideRange) {
			return token
		}
		var class strings.Builder
		for _, item := range items {
			flags := syntax.FoldCase
			if isWideRange(item) {
				flags = 0
			}
			ranges, itemErr := rangesOf(item, flags)
			err = cmp.Or(err, itemErr)
			for r := range slices.Chunk(ranges, 2) {
				fmt.Fprintf(&class, `\x{%x}-\x{%x}`, r[0], r[1])
			}
		}
		return "(?-i:[" + negation + class.String() + end + ")"
	})
	return rewritten, err
}

func isWideRange(item string) bool {
	if !strings.Contains(item, "-") {
		return false
	}
	r, _ := rangesOf(item, 0)
	return len(r) > 0 && r[1]-r[0] >= maxFoldedRange
}

// rangesOf returns the first and last character of each range that an item of a class stands for.
func rangesOf(item string, flags syntax.Flags) ([]rune, error) {
	if item[0] == '^' {
		item = `\` + item
	}
	tree, err := syntax.Parse("["+item+"]", syntax.Perl|flags)
	if err != nil {
		return nil, err
	}
	switch tree.Op {
	case syntax.OpCharClass:
		return tree.Rune, nil
	case syntax.OpLiteral:
		r := tree.Rune[0]
		return []rune{r, r, unfold(r), unfold(r)}, nil
	default: // any character
		return []rune{0, '\U0010FFFF'}, nil
	}
}
