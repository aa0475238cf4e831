package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestRoleFromEditorToMention has the owner create and move a role, which a member then chooses and is mentioned by.
// The owner deletes it while the member has it.
func TestRoleFromEditorToMention(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	general := bea.PathOf("general")

	bea.Go(path.Dir(general) + "/settings/roles")
	bea.Click("Create role")
	bea.Fill("Role name", "Night watch")
	bea.Click("Green")
	bea.Click("Members can choose this role")
	bea.See("Not available for a role that members choose themselves.")
	bea.Click("Save")
	bea.See("No one has this role")
	bea.Screenshot("role-editor")
	bea.Click("Reorder roles")
	bea.See("Always last")
	bea.Until(`document.querySelector("dialog [data-item]:last-child button").focus(), true`)
	bea.Press("ArrowUp")
	bea.Until(`document.querySelector("dialog [data-item]:last-child").innerText.includes("Moderator")`)
	bea.Screenshot("role-order")
	bea.Click("Save")
	bea.Until(`/Admin.*Night watch.*Moderator.*Member/s.test(document.querySelector("main nav[aria-label=Roles]")?.innerText) &&
		!document.querySelector("dialog[open]")`)
	bea.Until(focusHasReturned)

	oskar.Open(general)
	oskar.Say("Good evening")
	oskar.Click("Show channels")
	oskar.Click("Heron & Hull: menu")
	oskar.Click("Choose roles")
	oskar.Click("Night watch")
	oskar.Screenshot("role-choice")

	bea.Go(general)
	bea.Until(`[...document.querySelectorAll("header [data-user]")].some((name) =>
		name.innerText === "oskar" && name.style.getPropertyValue("--id-text").startsWith("light-dark"))`)
	bea.Say("@Night watch, all well?")
	bea.Until(`document.querySelector("main [style*=background]")?.innerText === "@Night watch"`)
	bea.Screenshot("role-mention")

	bea.Go(path.Dir(general) + "/settings/roles")
	bea.ClickOn(`[...document.querySelectorAll("main nav button")].find((role) => /Night watch\s*1/.test(role.innerText))`)
	bea.Click("Delete role")
	bea.See("1 member will lose this role.")
	bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	bea.SeeNot("Night watch")
	bea.Click("Undo")
	bea.See("Night watch")
}
