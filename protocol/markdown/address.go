package markdown

import (
	"strings"
	"unicode/utf8"
)

// addressStops are the characters that end an address, apart from spaces.
const addressStops = "<>\"`„“”«»‹›…，。、！？；：（）「」【】"

// readAddress reads an address that stands in the text without brackets. It ends where a reader sees it end.
func (s *scan) readAddress(match []string) (Node, bool) {
	if s.isLabel || isWord(lastRune(s.source[:s.at])) {
		return Node{}, false
	}
	host := s.at + len(match[1])
	end := s.addressEnd(host)
	// Punctuation at the end belongs to the sentence, and marks belong to the formats that they can close.
	closers := ""
	for _, o := range s.openers {
		closers += o.mark
	}
	for end > host+1 {
		char := lastRune(s.source[:end])
		if strings.ContainsRune(closers, char) {
			closers = strings.Replace(closers, string(char), "", 1)
		} else if !strings.ContainsRune(".,;:!?'‘’|،؟", char) {
			break
		}
		end -= utf8.RuneLen(char)
	}
	s.end = end
	text := s.atoms.expand(s.source[s.at:end])
	link := Node{Type: Link, Detail: text, Children: []Node{textNode(text)}}
	if strings.EqualFold(match[1], "www.") {
		link.Detail = "https://" + text
	}
	return link, true
}

func (s *scan) addressEnd(from int) int {
	brackets := 0
	for i, char := range s.source[from:] {
		at := from + i
		switch char {
		case '(', '[', '{':
			brackets++
		case ')', ']', '}':
			brackets--
		}
		rest := s.source[at:]
		if brackets < 0 || isSpace(char) || strings.ContainsRune(addressStops, char) || strings.HasPrefix(rest, "||") ||
			(strings.HasPrefix(rest, atomStart) && !s.continuesAddress(at)) {
			return at
		}
	}
	return len(s.source)
}

// continuesAddress reports whether the atom at an index is part of the address before it, as in example.org/@channel.
func (s *scan) continuesAddress(at int) bool {
	atom, _ := s.atoms.cut(s.source[at:])
	if atom.Type != Mention || atom.Text == "" || atom.Text[0] == '<' {
		return false
	}
	return atom.Text[0] != '@' || !isWord(lastRune(s.source[:at]))
}
