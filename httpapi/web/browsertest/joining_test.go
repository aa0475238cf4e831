package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestJoining has a new member accept the rules on a phone and choose a nickname, by which the owner then mentions and
// finds him.
func TestJoining(t *testing.T) {
	testenv.Part(t, "browser")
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
	bea.See("Rules not accepted")
	bea.Screenshot("joining-members")
	bea.Go(bea.PathOf("general"))

	oskar.Click("Read rules")
	oskar.See("No wake in the harbor")
	oskar.Click("Accept rules")
	oskar.See("Rowers")
	oskar.Screenshot("joining-welcome")
	oskar.Click("Done")
	oskar.Say("Ahoy")
	bea.See("joined the community.")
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

func TestInviteShowsDailyLimit(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	community := webtest.Eval[string](bea, `localStorage.getItem("community")`)
	bea.Go("/instance/settings")
	bea.Fill("New accounts per member per day", "120")
	bea.Click("Save")
	bea.SeeNot("unsaved change")

	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	type created struct{ ID string }
	roles := "/api/roles/community/" + community
	role := webtest.Ask[created](bea, "POST", roles, map[string]any{"name": "Teacher", "actions": []string{"CREATE_INVITE"}})
	user := webtest.Ask[created](oskar, "GET", "/api/users/profile", nil)
	webtest.Ask[any](bea, "POST", roles+"/assign", map[string]any{"userId": user.ID, "roleId": role.ID})
	oskar.Open("/c/" + community + "/settings/invites")
	oskar.Click("Invite people")
	oskar.See("Daily limit for new accounts from your invites: 120.")
	oskar.Screenshot("invite-limit")
	oskar.Press("Escape")
	oskar.See("New accounts per day: up to 120")
}
