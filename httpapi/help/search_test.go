package help

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestFirstResult(t *testing.T) {
	t.Parallel()
	for query, want := range map[string]string{
		"How do I mute a channel?":    "members/mute",
		"POLLS":                       "members/poll",
		"replies":                     "members/reply",
		"pinned messages":             "members/pin",
		"screen sharing":              "members/screen-share",
		"I forgot my password":        "members/password",
		"how can I delete my account": "members/delete-account",
		"delete a message":            "members/edit-message",
		"dark theme":                  "members/appearance",
		"2fa":                         "members/two-factor",
		"test my mic":                 "members/devices",
		"upload photos":               "members/upload",
		"call doesn’t connect":        "members/call-problems",
		"Screenshare":                 "members/screen-share",
		"unmute a channel":            "members/mute",
		"spoiler":                     "members/formatting",
		"how to block someone":        "members/block",
		"how do I ban someone":        "moderators/ban",
		"timeout":                     "moderators/timeout",
		"private channels":            "moderators/private-channel",
		"custom emojis":               "moderators/emoji",
		"slow mode":                   "moderators/channel-settings",
		"invite link":                 "moderators/invite",
		"audit log":                   "moderators/audit-log",
		"ping everyone":               "members/send-message",
		"go live":                     "members/screen-share",
		"pfp":                         "members/profile",
		"screenshaer":                 "members/screen-share",
		"reverse proxy":               "proxy",
		"orphaned files":              "storage#orphaned-files",
		"how do I":                    "",
		"xylophone":                   "",
		"":                            "",
	} {
		got := ""
		if results := search(query); len(results) > 0 {
			got = strings.TrimPrefix(results[0].Section.PageURL, "/help/") + results[0].Section.Anchor
		}
		if got != want {
			t.Errorf("%q finds %q first, want %q", query, got, want)
		}
	}
}

// The minimums leave room for edits to the manual. Run the test with -v for the figures and the misses.
func TestLabeledQueries(t *testing.T) {
	t.Parallel()
	for set, want := range map[string]struct{ first, topThree int }{
		"tuning":    {31, 36},
		"held-out":  {17, 21},
		"operators": {17, 25},
	} {
		lines, err := os.ReadFile("testdata/queries-" + set + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		var total, first, topThree int
		for line := range strings.Lines(string(lines)) {
			query, answers, isQuery := strings.Cut(line, " | ")
			if !isQuery {
				continue
			}
			total++
			found := topPages(query, 3)
			position := slices.IndexFunc(found, func(page string) bool { return slices.Contains(strings.Fields(answers), page) })
			if position >= 0 {
				topThree++
			}
			if position == 0 {
				first++
			} else {
				t.Logf("%s: %q finds %v", set, query, found)
			}
		}
		t.Logf("%s: of %d queries, %d find their page first, and %d among the top three", set, total, first, topThree)
		if first < want.first || topThree < want.topThree {
			t.Errorf("%s: want at least %d and %d", set, want.first, want.topThree)
		}
	}
}

func topPages(query string, limit int) (pages []string) {
	results := search(query)
	for _, r := range results[:min(len(results), limit)] {
		pages = append(pages, strings.TrimPrefix(r.Section.PageURL, "/help/"))
	}
	return pages
}

func TestSynonymsLeadToTheManual(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for typed, meant := range synonyms {
		for _, w := range splitWords(meant) {
			if w.term == "" || postings()[w.term] == nil {
				t.Errorf("%q leads to %q, which the index lacks", typed, w.text)
			}
		}
		for phrase := range strings.SplitSeq(typed, ",") {
			words := splitWords(phrase)
			if len(words) > maxPhraseWords || seen[phraseKey(words)] {
				t.Errorf("%q is too long, or listed twice", phrase)
			}
			seen[phraseKey(words)] = true
		}
	}
}

func TestCorrectTypo(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{
		"mesage":    "message",
		"channnel":  "channel",
		"Passwort":  "password",
		"emjoi":     "emoji",
		"avatra":    "avatar",
		"doesnt":    "doesn't",
		"keybidn":   "keybind", // only a synonym
		"thread":    "thread",
		"emotes":    "emotes",
		"mtue":      "mtue",     // too short
		"bassword":  "bassword", // another first letter
		"pasworrd":  "pasworrd", // two edits
		"xylophone": "xylophone",
		"パスワード":     "パスワード",
	} {
		if got := correctTypo(newWord(typed, "")).text; got != want {
			t.Errorf("%q becomes %q, want %q", typed, got, want)
		}
	}
}

func TestTasksAreFoundByTitle(t *testing.T) {
	t.Parallel()
	for name, source := range sources {
		if strings.HasPrefix(name, "members/") || strings.HasPrefix(name, "moderators/") {
			task := parsePage(name, source).sections()[0]
			if got := search(task.Title)[0].Section; got.PageURL != task.PageURL {
				t.Errorf("%q finds %s first, want %s", task.Title, got.PageURL, task.PageURL)
			}
		}
	}
}

func searchPage(query string) string {
	response := httptest.NewRecorder()
	Serve(response, httptest.NewRequest(http.MethodGet, SearchPath+"?q="+url.QueryEscape(query), nil))
	return response.Body.String()
}

func TestSearchPage(t *testing.T) {
	t.Parallel()
	for query, want := range map[string]string{
		"muted":                        "<mark>Mute</mark>",
		"pasword":                      "<mark>password</mark>",
		"orphaned files":               `href="/help/storage#orphaned-files"`,
		`"><b>poll`:                    `value="&#34;&gt;&lt;b&gt;poll"`,
		"xylophone":                    "No results",
		"q1 q2 q3 q4 q5 q6 q7 q8 poll": "No results",
		strings.Repeat("?", maxQueryBytes) + "poll": "No results",
	} {
		if !strings.Contains(searchPage(query), want) {
			t.Errorf("the page for %q lacks %s", query, want)
		}
	}
}

const (
	broadestQuery   = "server channel message member user community node set"
	misspelledQuery = "sxxxxa sxxxxb sxxxxc sxxxxd sxxxxe sxxxxf sxxxxg sxxxxh" // each word is compared with the whole dictionary
)

func FuzzSearch(f *testing.F) {
	seeds := []string{broadestQuery, misspelledQuery, "@", `"><script>`, "\xff\x00's", "İ’s Łódź", strings.Repeat("語", 1000)}
	for _, seed := range seeds {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, query string) {
		page := searchPage(query)
		if !utf8.ValidString(page) || strings.Contains(page, "<script") || strings.Count(page, "<article>") > maxResults {
			t.Fatalf("invalid page: %s", page)
		}
		for _, m := range pageLink.FindAllStringSubmatch(page, -1) {
			if !resolves(m[1] + m[2]) {
				t.Errorf("%s leads nowhere", m[0])
			}
		}
	})
}

func BenchmarkSearch(b *testing.B) {
	for name, query := range map[string]string{"broadest": broadestQuery, "misspelled": misspelledQuery} {
		b.Run(name, func(b *testing.B) {
			searchPage(query) // builds the index
			for b.Loop() {
				searchPage(query)
			}
		})
	}
}
