package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestCallFromOutside has oskar, on a phone, follow bea's call in a voice channel, and then get her calls in a DM.
func TestCallFromOutside(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.StartWithCalls(t)
	bea := server.NewVisitor(t, webtest.Window{Width: 1280, Height: 720})
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	inspect := func(p *webtest.Person, name string) {
		p.Screenshot(name)
		checkAccessibility(t, p, screen{name: name})
	}
	seeMarks := func(want string) {
		oskar.Until(fmt.Sprintf(`[...document.querySelectorAll("main [aria-label='In voice-chat'] [role=img]")]
			.map((mark) => mark.ariaLabel).join() === %q`, want))
	}
	// The button returns after the last call's message has changed. Until then, "Call" matches that message in the list of DMs.
	startCall := func() { bea.ClickOn(`document.querySelector("main button[aria-label=Call]")`) }

	oskar.Go(oskar.PathOf("voice-chat"))
	oskar.See("No one is in the call")
	oskar.Say("Anyone around?")
	bea.Click("Open chat in voice-chat, ") // the label goes on with the unread mark
	bea.See("Anyone around?")
	bea.See("No one is in the call")
	bea.Screenshot("voice-lobby")
	bea.Click("Join call")
	bea.See("No one else is here yet")
	bea.Click("Turn camera on")
	seeMarks("On camera")
	bea.Click("Turn camera off")
	bea.Click("Mute")
	seeMarks("Muted")
	bea.Click("Deafen")
	seeMarks("Deafened")
	inspect(bea, "voice-chat")
	oskar.Screenshot("voice-chat-phone")

	bea.Click("Hide chat")
	bea.SeeNot("Anyone around?")
	bea.Until(`document.activeElement.matches("main h1")`)
	oskar.Say("Call me")
	bea.Click("Show chat, ")
	bea.See("Call me")
	bea.Until(`!find("control", "Open chat in voice-chat, ")`)

	oskar.Click("Show channels")
	oskar.Until(`find("control", "Open chat in voice-chat")`)
	oskar.LongPress("bea")
	oskar.See("View profile")
	oskar.Press("Escape")
	oskar.Screenshot("voice-drawer")
	oskar.Click("bea")
	oskar.See("Joined")
	oskar.Click("Message")
	oskar.Until(`location.pathname.startsWith("/dm/")`)
	bea.Click("Leave")
	bea.Go(webtest.Eval[string](oskar, "location.pathname"))
	startCall()
	bea.See("Ringing…")
	oskar.Click("Decline")
	bea.See("Declined")
	inspect(bea, "call-declined")
	bea.Click("Leave")
	bea.See("Call not answered")
	oskar.See("Missed call")

	startCall()
	oskar.Click("Decline")
	oskar.See("Started a call")
	oskar.Screenshot("call-line-phone")
	oskar.Click("Join call")
	oskar.Until(`ask("GET", "/api/direct-messages").then(([dm]) => dm.lastMessage.call.answered)`)
	bea.SeeNot("Declined")
	oskar.Click("Leave")
	bea.Click("Leave")
	bea.See("Call ended after")
	bea.Until(`document.querySelectorAll("main [data-message]").length === 2`)
	bea.Screenshot("call-lines")

	// A call that fails returns to the DM only after the user has read why.
	bea.Until(blockSignaling)
	startCall()
	bea.See("blocking the call's WebSocket connection")
	bea.Until(`location.pathname === "/call"`)
	bea.Press("Escape")
	bea.See("Call ended after")
}
