package markdown

import (
	"cmp"
	_ "embed" // for emoji.txt
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode/utf8"
)

// Line returns a tree as one line without formats. Spoilers become dots, so shorten the line and not the source.
func Line(tree []Node) string {
	var b strings.Builder
	writeLine(&b, tree)
	return strings.Join(strings.FieldsFunc(b.String(), isSpace), " ")
}

func writeLine(b *strings.Builder, nodes []Node) {
	for _, n := range nodes {
		switch n.Type {
		case Text, Code:
			b.WriteString(n.Text)
		case Mention:
			// Some clients send no space before a mention.
			if last := lastRune(b.String()); last == '•' || (last < utf8.RuneSelf && isWord(last)) {
				b.WriteByte(' ')
			}
			b.WriteString(n.Text)
		case Emoji:
			b.WriteString(cmp.Or(emojiByName()[n.Text], ":"+n.Text+":"))
		case Time:
			b.WriteString(formatTime(n))
		case Spoiler:
			b.WriteString("•••")
		case Bold, Italic, Underline, Strike, Link:
			writeLine(b, n.Children)
		case Item:
			b.WriteString(" " + n.Detail + " ")
			writeLine(b, n.Children)
		default:
			b.WriteString(" " + n.Text)
			writeLine(b, n.Children)
			b.WriteByte(' ')
		}
	}
}

// formatTime uses UTC, because the server doesn't know the reader's time zone.
func formatTime(n Node) string {
	seconds, _ := strconv.ParseInt(n.Text, 10, 64)
	at := time.Unix(seconds, 0).UTC()
	switch n.Detail {
	case "t", "T":
		return at.Format("15:04 UTC")
	case "d", "D":
		return at.Format("2 January 2006")
	}
	return at.Format("2 January 2006, 15:04 UTC")
}

//go:embed emoji.txt
var emojiFile string

var emojiByName = sync.OnceValue(func() map[string]string {
	characters := map[string]string{}
	for line := range strings.Lines(emojiFile) {
		fields := strings.Fields(line)
		for _, name := range fields[1:] {
			characters[name] = fields[0]
		}
	}
	return characters
})
