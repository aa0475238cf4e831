package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestChannelPermissions has the owner make a channel read-only, hide it, and show it to one member again. The member's
// page follows each change. As an admin, the member then joins a private channel.
func TestChannelPermissions(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())

	bea.Click("Heron & Hull: menu")
	bea.Click("Create channel")
	bea.Fill("Channel name", "tides")
	bea.Click("Read-only")
	bea.Screenshot("new-channel")
	webtest.Eval[bool](bea, `document.querySelector("dialog form").requestSubmit(), true`)
	oskar.Click("tides")
	oskar.See("This channel is read-only. Roles that can post here: Admin and Moderator.")
	oskar.Screenshot("read-only")
	oskar.Click("general")

	openPermissions := func() {
		bea.Click("Actions for tides")
		bea.Click("Channel settings")
		pickRadio(bea, "Section", "Permissions")
	}
	openPermissions()
	pickRadio(bea, "Who can see this", "These roles and members")
	bea.Click("Default")
	bea.Click("Save")
	oskar.SeeNot("tides")
	bea.Click("Permission overrides")
	bea.See("Can be assigned by Admin")
	pickRadio(bea, "Section", "Check member")
	bea.Fill("Member", "oskar")
	bea.Click("Add oskar")
	bea.See("This private channel isn't open to them")
	bea.Screenshot("check-member")
	closeDialogs(bea)

	bea.Click("Heron & Hull: menu")
	bea.Click("View as role")
	bea.See("See the channels and controls")
	bea.Until(`find("field", "Role")?.value`)
	webtest.Eval[bool](bea, `document.querySelector("dialog form").requestSubmit(), true`)
	bea.See("You're viewing this community as Member.")
	bea.See("Channel not available")
	bea.SeeNot("tides")
	bea.Screenshot("view-as-role")
	bea.Click("Exit view")
	bea.Until(`!sees("Exit view") && document.activeElement !== document.body`)

	openPermissions()
	bea.Click("Permission overrides")
	bea.Fill("Add member", "oskar")
	bea.Click("Add oskar")
	pickRadio(bea, "View channel", "Allow")
	pickRadio(bea, "Attach files", "Deny")
	bea.Screenshot("overrides")
	bea.Click("Save")
	oskar.See("tides")
	bea.Post(bea.PathOf("tides"), "High water at noon")
	oskar.Click("tides, unread")
	oskar.See("High water at noon")
	oskar.Until(`document.querySelector("form [aria-label*='permission to attach']")?.disabled`)
	bea.Resize(webtest.Phone)
	bea.Screenshot("overrides-phone")

	type object = map[string]any
	community := path.Base(path.Dir(oskar.PathOf("tides")))
	roles, oskarID := "/api/roles/community/"+community, webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	webtest.Ask[any](bea, "POST", "/api/channels", object{"name": "budget", "type": "TEXT", "isPrivate": true, "communityId": community})
	for _, role := range webtest.Ask[struct{ Roles []struct{ ID, Kind string } }](bea, "GET", roles, nil).Roles {
		if role.Kind == "COMMUNITY_ADMIN" {
			webtest.Ask[any](bea, "POST", roles+"/assign", object{"userId": oskarID, "roleId": role.ID})
		}
	}
	oskar.See("budget")
	oskar.Open(oskar.PathOf("budget"))
	oskar.See("You can give yourself access in the channel's settings.")
	oskar.Click("Actions for budget")
	oskar.Click("Channel settings")
	pickRadio(oskar, "Section", "Permissions")
	oskar.See("@bea")
	oskar.Fill("Add members", "oskar")
	oskar.Click("Add oskar")
	oskar.Click("Save")
	oskar.SeeNot("unsaved")
	closeDialogs(oskar)
	oskar.See("No messages yet")
}

// pickRadio selects a radio button in a group.
func pickRadio(p *webtest.Person, group, option string) {
	label := `[...document.querySelectorAll('[role=radiogroup][aria-label="` + group + `"] label')].find((l) => l.innerText === "` + option + `")`
	p.Until(`!!` + label)
	webtest.Eval[bool](p, label+`.click(), true`)
}
