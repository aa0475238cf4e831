package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestChangesByOthers checks that open pages show a friend request, its answer and a new group without a
// reload.
func TestChangesByOthers(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	code := bea.Invite()
	oskar := server.Join(t, webtest.Desktop, "oskar", code)
	bea.Register("noor", code)
	for _, p := range []*webtest.Person{bea, oskar} {
		p.Open("/friends")
		p.See("No friends yet")
	}

	bea.Fill("Add friend", "oskar")
	bea.Click("Send request")
	oskar.Click("Accept")
	bea.See("Online")

	bea.Click("New message")
	bea.Fill("Name", "osk")
	bea.Click("oskar")
	bea.Fill("Name", "noo")
	bea.Click("noor")
	bea.Fill("Group name", "Slipway crew")
	bea.Click("Create group")
	oskar.See("Slipway crew")

	bea.Click("Members")
	bea.Click("Edit group")
	bea.Fill("Group name", "Night watch")
	bea.Attach("Choose icon", "owl.png", picture(t))
	bea.Click("Save")
	oskar.See("Night watch")
	oskar.Until(`[...document.querySelectorAll("a[href^='/dm/'] img")].some((picture) => picture.naturalWidth > 0)`)
}

// TestUnreadOnAllDevices marks messages as unread and reads them. All devices of the user must show the
// same count. A new notification level must reach them, too.
func TestUnreadOnAllDevices(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	other := server.NewVisitor(t, webtest.Desktop)
	other.Open("/login")
	other.Fill("Username", "oskar")
	other.Fill("Password", webtest.Password)
	other.Click("Log in")
	other.See("general")

	bea.Open("/friends")
	bea.Click("New message")
	bea.Fill("Name", "osk")
	bea.Click("oskar")
	bea.Click("Message")
	bea.Say("Tide is at eleven.")
	bea.Say("Bring the rope.")
	unread := func(n string) string {
		return `document.querySelector('[aria-label="Direct messages` + n + `"]') !== null`
	}
	other.Until(unread(", 2 unread"))

	oskar.Open("/friends")
	oskar.Click("bea")
	oskar.See("Bring the rope.")
	other.Until(unread(""))
	webtest.Eval[bool](oskar, `document.querySelector("[data-message]").dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, clientX: 600, clientY: 300 }))`)
	oskar.Click("More")
	oskar.Click("Mark unread")
	other.Until(unread(", 2 unread"))
	other.Open("/friends") // after a reload the count comes from the server
	other.Until(unread(", 2 unread"))
	other.Click("bea")
	other.See("Bring the rope.")
	oskar.Until(unread(""))

	// So does the notification level of a channel.
	general := oskar.PathOf("general")
	oskar.Open(general)
	other.Open(general)
	other.Click("Notifications")
	other.See("Default (only mentions)")
	oskar.Click("Notifications")
	oskar.Click("Nothing")
	other.Until(`find("control", "Notifications: Nothing") !== undefined`)
}
