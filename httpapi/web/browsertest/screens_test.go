package browsertest

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// screen is a part of the client that TestScreensAreAccessible and TestPseudoLocale check.
type screen struct {
	name string
	open func(*webtest.Person)
	part string // selector of the elements that earlier screens did not have; empty for all
}

// Selectors for screen.part.
const dialog, menuPart, card, pane = "dialog[open]", "[role=menu]:popover-open", "[role=dialog]:popover-open", "main"

// openPath returns a function that opens a path and waits for a text. "C/" at the start is the path of the
// community.
func openPath(path, text string) func(*webtest.Person) {
	return func(p *webtest.Person) {
		community := webtest.Eval[string](p, `localStorage.getItem("community")`)
		p.Go(strings.Replace(path, "C/", "/c/"+community+"/", 1))
		p.Until(fmt.Sprintf(`plainText(document.querySelector("main")?.innerText ?? "").includes(%[1]q) || find("field", %[1]q)`, text))
	}
}

func openGeneral(p *webtest.Person) { openPath(p.PathOf("general"), "Message #general")(p) }

// closeDialogs closes all dialogs and waits until they are removed, because no other dialog can open before.
func closeDialogs(p *webtest.Person) {
	webtest.Eval[bool](p, `document.querySelectorAll("dialog[open]").forEach((dialog) => dialog.close()), true`)
	p.Until(`!document.querySelector("dialog:not(:has(nav))")`) // a phone's drawer stays in the page
}

// clickControls returns a function that closes all dialogs, clicks on controls and waits for a text.
func clickControls(text string, names ...string) func(*webtest.Person) {
	return func(p *webtest.Person) {
		closeDialogs(p)
		for _, name := range names {
			p.Click(name)
		}
		p.Until(fmt.Sprintf(`sees(%[1]q) || find("field", %[1]q)`, text))
	}
}

// The buttons behind which a phone has controls that a desktop always shows.
const drawerButton, panelsButton = "Show channels", "Conversation options"

// clickBehind is like clickControls, but first clicks on a button that only phones have.
func clickBehind(phoneButton, text string, names ...string) func(*webtest.Person) {
	return func(p *webtest.Person) {
		var first []string
		if webtest.Eval[bool](p, `navigator.maxTouchPoints > 0`) {
			closeDialogs(p)
			p.Go("/saved") // closes the panel that may cover the button
			openGeneral(p)
			first = []string{phoneButton}
		}
		clickControls(text, append(first, names...)...)(p)
	}
}

// screens are those of the owner, on a desktop or a phone. Each starts where the one before ended.
var screens = []screen{
	{"conversation", openPath("/", "Message #general"), ""},
	{"menu of a message", func(p *webtest.Person) { menu(p, "The kettle is on") }, menuPart},
	{"deletion of a message", func(p *webtest.Person) { p.Click("Delete"); p.Until(`document.querySelector("dialog[open]")`) }, dialog},
	{"picture", func(p *webtest.Person) { closeDialogs(p); p.Click("plan.png"); p.Until(`find("control", "Zoom in")`) }, dialog},
	{"emoji", clickBehind("More tools", "Smileys", "Emoji"), card},
	{"thread", func(p *webtest.Person) {
		p.Press("Escape")
		menu(p, "The kettle is on")
		p.Click("Reply in thread")
		p.Fill("Message in this thread", "Milk?")
		p.Press("Ctrl+Enter")
		p.See("1 reply")
	}, pane},
	{"switcher", func(p *webtest.Person) { closeDialogs(p); p.Press("Ctrl+K"); p.See("Actions") }, dialog},
	{"settings in the switcher", func(p *webtest.Person) { p.Fill("Jump to", ">dark mode"); p.See("Appearance") }, dialog},
	{"shortcuts", func(p *webtest.Person) { closeDialogs(p); p.Press("Ctrl+/"); p.See("Next channel") }, dialog},
	{"search", func(p *webtest.Person) {
		closeDialogs(p)
		p.Press("Ctrl+Shift+F")
		p.Fill("Search messages", "kettle")
		p.See("1 message")
	}, pane},
	{"search without results", func(p *webtest.Person) { p.Fill("Search messages", "nowhere"); p.See("No results for “nowhere”") }, pane},
	{"pins", clickBehind(panelsButton, "No pins yet", "Pinned messages"), pane},
	{"threads", clickBehind(panelsButton, "1 reply", "Threads"), pane},
	{"gallery", clickBehind(panelsButton, "Files", "Media and files"), pane},
	{"members", clickBehind(panelsButton, "oskar", "Members"), pane},
	{"profile card", func(p *webtest.Person) { p.Click("oskar"); p.See("Joined") }, card},
	{"menu of a community", clickBehind(drawerButton, "Leave community", "Heron & Hull: menu"), menuPart},
	{"nickname", func(p *webtest.Person) { p.Click("Change nickname"); p.See("Nickname") }, dialog},
	{"notifications of a community", clickBehind(drawerButton, "Hide muted", "Heron & Hull: menu", "Notifications"), dialog},
	{"new category", clickBehind(drawerButton, "Category name", "Heron & Hull: menu", "Create category"), dialog},
	{"new channel", clickBehind(drawerButton, "Channel name", "Heron & Hull: menu", "Create channel"), dialog},
	{"new community", clickBehind(drawerButton, "Invite link", "Add community"), dialog},
	{"custom status", func(p *webtest.Person) { clickBehind(drawerButton, "general")(p); openCustomStatus(p) }, dialog},
	{"invite", clickBehind(drawerButton, "Link", "Invite people"), dialog},

	{"voice channel", clickBehind(drawerButton, "No one is in the call", "Open chat in voice-chat"), pane},
	{"inbox", openPath("/inbox", "Quiet hours"), pane},
	{"saved messages", openPath("/saved", "No saved messages yet"), pane},
	{"friends", openPath("/friends", "Add friend"), pane},
	{"clips", openPath("/clips", "No clips yet"), pane},
	{"events", openPath("C/events", "No upcoming events"), pane},
	{"calendar feed", clickControls("Feed link", "Calendar feed", "Create link"), dialog},
	{"new event", clickControls("Event name", "Create event"), dialog},
	{"running event", func(p *webtest.Person) {
		choose(p, "Repeat", "Every day")
		fillAndSubmit(p, "Event name", "Knot night")
		p.See("Upcoming dates")
		clickControls("Happening now", "Interested", "Manage event", "Start event")(p)
	}, ""},

	{"profile", openPath("/settings/profile", "Display name"), ""},
	{"voice-settings", openPath("/settings/voice", "Input mode"), pane},
	{"appearance", openPath("/settings/appearance", "Dark"), pane},
	{"notifications", openPath("/settings/notifications", "Quiet hours"), pane},
	{"security", openPath("/settings/security", "Change password"), pane},
	{"username", clickControls("New username", "Change username"), dialog},
	{"reauthentication", clickControls("Confirm it's you", "Add app"), dialog},
	{"authenticator app", func(p *webtest.Person) {
		fillAndSubmit(p, "Your password", webtest.Password)
		p.See("Scan the QR code")
	}, dialog},
	{"privacy", openPath("/settings/privacy", "Friends only"), pane},
	{"deletion of the account", clickControls("Also delete all messages", "Delete account"), dialog},

	{"instance", openPath("/instance/overview", "CPU"), pane},
	{"console", func(p *webtest.Person) {
		p.Post(p.PathOf("general"), "The kettle is still on") // the page shows only channels with recent messages
		p.Go("/instance/console")
		p.See("Busiest channels")
		p.Until(`document.querySelector("aside").innerText.includes("general")`)
		p.Click("Holm: ")
		p.See("Started")
	}, ""},
	{"users", openPath("/instance/users", "oskar"), pane},
	{"server ban", clickControls("Remove recent activity", "oskar", "Ban user"), dialog},
	{"reports of the instance", func(p *webtest.Person) { closeDialogs(p); openPath("/instance/reports", "No reports")(p) }, pane},
	{"quarantine", openPath("/instance/quarantine", "No files in quarantine"), pane},
	{"communities", openPath("/instance/communities", "Heron & Hull"), pane},
	{"invites of the instance", openPath("/instance/invites", "Invite links let"), pane},
	{"server log", openPath("/instance/log", "Affected user"), pane},
	{"storage", openPath("/instance/storage", " free."), pane},
	{"single sign-on", openPath("/instance/sso", "No identity providers yet"), pane},
	{"backups", openPath("/instance/backups", "Last backup"), pane},
	{"email", openPath("/instance/email", "Set up email"), pane},
	{"connection-test", openPath("/instance/calls", "Connection test"), pane},
	{"imports", openPath("/instance/import", "New community name"), pane},
	{"terms", openPath("/instance/terms", "minimum age"), pane},
	{"settings of the instance", openPath("/instance/settings", "Who can create an account"), pane},

	{"community", openPath("C/settings/overview", "Delete community"), pane},
	{"channels", openPath("C/settings/channels", "announcements"), pane},
	{"settings of a channel", clickControls("Slow mode", "Settings for announcements"), dialog},
	{"overrides", func(p *webtest.Person) { p.Click("Permissions"); p.See("Who can see this") }, dialog},
	{"roles", func(p *webtest.Person) { closeDialogs(p); openPath("C/settings/roles", "Assign role to")(p) }, pane},
	{"role order", clickControls("Always last", "Reorder roles"), dialog},
	{"new members", func(p *webtest.Person) { closeDialogs(p); openPath("C/settings/joining", "Rules")(p) }, pane},
	{"raid protection", openPath("C/settings/raids", "Account created"), pane},
	{"members of the community", openPath("C/settings/members", "oskar"), pane},
	{"member page", clickControls("Past actions", "oskar"), pane},
	{"report of a user", func(p *webtest.Person) {
		openGeneral(p)
		if !p.Sees("oskar") {
			clickBehind(panelsButton, "oskar", "Members")(p)
		}
		p.RightClick("oskar")
		p.Click("Report user")
		p.See("Send report")
	}, dialog},
	{"reports", func(p *webtest.Person) {
		p.Click("Send report")
		p.See("Report sent")
		openPath("C/settings/reports", "Spam or scam")(p)
	}, pane},
	{"reply to a report", func(p *webtest.Person) {
		p.ClickOn(`[...document.querySelectorAll("article button")].at(-1)`)
		p.See("Everyone who reported this")
	}, dialog},
	{"custom emoji", func(p *webtest.Person) { closeDialogs(p); openPath("C/settings/emoji", "No custom emoji yet")(p) }, pane},
	{"stickers", func(p *webtest.Person) { p.Click("Stickers"); p.See("No stickers yet") }, pane},
	{"soundboard", openPath("C/settings/soundboard", "No sounds yet"), pane},
	{"AutoMod", openPath("C/settings/automod", "Blocked words"), pane},
	{"AutoMod rule", clickControls("Allowed words", "Add rule: Blocked words"), pane},
	{"alias groups", func(p *webtest.Person) { p.Click("Reset"); openPath("C/settings/groups", "crew")(p) }, pane},
	{"invites of the community", openPath("C/settings/invites", "Everyone's invite links"), pane},
	{"recently deleted", openPath("C/settings/trash", "Restoring lifts the ban"), pane},
	{"bans", openPath("C/settings/bans", "noor"), pane},
	{"log", openPath("C/settings/log", "noor"), pane},
	{"undo actions", func(p *webtest.Person) { p.Click("actions from here on"); p.See("Since") }, dialog},
}

// phoneScreens are those that differ on a phone.
var phoneScreens = []screen{
	{"phone", openPath("/", "Message #general"), ""},
	{"drawer", func(p *webtest.Person) { p.Click("Show channels"); p.See("Jump to") }, ""},
	{"events on a phone", openPath("C/events", "Knot night"), pane},
	{"settings on a phone", openPath("/settings/profile", "Display name"), ""},
	{"members on a phone", openPath("C/settings/members", "oskar"), ""},
}

// TestScreensAreAccessible checks each screen with axe, which finds problems for users of screen readers
// and users with low vision. All screens use one page, because loading it takes longer than the check.
func TestScreensAreAccessible(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t, "--node-name", "Holm")
	bea := server.NewVisitor(t, webtest.Desktop)
	check := func(s screen) { checkAccessibility(t, bea, s) }
	walkToFirstLogin(t, bea, check)
	walkScreens(bea, screens, check)
	bea.Resize(webtest.Phone)
	bea.Open("/") // the scripted close of dialogs above would keep the drawer closed
	bea.See("The kettle is on")
	walkScreens(bea, phoneScreens, check)
}

func walkScreens(p *webtest.Person, list []screen, check func(screen)) {
	for _, s := range list {
		s.open(p)
		check(s)
	}
}

// walkToFirstLogin checks the screens of a visitor, sets the server up and logs its owner in.
func walkToFirstLogin(t *testing.T, bea *webtest.Person, check func(screen)) {
	bea.Open("/")
	bea.See("Set up your server")
	check(screen{name: "set-up"})

	bea.SetUpInstance("bea", "Heron & Hull")
	code := bea.Invite()
	addContent(bea, code)
	webtest.Ask[any](bea, "POST", "/api/messages", map[string]any{
		"channelId": path.Base(bea.PathOf("general")), "spans": []any{map[string]string{"type": "PLAINTEXT", "text": ""}}, "attachments": []string{bea.Upload("plan.png", "image/png", picture(t))},
	})
	bea.LogOut()
	bea.Open("/join/" + code)
	bea.See("Join Heron & Hull")
	check(screen{name: "invitation"})
	bea.Go("/login")
	bea.See("Welcome back")
	check(screen{name: "login"})
	bea.Fill("Username", "bea")
	bea.Fill("Password", webtest.Password)
	bea.Press("Enter")
	bea.See("The kettle is on")
}

// addContent adds a message, a member, a banned user and an alias group, so that no screen is empty.
func addContent(owner *webtest.Person, code string) {
	owner.Post(owner.PathOf("general"), "The kettle is on")
	owner.Register("oskar", code)
	owner.Register("noor", code)
	webtest.Eval[any](owner, `Promise.all([ask("GET", "/api/community/mine"), ask("GET", "/api/users/username/noor")]).then(
		([[community], noor]) => Promise.all([
			ask("POST", "/api/moderation/ban/" + community.id + "/" + noor.id, { reason: "Spam" }),
			ask("POST", "/api/alias-groups/community/" + community.id, { name: "crew" }),
		]))`)
}

// checkAccessibility fails the test for each problem that axe finds. Themes differ only in colors, so each screen is
// checked in one of them, and in both only in a soak test.
func checkAccessibility(t *testing.T, p *webtest.Person, s screen) {
	t.Helper()
	if !webtest.Eval[bool](p, `"axe" in globalThis`) {
		script, err := os.ReadFile(testenv.File(t, "httpapi/web/client/node_modules/axe-core/axe.min.js"))
		if err != nil {
			t.Fatal(err)
		}
		webtest.Eval[bool](p, string(script)+"; true")
	}
	themes := []string{"light", "dark"}
	if !testenv.IsSoak() {
		themes = []string{themes[len(s.name)%len(themes)]}
	}
	for _, theme := range themes {
		problems := webtest.Eval[[]string](p, fmt.Sprintf(`(async () => {
			document.documentElement.dataset.theme = %q;
			const { violations } = await axe.run(document.querySelector(%q) ?? document, { resultTypes: ["violations"] });
			return violations.flatMap(({ help, nodes }) => nodes.map(({ html, any }) => [help, html.slice(0, 200), any[0]?.message].join("\n\t")));
		})()`, theme, cmp.Or(s.part, "html")))
		for _, problem := range problems {
			t.Errorf("%s, %s theme: %s", s.name, theme, problem)
		}
	}
}
