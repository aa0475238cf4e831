package markdown

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Piece is a part of a text: the markup of another product, such as a mention, or the text between such markup.
type Piece[T any] struct {
	Text     string // as written
	IsMarkup bool
	Markup   T
}

// Split divides a text at markup. It calls parse at each of the characters in starts, which returns the markup at
// text[at:] and its length, or the length 0. Markup in code, in addresses and after a backslash stays text.
func Split[T any](text, starts string, parse func(text string, at int) (markup T, length int)) []Piece[T] {
	var pieces []Piece[T]
	written := 0
	for at := 0; ; {
		next := strings.IndexAny(text[at:], starts)
		if next < 0 {
			break
		}
		at += next
		markup, length := parse(text, at)
		if length > 0 {
			pieces = append(pieces, Piece[T]{Text: text[written:at]}, Piece[T]{text[at : at+length], true, markup})
			written = at + length
		}
		at += max(length, 1)
	}
	if pieces = append(pieces, Piece[T]{Text: text[written:]}); written == 0 {
		return pieces
	}
	spans := make([]Span, len(pieces))
	for i, p := range pieces {
		// The space makes the label of a link ordinary text for the parser, so that its markup counts too.
		spans[i] = Span{Text: strings.ReplaceAll(p.Text, "](", "] ("), IsMention: p.IsMarkup}
	}
	for i, isShown := range Mentions(spans) {
		if !isShown {
			pieces[i] = Piece[T]{Text: pieces[i].Text}
		}
	}
	return pieces
}

// BeginsWord reports whether a name such as @anna can begin at text[at:]. It can't in an email address, for example.
func BeginsWord(text string, at int) bool {
	const punctuationBeforeWord = `([{*_~|"'>,`
	previous, _ := utf8.DecodeLastRuneInString(text[:at])
	return at == 0 || unicode.IsSpace(previous) || strings.ContainsRune(punctuationBeforeWord, previous)
}
