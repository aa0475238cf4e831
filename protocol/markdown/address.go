package markdown

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// addressStops are the characters that end an address, apart from spaces.
const addressStops = "<>\"`„“”«»‹›…，。、！？；：（）「」【】『』《》〈〉〔〕〖〗〘〙〝〞〟［］｛｝＜＞＂｢｣｡､．"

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

// addressEnd also finds the end of a host in text without spaces. No top-level domain mixes ASCII with such text, but other
// labels and paths do: www.abc中文.com, /wiki/Tシャツ.
func (s *scan) addressEnd(from int) int {
	brackets, isInHost := 0, true
	hostEnd := 0 // if not 0, where the host ends unless more of it follows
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
			return cmp.Or(hostEnd, at)
		}
		switch {
		case !isInHost:
		case strings.ContainsRune("/?#", char), hostEnd > 0 && beginsAddress(rest):
			if hostEnd > 0 {
				return hostEnd
			}
			isInHost = false
		case char == '@', char == '%' && percentEncoded.MatchString(rest), char == '.' && unicode.IsLetter(firstRune(rest[1:])):
			hostEnd = 0 // AutoMod must see the host at which a browser would arrive
		case hostEnd == 0 && isASCIIWord(char) && beginsUnspacedText(rest[1:]):
			hostEnd = at + 1
		}
	}
	return cmp.Or(hostEnd, len(s.source))
}

var percentEncoded = regexp.MustCompile(`^%[[:xdigit:]]{2}`)

func isASCIIWord(r rune) bool { return r < utf8.RuneSelf && isWord(r) }

func beginsUnspacedText(text string) bool {
	if text != "" && strings.IndexByte(",;:!(", text[0]) >= 0 {
		text = text[1:]
	}
	first := firstRune(text)
	return first >= utf8.RuneSelf && !isWord(first) && !strings.HasPrefix(text, atomStart)
}

func beginsAddress(text string) bool {
	return slices.ContainsFunc([]string{"www.", "http://", "https://"}, func(start string) bool {
		return len(text) >= len(start) && strings.EqualFold(text[:len(start)], start)
	})
}

// continuesAddress reports whether the atom at an index is part of the address before it, as in example.org/@channel.
func (s *scan) continuesAddress(at int) bool {
	atom, _ := s.atoms.cut(s.source[at:])
	if atom.Type != Mention || atom.Text == "" || atom.Text[0] == '<' {
		return false
	}
	return atom.Text[0] != '@' || !isWord(lastRune(s.source[:at]))
}
