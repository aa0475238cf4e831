package browsertest

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestRepliesAndForwards replies with a swipe and with the keyboard, forwards, and follows a quote to an original that isn't loaded.
func TestRepliesAndForwards(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	general := bea.PathOf("general")
	spans := func(text string) []object { return []object{{"type": "PLAINTEXT", "text": text}} }
	send := func(text string, replyTo any) string {
		body := object{"channelId": path.Base(general), "spans": spans(text), "attachments": []string{}, "replyToId": replyTo}
		return webtest.Ask[struct{ ID string }](bea, "POST", "/api/messages", body).ID
	}
	row := func(text string) string {
		return `[...document.querySelectorAll("[data-message]")].findLast((row) => row.querySelector("[data-anchor]").innerText.includes("` + text + `"))`
	}
	const isWriting = `document.activeElement.matches("textarea")`

	question := send("Who has the **keel** plan?", nil)
	oskar.See("Who has the keel plan?")
	oskar.Until(`document.querySelector("[data-swipes]")`)
	oskar.Swipe(300, 150, webtest.Eval[float64](oskar, row("keel")+`.getBoundingClientRect().bottom - 8`))
	oskar.See("Replying to bea")
	oskar.Until(isWriting + ` && !document.querySelector("dialog[open]")`)
	oskar.Click("Notify bea")
	oskar.See("Silent")
	oskar.Until(isWriting)
	oskar.Open(general) // the draft stays a silent reply
	oskar.See("Silent")
	oskar.Fill("Message #general", "I do")
	oskar.Screenshot("reply-phone")
	oskar.Click("Send")
	oskar.SeeNot("Replying to bea")
	bea.Until(row("I do") + `?.querySelector("a")?.innerText.replace(/\s+/g, " ") === "bea Who has the keel plan?"`)

	webtest.Ask[any](bea, "PATCH", "/api/messages/"+question, object{"spans": spans("Who has the mast plan?")})
	oskar.Until(row("I do") + `?.innerText.includes("mast plan")`)

	replyByKeys := func() {
		bea.Until(isWriting)
		bea.Press("Shift+Tab")
		bea.Until(`document.activeElement.closest("[data-message]")`)
		bea.Press("ArrowDown")
		bea.Until(`document.activeElement === ` + row("I do"))
		bea.Press("r")
		bea.See("Replying to oskar")
		bea.Until(isWriting)
	}
	replyByKeys()
	bea.Press("Escape")
	bea.SeeNot("Replying to oskar")
	replyByKeys()
	bea.Screenshot("reply")
	bea.Say("Bring it along")
	oskar.Until(row("Bring it along") + `?.innerText.includes("@oskar")`)

	bea.Until(isWriting)
	bea.Press("Shift+Tab")
	bea.Until(`document.activeElement.closest("[data-message]")`)
	bea.Press("Enter")
	bea.Until(`document.activeElement.closest("[role=menu]")`)
	bea.Press("f") // also in the menu, which shows it
	bea.Fill("Channel or DM", "announ")
	bea.Screenshot("forward")
	bea.Press("Enter")
	bea.See("Forwarded to #announcements")
	bea.Until(`document.activeElement.closest("[data-message]")`)
	oskar.Go(bea.PathOf("announcements"))
	oskar.See("Forwarded from #general")
	oskar.Screenshot("forwarded-phone")
	bea.Screenshot("replies")

	bea.Press("f")
	bea.Until(`document.querySelector("dialog [role=option]")?.innerText.includes("general")`)
	bea.Fill("Channel or DM", "@osk")
	bea.Settle()
	bea.Until(`!document.querySelector("dialog [role=option]")`) // they are neither friends nor have a DM
	bea.Fill("Channel or DM", "@oskar")
	bea.Until(`document.querySelector("dialog [aria-selected=true]")?.innerText.includes("oskar")`)
	bea.Press("Enter")
	bea.See("Forwarded to oskar")

	for n := range 55 { // more than a page, and so tall that the list doesn't load the next one ahead
		send(strings.Repeat(fmt.Sprintln("Plank", n), 5), nil)
	}
	send("Found it", question)
	bea.Open(general)
	bea.Until(row("Found it") + `?.querySelector("a") && !` + row("mast plan"))
	bea.ClickOn(row("Found it") + `.querySelector("a")`)
	bea.Until(`((box) => box?.top > 0 && box.bottom < innerHeight)(` + row("mast plan") + `?.getBoundingClientRect())`)

	webtest.Ask[any](bea, "DELETE", "/api/messages/"+question, nil)
	bea.See("Original message was deleted")
	bea.SeeNot("mast plan")
}
