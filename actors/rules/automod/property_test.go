package automod

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/protocol"
)

// smallText has few letters, so that random rules often match.
var smallText = rapid.StringMatching(`[abc1.]{1,6}( [abc1.]{1,6}){0,3}`)

func TestWordsAgreeWithRegexp(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(r *rapid.T) {
		list := rapid.SliceOfN(rapid.StringMatching(`\*?[abc]{1,4}( [abc])?\*?`), 1, 8).Draw(r, "words")
		screen, reference := screenWith(t, words(list...)), regexp.MustCompile(`\b(`+strings.ReplaceAll(strings.Join(list, "|"), "*", `\w*`)+`)\b`)
		for _, text := range rapid.SliceOfN(smallText, 20, 20).Draw(r, "texts") {
			if hits := screen.Check(&Content{Label: text}, 0); (hits != nil) != reference.MatchString(text) {
				r.Fatalf("%q has the hits %+v", text, hits)
			}
		}
	})
}

func drawPattern(r *rapid.T, depth int) string {
	if depth == 0 {
		return rapid.SampledFrom([]string{"a", "B", "ab", "c a", `\s`, ".", `\.`, `\d`, "[ab]", "[^a]", `\b`, `\B`, "^", "$"}).Draw(r, "atom")
	}
	form := rapid.SampledFrom([]string{"XY", "X", "(X|Y)", "(X)*Y", "(X)+", "X(Y)?", "(X){2}", "(X){0,2}Y", "(X)+?Y"}).Draw(r, "form")
	return strings.NewReplacer("X", drawPattern(r, depth-1), "Y", drawPattern(r, depth-1)).Replace(form)
}

func TestPatternsAgreeWithRegexp(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(r *rapid.T) {
		source := "(" + drawPattern(r, rapid.IntRange(1, 3).Draw(r, "depth")) + ")"
		if _, err := compilePattern(source); err != nil { // it matches an empty text
			source += "[a-c]"
		}
		screen, reference := screenWith(t, patterns(source)), regexp.MustCompile("(?i)"+source)
		for _, text := range rapid.SliceOfN(smallText, 20, 20).Draw(r, "texts") {
			if hits := screen.Check(&Content{Label: text}, 0); (hits != nil) != reference.MatchString(text) {
				r.Fatalf("%s: %q has the hits %+v", source, text, hits)
			}
		}
	})
}

func TestDisguisesChangeNothing(t *testing.T) {
	t.Parallel()
	cyrillic := pairs("aceopx", "асеорх")
	testenv.Check(t, func(r *rapid.T) {
		word, disguised := rapid.StringMatching(`[a-z]{2,8}`).Draw(r, "word"), ""
		for _, c := range word {
			disguised += rapid.SampledFrom([]string{
				string(c), string(c - 'a' + 'ａ'), string(c - 'a' + '𝐚'), string(replace(cyrillic, c)), string(c) + "\u200d", string(c) + "\u0301\u0336",
				"**" + string(c) + "**\u200b",
			}).Draw(r, "letter")
		}
		screen := screenWith(t, words(word))
		if screen.Check(message("a "+disguised+"!"), 0) == nil || screen.Check(message("a "+disguised+"s"), 0) != nil {
			r.Fatalf("%q is not read as the word %q", disguised, word)
		}
	})
}

func FuzzCheck(f *testing.F) {
	f.Add("sc**а**m https://%61.example/\u202e..\\ ß̶", "*scam", `s\pL+m\b`)
	f.Add("ﷺ\xff 🇸[a](https://xn--.a@)%", "a.example/b", `ι|[^a]$`)
	f.Fuzz(func(t *testing.T, text, entry, source string) {
		readings := new(normalizer).read(text)
		if slices.ContainsFunc(readings, func(r []byte) bool { return !utf8.Valid(r) || utf8.RuneCount(r) != utf8.RuneCount(readings[0]) }) {
			t.Errorf("the readings %q are not aligned", readings)
		}
		for _, rule := range []settings{words(entry), allowing(patterns(source), entry), links(entry), allowing(links(), entry)} {
			Compile(protocol.AutoModRule{AutoModSettings: rule}).All().Check(message(text), 0)
		}
		p := Fingerprint(message(text))
		if unchanged := p.Seen(p, protocol.UserID{}, protocol.ChannelID{}, protocol.MessageID{}); *unchanged.Cost != (protocol.Cost{}) {
			t.Errorf("saving %q again costs %+v", text, *unchanged.Cost)
		}
		own := Compile(protocol.AutoModRule{AutoModSettings: words(text)}).All()
		if len(readings[0]) > 0 && !strings.Contains(text, "*") && own.Check(&Content{Label: text}, 0) == nil {
			t.Errorf("%q does not match itself", text)
		}
	})
}
