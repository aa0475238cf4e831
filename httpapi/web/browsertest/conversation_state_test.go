package browsertest

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestConversationSaysWhatIsPossible changes a channel and the permissions of a member who has it open.
func TestConversationSaysWhatIsPossible(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	page := bea.PathOf("general")
	channel, roles := "/api/channels/"+path.Base(page), "/api/roles/community/"+path.Base(path.Dir(page))
	var memberRole string
	for _, role := range webtest.Ask[struct{ Roles []struct{ ID, Kind string } }](bea, "GET", roles, nil).Roles {
		if role.Kind == "MEMBER" {
			memberRole = roles + "/" + role.ID
		}
	}
	allow := func(actions ...string) {
		webtest.Ask[any](bea, "PUT", memberRole, object{"actions": append(actions, "READ_COMMUNITY", "READ_CHANNEL", "READ_MESSAGE")})
	}
	oskar.Open(page)
	oskar.Until(`document.querySelector("main h1")?.innerText === "general"`)

	webtest.Ask[any](bea, "PATCH", channel, object{"slowmodeSeconds": 120})
	oskar.See("Slow mode is on: 2 minutes between messages.")
	oskar.Say("First")
	oskar.See("you can send another message in")
	oskar.Say("Second")
	oskar.See("Slow mode: sending in")
	webtest.Ask[any](bea, "PATCH", channel, object{"slowmodeSeconds": 0})
	oskar.SeeNot("Slow mode")
	bea.See("Second")

	oskar.Click("Conversation options")
	oskar.Until(`find("control", "Members")`)
	oskar.Press("Escape")
	allow()
	oskar.See("You don't have permission to send messages in this channel.")
	oskar.Click("Conversation options")
	oskar.Until(`!document.querySelector("main textarea") && sees("Threads") && !find("control", "Members")`)

	allow("CREATE_MESSAGE", "UPDATE_CHANNEL")
	private := webtest.Ask[struct{ ID string }](bea, "POST", "/api/channels",
		object{"name": "budget", "type": "TEXT", "isPrivate": true, "communityId": path.Base(path.Dir(page))}).ID
	oskar.Open(path.Dir(page) + "/" + private)
	oskar.See("This channel is private.")
	oskarID := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	webtest.Ask[any](bea, "POST", "/api/channel-membership", object{"channelId": private, "userId": oskarID})
	oskar.See("No messages yet")

	webtest.Ask[any](bea, "DELETE", "/api/channels/"+private, nil)
	oskar.See("Channel not available")
	oskar.Until(`!document.querySelector("main textarea")`)
	oskar.Click("Go to another channel")
	oskar.See("Second")

	oskar.Click("Show channels")
	oskar.Click("Direct messages")
	oskar.Until(`location.pathname === "/friends" && document.querySelector("dialog[open] [aria-label='New message']")`)

	// The reset ends the login of this browser while the page is open.
	token := webtest.Ask[struct{ Token string }](bea, "POST", "/api/users/admin/"+oskarID+"/password-reset", nil).Token
	oskar.Open("/reset?token=" + token)
	oskar.Fill("New password", "new-"+webtest.Password)
	oskar.Click("Change password")
	oskar.Until(`localStorage.getItem("was-in") === null && sees("Password changed")`)
}

// TestUnfinishedWorkLastsUntilLogout leaves a channel while scrolled up and in the middle of an edit.
func TestUnfinishedWorkLastsUntilLogout(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	for i := range 3 {
		bea.Post(bea.PathOf("general"), fmt.Sprint("Plank ", i, strings.Repeat("\nand a nail", 40)))
	}
	bea.Say("The keel is")
	bea.Until(lastRow + `?.innerText.includes("The keel is")`)
	bea.Press("ArrowUp")
	bea.Fill("Edit", "The keel is laid")

	const view = `document.querySelector("[aria-label=Messages]")`
	bea.Until(`(` + view + `.scrollTop = 700, sees("Jump to present"))`)
	// The page keeps a row in place, whatever loads above it.
	const rowTop = `[...` + view + `.querySelectorAll("li")].find((row) => row.innerText.includes("Plank 1"))?.getBoundingClientRect().top`
	before := webtest.Eval[float64](bea, rowTop)
	bea.Click("announcements")
	bea.Fill("Message #announcements", "Launch on Friday")
	bea.Click("general")
	bea.Until(`find("field", "Edit")?.value === "The keel is laid" && Math.abs(` + rowTop + ` - (` + fmt.Sprint(before) + `)) < 2`)

	const hasDraft = `Object.values(localStorage).some((value) => value.includes("Launch on Friday"))`
	bea.Until(hasDraft)
	bea.Go("/settings/profile")
	bea.Click("Log out")
	bea.Until(`find("field", "Password") && !` + hasDraft)
}
