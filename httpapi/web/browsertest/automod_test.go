package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestAutoMod has the owner try and save a rule. A member on a phone then reads why a message is blocked, and gets it back.
func TestAutoMod(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open("/join/" + bea.Invite())
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.Say("You old bar**nacle**")
	oskar.Say("Barnacles grow on the hull")
	bea.See("Barnacles grow on the hull")

	bea.Go("/c/" + webtest.Eval[string](bea, `localStorage.getItem("community")`) + "/settings/automod")
	bea.Click("Add rule: Blocked words")
	bea.Fill("Words and phrases", `"bilge rat"; "barnacle"`)
	bea.See("2 entries:")
	bea.Fill("Patterns", "land(lubber")
	bea.Click("Save")
	bea.See("Can't use “land(lubber”")
	bea.Fill("Patterns", "land ?lubber")
	bea.Fill("Explanation", "No insults, please.")
	bea.Click("Start dry run")
	bea.See("Would have caught 1 of")
	bea.See("You old barnacle")
	bea.Screenshot("automod-rule")
	bea.Click("Save")
	bea.See("Block · Alert moderators")
	bea.Screenshot("automod-rules")

	oskar.Say("Ahoy, landlubber")
	oskar.See("Blocked by AutoMod: No insults, please.")
	oskar.Screenshot("automod-blocked")
	oskar.Click("Edit")
	oskar.SeeNot("Blocked by AutoMod")

	bea.Resize(webtest.Phone)
	bea.Click("Edit Blocked words")
	bea.See("Allowed words")
	bea.Screenshot("automod-rule-phone")
	bea.Click("Delete rule")
	bea.See("Delete rule?")
	bea.Click("Delete rule")
	bea.See("No rules yet")
	bea.See("AutoMod rule deleted")
	bea.Go(bea.PathOf("general"))
	oskar.Click("Send")
	bea.See("Ahoy, landlubber")
}
