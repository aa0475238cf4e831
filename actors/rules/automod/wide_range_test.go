package automod

import (
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestWideRangesAreNotFolded(t *testing.T) {
	t.Parallel()
	for source, want := range map[string]string{
		`[a-z]\[一-龥]\Q[一-龥]`: `[a-z]\[一-龥]\Q[一-龥]`,
		`a[^一-龥A-C]+`:        `a(?-i:[^\x{4e00}-\x{9fa5}\x{41}-\x{43}\x{61}-\x{63}])+`,
		`[\x80-\x{FFFF}]`:    `(?-i:[\x{80}-\x{ffff}])`,
		`[À-\x{FFFF}]`:       `(?-i:[\x{c0}-\x{ffff}])`,
		`(?i)[]-𞥂^-𞥂\102-𞥂]`: `(?i)(?-i:[\x{5d}-\x{1e942}\x{5e}-\x{1e942}\x{42}-\x{1e942}])`,
	} {
		if got, err := unfoldWideRanges(source); got != want || err != nil {
			t.Errorf("%s becomes %s (%v), want %s", source, got, err, want)
		}
		if _, err := compilePattern(source); err != nil {
			t.Errorf("%s: %v", source, err)
		}
	}
}

// The wide ranges here have no letters with a case, or all cases of the letters in the texts.
func TestUnfoldedPatternsMatchTheSame(t *testing.T) {
	t.Parallel()
	tokens := rapid.SliceOfN(rapid.SampledFrom(strings.Fields(`[ ] ^ \] \\ \- A b A-C é \W \d \pL [:upper:] \x41 \Q \E + ( ) |`)), 0, 4)
	testenv.Check(t, func(t *rapid.T) {
		draw := func() string { return strings.Join(tokens.Draw(t, "tokens"), "") }
		source := draw() + "[" + draw() + rapid.SampledFrom([]string{"一-龥", `!-\x{2fff}`}).Draw(t, "range") + draw() + "]" + draw()
		rewritten, rewriteErr := unfoldWideRanges(source)
		want, wantErr := regexp.Compile("(?i)" + source)
		got, err := regexp.Compile("(?i)" + rewritten)
		if (wantErr == nil) != (rewriteErr == nil && err == nil) {
			t.Fatalf("%s: %v and %v, want %v", source, rewriteErr, err, wantErr)
		}
		for _, text := range strings.Fields(`a b z é 1 ] ^ - \ 中 😀 a中 b中] ab中b`) {
			if wantErr == nil && got.FindString(text) != want.FindString(text) {
				t.Fatalf("%s finds %q in %q", source, got.FindString(text), text)
			}
		}
	})
}

func BenchmarkCompilePattern(b *testing.B) {
	for _, item := range []string{"B-𞥂", "B-Ѐ", `\pL`} {
		b.Run(item, func(b *testing.B) {
			for b.Loop() {
				if _, err := compilePattern("[一-龥" + strings.Repeat(item, 85) + "]"); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
