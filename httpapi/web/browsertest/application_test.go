package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestApplication has a visitor apply on a phone, and wait there until the community opens.
func TestApplication(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	community := webtest.Eval[string](bea, `localStorage.getItem("community")`)
	bea.Go("/c/" + community + "/settings/joining")
	bea.Click("By approval")
	bea.Click("Add question")
	bea.Fill("Question 1", "What do you row?")
	bea.Click("Save")
	bea.SeeNot("unsaved change")
	invite := webtest.Ask[struct{ Code string }](bea, "POST", "/api/invite/community/"+community, map[string]any{})

	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open("/join/" + invite.Code)
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Create account")
	oskar.Fill("What do you row?", "A skiff")
	oskar.Click("Send application")
	oskar.See("Waiting for approval")

	bea.Go("/c/" + community + "/settings/reports")
	bea.See("A skiff")
	bea.Click("Approve")
	oskar.SeeNot("Waiting for approval")
	oskar.Say("Ahoy")
}
