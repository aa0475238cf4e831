package markdown

import "strings"

var escapeMarks = strings.NewReplacer("*", `\*`, "_", `\_`, "~", `\~`, "|", `\|`, "`", "\\`", "[", `\[`, "<", `\<`)

// Escape keeps the characters in a result of Line from becoming formats when it is put into a line of another message.
// It adds backslashes only if they are needed, because some clients show them.
func Escape(line string) string {
	const prefix = "x " // keeps the line from beginning a block
	if Line(Parse(Span{Text: prefix + line})) == trim(prefix+line) {
		return line
	}
	words := strings.Split(line, " ")
	for i, word := range words {
		if nodes := parseInline(withoutAtomSigns.Replace(word), nil, false); len(nodes) == 0 || nodes[0].Type != Link {
			words[i] = escapeMarks.Replace(word)
		}
	}
	return strings.Join(words, " ")
}
