package browsertest

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/pseudo-locale.js
var pseudoLocaleProbes string

const (
	// pseudoLocale is right-to-left and has all plural forms. Its dates and units are Arabic, so a Latin letter outside
	// the marks of a text is either data or untranslated.
	pseudoLocale = "ar-XB"
	// missingText is the English text that the pseudo-locale lacks.
	missingText = "Welcome back"
)

// notFromCatalog are regular expressions for what the screens show in every language.
var notFromCatalog = []string{
	missingText,
	// What the test enters.
	`Heron & Hull|bea|oskar|noor|crew|Holm|Spam|Knot night|plan\.png|Milk|The|kettle|is (still )?on|nowhere`,
	// What the server creates, and the start of an invite code.
	`[\w-]{3}…|general|announcements|voice-chat|Welcome to Heron & Hull![^]*`,
	// Products, languages, devices, versions, addresses, paths and time zones.
	`Rookery|Discord|Slack|Mattermost|Semaphore|English|Chrome|Linux|macOS|Fake Audio \w+|fake_device_0`,
	`\d+\.\d+\.\d+\S*|https?://\S*|/\S+/backups|UTC|GMT|^[A-Z][a-z]+/[A-Z].+`,
}

// featureScreens continue after screens. The tests of their features check their accessibility.
var featureScreens = []screen{
	{name: "list of settings", open: func(p *webtest.Person) {
		closeDialogs(p)
		p.ClickOn(`document.querySelector("nav [aria-expanded]")`)
		p.See("Reports and bans")
	}},
	{name: "new poll", open: clickBehind("More tools", "Add answer", "Create poll")},
	{name: "poll", open: func(p *webtest.Person) {
		p.Fill("Question", "Milk?")
		p.Fill("Answer 1", "1")
		fillAndSubmit(p, "Answer 2", "2")
		p.See("Select one answer")
	}},
	{name: "submenu", open: func(p *webtest.Person) { menu(p, "still on"); p.Click("More"); p.See("Mark unread") }},
	{name: "reminder", open: func(p *webtest.Person) { p.Click("Remind me"); p.See("Custom time") }},
	{name: "reply", open: func(p *webtest.Person) { closeDialogs(p); menu(p, "still on"); p.Click("Reply"); p.See("Replying to") }},
	{name: "status", open: func(p *webtest.Person) {
		p.Click(drawerButton)
		p.ClickOn(`document.querySelector('[title*="Set status"]')`)
		p.See("Do not disturb")
	}},
	{name: "forum", open: func(p *webtest.Person) {
		p.Press("Escape")
		community := webtest.Eval[string](p, `localStorage.getItem("community")`)
		forum := map[string]any{"communityId": community, "name": "crew", "type": "TEXT", "isPrivate": false}
		webtest.Ask[any](p, "POST", "/api/forums", forum)
		openPath(p.PathOf("crew"), "No posts yet")(p)
	}},
	{name: "new post", open: clickControls("First message", "New post")},
	{name: "new direct message", open: clickBehind(drawerButton, "Name", "Direct messages", "New message")},
	{name: "direct message", open: func(p *webtest.Person) {
		p.Fill("Name", "oskar")
		p.Click("oskar")
		p.Click("Message")
		p.Until(`find("field", "Message oskar")`)
	}},
	{name: "call", open: clickBehind(drawerButton, "bea (you)", "Open chat in voice-chat", "Join call", "Open call")},
	{name: "devices", open: clickControls("Camera", "Devices")},
	{name: "conversation in a call", open: func(p *webtest.Person) { p.Press("Escape"); openGeneral(p) }},
}

// laptopScreens have the narrow columns and the toolbar that a phone lacks.
var laptopScreens = []screen{
	{name: "user settings on a laptop", open: openPath("/settings/profile", "Display name")},
	{name: "server settings on a laptop", open: openPath("/instance/users", "oskar")},
	{name: "community settings on a laptop", open: openPath("C/settings/roles", "Assign role to")},
	{name: "message toolbar", open: func(p *webtest.Person) {
		openGeneral(p)
		p.Click("Members")
		p.ClickOn(`document.querySelector("[data-message] time")`)
		p.Until(`document.querySelector("[data-message]:has(header) [role=toolbar]")`)
	}},
}

// TestPseudoLocale adds a language without touching code, and checks each screen in it on a small phone.
func TestPseudoLocale(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartWithCalls(t, "--node-name", "Holm", "--web", buildWithPseudoLocale(t))
	bea := server.NewVisitor(t, webtest.Window{Width: 360, Height: 740, Phone: true})
	bea.RunOnLoad(fmt.Sprintf(`Object.defineProperty(navigator, "languages", { value: [%q] });`, pseudoLocale) + pseudoLocaleProbes)
	var reported []string
	check := func(s screen) {
		bea.Screenshot("pseudo-locale-" + s.name)
		for _, problem := range localeProblems(bea) {
			if !slices.Contains(reported, problem) {
				reported = append(reported, problem)
				t.Errorf("%s: %s", s.name, problem)
			}
		}
	}
	walkToFirstLogin(t, bea, check) // waits for missingText
	walkScreens(bea, slices.Concat(screens, featureScreens), check)
	bea.Resize(webtest.Window{Width: 1280, Height: 900})
	walkScreens(bea, laptopScreens, check)

	wanted := webtest.Eval[[]string](bea, `plantProblems()`)
	found := strings.Join(localeProblems(bea), "\n")
	for _, problem := range wanted {
		if !strings.Contains(found, problem) {
			t.Errorf("the checks missed the planted problem %q, and found:\n%s", problem, found)
		}
	}
}

func localeProblems(p *webtest.Person) []string {
	var data []string
	if webtest.Eval[bool](p, `/\/(invites|members|log)\b/.test(location.pathname)`) { // these pages show invite codes
		for _, invite := range webtest.Ask[[]struct{ Code string }](p, "GET", "/api/invite", nil) {
			data = append(data, invite.Code)
		}
	}
	pattern := strings.Join(append(data, notFromCatalog...), "|")
	return webtest.Eval[[]string](p, fmt.Sprintf(`localeProblems(%q, %q)`, pseudoLocale, pattern))
}

// buildWithPseudoLocale returns the directory of a client that has English and the pseudo-locale.
func buildWithPseudoLocale(t *testing.T) string {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	testenv.File(t, "httpapi/web/client/node_modules")
	english := testenv.File(t, "protocol/locales/en")
	names, err := filepath.Glob(filepath.Join(english, "client", "*.json"))
	must(err)
	folder := fstest.MapFS{"language.json": {Data: []byte(`{"name": "«Pseudo»", "machineTranslated": true}`)}}
	for _, name := range names {
		content, err := os.ReadFile(name)
		must(err)
		var catalog map[string]any
		must(json.Unmarshal(content, &catalog))
		content, err = json.Marshal(pseudoCatalog(catalog))
		must(err)
		folder["client/"+filepath.Base(name)] = &fstest.MapFile{Data: content}
	}
	locales, client := t.TempDir(), t.TempDir()
	must(os.CopyFS(filepath.Join(locales, "en"), os.DirFS(english)))
	must(os.CopyFS(filepath.Join(locales, pseudoLocale), folder))
	bundle := exec.Command("go", "run", "../bundle", "-dir", "..", "-out", client, "-locales", locales)
	if output, err := bundle.CombinedOutput(); err != nil {
		t.Fatalf("build the client: %v\n%s", err, output)
	}
	return client
}

func pseudoCatalog(english map[string]any) map[string]any {
	catalog := map[string]any{}
	for key, value := range english {
		switch value := value.(type) {
		case map[string]any:
			catalog[key] = pseudoCatalog(value)
		case string:
			if value != missingText {
				catalog[key] = pseudoText(value)
			}
			stem, isPlural := strings.CutSuffix(key, "_other")
			for _, form := range []string{"_zero", "_two", "_few", "_many"} {
				if isPlural && english[stem+form] == nil {
					catalog[stem+form] = catalog[key]
				}
			}
		}
	}
	return catalog
}

var catalogPlaceholder = regexp.MustCompile(`\{\{\w+\}\}`)

// pseudoText turns "Add friend" into "«Add friend <l>çç»": 40% longer, and a short label 80%, as in real translations.
// The English stays, so that steps find their controls. The tag becomes an element if the client treats the text as HTML.
func pseudoText(english string) string {
	length := utf8.RuneCountInString(catalogPlaceholder.ReplaceAllString(english, ""))
	const marks, tag = 2, " <l>"
	growth := max(length*4/10, min(length, 10)*8/10, marks) - marks
	padding := strings.Repeat("çççççç ", growth)
	if growth >= len(tag) {
		padding = tag + padding
	}
	return "«" + english + strings.TrimRight(string([]rune(padding)[:growth]), " ") + "»"
}
