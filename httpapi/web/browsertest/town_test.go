package browsertest

import (
	_ "embed"
	"fmt"
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/town.js
var townScript string

// TestBusyServer has a member and the owner work on a server with many channels, roles and communities. "make pictures"
// copies its screenshots whose names begin with "guide-" into the manual.
func TestBusyServer(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUpInstance("bea", "Heron & Hull")
	first := bea.Invite()
	all := webtest.Eval[string](bea, townScript)
	oskar := server.Join(t, webtest.Desktop, "oskar", first)
	webtest.Ask[any](oskar, "POST", "/api/invite/"+all+"/accept", nil)
	bea.Register("noor", first)
	bea.Open(bea.PathOf("deals"))
	quietAndFind(bea, oskar)
	arrangeCommunities(oskar)
	searchAndMeetStranger(bea, oskar)
	manageBusyServer(bea, oskar)
	oskar.Resize(webtest.Phone)
	oskar.Open(oskar.PathOf("weather-and-tide-reports"))
	oskar.Until(`((name) => name?.innerText && name.scrollWidth <= name.clientWidth)(document.querySelector("main h1 > span"))`)
	oskar.Screenshot("phone-chat")
}

func quietAndFind(bea, oskar *webtest.Person) {
	oskar.RightClick("Market")
	oskar.Click("Mute")
	oskar.Click("Until I turn it back on")
	oskar.Click("Heron & Hull: menu")
	oskar.Click("Notifications")
	oskar.Click("Hide muted channels")
	oskar.SeeNot("deals")
	oskar.Screenshot("guide-notifications")
	closeDialogs(oskar)
	mention(bea, "oskar", "oars are half price at https://example.org/oars")
	oskar.Click("New mentions")
	oskar.Until(`document.activeElement.title === "deals"`)

	spans := func(text string) []any { return []any{map[string]string{"type": "PLAINTEXT", "text": text}} }
	post := webtest.Ask[struct{ ID string }](oskar, "POST", "/api/messages",
		map[string]any{"channelId": path.Base(oskar.PathOf("help")), "spans": spans("Which varnish for oak?"), "attachments": []string{}})
	for _, text := range []string{"Tung oil first.", "Then six thin coats."} {
		webtest.Ask[any](bea, "POST", "/api/threads/"+post.ID+"/replies", map[string]any{"spans": spans(text)})
	}
	oskar.Click("Inbox, 3 new")
	oskar.See("2 replies")
	oskar.See("Heron & Hull › #help › Which varnish for oak?")
	oskar.Until(`find("control", "Information").scrollIntoView(), sees("New mentions")`)
	oskar.Screenshot("guide-inbox")
	oskar.Open(oskar.PathOf("general"))
	oskar.Press("Ctrl+K")
	oskar.Fill("Jump to", "varnish")
	oskar.Press("Enter")
	oskar.See("Tung oil first.")
}

func arrangeCommunities(oskar *webtest.Person) {
	beginsWith := func(names string) {
		oskar.Until(fmt.Sprintf(`[...document.querySelectorAll("[data-folder] > button, [data-community]")].map((e) => e.title).join().startsWith(%q)`, names))
	}
	second := webtest.Eval[string](oskar, `document.querySelectorAll("[data-community]")[1].title`)
	oskar.DragAbove(second, "Heron & Hull, 1 mention")
	beginsWith(second + ",Heron & Hull")
	oskar.PressMenuKey(second)
	oskar.Click("Move to folder")
	oskar.Fill("New folder", "Hobbies")
	oskar.Press("Escape")
	oskar.Click("Keep editing")
	oskar.Click("Save")
	oskar.Click("Hobbies")
	oskar.Press("Shift+ArrowDown")
	beginsWith("Heron & Hull,Hobbies")
	oskar.Open(oskar.PathOf("general"))
	beginsWith("Heron & Hull,Hobbies")
}

func searchAndMeetStranger(bea, oskar *webtest.Person) {
	for typed, want := range map[string]string{":thumb": "👍", ":fir": "🔥", ":hear": "❤"} {
		oskar.Fill("Message #general", typed)
		oskar.Until(fmt.Sprintf(`document.querySelector("[role=option]")?.innerText.includes(%q)`, want))
	}
	oskar.Press("Ctrl+Shift+F")
	oskar.Fill("Search messages", "mentions:me has:link from:noor from: be")
	oskar.Until(`document.querySelector("search [role=option]")?.innerText.includes("bea")`)
	oskar.See("oars are half price")
	oskar.Screenshot("search-suggestions")
	oskar.Press("Enter")
	oskar.Until(`document.activeElement.value.endsWith("from:bea ")`)
	link := webtest.Eval[string](oskar, `document.querySelector("aside li a").href`)

	id := webtest.Ask[struct{ ID string }](bea, "GET", "/api/users/username/oskar", nil).ID
	dm := "/dm/" + webtest.Ask[struct{ ID string }](bea, "POST", "/api/direct-messages", map[string]any{"userIds": []string{id}}).ID
	bea.Go(dm)
	bea.Say("Seen this? " + link)
	bea.See("#deals › Message")
	oskar.Open(dm)
	oskar.See("isn't your friend. You're both in")
	oskar.Screenshot("stranger")
	bea.Click("Pinned messages")
	bea.See("No pins yet")
	menu(oskar, "Seen this?")
	oskar.Click("Pin")
	bea.See("Unpin")
	oskar.Say("Thanks!")
	oskar.SeeNot("isn't your friend")
	oskar.Press("Ctrl+Shift+F")
	oskar.Fill("Search messages", "pinned:true ")
	oskar.See("1 message")
}

func manageBusyServer(bea, oskar *webtest.Person) {
	staff := bea.PathOf("moderators")
	oskar.Go(oskar.PathOf("general"))
	bea.Go(staff)
	bea.Click("Members")
	bea.Until(`document.querySelector("main aside")?.innerText.includes("bea") && !sees("oskar")`)
	bea.Click("Actions for moderators")
	bea.Click("Channel settings")
	pickRadio(bea, "Section", "Permissions")
	bea.Click("Helper")
	bea.See("1 unsaved change")
	bea.Screenshot("guide-access")
	bea.Click("Save")
	bea.See("Permissions saved")
	closeDialogs(bea)
	bea.Click("Actions for moderators")
	bea.Click("Duplicate channel")
	bea.Click("Create channel")
	bea.See("moderators-copy")
	oskar.SeeNot("moderators")

	bea.Open(path.Dir(staff) + "/settings/members")
	bea.See("3 members")
	bea.Click("Select all")
	bea.Click("Select noor")
	bea.See("2 selected")
	bea.Screenshot("guide-members")
	bea.Click("Add or remove role")
	bea.Until(`((list) => list && (list.value = [...list.options].find((o) => o.text === "Helper").value, list.dispatchEvent(new Event("change"))))(find("field", "Role"))`)
	bea.Click("Add role")
	bea.See("Applied to 2 of 2.")
	oskar.See("moderators-copy")

	bea.Click("You")
	bea.Fill("Status", "Varnishing")
	bea.See("1 unsaved change")
	webtest.Eval[bool](bea, `history.back(), true`)
	bea.See("Save or reset your changes first.")
	bea.Click("Reset")
}
