package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestUndoDeletion deletes and restores a channel and a community while a member watches, and chooses an owner.
func TestUndoDeletion(t *testing.T) {
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	oskar.Say("Is the kettle on?")
	general := bea.PathOf("general")

	bea.RightClick("general")
	bea.Click("Delete channel")
	bea.See("For 14 days, admins can restore it")
	bea.Click("Delete channel")
	oskar.SeeNot("Is the kettle on?")
	bea.Click("Heron & Hull: menu")
	bea.Click("Community settings")
	bea.Click("Recently deleted")
	bea.See("Kept until")
	bea.Screenshot("trash-channels")
	bea.Click("Restore general")
	bea.See("No recently deleted channels.")
	oskar.Go(general)
	oskar.See("Is the kettle on?")

	bea.Click("Overview")
	bea.Click("Delete community")
	bea.Fill("Type Heron & Hull to confirm", "\u2068Heron & Hull\u2069") // as copied from a right-to-left label
	bea.Press("Enter")
	oskar.SeeNot("Is the kettle on?")
	bea.See("Kept until")
	bea.Screenshot("trash-communities")
	bea.Click("Restore Heron & Hull")
	bea.See("Is the kettle on?")
	bea.Say("It is now")
	oskar.Go(general)
	oskar.See("It is now")

	bea.Click("Heron & Hull: menu")
	bea.Click("Community settings")
	bea.Click("Choose an owner")
	bea.Fill("New owner", "osk")
	bea.Click("Make oskar the owner")
	bea.See("@oskar will become an admin")
	bea.Click("Transfer ownership")
	bea.Fill("Your password", webtest.Password)
	bea.Press("Enter")
	bea.SeeNot("@oskar will become an admin")
	bea.See("oskar")
	bea.Screenshot("owner")
}
