package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestGroupLooksLikeOne lets a group shrink to two, and adds the third member again.
func TestGroupLooksLikeOne(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	victor := server.Join(t, webtest.Desktop, "victor", bea.Invite())
	type withID struct{ ID string }
	idOf := func(p *webtest.Person) string { return webtest.Ask[withID](p, "GET", "/api/users/profile", nil).ID }
	group := webtest.Ask[withID](bea, "POST", "/api/direct-messages", map[string]any{"userIds": []string{idOf(oskar), idOf(victor)}}).ID
	bea.Go("/dm/" + group)
	oskar.Go("/dm/" + group)

	webtest.Eval[bool](victor, `ask("DELETE", "/api/direct-messages/`+group+`/members/me").then(() => true)`)
	bea.See("Group with oskar")
	oskar.See("Group with bea")
	oskar.See("victor left the group.")
	bea.Screenshot("group-of-two")

	bea.Click("Members")
	bea.Click("Add members")
	bea.See("enter their exact username")
	bea.Fill("Name", "@victor")
	bea.Click("victor")
	bea.Screenshot("group-add")
	bea.Click("Add")
	oskar.See("bea added victor to the group.")
	oskar.Screenshot("group-lines-phone")
}
