package markdown

import (
	"regexp"
	"strings"
	"unicode"
)

const (
	// faceShape matches short text in parentheses. It excludes what makes spoilers, escapes, emoji, mentions and code.
	faceShape   = `[(（][^()（）|\\:\n` + atomStart + `]{3,14}[)）]`
	longestFace = 64 // bytes
	// faceWithMarks matches faces with marks outside parentheses: arms, pompoms, and the first star of sparkles.
	faceWithMarks = `\\_\(ツ\)_|_\(:[3з]」∠\)_|\*\^[^\n|]?\^\*|\*\\\(\^[^\n|]\^\)/\*|\*[:.｡･ﾟ゜]\.?[｡･ﾟ゜]`
)

var facePattern = regexp.MustCompile(`^` + faceShape)

// isFace reports whether a match of faceShape is a kaomoji such as (*^▽^*) or (*T_T*), and no emphasis such as (*a*).
func isFace(text string) bool {
	if strings.Contains(text, "**") || strings.Contains(text, "~~") {
		return false
	}
	letters, signs, hasEyes := 0, 0, false
	chars := []rune(text)
	for i := 1; i < len(chars)-1; i++ {
		hasEyes = hasEyes || strings.ContainsRune("_ω▽∀", chars[i]) && chars[i-1] == chars[i+1]
		switch char := chars[i]; {
		case strings.ContainsRune(`_*~+=,.!?"，。！？、`, char):
		case strings.ContainsRune("ωﾟﾉˊˋ", char), unicode.In(char, unicode.S, unicode.Po, unicode.Pd):
			signs++
		case unicode.In(char, unicode.L, unicode.N):
			letters++
		}
	}
	return (signs >= 2 && letters <= 1) || (hasEyes && letters <= 2)
}

func (*scan) readFace(match []string) (Node, bool) { return textNode(match[0]), isFace(match[0]) }

// isEyebrow reports whether the backtick at an index belongs to a face such as (´・ω・`).
func isEyebrow(source string, at int) bool {
	from := max(0, at-longestFace)
	start := strings.LastIndexAny(source[from:at], "(（")
	if start < 0 {
		return false
	}
	start += from
	face := facePattern.FindString(source[start:min(len(source), start+longestFace)])
	return start+len(face) > at && strings.Count(face, "`") == 1 && strings.Contains(face, "´") && isFace(face)
}
