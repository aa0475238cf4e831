package fulltext_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/fulltext"
)

// Match finds whole words, parts of words and other forms of English words, in many scripts.
func TestMatch(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		query, text string
		want        fulltext.Match
	}{
		{"hello", "Hello, world", fulltext.WholeMatch},
		{"HELLO world", "the world says hello", fulltext.WholeMatch},
		{"ello", "Hello, world", fulltext.PartMatch},
		{"hello wor", "Hello, world", fulltext.PartMatch},
		{"hello moon", "Hello, world", fulltext.NoMatch},
		{"w", "Hello, world", fulltext.PartMatch},
		{"o", "Hello, world", fulltext.NoMatch}, // one letter matches only the beginning of a word
		{"wo", "Hello, world", fulltext.PartMatch},
		{"or", "Hello, world", fulltext.NoMatch},
		{"a", "a cat", fulltext.WholeMatch},
		{"an", "banana an", fulltext.WholeMatch},
		{"cafe", "ein Café", fulltext.WholeMatch},
		{"Café", "ein cafe", fulltext.WholeMatch},
		{"strasse", "Straße", fulltext.WholeMatch},
		{"istanbul", "İSTANBUL", fulltext.WholeMatch},
		{"ΑΘΗΝΑ", "στην Αθήνα", fulltext.WholeMatch},
		{"ёлка", "елка", fulltext.WholeMatch},
		{"東京", "昨日は東京タワーに行った", fulltext.WholeMatch},
		{"京", "昨日は東京タワーに行った", fulltext.WholeMatch},
		{"タワー", "昨日は東京ﾀﾜｰに行った", fulltext.WholeMatch},
		{"北京", "昨日は東京タワーに行った", fulltext.NoMatch},
		{"안녕", "안녕하세요", fulltext.WholeMatch},
		{"สวัสดี", "ขอสวัสดีครับ", fulltext.WholeMatch},
		{"🎉", "we did it🎉!", fulltext.WholeMatch},
		{"❤️", "i ❤ this", fulltext.WholeMatch},
		{"foo.bar/x", "see https://foo.bar/x?y=1", fulltext.WholeMatch},
		{"", "anything", fulltext.NoMatch},
		{"?!.", "what?!.", fulltext.NoMatch},
		{"v8", "the v8 engine", fulltext.WholeMatch},
		{"unicorns", "a unicorn", fulltext.PartMatch},
		{"unicorns", "a unicorn, no: unicorns", fulltext.WholeMatch},
		{"planning", "planned", fulltext.PartMatch},
		{"planning", "planet", fulltext.PartMatch}, // wrong, but a rule that excludes it would exclude "planned" too
		{"planning", "explanation", fulltext.NoMatch},
		{"corns", "a unicorn", fulltext.NoMatch},
		{"the plan", "a plan", fulltext.WholeMatch},
		{"' OR 1=1 & |", "page 1", fulltext.WholeMatch},
		{"to be or not", "to be, or not to be", fulltext.WholeMatch},
		{"to be or not", "to be", fulltext.NoMatch},
		{"engine東京", "engine for 東京", fulltext.WholeMatch},
		{"οδος", "ΟΔΟΣ", fulltext.WholeMatch},
		{"ΟΔΟΣ", "οδος", fulltext.WholeMatch},
		{"οδοσ", "η οδός.", fulltext.WholeMatch},
		{"lodz", "Łódź", fulltext.WholeMatch},
		{"Łódź", "lodz", fulltext.WholeMatch},
		{"smorrebrod", "Smørrebrød", fulltext.WholeMatch},
		{"dakovo", "Đakovo", fulltext.WholeMatch},
		{"hamrun", "Ħamrun", fulltext.WholeMatch},
		{"aero", "Ærø", fulltext.WholeMatch},
		{"STRASSE", "Straẞe", fulltext.WholeMatch},
		{"میخواهم", "می\u200cخواهم", fulltext.WholeMatch},
		{"difficulty", "difficulties", fulltext.PartMatch},
		{"difficulties", "a difficulty", fulltext.PartMatch},
		{"cities", "the city", fulltext.PartMatch},
		{"city", "a citizen", fulltext.NoMatch},
		{"1.2.3", "v1.2.3 is out", fulltext.PartMatch},
		{"1.2.3", "version 1.2.3.", fulltext.WholeMatch},
		{"1.2", "1.2.3", fulltext.WholeMatch},
		{"1.2.3", "1 2 3", fulltext.NoMatch},
		{"1.2.3", "3.2.1", fulltext.NoMatch},
		{"node.js", "Node.js rocks", fulltext.WholeMatch},
		{`"hello world"`, "Hello, world!", fulltext.WholeMatch},
		{`"hello world"`, "the world says hello", fulltext.NoMatch},
		{`"hello world"`, "hello worlds", fulltext.NoMatch},
		{`"to be"`, "to see or to be", fulltext.WholeMatch},
		{`“hello world” moon`, "moon: hello world", fulltext.WholeMatch},
		{`“hello world” moon`, "hello world", fulltext.NoMatch},
		{`«東京 タワー»`, "昨日は東京 タワーに行った", fulltext.WholeMatch},
		{`"unicorn"`, "unicorns", fulltext.NoMatch},
		{`5" pipe`, `a pipe of 5"`, fulltext.WholeMatch},
		{`"" hello`, "hello", fulltext.WholeMatch},
		{`""`, "hello", fulltext.NoMatch},
	} {
		if got := fulltext.Parse(c.query).Match(fulltext.Fold(c.text)); got != c.want {
			t.Errorf("query %q, text %q: match %d, want %d", c.query, c.text, got, c.want)
		}
	}
}

// piece returns the pieces of random texts and queries. There are only a few, so that queries often match.
var piece = rapid.SampledFrom([]string{"a", "b", "ab", "ba", "aba", "é", "E", " ", " ", ".", "東", "京", "か", "🎉", "ß", "ing", "s", "ed", "the ", "-", "_", "1", "안", "ก็", "\u0301",
	`"`, `"`, "1.1", "ł", "ς", "Σ", "ies", "y", "\u200d"})

// Each text that matches a query has all terms of the query. Otherwise the index would hide it.
func TestTermsCoverMatches(t *testing.T) {
	t.Parallel()
	text := rapid.Custom(func(t *rapid.T) string {
		s := ""
		for _, p := range rapid.SliceOfN(piece, 0, 14).Draw(t, "pieces") {
			s += p
		}
		return s
	})
	testenv.Check(t, func(t *rapid.T) {
		q, s := fulltext.Parse(text.Draw(t, "query")), fulltext.Fold(text.Draw(t, "text"))
		if fulltext.Fold(s) != s {
			t.Fatalf("folding %q twice gives %q", s, fulltext.Fold(s))
		}
		termsOfText := fulltext.AppendTerms(nil, s)
		part, whole := q.Terms()
		match := q.Match(s)
		for _, term := range part {
			if match != fulltext.NoMatch && !slices.Contains(termsOfText, term) {
				t.Fatalf("%q matches, but lacks a term of the query", s)
			}
		}
		for _, term := range whole {
			if match == fulltext.WholeMatch && !slices.Contains(termsOfText, term) {
				t.Fatalf("%q matches with whole words, but lacks a term of them", s)
			}
		}
	})
}

// Find returns exactly the texts that were added with a term.
func TestPack(t *testing.T) {
	t.Parallel()
	testenv.Check(t, func(t *rapid.T) {
		terms := rapid.SliceOfNDistinct(rapid.Uint32(), 1, 40, rapid.ID[uint32]).Draw(t, "terms")
		var b fulltext.Builder
		want := map[fulltext.Term]fulltext.Set{}
		for _, term := range terms {
			texts := rapid.SliceOfN(rapid.IntRange(0, fulltext.MaxTexts-1), 0, 30).Draw(t, "texts")
			if rapid.Bool().Draw(t, "common") { // enough texts for a bitmap
				for i := range 2000 {
					texts = append(texts, 2*i)
				}
			}
			var set fulltext.Set
			for _, n := range texts {
				b.Add(n, []fulltext.Term{fulltext.Term(term)})
				set[n/64] |= 1 << (n % 64)
			}
			want[fulltext.Term(term)] = set
		}
		shards := b.Build()
		for term, set := range want {
			got, err := fulltext.Find(shards[fulltext.ShardOf(term, len(shards))], term)
			if err != nil || got != set {
				t.Fatalf("term %x: the texts differ from those that were added, %v", term, err)
			}
			if _, known := want[term+1]; !known {
				if got, err := fulltext.Find(shards[fulltext.ShardOf(term+1, len(shards))], term+1); err != nil || got != (fulltext.Set{}) {
					t.Fatalf("term %x was never added: %v", term+1, err)
				}
			}
		}
	})
}

// Pop returns the texts in descending order.
func TestPop(t *testing.T) {
	t.Parallel()
	var s fulltext.Set
	for _, n := range []int{0, 63, 64, 4095} {
		s[n/64] |= 1 << (n % 64)
	}
	for _, want := range []int{4095, 64, 63, 0, -1} {
		if got := s.Pop(); got != want {
			t.Fatalf("got %d, want %d", got, want)
		}
	}
}

// Find must not panic or hang, whatever the shard contains.
func FuzzFind(f *testing.F) {
	var b fulltext.Builder
	b.Add(7, []fulltext.Term{1, 2, 900})
	f.Add(b.Build()[0], uint32(2))
	f.Fuzz(func(_ *testing.T, packed []byte, term uint32) {
		_, _ = fulltext.Find(packed, fulltext.Term(term))
	})
}

// Segments of version 0 have the terms of a matching query of that version.
func TestEarlierVersionFindsTheSame(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ query, text string }{{"łódź", "Łódź"}, {"οδος", "η οδος"}, {"ody", "od"}, {"hello", "Hello"}} {
		part, _ := fulltext.ParseForVersion(c.query, 0).Terms()
		termsOfText := fulltext.AppendTerms(nil, fulltext.FoldVersion0(c.text))
		for _, term := range part {
			if fulltext.Parse(c.query).Match(fulltext.Fold(c.text)) != fulltext.NoMatch && !slices.Contains(termsOfText, term) {
				t.Errorf("%q is not found in %q", c.query, c.text)
			}
		}
	}
}

// A NameQuery finds exactly the stored names that contain the text, and they have its pieces.
func TestPieces(t *testing.T) {
	t.Parallel()
	character := rapid.SampledFrom([]rune("abc éß東 ł.[かカهةم\u0640"))
	testenv.Check(t, func(t *rapid.T) {
		name, part := rapid.StringOfN(character, 0, 9, -1).Draw(t, "name"), rapid.StringOfN(character, 0, 3, -1).Draw(t, "part")
		q, stored := fulltext.ParseName(part), fulltext.FoldName(name)
		want := strings.Contains(fulltext.ComparableName(name), fulltext.ComparableName(part))
		if got := regexp.MustCompile(q.Pattern).MatchString(stored); got != want {
			t.Fatalf("%q matches %q: %t", q.Pattern, stored, got)
		}
		has := func(piece int32) bool { return slices.Contains(fulltext.AppendPieces(nil, stored), piece) }
		lacks := func(piece int32) bool { return !has(piece) }
		if want && (slices.ContainsFunc(q.AllOf, lacks) || len(q.OneOf) > 0 && !slices.ContainsFunc(q.OneOf, has)) {
			t.Fatalf("%q lacks a piece of %q", name, part)
		}
	})
}
