package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestOwnAccount changes the own display name, theme and password. The other user must see the new name,
// and the changes must survive a reload.
func TestOwnAccount(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	oskar.See("Welcome to Heron & Hull")

	bea.Open("/settings/profile")
	bea.Fill("Display name", "Beatrix")
	bea.Click("Save")
	oskar.See("Beatrix")

	bea.Click("Appearance")
	bea.Click("Dark")
	bea.Open("/settings/security")
	bea.Until(`getComputedStyle(document.documentElement).colorScheme === "dark"`)
	bea.Fill("Current password", "not-"+webtest.Password)
	bea.Fill("New password", "new-"+webtest.Password)
	bea.Click("Change password")
	bea.See("Incorrect password.")
	bea.Fill("Current password", webtest.Password)
	bea.Click("Change password")
	bea.See("Password changed")
	bea.Click("Profile")
	bea.See("Beatrix")
}
