package public

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/protocol/markdown"
)

func colored(language, code string) string {
	block := []markdown.Node{{Type: markdown.CodeBlock, Detail: language, Text: code}}
	colorCode(block)
	return string(htmlOf(block[0].Children)) + escape(block[0].Text)
}

var colorSpan = regexp.MustCompile(`<span class="(\w)\w+">([^<]*)</span>`)

func TestCodeColors(t *testing.T) {
	t.Parallel()
	for _, c := range [][3]string{
		{"Go", `if a.type < x1+2 { "\"//" } // if`, `k(if) a.type < x1+n(2) { s("\"//") } c(// if)`},
		{"py", "'open\nNone", "s('open)\nn(None)"},
		{"sh", "echo $# # count", "k(echo) $# c(# count)"},
		{"sql", "SELECT /* a\nb", "k(SELECT) c(/* a\nb)"},
		{"diff", "-a\n+b\n a+b", "n(-a)\ns(+b)\n a+b"},
		{"unknown", "if 1", "if 1"},
	} {
		if got := html.UnescapeString(colorSpan.ReplaceAllString(colored(c[0], c[1]), "$1($2)")); got != c[2] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[2])
		}
	}
	if got := strings.Count(colored("c", strings.Repeat("1 ", 2*maxColoredTokens)), "<span"); got != maxColoredTokens {
		t.Errorf("got %d colored tokens", got)
	}
}

func checkCodeStaysText(t *testing.T, code string) {
	t.Helper()
	for name := range syntaxByName() {
		if got := colorSpan.ReplaceAllString(colored(name, code), "$2"); got != escape(code) {
			t.Fatalf("%s turns %q into %q", name, code, got)
		}
	}
}

func TestCodeStaysText(t *testing.T) {
	t.Parallel()
	texts := rapid.SliceOfN(rapid.SampledFrom(append([]string{"/*", "*/", `"""`, "--", "if"}, hostilePieces...)), 1, 12)
	for seed := range 100 {
		checkCodeStaysText(t, strings.Join(texts.Example(seed), ""))
	}
}

func FuzzCodeStaysText(f *testing.F) {
	f.Add(`if "<\`)
	f.Fuzz(checkCodeStaysText)
}

func BenchmarkColorCode(b *testing.B) {
	code := strings.Repeat("a ", 2000)
	for b.Loop() {
		colored("java", code)
	}
}
