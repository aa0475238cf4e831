package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

func TestChangeUsername(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	bea.Click("Members")
	bea.See("oskar")

	server.ExecSQL(t, `DELETE FROM reauthentication`)
	oskar.Go("/settings/security")
	oskar.Click("Change username")
	oskar.Fill("New username", "bea")
	oskar.Press("Enter")
	oskar.Fill("Your password", webtest.Password)
	oskar.Press("Enter")
	oskar.See("This username is taken.")
	oskar.Screenshot("change-username")
	oskar.Fill("New username", "Skipper")
	oskar.Press("Enter")
	oskar.See("Username changed")

	bea.RightClick("skipper")
	bea.Click("Member details")
	bea.See("Former usernames")
	bea.See("oskar")
	bea.Screenshot("former-usernames")
}
