package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
	"github.com/rookery-chat/rookery/protocol"
)

// TestPrivateChannel has the owner create a private channel for a role and a member, take the member out, sync the
// channel, and open it. A change that another admin saves in between stays.
func TestPrivateChannel(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())

	community := path.Base(path.Dir(bea.PathOf("general")))
	category := webtest.Ask[protocol.Category](bea, "POST", "/api/categories/community/"+community, object{"name": "Office"})
	bea.Click("Heron & Hull: menu")
	bea.Click("Create channel")
	bea.Fill("Channel name", "budget")
	pickRadio(bea, "Who can see this", "These roles and members")
	bea.Click("Moderator")
	bea.Fill("Add members", "oskar")
	bea.Press("Enter")
	bea.See("@oskar")
	bea.Screenshot("private-new")
	webtest.Eval[bool](bea, `document.querySelector("dialog form").requestSubmit(), true`)
	oskar.See("budget")
	channel := "/api/channels/" + path.Base(oskar.PathOf("budget"))
	stored := func() protocol.ChannelOverrides {
		return webtest.Ask[protocol.ChannelOverrides](bea, "GET", channel+"/overwrites", nil)
	}
	if got := stored(); !got.IsPrivate || len(got.Overrides) != 2 {
		t.Fatalf("the new channel has %+v, want it private with overrides for two roles", got)
	}
	bea.Click("Members")
	bea.Until(`document.querySelector("main aside")?.innerText.includes("oskar")`)
	webtest.Ask[any](bea, "POST", channel+"/move", object{"categoryId": category.ID})

	bea.Click("Actions for budget")
	bea.Click("Channel settings")
	pickRadio(bea, "Section", "Check member")
	bea.Fill("Member", "oskar")
	bea.Click("Add oskar")
	bea.See("They were added to this private channel")
	pickRadio(bea, "Section", "Permissions")
	bea.Click("@oskar")
	bea.Click("Moderator")
	denial := object{"targetType": "EVERYONE", "deny": []string{"ATTACH_FILES"}}
	webtest.Ask[any](bea, "PATCH", channel+"/overwrites", object{"overwrites": []object{denial}})
	bea.Click("Save")
	bea.See("someone else changed these permissions")
	bea.See("2 unsaved changes")
	bea.Screenshot("private-conflict")
	bea.Click("Save")
	bea.SeeNot("unsaved")
	oskar.SeeNot("budget")
	if got := stored(); !got.IsPrivate || len(got.Overrides) != 2 || len(got.Overrides[0].Deny) != 1 {
		t.Errorf("after the conflict, the channel has %+v, want the other admin's denial and one role", got)
	}

	bea.Resize(webtest.Phone)
	bea.Screenshot("private-phone")
	bea.Click("Sync now")
	bea.See("Also sync who sees it")
	bea.Screenshot("private-sync")
	bea.Click("Sync permissions")
	bea.See("except for who sees it")
	if !stored().IsPrivate {
		t.Error("syncing has opened the channel")
	}

	pickRadio(bea, "Who can see this", "Everyone")
	bea.Click("Save")
	oskar.See("budget")
}
