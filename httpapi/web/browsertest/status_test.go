package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestStatus chooses statuses, which another member sees in the member list. Then a friend request gets a badge.
func TestStatus(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	bea.Click("Members")
	for _, step := range []struct{ chosen, seen string }{{"Do not disturb", "Do not disturb"}, {"Invisible", "Offline"}} {
		oskar.ClickOn(`document.querySelector('[title="Set status"]')`)
		oskar.Click(step.chosen)
		oskar.Until(fmt.Sprintf(`document.querySelector('footer i[aria-label=%q]') !== null`, step.chosen))
		bea.Until(fmt.Sprintf(`document.querySelector('li i[aria-label=%q]') !== null`, step.seen))
	}

	webtest.Eval[any](bea, `ask("GET", "/api/users/username/oskar").then(({ id }) => ask("POST", "/api/friends/request/" + id))`)
	oskar.Until(`document.querySelector('[aria-label="Direct messages, 1 unread"]') !== null`)
}

func TestCustomStatus(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	bea.Click("Members")
	oskar.Click(drawerButton)
	openCustomStatus(oskar)
	oskar.Fill("Status", "Varnishing")
	oskar.Screenshot("custom-status")
	oskar.Click("Save")
	bea.See("Varnishing")
	oskar.See("Varnishing")
	oskar.Until(`ask("GET", "/api/users/profile").then((user) => !!user.statusExpiresAt)`)

	openCustomStatus(oskar)
	oskar.Click("Clear status")
	bea.SeeNot("Varnishing")
}

func openCustomStatus(p *webtest.Person) {
	p.ClickOn(`document.querySelector('[title*="Set status"]')`)
	p.Click("Set custom status")
	p.See("Clear after")
}
