package markdown_test

import (
	"encoding/json"
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

// testCase is a row of testdata/cases.json, which the web client's tests read too.
type testCase struct {
	Source string  // a mention is in braces: {@Ben}
	Tree   *string // nil: the source is shown as it is, in the message and in its line
	Line   *string // nil with a tree: it depends on the reader's time zone
}

func load[T any](t testing.TB, name string) (rows []T) {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(content, &rows); err != nil || len(rows) == 0 {
		t.Fatalf("%s has %d rows: %v", name, len(rows), err)
	}
	return rows
}

var braces = regexp.MustCompile(`[{}]`)

func parse(source string) []markdown.Node {
	var spans []markdown.Span
	for i, text := range braces.Split(source, -1) {
		spans = append(spans, markdown.Span{Text: text, IsMention: i%2 == 1})
	}
	return markdown.Parse(spans...)
}

// show writes a node as <type detail>content</>.
func show(nodes []markdown.Node) string {
	var b strings.Builder
	for _, n := range nodes {
		if n.Type == markdown.Text {
			b.WriteString(n.Text)
			continue
		}
		head := strings.TrimSpace(string(n.Type) + " " + n.Detail)
		if n.NoPreview {
			head += " noPreview"
		}
		b.WriteString("<" + head + ">" + n.Text + show(n.Children) + "</>")
	}
	return b.String()
}

func TestCases(t *testing.T) {
	t.Parallel()
	for _, c := range load[testCase](t, "cases.json") {
		if c.Tree == nil {
			c.Tree, c.Line = new("<paragraph>"+c.Source+"</>"), &c.Source
		}
		tree := parse(c.Source)
		if got := show(tree); got != *c.Tree {
			t.Errorf("%q:\ngot  %q\nwant %q", c.Source, got, *c.Tree)
		}
		if got := markdown.Line(tree); c.Line != nil && got != *c.Line {
			t.Errorf("%q: the line is %q, want %q", c.Source, got, *c.Line)
		}
	}
}

func TestDirections(t *testing.T) {
	t.Parallel()
	for _, c := range load[testCase](t, "directions.json") {
		if got := show(markdown.WithDirections(parse(c.Source))); got != *c.Tree {
			t.Errorf("%q:\ngot  %q\nwant %q", c.Source, got, *c.Tree)
		}
	}
}

func TestLiteralLinks(t *testing.T) {
	t.Parallel()
	const want = "<paragraph>*<link http://a.org>http://a.org</>和<link http://b.org/www.c>http://b.org/www.c</>』*</>"
	if got := show(markdown.ParseLiteral(markdown.Span{Text: "*http://a.org和http://b.org/www.c』*"})); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// sources draws texts that are dense with markup. Each letter q is text wherever it stands.
var sources = rapid.Custom(func(t *rapid.T) string {
	piece := rapid.SampledFrom([]string{
		"*", "**", "***", "_", "__", "~~", "||", "|", "`", "``", "```", "~~~", "\\", " ", " ", "\n", "\n", "q", "q", "é", "7", ".", ":",
		"(", ")", "[", "]", "<", ">", "> ", ">>> ", "- ", "1. ", "  ", "# ", "-# ", "\n-|-\n", "https://x.org/", "](https://x.org)", "{@q}",
	})
	return strings.Join(rapid.SliceOfN(piece, 0, 40).Draw(t, "pieces"), "")
})

func countLetters(tree []markdown.Node) (count int) {
	for n := range markdown.All(tree) {
		count += strings.Count(n.Text, "q")
		isBareLink := n.Type == markdown.Link && len(n.Children) == 1 && n.Children[0].Text != "" &&
			(n.Detail == n.Children[0].Text || n.Detail == "https://"+n.Children[0].Text)
		if !isBareLink {
			count += strings.Count(n.Detail, "q")
		}
	}
	return count
}

func TestNoLetterIsLost(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(t *rapid.T) {
		source := sources.Draw(t, "source")
		if tree := parse(source); countLetters(tree) != strings.Count(source, "q") {
			t.Fatalf("%q became %q", source, show(tree))
		}
	})
}

func TestCodeAndLinksHaveNoMentions(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(t *rapid.T) {
		source := sources.Draw(t, "source")
		checkTree(t, source, parse(source))
		fence := strings.Repeat("`", 32)
		inCode := fence + "\n" + strings.ReplaceAll(source, "```", "'") + "{@q}\n" + fence
		if tree := parse(inCode); len(tree) != 1 || tree[0].Type != markdown.CodeBlock {
			t.Fatalf("%q became %q", inCode, show(tree))
		}
	})
}

func TestEscapedLineIsShownAsItIs(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(t *rapid.T) {
		piece := rapid.SampledFrom([]string{"*", "**", "_", "~~", "||", "`", "<t:1>", " ", "q", " https://x.org/a_b "})
		line := strings.Join(strings.Fields("q"+strings.Join(rapid.SliceOf(piece).Draw(t, "pieces"), "")), " ")
		if got := markdown.Line(parse(markdown.Escape(line))); got != line {
			t.Fatalf("%q became %q, which is shown as %q", line, markdown.Escape(line), got)
		}
	})
}

// TestRepeatedMarkup parses texts that are made to be slow. They take a fraction of a second each. With quadratic work,
// the test would run into its timeout.
func TestRepeatedMarkup(t *testing.T) {
	t.Parallel()
	for _, part := range load[string](t, "slow.json") {
		source := strings.Repeat(part, 50_000/len(part)) + "q"
		if tree := parse(source); countLetters(tree) != 1 {
			t.Errorf("after many %q, the last letter is lost", part)
		}
	}
}

// checkTree checks what holds for every source.
func checkTree(t interface{ Fatalf(string, ...any) }, source string, tree []markdown.Node) {
	for n := range markdown.All(tree) {
		if texts := n.Text + n.Detail; !utf8.ValidString(texts) || strings.ContainsAny(texts, "\uFDD0\uFDD1") {
			t.Fatalf("%q has the invalid text %q", source, texts)
		}
		if n.Type != markdown.Link {
			continue
		}
		if scheme, _, _ := strings.Cut(strings.ToUpper(n.Detail), ":"); scheme != "HTTP" && scheme != "HTTPS" && scheme != "MAILTO" {
			t.Fatalf("%q links to %q", source, n.Detail)
		}
		for inner := range markdown.All(n.Children) {
			if inner.Type == markdown.Mention || inner.Type == markdown.Link {
				t.Fatalf("%q has a %s in a link", source, inner.Type)
			}
		}
	}
	if line := markdown.Line(tree); strings.ContainsFunc(line, func(r rune) bool { return r != ' ' && unicode.Is(unicode.Z, r) || r == '\n' }) {
		t.Fatalf("%q has the line %q", source, line)
	}
}

func FuzzParse(f *testing.F) {
	for _, c := range load[testCase](f, "cases.json") {
		f.Add(c.Source)
	}
	f.Fuzz(func(t *testing.T, source string) { checkTree(t, source, parse(source)) })
}
