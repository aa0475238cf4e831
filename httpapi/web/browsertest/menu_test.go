package browsertest

import (
	"path"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

const noMenu = `!document.querySelector("[role=menu]")`

// expectEntries waits for an entry of the open menu, and checks that the menu lacks others.
func expectEntries(t *testing.T, p *webtest.Person, present string, absent ...string) {
	t.Helper()
	p.Until(`document.querySelector("[role=menu]:popover-open")?.innerText.includes("` + present + `")`)
	entries := webtest.Eval[[]string](p, `[...document.querySelectorAll("[role^=menuitem]")].map((e) => e.innerText.trim())`)
	for _, entry := range absent {
		if slices.Contains(entries, entry) {
			t.Errorf("the menu has %q, want no %q", entries, entry)
		}
	}
}

// TestContextMenus opens the menus of channels, communities and members in each way, as the owner on a desktop and as a
// member on a phone.
func TestContextMenus(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	oskar.Say("Is the kettle on?")

	bea.RightClick("announcements")
	expectEntries(t, bea, "Delete channel")
	bea.Screenshot("menu-channel")
	bea.Click("Notification settings")
	bea.Click("All messages")
	bea.Until(noMenu)
	bea.Click("announcements")
	bea.Until(`find("control", "Notifications: All messages")`)
	bea.PressMenuKey("Heron & Hull")
	expectEntries(t, bea, "Community settings")
	bea.Screenshot("menu-community")
	bea.Press("Escape")
	bea.Until(noMenu + ` && document.activeElement.title === "Heron & Hull"`)
	bea.Click("general")
	bea.See("Is the kettle on?")
	bea.RightClick("oskar")
	expectEntries(t, bea, "Moderate", "Kick", "Ban")
	bea.Screenshot("menu-member")
	bea.Click("Moderate")
	bea.See("Kick")
	bea.Click("View profile")
	bea.See("@oskar")
	bea.Press("Escape")
	bea.Click("Add community")
	bea.See("Community name")
	bea.Screenshot("add-community")
	bea.Click("Close")

	oskar.Click("Show channels")
	oskar.LongPress("announcements")
	expectEntries(t, oskar, "Copy link", "Channel settings", "Delete channel")
	oskar.Screenshot("menu-channel-phone")
	oskar.Until(`document.querySelector("[role=menu]").getBoundingClientRect().bottom === innerHeight`)
	// A tap above the sheet closes only the sheet, and the long press has not followed the link.
	oskar.ClickAt(380, 100)
	oskar.Until(noMenu + ` && document.querySelector("dialog:modal") && document.title.startsWith("general")`)
	oskar.LongPress("Heron & Hull")
	expectEntries(t, oskar, "Leave community", "Community settings", "Create channel")
	oskar.Screenshot("menu-community-phone")
	oskar.Open(bea.PathOf("announcements")) // it has no messages, so only the member list has the name
	oskar.Click("Conversation options")
	oskar.Click("Members")
	oskar.LongPress("bea")
	expectEntries(t, oskar, "Add friend", "Moderate", "Edit roles")
	oskar.Screenshot("menu-member-phone")
	oskar.Click("Message")
	oskar.Until(`location.pathname.startsWith("/dm/")`)

	oskar.Click("Show channels")
	oskar.LongPress("Heron & Hull")
	oskar.Click("Mute")
	oskar.Click("For 1 hour")
	oskar.Until(noMenu)
	oskar.LongPress("Heron & Hull")
	oskar.Click("Unmute (muted until")
	oskar.Until(noMenu)
	oskar.LongPress("bea")
	oskar.Screenshot("menu-dm-phone")
	oskar.Click("Close DM")
	oskar.Until(`!document.querySelector("a[href^='/dm/']")`)

	oskar.Post(bea.PathOf("announcements"), "Launch is on Friday")
	bea.RightClick("Heron & Hull")
	bea.Click("Mark as read")
	bea.Until(noMenu)
	bea.RightClick("announcements")
	bea.SeeNot("Mark as read")
}

// expectLayout waits until the topmost menu has these entries, with "|" for a divider.
func expectLayout(p *webtest.Person, entries string) {
	p.Until(`[...[...document.querySelectorAll("[role=menu]:popover-open")].at(-1)?.children ?? []]
		.filter((e) => e.matches("button, hr") && e.checkVisibility())
		.map((e) => e.innerText.trim() || "|").join(" ") === "` + entries + `"`)
}

// TestMessageMenu checks the groups and submenus for each kind of user, by mouse, keyboard and touch.
func TestMessageMenu(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	bea.Say("Tea is ready")
	oskar.Say("Is the kettle on?")
	const ofOthers = "| Reply Reply in thread Forward | Copy text Copy link Pin More | Moderate"
	const sanctions = "Select messages Delete as moderator | Warn Time out Kick Ban"

	menu(oskar, "Tea is ready")
	expectLayout(oskar, "| Reply Reply in thread Forward | Copy text Copy link More | Report message")
	menu(bea, "Tea is ready")
	expectLayout(bea, "| Reply Reply in thread Forward Edit | Copy text Copy link Pin More | Delete")
	bea.Press("Escape")

	// There's no room below the pointer. The menu must not end at it.
	webtest.Eval[bool](bea, `[...document.querySelectorAll("[data-message]")].at(-1)
		.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true, clientX: 500, clientY: innerHeight - 120 }))`)
	expectLayout(bea, ofOthers)
	bea.Until(`find("control", "Moderate").getBoundingClientRect().top > innerHeight - 60`)
	bea.Press("ArrowUp")
	bea.Press("ArrowRight")
	expectLayout(bea, sanctions)
	bea.Screenshot("menu-message")
	checkAccessibility(t, bea, screen{name: "submenu", part: menuPart})
	bea.Press("ArrowDown")
	bea.Until(`document.activeElement === find("control", "Delete as moderator")`)
	for _, key := range []string{"ArrowLeft", "Escape"} {
		bea.Press(key)
		expectLayout(bea, ofOthers)
		bea.Until(`document.activeElement === find("control", "Moderate")`)
		bea.Press("Enter")
		expectLayout(bea, sanctions)
	}
	bea.Click("Kick")
	bea.See("Kick oskar")
	bea.Click("Cancel")
	bea.Until(noMenu)

	bea.Resize(webtest.Phone)
	menu(bea, "Is the kettle on?")
	bea.Screenshot("menu-message-phone")
	bea.Click("Moderate")
	expectLayout(bea, sanctions+" | Back")
	bea.Screenshot("submenu-phone")
	bea.Click("Back")
	expectLayout(bea, ofOthers)
	bea.Click("More")
	expectLayout(bea, "Save for later Remind me Mark unread Report message | Back")
	bea.Click("Save for later")
	bea.Until(noMenu + ` && sees("Message saved")`)
}

// TestNewcomerOnPhone follows a user who signs up, joins a second community by its link, swipes through
// images and reads a thread.
func TestNewcomerOnPhone(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open("/join/" + bea.Invite())
	oskar.Fill("Username", "oskar")
	oskar.Fill("Display name", "Oskar Lind")
	oskar.Fill("Password", webtest.Password)
	oskar.Screenshot("sign-up-phone")
	oskar.Click("Join")
	oskar.Say("Which plan is right?")
	bea.See("Oskar Lind")

	webtest.Ask[any](bea, "POST", "/api/messages", map[string]any{
		"channelId": path.Base(general), "spans": []any{map[string]string{"type": "PLAINTEXT", "text": "Both plans"}},
		"attachments": []string{bea.Upload("one.png", "image/png", picture(t)), bea.Upload("two.png", "image/png", picture(t))},
	})
	oskar.Click("one.png")
	oskar.Until(`document.querySelector("dialog:modal")?.ariaLabel === "one.png"`)
	oskar.Swipe(300, 100, 300)
	oskar.Until(`document.querySelector("dialog:modal")?.ariaLabel === "two.png"`)
	oskar.Click("Close")

	oskar.Click("Conversation options")
	oskar.Click("Threads")
	oskar.See("No threads yet")
	menu(bea, "Which plan is right?")
	bea.Click("Reply in thread")
	bea.Fill("Message in this thread", "The one with the keel")
	bea.Press("Enter")
	oskar.SeeNot("No threads yet")
	bea.Click("Threads")
	bea.Until(`document.querySelector("aside")?.innerText.includes("1 reply")`)
	bea.Until(`[...document.querySelectorAll("[data-message]")].find((row) => row.innerText.includes("Both plans"))
		.dispatchEvent(new PointerEvent("pointermove", { bubbles: true, pointerType: "mouse" })) && find("control", "Edit")`)
	bea.Screenshot("threads")
	oskar.Screenshot("threads-phone")
	oskar.Click("Oskar Lind\nWhich plan is right?")
	oskar.See("The one with the keel")
	oskar.Open(webtest.Eval[string](oskar, `location.pathname + location.search`))
	oskar.See("The one with the keel")
	oskar.Click("Close")
	oskar.Until(`location.search === ""`)

	code := webtest.Eval[string](bea, `ask("POST", "/api/community", { name: "Slipway" })
		.then(({ id }) => ask("POST", "/api/invite", { communityIds: [id] })).then(({ code }) => code)`)
	oskar.Click("Show channels")
	oskar.Click("Add community")
	oskar.Fill("Invite link", "https://chat.example.org/join/unknown")
	oskar.Press("Enter")
	oskar.See("This invite is for another server")
	oskar.Screenshot("add-community-phone")
	oskar.Fill("Invite link", webtest.Eval[string](oskar, `location.origin`)+"/join/"+code)
	oskar.Press("Enter")
	oskar.Click("Join Slipway")
	oskar.Click("Show channels")
	oskar.Until(`find("control", "Slipway: menu")`)
}
