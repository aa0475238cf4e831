package public

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol/markdown"
)

// Code gets the four colors of the web client in one pass over its text. Libraries such as Chroma know more languages, but
// their regular expressions backtrack, so one message could use up the time of all visitors.

const (
	codeToken markdown.Type = "token" // a part of a code block; its Detail is a CSS class, or empty

	maxColoredTokens = 4000 // on a page; the rest stays plain
)

// colorCode splits the code blocks in known languages into tokens. After that, the bodies are only good for htmlOf.
func colorCode(bodies ...[]markdown.Node) {
	left := maxColoredTokens
	for _, block := range nodesOf(markdown.CodeBlock, bodies...) {
		if s := syntaxByName()[strings.ToLower(block.Detail)]; s != nil {
			block.Children, block.Text = s.tokens(block.Text, left), ""
			left -= len(block.Children) / 2
		}
	}
}

// tokens returns up to limit colored tokens, each between two plain ones.
func (s *syntax) tokens(code string, limit int) (tokens []markdown.Node) {
	plainStart := 0
	for at := 0; at < len(code) && len(tokens) < 2*limit; {
		class, length := s.tokenAt(code, at)
		if class != "" {
			tokens = append(tokens, markdown.Node{Type: codeToken, Text: code[plainStart:at]},
				markdown.Node{Type: codeToken, Text: code[at : at+length], Detail: class})
			plainStart = at + length
		}
		at += length
	}
	return append(tokens, markdown.Node{Type: codeToken, Text: code[plainStart:]})
}

// tokenAt consumes whatever it scans, which keeps the time linear.
func (s *syntax) tokenAt(code string, at int) (class string, length int) {
	rest, previous := code[at:], byte('\n')
	if at > 0 {
		previous = code[at-1]
	}
	for _, r := range s.regions {
		if strings.HasPrefix(rest, r.start) && (r.after == "" || strings.IndexByte(r.after, previous) >= 0) {
			return r.class, r.lengthIn(rest)
		}
	}
	for length < len(rest) && isWordByte(rest[length]) {
		length++
	}
	word := rest[:length]
	if s.ignoresCase {
		word = strings.ToLower(word)
	}
	_, isKeyword := slices.BinarySearch(s.sortedKeywords, word)
	switch {
	case length == 0:
		return "", 1
	case isKeyword && previous != '.':
		return "keyword", length
	case word[0] <= '9', slices.Contains(literals, word), s.keyEnd != "" && strings.HasPrefix(rest[length:], s.keyEnd):
		return "number", length
	}
	return "", length
}

func isWordByte(b byte) bool {
	return 'a' <= b && b <= 'z' || 'A' <= b && b <= 'Z' || '0' <= b && b <= '9' || b == '_' || b >= utf8.RuneSelf
}

// lengthIn measures the region with which code begins. One that isn't closed ends with its line, or with the code.
func (r region) lengthIn(code string) int {
	for i := len(r.start); i < len(code); i++ {
		switch {
		case code[i] == '\n' && !r.spansLines:
			return i
		case code[i] == '\\' && r.hasEscapes:
			i++
		case r.end != "" && strings.HasPrefix(code[i:], r.end):
			return i + len(r.end)
		}
	}
	return len(code)
}
