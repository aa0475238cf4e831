package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// written lists the messages of the open conversation that begin with a digit.
const written = `[...document.querySelectorAll("[data-message] [data-anchor]")].map((e) => e.innerText).filter((text) => /^\d/.test(text)).join(", ")`

// TestMessagesSurviveOutages has users send messages while the server is down and while a browser is
// offline. All must arrive later, once and in order. What a user opens during an outage must appear later, too.
func TestMessagesSurviveOutages(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	bea.Say("1 before")
	oskar.See("1 before")
	bea.Settle() // others get a message before it's stored and acknowledged

	oskar.Offline(false) // so that his next WebSocket can be cut off
	server.Kill()
	bea.Say("2 server down")
	bea.Say("3 still down")
	bea.See("2 messages will send")
	bea.Go("/settings/profile") // the client has not loaded the code of this page yet
	bea.See("This page will load once you're reconnected.")
	server.Launch(t)
	oskar.See("3 still down")
	bea.See("Display name")
	bea.Go("/")

	oskar.Offline(true)
	oskar.See("You're offline")
	bea.Say("4 to somebody offline")
	oskar.Until(`!sees("4 to somebody")`)
	oskar.Offline(false)
	oskar.See("4 to somebody offline")
	oskar.Say("5 back again")
	bea.See("5 back again")

	const want = "1 before, 2 server down, 3 still down, 4 to somebody offline, 5 back again"
	for _, p := range []*webtest.Person{bea, oskar} {
		p.Until(written + `.includes("5 back again")`)
		if got := webtest.Eval[string](p, written); got != want {
			t.Errorf("the page shows %s\nwant %s", got, want)
		}
	}

	// The network fails while the client loads.
	oskar.Until(`navigator.serviceWorker.ready.then((worker) => worker.unregister())`) // it has the files
	oskar.Block("*://*:*/assets/texts-en-*")
	oskar.StartOpening("/")
	oskar.Block()
	oskar.See("5 back again")
}
