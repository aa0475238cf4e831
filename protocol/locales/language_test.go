package locales

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"pgregory.net/rapid"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func samples(t testing.TB) languages {
	const forms = `{"n_one":"one","n_two":"two","n_few":"few","n_many":"many","n_other":"other"}`
	folders := fstest.MapFS{"en/server/format.json": {Data: []byte(`{"time":"{{hour}}:{{minute}}"}`)}}
	for tag, texts := range map[string]string{
		"en": `{"n_one":"{{count}} day","n_other":"{{count}} days","pair":"{{a}} and {{b}}"}`,
		"de": `{"n_zero":"nie","pair":"{{b}} und {{a}}"}`, "ja": `{"pair":""}`, "he": `{"n_two":"two","n_other":"other"}`,
		"ar": forms, "es": forms, "es-419": forms, "fr": forms, "pt-BR": forms, "ru": forms, "zh-Hans": forms,
	} {
		folders[tag+"/server/t.json"] = &fstest.MapFile{Data: []byte(texts)}
	}
	all, err := load(folders)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestMatch(t *testing.T) {
	all := samples(t)
	for want, tags := range map[string]string{
		"de": "de DE de-AT de-CH-1996 de-u-co-phonebk", "pt-BR": "pt pt-PT PT-br", "zh-Hans": "zh zh-CN zh-sg ZH-HANS zh-Hans-TW",
		"es": "es es-ES", "es-419": "es-419 es-Latn-419", "en": "en-GB zh-TW zh-HK zh-Hant ru-Latn uk gsw xx xx-DE und-DE ? -",
	} {
		for tag := range strings.FieldsSeq(tags) {
			if got := all.match(tag).Tag; got != want {
				t.Errorf("%s gets %s, want %s", tag, got, want)
			}
		}
	}
	for header, want := range map[string]string{
		"": "en", "*": "en", "en-US,de": "en", "nl,fr;q=0.5,de-AT;q=0.8": "de", "de;q=0": "en", strings.Repeat("fr-CA,", 999): "fr",
	} {
		if got := all.matchHeader(header).Tag; got != want {
			t.Errorf("%.40s gets %s, want %s", header, got, want)
		}
	}
}

func TestPlurals(t *testing.T) {
	all := samples(t)
	for tag, forms := range map[string]map[int]string{
		"ru": {0: "many", 1: "one", 2: "few", 5: "many", 11: "many", 21: "one", 22: "few"},
		"ar": {1: "one", 2: "two", 3: "few", 11: "many", 100: "other", 103: "few"},
		"fr": {0: "one", 2: "other"}, "pt-BR": {0: "one", 1: "one", 2: "other"}, "zh-Hans": {1: "other"},
		"de": {0: "nie", 1: "1 day"}, "ja": {0: "0 days", 1: "1 day"}, "he": {2: "two", 20: "other"},
	} {
		for count, want := range forms {
			if got := all.match(tag).plural("t.n", count); got != want {
				t.Errorf("%d in %s is %q, want %q", count, tag, got, want)
			}
		}
	}
}

func TestFill(t *testing.T) {
	all, at := samples(t), time.Date(2027, time.March, 4, 6, 5, 0, 0, time.UTC)
	for want, got := range map[string]string{
		"$1 und {{b}}":                    all.match("de").text("t.pair", "a", "{{b}}", "b", "$1"),
		"x and y":                         all.match("ja").text("t.pair", "a", "x", "b", "y"),
		"\u2068نور\u2069 and y":           all.match("en").text("t.pair", "a", "نور", "b", "y"),
		"\u2068x\u2069 and \u2068y\u2069": all.match("ar").text("t.pair", "a", "x", "b", "y"),
		"06:05":                           all.match("ar").Format().Time("06", "05", "UTC"),
		"Mar 4, 2027 at 06:05 UTC":        Match("en").DateAndTime(at),
		"4.3.2027 um 06:05 UTC":           Match("de").DateAndTime(at),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func checkInput(t rapid.TB, all languages, tag, a, b string) {
	if !slices.Contains(all, all.match(tag)) || !slices.Contains(all, all.matchHeader(tag)) {
		t.Errorf("%q has no language", tag)
	}
	if got := all.match("ar").text("t.pair", "a", a, "b", b); got != "\u2068"+a+"\u2069 and \u2068"+b+"\u2069" {
		t.Errorf("the values %q and %q became %q", a, b, got)
	}
	if got := all[0].fill(a, true, []string{"a", "{{a}}"}); got != a {
		t.Errorf("the pattern %q became %q", a, got)
	}
}

func TestRandomInput(t *testing.T) {
	all, text := samples(t), rapid.StringMatching(`(\{\{[ab]\}\}|[{}$]|.){0,9}`)
	testenv.Check(t, func(t *rapid.T) {
		tag := rapid.StringMatching(`(de|pt|zh|[a-z]{2})(-Han[st])?(-TW|-[A-Z]{2})?`).Draw(t, "tag")
		if all.match(tag) != all.match(strings.ToUpper(tag)) {
			t.Errorf("the case of %s matters", tag)
		}
		checkInput(t, all, tag, text.Draw(t, "a"), text.Draw(t, "b"))
	})
}

func FuzzInput(f *testing.F) {
	all := samples(f)
	f.Add("zh-Hant-TW-u-co-pinyin,de;q=0.5", "{{b}} {{{a}}", "\xff}}")
	f.Fuzz(func(t *testing.T, tag, a, b string) { checkInput(t, all, tag, a, b) })
}
