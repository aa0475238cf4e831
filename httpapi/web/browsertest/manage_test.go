package browsertest

import (
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestManageCommunity has the owner create a private channel, an invite and a role, and then time out and
// ban a member.
func TestManageCommunity(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")

	bea.Click("Create channel")
	bea.Fill("Channel name", "harbour-masters")
	pickRadio(bea, "Who can see this", "These roles and members")
	bea.Click("Create channel")
	bea.SeeNot("Channel name")

	bea.Click("Invite people")
	bea.Until(`find("field", "Link")?.value`)
	link := webtest.Eval[string](bea, `find("field", "Link").value`)
	bea.Click("Close")
	oskar := server.NewVisitor(t, webtest.Desktop)
	oskar.Open(strings.TrimPrefix(link, server.URL))
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.See("general")
	if oskar.Sees("harbour-masters") {
		t.Error("a user without access sees a private channel")
	}
	bea.Click("Members")
	bea.Until(`document.querySelector("aside")?.innerText.includes("bea")`)
	if webtest.Eval[bool](bea, `document.querySelector("aside").innerText.includes("oskar")`) {
		t.Error("the members of a private channel include a user without access")
	}

	bea.Click("Heron & Hull: menu")
	bea.Click("Community settings")
	bea.Click("Roles")
	bea.Click("Create role")
	bea.Fill("Role name", "Ringer")
	bea.Click("Manage channels")
	bea.Click("Create invites")
	bea.Click("Save")
	bea.Fill("Assign role to", "oskar")
	bea.Press("Enter") // picks him as soon as the search has found him
	bea.See("1 member has this role")
	oskar.Click("Heron & Hull: menu")
	oskar.See("Create channel")

	// Without member invites, his link is for people with an account: he may not invite people to the server.
	webtest.Ask[any](bea, "PATCH", "/api/instance/settings", map[string]any{"memberInvites": false})
	oskar.Open("/")
	oskar.Click("Invite people")
	oskar.See("people who already have an account")
	oskar.Until(`find("field", "Link")?.value`)
	link = webtest.Eval[string](oskar, `find("field", "Link").value`)
	oskar.Click("Close")
	noor := server.NewVisitor(t, webtest.Desktop)
	noor.Open("/healthz")
	noor.Register("noor", webtest.Ask[struct{ Code string }](bea, "POST", "/api/invite", map[string]any{"communityIds": []string{}}).Code)
	noor.Open(strings.TrimPrefix(link, server.URL))
	noor.See("You need an account on this server to use this invite.")
	noor.Fill("Username", "noor")
	noor.Fill("Password", webtest.Password)
	noor.Click("Log in")
	noor.Click("Join")
	noor.See("general")

	code := link[strings.LastIndex(link, "/")+1:]
	bea.Click("Members")
	bea.Click("Invites")
	bea.See("Created by oskar")
	bea.Screenshot("invites")
	bea.Fill("Search by code or creator", link)
	bea.SeeNot("Created by bea")
	bea.Click("Delete " + code)
	bea.See("Members who used it stay.")
	bea.Click("Delete")
	bea.See("No invites found.")

	bea.Click("Members")
	bea.Click("Actions for oskar")
	bea.Click("Time out")
	bea.Fill("Reason", "One outboard per person, please.")
	bea.Click("Time out for 1 hour")
	oskar.See("You're timed out in Heron & Hull until")
	oskar.See("One outboard per person, please.")
	oskar.Open("/") // after a reload the reason comes from the server
	oskar.See("One outboard per person, please.")

	bea.Click("Actions for oskar")
	bea.Click("Ban")
	bea.Click("Ban oskar")
	oskar.See("You're banned from Heron & Hull")
	oskar.Click("Got it")
	oskar.SeeNot("general")
}
