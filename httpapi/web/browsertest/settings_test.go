package browsertest

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// settingsLinks has every path of the settings, with the page and tab that it opens. Emails and notifications
// contain some of these paths.
var settingsLinks = [][2]string{
	{"/settings", "Profile"},
	{"/settings/profile", "Profile"},
	{"/settings/appearance", "Appearance"},
	{"/settings/notifications", "Notifications"},
	{"/settings/voice", "Voice and video"},
	{"/settings/privacy", "Privacy"},
	{"/settings/security", "Security"},
	{"/settings/bots", "Bots"},
	{"/oauth2/authorize", "Bots"},

	{"C/settings", "Overview"},
	{"C/settings/overview", "Overview"},
	{"C/settings/channels", "Channels"},
	{"C/settings/emoji", "Emoji and sounds → Emoji"},
	{"C/settings/stickers", "Emoji and sounds → Stickers"},
	{"C/settings/soundboard", "Emoji and sounds → Soundboard"},
	{"C/settings/bots", "Bots"},
	{"C/settings/members", "Members → Members"},
	{"C/settings/invites", "Members → Invites"},
	{"C/settings/joining", "Members → New members"},
	{"C/settings/roles", "Roles → Roles"},
	{"C/settings/groups", "Roles → Mention groups"},
	{"C/settings/reports", "Reports and bans → Reports"},
	{"C/settings/bans", "Reports and bans → Bans and timeouts"},
	{"C/settings/automod", "Safety → AutoMod"},
	{"C/settings/raids", "Safety → Raid protection"},
	{"C/settings/log", "Audit log"},
	{"C/settings/trash", "Recently deleted"},

	{"/instance", "Overview → Overview"},
	{"/instance/overview", "Overview → Overview"},
	{"/instance/calls", "Overview → Calls"},
	{"/instance/console", ""}, // it fills the window
	{"/instance/settings", "Settings → General"},
	{"/instance/email", "Settings → Email"},
	{"/instance/sso", "Settings → Single sign-on"},
	{"/instance/terms", "Settings → Terms page"},
	{"/instance/storage", "Storage and backups → Storage"},
	{"/instance/backups", "Storage and backups → Backups"},
	{"/instance/users", "Users → Users"},
	{"/instance/invites", "Users → Invites"},
	{"/instance/communities", "Communities → Communities"},
	{"/instance/import", "Communities → Imports"},
	{"/instance/reports", "Reports → Reports"},
	{"/instance/quarantine", "Reports → Quarantine"},
	{"/instance/log", "Audit log"},
}

func expectSettingsPage(p *webtest.Person, place string) {
	p.Until(fmt.Sprintf(`document.querySelector("h1") &&
		[...document.querySelectorAll("nav [aria-current=page]")].map((link) => link.textContent).join(" → ") === %q`, place))
}

func TestLinksToSettingsKeepWorking(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	community := path.Dir(bea.PathOf("general"))
	for _, link := range settingsLinks {
		bea.Go(strings.Replace(link[0], "C/", community+"/", 1))
		expectSettingsPage(bea, link[1])
	}
	bea.Go("/settings/privacy")
	bea.See("Export your data")
}

// findInSwitcher types into the quick switcher, and returns the names of its entries.
func findInSwitcher(p *webtest.Person, typed string) []string {
	closeDialogs(p)
	p.Press("Ctrl+K")
	p.Fill("Jump to", typed)
	return webtest.Eval[[]string](p, `[...document.querySelectorAll("[role=option] > span:first-of-type")].map((e) => e.textContent)`)
}

// expectRevealed waits until a setting has the focus.
func expectRevealed(p *webtest.Person, label string) {
	p.Until(fmt.Sprintf(`((e) => e.ariaLabel ?? (e.labels?.[0] ?? e).textContent.trim())(document.activeElement) === %q`, label))
}

func TestSwitcherFindsSettings(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	searches := [][2]string{
		{"slow mode", "Slow mode"}, {"dark mode", "Theme"}, {"password", "Password"}, {"2fa", "Two-factor authentication"},
	}
	for _, search := range searches {
		findInSwitcher(bea, search[0])
		bea.Screenshot("switcher-" + search[0])
		bea.Press("Enter")
		expectRevealed(bea, search[1])
		bea.Screenshot("setting-" + search[0])
	}

	// The name of a tab finds all of its settings. Each must be where the switcher expects it.
	tabs := []string{
		"Profile", "Security", "Privacy", "Appearance", "Notifications", "Voice and video",
		"Overview", "New members", "Raid protection", "General", "Channel settings",
	}
	for _, tab := range tabs {
		names := findInSwitcher(bea, ">"+tab)
		if len(names) < 3 {
			t.Errorf("%s finds only %q", tab, names)
		}
		for index, name := range names {
			if name == tab {
				continue
			}
			findInSwitcher(bea, ">"+tab)
			option := fmt.Sprintf(`document.querySelectorAll("[role=option]")[%d]`, index)
			bea.Settle()
			bea.Until(`(` + option + `.scrollIntoView({ block: "nearest" }), true)`)
			bea.ClickOn(option)
			expectRevealed(bea, name)
		}
	}

	findInSwitcher(bea, "display name")
	bea.Press("Enter")
	bea.Fill("Display name", "Beatrix")
	bea.Press("Ctrl+K")
	bea.See("Save or reset your changes first.")
	bea.Click("Reset")
}

func TestSettingsShowOnlyWhatTheUserMayOpen(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	community := path.Dir(bea.PathOf("general"))
	roles := "/api/roles/community/" + path.Base(community)
	crew := webtest.Ask[struct{ ID string }](bea, "POST", roles, map[string]any{"name": "Crew", "actions": []string{"VIEW_BAN_LIST"}})
	oskarID := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	webtest.Ask[any](bea, "POST", roles+"/assign", map[string]any{"userId": oskarID, "roleId": crew.ID})

	oskar.Go(community + "/settings/bans")
	expectSettingsPage(oskar, "Bans and timeouts") // without the tab for reports, and so without tabs
	for name, want := range map[string]bool{
		"Bans and timeouts": true, "Password": true, "Reports": false, "Slow mode": false, "Delete community": false, "Backups": false,
	} {
		if got := slices.Contains(findInSwitcher(oskar, name), name); got != want {
			t.Errorf("the switcher offers %q: %t, want %t", name, got, want)
		}
	}
}
