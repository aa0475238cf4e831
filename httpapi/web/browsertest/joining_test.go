package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestJoining has a new member accept the rules on a phone and choose a nickname, by which the owner then mentions and
// finds him.
func TestJoining(t *testing.T) {
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	community := webtest.Eval[string](bea, `localStorage.getItem("community")`)
	webtest.Ask[any](bea, "POST", "/api/roles/community/"+community, map[string]any{"name": "Rowers", "actions": []string{}, "selfAssignable": true})
	bea.Go("/c/" + community + "/settings/joining")
	bea.Fill("Rules", "1. **No wake** in the harbor\n2. Be kind")
	webtest.Eval[bool](bea, `{
		const select = document.querySelector("main select");
		select.value = [...select.options].find(({ text }) => text === "#general").value;
		select.dispatchEvent(new Event("change", { bubbles: true }));
	}`)
	bea.See("2 unsaved changes")
	bea.Screenshot("joining-settings")
	bea.Click("Save")
	bea.SeeNot("unsaved changes")

	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open("/join/" + bea.Invite())
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Join")
	oskar.See("No wake in the harbor")
	oskar.Click("Not now")
	oskar.See("Accept this community's rules to send messages.")
	oskar.Screenshot("joining-pending")
	bea.Click("Members")
	bea.See("Pending")
	bea.Screenshot("joining-members")
	bea.Go(bea.PathOf("general"))

	oskar.Click("Read rules")
	oskar.See("No wake in the harbor")
	oskar.Click("Accept rules")
	oskar.See("Rowers")
	oskar.Screenshot("joining-welcome")
	oskar.Click("Done")
	oskar.Say("Ahoy")
	bea.See("Joined the community.")
	bea.See("Ahoy")

	oskar.Click("Show channels")
	oskar.Click("Heron & Hull: menu")
	oskar.Click("Change nickname")
	oskar.Fill("Nickname", "Little Wren")
	oskar.Screenshot("joining-nickname")
	oskar.Click("Save")
	oskar.Until(`!find("field", "Nickname") && document.activeElement !== document.body`)
	bea.See("Little Wren")
	bea.Say("Hello @Little Wren!")
	bea.Until(`find("control", "@Little Wren")`)
	bea.Press("Ctrl+Shift+F")
	bea.Fill("Search messages", "from:little ahoy")
	bea.See("1 message")
	bea.Screenshot("joining-channel")
}
