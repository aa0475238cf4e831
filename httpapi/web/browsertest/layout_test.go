package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// seeChannels waits until the sidebar shows exactly these headings and channels.
func seeChannels(p *webtest.Person, want string) {
	p.Until(fmt.Sprintf(`[...document.querySelectorAll("nav :is([data-heading], [data-channel])")]
		.map((row) => row.innerText.trim()).join(", ") === %q`, want))
}

// TestArrangeCommunity has the owner create a community from a template and rearrange it, while a member watches.
func TestArrangeCommunity(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Click("Add community")
	bea.Fill("Community name", "Rowers")
	bea.Click("Club")
	bea.Screenshot("templates")
	bea.Click("Create community")
	seeChannels(bea, "Information, announcements, events, Text channels, general, ideas, off-topic, "+
		"Voice channels, lounge, meeting-room, Board, board")
	bea.See("News for everyone")
	bea.Click("Create channel in Voice channels")
	bea.See("User limit")
	bea.Click("Cancel")
	code := webtest.Eval[string](bea,
		`ask("POST", "/api/invite", { communityIds: [location.pathname.split("/")[2]] }).then(({ code }) => code)`)
	oskar := server.Join(t, webtest.Desktop, "oskar", code)
	oskar.Click("Voice channels")
	oskar.Click("Information") // keeps the open channel
	seeChannels(oskar, "Information, announcements, Text channels, general, ideas, off-topic, Voice channels")

	bea.Until(`document.querySelector("[data-draggable]")`)
	bea.DragAbove("off-topic", "general")
	seeChannels(oskar, "Information, announcements, Text channels, off-topic, general, ideas, Voice channels")
	bea.DragAbove("Text channels", "Information")
	seeChannels(oskar, "Text channels, off-topic, general, ideas, Information, announcements, Voice channels")
	bea.Until(`document.querySelector("[data-heading]").innerText.includes("Text channels")`)
	bea.DragAbove("ideas", "board")
	bea.Screenshot("sync-offer")
	bea.Click("Sync permissions")
	seeChannels(oskar, "Text channels, off-topic, general, Information, announcements, Voice channels")

	bea.RightClick("off-topic")
	bea.Click("Archive channel")
	bea.See("Archive off-topic?")
	bea.Click("Archive channel")
	seeChannels(oskar, "Text channels, general, Information, announcements, Voice channels, Archived")

	bea.See("Archived")
	bea.RightClick("announcements")
	bea.Click("Channel settings")
	bea.Fill("Channel topic", "**Tides** are at https://tides.example. "+strings.Repeat("Ebb and flow. ", 8)+"Bring boots.")
	bea.Screenshot("channel-settings")
	bea.Click("Save")
	bea.SeeNot("unsaved change")
	bea.Click("Close")
	oskar.Until(`document.querySelector("header a[href^='https://tides.example']")`)
	bea.Screenshot("categories")

	bea.Click("Rowers: menu")
	bea.Click("Create category")
	bea.Fill("Category name", "Boats")
	bea.Press("Enter")
	bea.Until(focusHasReturned)
	bea.Click("Create channel in Boats")
	bea.Fill("Channel name", "skiffs")
	bea.Press("Enter")
	seeChannels(oskar, "Text channels, general, Information, announcements, Voice channels, Boats, skiffs, Archived")
	bea.SeeNot("Channel name")
	bea.Click("Create channel in Boats")
	bea.Fill("Channel name", "skiffs")
	bea.Press("Enter")
	bea.See("Choose another name or category")
	bea.Click("Cancel")

	bea.Click("Rowers: menu")
	bea.Click("Community settings")
	bea.Click("Channels")
	bea.Click("Restore off-topic")
	bea.Until(`find("control", "Move off-topic") && select(find("control", "Move general"))`)
	bea.Press("ArrowUp")
	bea.See("Moved general to position 1 of 2 in Text channels")
	bea.Press("ArrowUp")
	seeChannels(oskar, "general, Text channels, off-topic, Information, announcements, Voice channels, Boats, skiffs")
	bea.See("Moved general to position 1 of 1")
	bea.Screenshot("arrange")
	bea.Click("Delete Boats")
	bea.Click("Delete category")
	seeChannels(oskar, "general, skiffs, Text channels, off-topic, Information, announcements, Voice channels")

	phone := bea.SecondTab(webtest.Phone)
	phone.Open(webtest.Eval[string](oskar, `location.pathname`))
	phone.See("Tides")
	phone.Screenshot("topic-phone")
	phone.Click("Show full topic")
	phone.Until(`document.querySelector("dialog:modal")?.innerText.includes("Bring boots.")`)
	phone.Click("Close")
	phone.Click("Show channels")
	phone.Until(`document.querySelector("[data-draggable]")`)
	phone.HoldAndDragAbove("skiffs", "off-topic")
	seeChannels(oskar, "general, Text channels, skiffs, off-topic, Information, announcements, Voice channels")
	phone.Screenshot("categories-phone")
}
