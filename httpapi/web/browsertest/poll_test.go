package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// focusHasReturned is a script that tests that no dialog is open, and that something in the page has the focus.
const focusHasReturned = `!document.querySelector("dialog[open]") && document.activeElement !== document.body`

// TestPoll has the owner create a poll, a member vote on two devices, and the owner end it.
func TestPoll(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	// answer is a script that tests an answer's button, which shows its share.
	answer := func(text, share, pressed string) string {
		return `[...document.querySelectorAll("[role=group] > [aria-pressed=` + pressed + `][aria-disabled=false]")]
			.some(({ textContent }) => textContent.includes("` + text + `") && textContent.endsWith(" ` + share + `"))`
	}
	button := func(text string) string {
		return `[...document.querySelectorAll("[role=group] > button")].find(({ textContent }) => textContent.includes("` + text + `"))`
	}

	bea.Click("Create poll")
	bea.Fill("Question", "Where do we row on Sunday?")
	bea.Fill("Answer 1", "Upstream")
	bea.Fill("Answer 2", "Around the island")
	bea.Click("Add answer")
	bea.Until(`document.activeElement.labels?.[0].textContent === "Answer 3"`)
	bea.Type("To the lighthouse")
	bea.Screenshot("poll-dialog")
	bea.Press("Enter")
	bea.Until(focusHasReturned)

	oskar.Until(answer("Upstream", "0%", "false"))
	oskar.ClickOn(button("Upstream"))
	bea.Until(answer("Upstream", "100%", "false"))
	laptop := oskar.SecondTab(webtest.Desktop)
	laptop.Open(bea.PathOf("general"))
	laptop.Until(answer("Upstream", "100%", "true"))
	laptop.ClickOn(button("lighthouse"))
	oskar.Until(answer("lighthouse", "100%", "true") + " && " + answer("Upstream", "0%", "false"))
	oskar.Screenshot("poll-phone")

	bea.Until(answer("lighthouse", "100%", "false"))
	bea.Click("View votes")
	bea.Until(`document.querySelector("dialog[open]")?.textContent.includes("oskar")`)
	bea.Screenshot("poll-voters")
	bea.Press("Escape")
	bea.Until(focusHasReturned)
	bea.Click("End poll")
	bea.See("End poll?")
	bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	bea.Until(focusHasReturned)
	bea.See("Final results")
	bea.Screenshot("poll-ended")
	oskar.See("Winner: To the lighthouse (1 vote)")
}
