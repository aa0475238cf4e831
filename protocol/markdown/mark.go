package markdown

import (
	"slices"
	"strings"
	"unicode"
)

var formats = map[string]Type{"*": Italic, "_": Italic, "**": Bold, "__": Underline, "~~": Strike, "||": Spoiler}

// opener is a mark that is not closed yet.
type opener struct {
	mark     string
	node     int  // the index of the node that shows the mark as text, until it is closed
	end      int  // the index in the source after its run
	isInWord bool // it has a word on both sides, as in 2**n
	isLoose  bool // it has a space on both sides, as in a || b
}

// markRun is a run such as ** with its surroundings.
type markRun struct {
	text            string
	before, after   rune
	beginsExtension bool // a period and a word follow
}

func (r markRun) isText() bool {
	faces := "/" // a/**/b
	if len(r.text) == 1 {
		faces = "^-.;/=@" // ^_^
	}
	isPower := r.text[0] == '*' && (isWord(r.before) || r.before == ')') && isDigit(r.after)
	return isPower || (r.before == r.after && strings.ContainsRune(faces, r.before))
}

// needsBoundary is true for underscores and single stars, which don't work inside words: snake_case, a*b*c, __init__.py.
func (r markRun) needsBoundary() bool { return r.text[0] == '_' || len(r.text) == 1 }

func (r markRun) mayBeSpaced() bool { return len(r.text) == 2 && !r.needsBoundary() }

func (r markRun) isLetter(char rune) bool {
	return isWord(char) || (r.text[0] == '_' && char <= 0xFFFF && unicode.IsLetter(char))
}

func (r markRun) followsOperand() bool {
	return r.isLetter(r.before) || r.before == ')' || r.before == ']'
}
func (r markRun) precedesOperand() bool { return isWord(r.after) || r.after == '(' }

func (r markRun) mayClose(o opener) bool {
	if r.needsBoundary() && (r.isLetter(r.after) || r.after == '(' || (r.text[0] == '_' && r.beginsExtension)) {
		return false
	}
	endsPhrase := strings.ContainsRune("\n.,!?)", r.after) || (isSpace(r.after) && !o.isLoose)
	return !isSpace(r.before) || (r.mayBeSpaced() && endsPhrase)
}

func (r markRun) mayOpen(openers []opener) bool {
	switch {
	case isSpace(r.after):
		return r.mayBeSpaced() && isSpace(r.before) && !slices.ContainsFunc(openers, func(o opener) bool { return o.mark == r.text })
	case r.needsBoundary() && r.followsOperand():
		return false
	}
	return len(r.text) > 1 || (!strings.ContainsRune("),;/<", r.after) && !r.beginsExtension)
}

// readMarks reads a run such as **, which closes formats, opens formats, or is text. It returns what remains as text.
func (s *scan) readMarks([]string) (Node, bool) {
	s.end = s.at + len(runOf(s.source[s.at:]))
	rest := s.source[s.end:]
	run := markRun{text: s.source[s.at:s.end], before: lastRune(s.source[:s.at]), after: firstRune(rest)}
	run.beginsExtension = run.after == '.' && isWord(firstRune(rest[1:]))
	left := run.text
	if run.isText() {
		return textNode(left), true
	}
	for left != "" {
		index := s.findOpener(left)
		if index < 0 {
			break
		}
		o := s.openers[index]
		if !run.mayClose(o) || !s.closeFormat(index, run) {
			break
		}
		left = left[len(o.mark):]
	}
	if left == "" || len(left) > 3 || !run.mayOpen(s.openers) {
		return textNode(left), true
	}
	if len(left) == 3 {
		s.open(left[:1], run)
		left = left[1:]
	}
	s.open(left, run)
	return textNode(""), true
}

// findOpener returns the index of the newest opener that marks can close, or -1.
func (s *scan) findOpener(marks string) int {
	for i, o := range slices.Backward(s.openers) {
		if o.mark == marks || (o.mark[0] == marks[0] && len(marks) > 2) {
			return i
		}
	}
	return -1
}

func (s *scan) open(mark string, run markRun) {
	if formats[mark] != "" {
		s.openers = append(slices.DeleteFunc(s.openers, func(o opener) bool { return o.mark == mark }), opener{
			mark: mark, node: len(s.nodes), end: s.end,
			isInWord: run.followsOperand() && run.precedesOperand(), isLoose: isSpace(run.after) && run.before != '\n',
		})
	}
	s.add(textNode(mark))
}

// closeFormat turns the nodes after an opener into a format. If they are evidently none, it drops the opener and returns
// false.
func (s *scan) closeFormat(index int, run markRun) bool {
	o := s.openers[index]
	content := s.source[o.end:s.at]
	joinsWords := o.isInWord && run.precedesOperand() && strings.ContainsFunc(content, isSpace) // x**n + y**n
	if joinsWords || !strings.ContainsFunc(content, func(r rune) bool { return !isSpace(r) && r != '*' && r != '_' }) {
		s.openers = slices.Delete(s.openers, index, index+1)
		return false
	}
	later := s.openers[index+1:]
	s.openers = s.openers[:index]
	if len(later) > 0 && later[0].end == o.end { // in ***a* b**, the mark that closes first is the inner one
		outer := later[0]
		outer.node = o.node
		s.nodes[o.node] = textNode(outer.mark)
		s.openers = append(s.openers, outer)
		o.node++
	}
	format := Node{Type: formats[o.mark], Children: mergeTexts(s.nodes[o.node+1:])}
	s.nodes = append(s.nodes[:o.node], format)
	return true
}

// mergeTexts returns a copy of nodes in which neighboring texts are joined, and empty ones dropped.
func mergeTexts(nodes []Node) (merged []Node) {
	var text strings.Builder
	endText := func() {
		if text.Len() > 0 {
			merged = append(merged, textNode(text.String()))
			text.Reset()
		}
	}
	for _, n := range nodes {
		if n.Type == Text {
			text.WriteString(n.Text)
			continue
		}
		endText()
		merged = append(merged, n)
	}
	endText()
	return merged
}
