package slack

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Slack's markup has fewer rules than Markdown: __init__ and "# text" are plain text there. Such characters get a
// backslash, but only where Markdown could change them, because older clients show the backslash.

// gap stands in a draft for a piece that is converted already. Postgres cannot store the character anyway.
const gap = "\x00"

// draft is a text in which code, tags and URLs are replaced by gaps, so that the rules for marks do not see them.
type draft struct {
	text   strings.Builder
	pieces []string // tagged Markdown for each gap
}

func (d *draft) addPiece(tagged string) {
	d.text.WriteString(gap)
	d.pieces = append(d.pieces, tagged)
}

// fill replaces the gaps in text by the next pieces.
func (d *draft) fill(text string) string {
	var b strings.Builder
	for {
		before, after, found := strings.Cut(text, gap)
		b.WriteString(before)
		if !found {
			return b.String()
		}
		b.WriteString(d.pieces[0])
		text, d.pieces = after, d.pieces[1:]
	}
}

// opaque matches what has no marks inside: a tag, a URL, and the shrug and Windows paths, whose backslashes clients keep.
var opaque = regexp.MustCompile(tagPattern + `|\b(?:https?://|www\.)[^\s<>]*[^\s<>*_~]|¯\\_\(ツ\)_/¯|\b[A-Za-z]:\\(?:[^\s<>|]*[^\s<>|*_~])?`)

// addText adds text that is no code.
func (d *draft) addText(text string) {
	addPlain := func(plain string) { d.text.WriteString(ReplaceEmoji(escapeBrackets.Replace(plain))) }
	if !strings.ContainsAny(text, `</\`) && !strings.Contains(text, "www.") { // most texts; the search is slow
		addPlain(text)
		return
	}
	written := 0
	for _, at := range opaque.FindAllStringIndex(text, -1) {
		addPlain(text[written:at[0]])
		piece := text[at[0]:at[1]]
		if piece[0] == '<' {
			if target, label := parseTag(piece); target != "" && !strings.ContainsAny(target[:1], "@#!") {
				piece = markdownLink(target, convertInline(ReplaceEmoji(label), true))
			}
		}
		d.addPiece(piece)
		written = at[1]
	}
	addPlain(text[written:])
}

// escapeBrackets escapes angle brackets that belong to no tag. Slack does that itself, but converters may not.
var escapeBrackets = strings.NewReplacer("<", "&lt;", ">", "&gt;")

// addCode adds code with its backticks. rest is the text after it.
func (d *draft) addCode(code, rest string) {
	code = escapeBrackets.Replace(tag.ReplaceAllStringFunc(code, func(found string) string {
		// A mention would split the code into several spans, and a name in plain text would outlast its account.
		target, label := parseTag(found)
		return cmp.Or(label, target)
	}))
	if !strings.HasPrefix(code, "```") {
		d.addPiece(code)
		return
	}
	// In Slack, the fences may touch the code. Markdown needs them on lines of their own.
	if before := d.text.String(); before != "" && !strings.HasSuffix(before, "\n") && !endsWithQuoteMark(before) {
		d.text.WriteString("\n")
	}
	fence := code[:len(code)-len(strings.TrimLeft(code, "`"))]
	block := fenced(code[len(fence) : len(code)-len(fence)])
	if before := d.text.String(); endsWithQuoteMark(before) && !strings.HasSuffix(strings.TrimSuffix(before, " "), longQuote) {
		block = strings.ReplaceAll(block, "\n", "\n&gt; ")
	}
	d.addPiece(block)
	if rest != "" && rest[0] != '\n' {
		d.text.WriteString("\n")
	}
}

// longQuote at the beginning of a line quotes the rest of the text.
const longQuote = "&gt;&gt;&gt;"

// endsWithQuoteMark reports whether the last line of a text is only the mark that begins a quote.
func endsWithQuoteMark(text string) bool {
	text = strings.TrimSuffix(text, " ")
	for _, mark := range []string{longQuote, "&gt;"} {
		if before, found := strings.CutSuffix(text, mark); found {
			return before == "" || strings.HasSuffix(before, "\n")
		}
	}
	return false
}

// fenced returns a code block.
func fenced(code string) string {
	fence := "```"
	for strings.Contains(code, fence) {
		fence += fence
	}
	return fence + "\n" + strings.TrimSuffix(strings.TrimPrefix(code, "\n"), "\n") + "\n" + fence
}

// quoted returns a quote.
func quoted(tagged string) string { return "&gt; " + strings.ReplaceAll(tagged, "\n", "\n&gt; ") }

// ToMarkdown converts a text in Slack's markup to tagged Markdown.
func ToMarkdown(text string) string {
	text = strings.ReplaceAll(cut(text), gap, "")
	d, rest := &draft{}, text
	for piece, isCode := range splitAtCode(text) {
		if rest = rest[len(piece):]; isCode {
			d.addCode(piece, rest)
		} else {
			d.addText(piece)
		}
	}
	converted := convertInline(d.text.String(), true)
	head, quote, hasQuote := strings.Cut("\n"+converted, "\n"+longQuote)
	tagged := d.fill(escapeLineStarts(tightQuote.ReplaceAllString(head, "&gt; $1")))
	if hasQuote {
		tagged += "\n" + quoted(d.fill(escapeLineStarts(strings.TrimPrefix(quote, " "))))
	}
	return tagged[len("\n"):]
}

// Literal returns tagged Markdown that shows a text without markup.
func Literal(text string) string {
	d := &draft{}
	d.addText(escape.Replace(strings.ReplaceAll(cut(text), gap, "")))
	return d.fill(escapeLineStarts(convertInline(d.text.String(), false)))
}

// lineStart matches what Markdown takes for a heading, small print, a rule or the second line of a table, also in a
// quote. Lists look nearly the same in both, so they stay.
var lineStart = regexp.MustCompile(`(?m)^((?: *&gt;)* *)(#{1,3} |-# |-{3,}$|[|:-][ |:-]*\|[ |:-]*$|\| *:?-[ :-]*$)`)

func escapeLineStarts(text string) string {
	if !strings.ContainsAny(text, "#-|") {
		return text
	}
	return lineStart.ReplaceAllString(text, `$1\$2`)
}

// tightQuote matches the mark of a quote without the space that only Markdown needs.
var tightQuote = regexp.MustCompile(`(?m)^&gt;([^ \n])`)

// convertInline escapes what Markdown would take for marks. If hasMarks is true, it converts Slack's own marks instead:
// *bold* to **bold** and ~struck~ to ~~struck~~, while _italic_ stays.
func convertInline(text string, hasMarks bool) string {
	if !strings.ContainsAny(text, "*_~|`]\\") {
		return text
	}
	var isMark map[int]bool
	if hasMarks {
		isMark = findMarks(text)
	}
	// In a block, the partner of a single character may be in another element.
	mayPair := func(c string) bool { return !hasMarks || strings.Count(text, c) > 1 }
	starsPair, underscoresPair, backticksPair := mayPair("*"), mayPair("_"), mayPair("`")
	var b strings.Builder
	for i := range len(text) {
		c := text[i]
		before, after := neighbors(text, i)
		standsAlone, isRepeated := isSpace(before) && isSpace(after), before == rune(c) || after == rune(c)
		needsEscape := false
		switch c {
		case '*':
			needsEscape = starsPair && !standsAlone
		case '_':
			needsEscape = underscoresPair && !standsAlone && (!isLetterOrDigit(before) || !isLetterOrDigit(after))
		case '~', '|':
			needsEscape = isRepeated
		case '`':
			needsEscape = backticksPair
		case '(':
			needsEscape = before == ']'
		case '\\':
			needsEscape = after < utf8.RuneSelf && !isLetterOrDigit(after) && !isSpace(after)
		}
		switch {
		case isMark[i] && c != '_':
			b.WriteByte(c)
		case !isMark[i] && needsEscape:
			b.WriteByte('\\')
		}
		b.WriteByte(c)
	}
	return b.String()
}

// findMarks returns the indexes of the characters *, _ and ~ that open or close a format in Slack.
func findMarks(text string) map[int]bool {
	isMark := map[int]bool{}
	openedAt := map[byte]int{} // for each character: the index of the opening mark that is not closed yet
	for i := range len(text) {
		switch c := text[i]; c {
		case '\n':
			clear(openedAt)
		case '*', '_', '~':
			before, after := neighbors(text, i)
			opening, isOpen := openedAt[c]
			switch {
			case before == rune(c) || after == rune(c):
			case isOpen && !isSpace(before) && !isLetterOrDigit(after):
				isMark[opening], isMark[i] = true, true
				delete(openedAt, c)
			case !isLetterOrDigit(before) && !isSpace(after):
				openedAt[c] = i
			}
		}
	}
	return isMark
}

// neighbors returns the characters before and after the byte at index i.
func neighbors(text string, i int) (before, after rune) {
	before, _ = utf8.DecodeLastRuneInString(text[:i])
	after, _ = utf8.DecodeRuneInString(text[i+1:])
	return before, after
}

// isSpace also accepts utf8.RuneError, which neighbors returns at the beginning and at the end of a text.
func isSpace(r rune) bool { return r == utf8.RuneError || unicode.IsSpace(r) }

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
