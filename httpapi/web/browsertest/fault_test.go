package browsertest

import (
	_ "embed"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/faults.js
var faultsScript string

// TestClientRecoversFromFaults has the server answer a member's requests with 503, and then send data that the client
// can't render. The client must say so, keep the rest usable, and recover without a reload.
func TestClientRecoversFromFaults(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	general := bea.PathOf("general")
	bea.Post(general, "Good morning")
	oskar.RunOnLoad(faultsScript)
	oskar.Open(general)

	// The lists and the permissions come back by themselves.
	oskar.See("Couldn't load your communities and DMs")
	oskar.Until(`unavailable.delete("start.get")`)
	oskar.See("Good morning")
	oskar.See("Heron & Hull")
	oskar.See("Couldn't load your permissions.")
	oskar.Until(`unavailable.delete("permission.mine")`)
	oskar.SeeNot("Couldn't load")
	oskar.Until(`(document.querySelector("[data-message]").focus(), true)`)
	oskar.Press("ArrowUp") // enters the list
	oskar.Press("t")       // only with the permission to send messages, this opens a thread
	oskar.Until(`!!document.querySelector("aside textarea")`)

	// A panel says that it failed instead of being empty.
	oskar.Until(`unavailable.add("pin.list").size`)
	oskar.Click("Pinned messages")
	oskar.See("Couldn't load pinned messages.")
	if oskar.Sees("No pins yet") {
		t.Error("the failure is shown as an empty list")
	}
	oskar.Until(`unavailable.delete("pin.list")`)
	oskar.See("No pins yet")

	// A panel and a message that throw leave the conversation usable.
	oskar.Until(`breaksMembers = true`)
	oskar.Click("Members")
	oskar.See("Couldn't display this.")
	oskar.Until(`!(breaksMembers = false)`)
	oskar.Click("Try again")
	oskar.Until(`document.querySelector("aside")?.innerText.includes("bea")`)
	bea.Post(general, "malformed")
	oskar.See("Couldn't display this message.")
	oskar.Say("Still here")
	bea.See("Still here")
	oskar.See("Good morning")
	oskar.Until(`reported >= 2`)
}
