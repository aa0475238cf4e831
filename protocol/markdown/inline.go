package markdown

import (
	"cmp"
	"math"
	"regexp"
	"strings"
	"unicode/utf8"
)

// scan is the state of parseInline.
type scan struct {
	source  string
	atoms   atoms
	isLabel bool
	nodes   []Node
	openers []opener // the marks that are not closed yet, oldest first; each at most once, which limits the depth
	at, end int      // the range of the source that the current rule reads
}

// inlineRule reads what its pattern has matched at scan.at. read returns false if the match is no markup after all. It
// may move scan.end, which is the end of the match.
type inlineRule struct {
	starts  string // the bytes with which a match can begin
	longest int    // bytes that the pattern needs to see; a long input slows package regexp down
	pattern *regexp.Regexp
	read    func(s *scan, match []string) (Node, bool)
}

// rulesByStart has the rules for each first byte. init fills it, because a rule calls parseInline.
var rulesByStart [256][]inlineRule

func init() {
	const (
		all       = math.MaxInt
		scheme    = `(?:https?://|mailto:)`
		label     = `\[((?:[^\[\]\n]|\[[^\[\]\n]*\])+)\]`
		bracketed = `<(` + scheme + `[^` + spaces + `<>]+)>`
		inParens  = `[^` + spaces + `<>()]`
		address   = `(` + scheme + `(?:` + inParens + `|\(` + inParens + `*\))+)`
	)
	pattern := func(expression string) *regexp.Regexp { return regexp.MustCompile(`^(?:` + expression + `)`) }
	for _, rule := range []inlineRule{
		{`\_*`, 16, pattern(faceWithMarks), (*scan).readText},
		{`(` + "（"[:1], longestFace, facePattern, (*scan).readFace},
		{`\`, 1, pattern(`\\`), (*scan).readPath},
		{`\`, 2, pattern(`\\([[:punct:]])`), (*scan).readEscape},
		{`\` + atomStart[:1], 24, pattern(`(\\?)(` + atomStart + `\d+` + atomEnd + `)`), (*scan).readAtom},
		{`[`, all, pattern(`(?i)` + label + `\((?:` + bracketed + `|` + address + `)(?: "[^"\n]*")?\)`), (*scan).readLabeledLink},
		{`<`, all, pattern(`(?i)` + bracketed), (*scan).readBracketedLink},
		{`<`, 24, pattern(`<t:(-?\d{1,11})(?::([tTdDfFRsS]))?>`), (*scan).readTime},
		{`hHwW`, 16, pattern(`(?i)(https?://|www\.)[\pL\pN\[]`), (*scan).readAddress},
		{`:`, maxEmojiName*utf8.UTFMax + 2, pattern(`:([\pL\pN+-][\pL\pM\pN_+-]*):`), (*scan).readEmoji},
		{`*_~|`, 1, pattern(`.`), (*scan).readMarks},
	} {
		for _, start := range []byte(rule.starts) {
			rulesByStart[start] = append(rulesByStart[start], rule)
		}
	}
}

// parseInline parses a paragraph, or the label of a link.
func parseInline(source string, found atoms, isLabel bool) []Node {
	s := &scan{source: source, atoms: found, isLabel: isLabel}
	position := 0 // of the text that is not in a node yet
	for ; s.at < len(source); s.at++ {
		for _, rule := range rulesByStart[source[s.at]] {
			rest := source[s.at:]
			if isOrdinaryLetter(rest) {
				break
			}
			match := rule.pattern.FindStringSubmatch(rest[:min(len(rest), rule.longest)])
			if match == nil {
				continue
			}
			s.add(textNode(source[position:s.at]))
			position, s.end = s.at, s.at+len(match[0])
			if n, ok := rule.read(s, match); ok {
				s.add(n)
				position, s.at = s.end, s.end-1
				break
			}
		}
	}
	s.add(textNode(source[position:]))
	return mergeTexts(s.nodes)
}

// isOrdinaryLetter reports whether a text begins with an h or w that begins no address. Most do, and patterns are slow.
func isOrdinaryLetter(text string) bool {
	start := text[:min(len(text), len("http"))]
	return strings.IndexByte("hHwW", text[0]) >= 0 && !strings.EqualFold(start, "http") && !strings.EqualFold(start, "www.")
}

func (s *scan) add(n Node) {
	if n.Type != Text || n.Text != "" {
		s.nodes = append(s.nodes, n)
	}
}

func (*scan) readText(match []string) (Node, bool) { return textNode(match[0]), true }

var (
	drive = regexp.MustCompile(`(?:^|\W)[A-Za-z]:$`)
	path  = regexp.MustCompile(`^\\(?:[^` + spaces + `|` + atomStart + `]*[^` + spaces + `|` + atomStart + `*_~])?`)
)

// readPath reads a Windows path after its drive, without the marks at its end.
func (s *scan) readPath([]string) (Node, bool) {
	if !drive.MatchString(s.source[max(0, s.at-len(" C:")):s.at]) {
		return Node{}, false
	}
	text := path.FindString(s.source[s.at:])
	s.end = s.at + len(text)
	return textNode(text), true
}

var escapable = regexp.MustCompile(`^(?:[[:punct:]]|` + atomStart + `)`)

// readEscape accepts a backslash only before what could be markup in its place.
func (s *scan) readEscape(match []string) (Node, bool) {
	char, before := match[1], s.source[:s.at]
	var isEscape bool
	switch char {
	case `\`:
		isEscape = escapable.MatchString(s.source[s.end:])
	case "(":
		isEscape = lastRune(before) == ']'
	case "-", "+", ">":
		isEscape = lastRune(strings.TrimRight(before, " ")) == '\n'
	case ".", ")":
		isEscape = isDigit(lastRune(before)) && lastRune(strings.TrimRightFunc(before, isDigit)) == '\n'
	default:
		isEscape = strings.ContainsAny(char, "*_~|`[]<@#:")
	}
	return textNode(char), isEscape
}

func (s *scan) readAtom(match []string) (Node, bool) {
	isEscaped := match[1] != ""
	atom, _ := s.atoms.cut(match[2])
	switch {
	case atom.Type != Mention:
		return atom, !isEscaped
	case isEscaped || s.isLabel:
		return textNode(atom.Text), true
	}
	return atom, true
}

func (s *scan) readLabeledLink(match []string) (Node, bool) {
	label, bracketed := match[1], match[2]
	if s.isLabel || trim(label) == "" {
		return Node{}, false
	}
	address := s.atoms.expand(cmp.Or(bracketed, match[3]))
	return Node{Type: Link, Detail: address, NoPreview: bracketed != "", Children: parseInline(label, s.atoms, true)}, true
}

func (s *scan) readBracketedLink(match []string) (Node, bool) {
	address := s.atoms.expand(match[1])
	return Node{Type: Link, Detail: address, NoPreview: true, Children: []Node{textNode(address)}}, !s.isLabel
}

func (*scan) readTime(match []string) (Node, bool) {
	return Node{Type: Time, Text: match[1], Detail: cmp.Or(match[2], "f")}, true
}

const maxEmojiName = 64 // characters

func (s *scan) readEmoji(match []string) (Node, bool) {
	name, before := match[1], lastRune(s.source[:s.at])
	followsEmoji := len(s.nodes) > 0 && s.nodes[len(s.nodes)-1].Type == Emoji
	// 10:100:5, a:b:c, std::x::y and 链接:https://example.org have no emoji.
	isText := isWord(firstRune(s.source[s.end:])) || ((isDigit(before) || before == ':') && !followsEmoji) ||
		(isWord(before) && len(name) < 2) || strings.HasPrefix(s.source[s.end:], "//") || utf8.RuneCountInString(name) > maxEmojiName
	return Node{Type: Emoji, Text: name}, !isText
}
