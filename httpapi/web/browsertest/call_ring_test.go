package browsertest

import (
	_ "embed"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

//go:embed testdata/alert.js
var alertProbes string

// TestCallRing has bea call oskar, whose windows have no focus.
func TestCallRing(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	const (
		noFocus    = `document.hasFocus = () => false`
		isNotified = `notifications().map(({ title }) => title).join() === "bea is calling you"`
		isQuiet    = `navigator.locks.query().then(({ held }) => !held.some(({ name }) => name === "ringtone") && !notifications().length)`
	)
	server := webtest.StartWithCalls(t)
	window := webtest.Window{Width: 900, Height: 600}
	bea := server.NewVisitor(t, window)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, window, "oskar", bea.Invite())
	oskarID := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	dm := webtest.Ask[struct{ ID string }](bea, "POST", "/api/direct-messages", map[string]any{"userIds": []string{oskarID}}).ID
	bea.Go("/dm/" + dm)
	startCall := func() { bea.ClickOn(`document.querySelector("main button[aria-label=Call]")`) }

	// The app opens during the ring.
	startCall()
	oskar.See("is calling you")
	oskar.RunOnLoad(alertProbes + noFocus)
	oskar.Open("/")
	oskar.See("is calling you")
	oskar.Until(isNotified)
	oskar.Press("a") // lets the page play sound
	oskar.Until(`hasPlayed("ring")`)
	oskar.Click("Decline")
	oskar.Until(isQuiet)
	bea.See("Declined")

	second := oskar.SecondTab(window)
	second.RunOnLoad(alertProbes + noFocus)
	second.Open("/")
	if second.Sees("is calling you") {
		t.Error("a declined call rings again")
	}
	bea.Click("Leave")

	startCall()
	second.See("is calling you")
	second.Until(isNotified)
	bea.Click("Leave")
	second.See("called you")
	second.Until(isQuiet)

	webtest.Ask[any](second, "PUT", "/api/notifications/settings", map[string]any{"doNotDisturb": true})
	startCall()
	second.Until(`/0:0[2-9]|0:[12]/.test(document.querySelector("[role=alertdialog]")?.textContent)`)
	if !webtest.Eval[bool](second, isQuiet) {
		t.Error("a call alerts despite Do Not Disturb")
	}
}
