package web_test

import (
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestResetLinkIsShown has the owner create a reset link for a member, who sees that at once and after the next start.
func TestResetLinkIsShown(t *testing.T) {
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	id := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	const notice = "@bea created a password reset link for this account."

	webtest.Ask[any](bea, "POST", "/api/users/admin/"+id+"/password-reset", nil)
	oskar.See(notice)
	oskar.Open("/")
	oskar.See(notice)
	oskar.Screenshot("link-notice")
	oskar.Click("Dismiss notice")
	oskar.SeeNot(notice)
	oskar.Open("/settings/security")
	oskar.See(notice)
	oskar.Screenshot("link-events")
}
