package markdown

import (
	"regexp"
	"strings"
)

// longestFence is the longest run of backticks that is not text. It limits how often a search for a closing fence can
// fail.
const longestFence = 32

var (
	tildeFence = regexp.MustCompile(`^~{3,}[\w+#.-]*\n`)
	language   = regexp.MustCompile(`^[\w+#.-]*$`)
)

// extractCode replaces code by atoms. It comes first, because code may begin anywhere and hides all other markup.
func extractCode(source string, found *atoms) string {
	var b strings.Builder
	unclosed := map[string]bool{}
	written := 0
	for at := 0; ; {
		start, run := nextOpener(source, at)
		if run == "" {
			return b.String() + source[written:]
		}
		at = start + len(run)
		if len(run) > longestFence || unclosed[run] || (run == "`" && isEyebrow(source, start)) {
			continue
		}
		isBlock := len(run) > 2
		var end int
		if isBlock {
			end = findFence(source, run, at)
			unclosed[run] = end < 0
		} else {
			end = findInlineEnd(source, run, at)
		}
		if end < 0 {
			continue
		}
		code := found.expand(source[at:end])
		if trim(code) == "" {
			continue
		}
		node := Node{Type: Code, Text: unpad(code)}
		if isBlock {
			node = codeBlock(code, source[:start])
		}
		b.WriteString(source[written:start])
		b.WriteString(found.add(node))
		at = end + len(run)
		written = at
	}
}

// nextOpener returns the next run of characters that can begin code, or an empty one.
func nextOpener(source string, at int) (start int, run string) {
	for ; at < len(source); at++ {
		switch rest := source[at:]; {
		case strings.HasPrefix(rest, `\\`):
			at++
		case strings.HasPrefix(rest, "\\`"):
			at += len(runOf(rest[1:]))
		case rest[0] == '`', rest[0] == '~' && lastRune(source[:at]) == '\n' && tildeFence.MatchString(rest):
			return at, runOf(rest)
		}
	}
	return 0, ""
}

// findFence returns the index of the closing fence, or -1. Tildes close only at the start of a line.
func findFence(source, fence string, from int) int {
	lineBreak := ""
	if fence[0] == '~' {
		lineBreak = "\n"
	}
	next := strings.Index(source[from:], lineBreak+fence)
	if next < 0 {
		return -1
	}
	at := from + next + len(lineBreak)
	return at + len(runOf(source[at:])) - len(fence)
}

// findInlineEnd returns the index of the next run of as many backticks, or -1. It doesn't look past an empty line or into
// a code block.
func findInlineEnd(source, run string, from int) int {
	isInWord := func(at int) bool { return isWord(lastRune(source[:at])) && isWord(firstRune(source[at+1:])) }
	isFirstLine := true
	for at := from; ; {
		next := strings.IndexAny(source[at:], "`\n")
		if next < 0 {
			return -1
		}
		at += next
		stop := runOf(source[at:])
		switch {
		case stop == run && isInWord(from-1) && isInWord(at): // don`t, won`t
			return -1
		case stop == run:
			return at
		case stop == "\n":
			isFirstLine = false
		case stop[0] == '\n', len(stop) > 2 && !isFirstLine:
			return -1
		}
		at += len(stop)
	}
}

// unpad removes the spaces that separate backticks in the code from those around it.
func unpad(code string) string {
	if code[0] == ' ' && code[len(code)-1] == ' ' {
		return code[1 : len(code)-1]
	}
	return code
}

func codeBlock(code, sourceBefore string) Node {
	first, rest, hasLines := strings.Cut(code, "\n")
	if !hasLines {
		return Node{Type: CodeBlock, Text: trim(code)}
	}
	// In a quote or list, each line repeats the beginning of the first one.
	lineBefore := sourceBefore[strings.LastIndexByte(sourceBefore, '\n')+1:]
	prefix := lineBefore[:len(lineBefore)-len(strings.TrimLeft(lineBefore, "> "))]
	emptyLine := trimEnd(prefix)
	lines := strings.Split(rest, "\n")
	for i, line := range lines {
		if lines[i] = strings.TrimPrefix(line, prefix); line == emptyLine {
			lines[i] = ""
		}
	}
	text := trimEnd(strings.Join(lines, "\n"))
	if text != "" && language.MatchString(trim(first)) {
		return Node{Type: CodeBlock, Text: text, Detail: trim(first)}
	}
	return Node{Type: CodeBlock, Text: trimEnd(first + "\n" + text)}
}
