package help

import (
	"net/http"
	"net/http/httptest"
	"net/url"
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

const broadestQuery = "server channel message member user community node set"

func FuzzSearch(f *testing.F) {
	for _, seed := range []string{broadestQuery, `"><script>`, "\xff\x00's", "İ’s Łódź", strings.Repeat("語", 1000)} {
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
	searchPage(broadestQuery) // builds the index
	for b.Loop() {
		searchPage(broadestQuery)
	}
}
