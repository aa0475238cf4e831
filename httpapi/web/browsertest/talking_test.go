package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// showsPin is true once the panel of pins lists a message. Until then, "Jump" would find the sidebar's "Jump to".
const showsPin = `document.querySelector("aside[aria-label='Pinned messages']")?.innerText.includes("Jump")`

// TestReactReplyEditPinAndDelete uses all actions of the menu of a message. The other user must see the
// results.
func TestReactReplyEditPinAndDelete(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	bea.Say("Frames 3 to 7 are up")

	menu(oskar, "Frames 3 to 7 are up")
	oskar.Click("React with 👍")
	bea.Click("👍 1")
	oskar.Until(`find("control", "👍 2")`)

	menu(oskar, "Frames 3 to 7 are up")
	oskar.Click("Reply in thread")
	oskar.Fill("Message in this thread", "Frame 5 looks too steep")
	oskar.Press("Enter")
	bea.Click("1 reply")
	bea.See("Frame 5 looks too steep")

	menu(bea, "Frames 3 to 7 are up")
	bea.Click("Edit")
	bea.Fill("Edit", "Frames 3 to 8 are up")
	bea.Press("Enter")
	oskar.See("Frames 3 to 8 are up")

	menu(bea, "Frames 3 to 8 are up")
	bea.Click("Pin")
	oskar.Click("Pinned messages")
	oskar.Until(showsPin)
	oskar.Click("Jump")

	menu(bea, "Frames 3 to 8 are up")
	bea.Click("Delete")
	bea.See("Delete message?")
	bea.Click("Delete")
	oskar.SeeNot("Frames 3 to 8 are up")
}

// menu opens the menu of the first message that contains a text, with a right click.
func menu(p *webtest.Person, text string) {
	row := fmt.Sprintf(`[...document.querySelectorAll("[data-message]")].find((row) => row.innerText.includes(%q))`, text)
	p.Until(row)
	webtest.Eval[bool](p, row+`.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true, clientX: 500, clientY: 300 }))`)
	p.Until(`document.querySelector("[role=menu]:popover-open")`)
}
