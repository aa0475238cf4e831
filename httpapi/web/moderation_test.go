package web_test

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestModerateMessages has a moderator delete selected messages, remove reactions, and ban a user who has left.
func TestModerateMessages(t *testing.T) {
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	bea.Post(general, "The kettle is on")
	for _, text := range []string{"first spam", "second spam", "third spam", "last spam"} {
		oskar.Post(general, text)
	}
	page := webtest.Ask[struct{ Messages []struct{ ID string } }](oskar, "GET", "/api/messages/channel/"+path.Base(general), nil)
	for _, emoji := range []string{"👎", "🤡"} {
		webtest.Ask[any](oskar, "POST", "/api/messages/reactions", map[string]string{"messageId": page.Messages[4].ID, "emoji": emoji})
	}
	bea.See("🤡")

	menu(bea, "first spam")
	bea.Click("Select messages")
	bea.See("1 selected")
	bea.ClickOn(`[...document.querySelectorAll("[data-message]")].find((row) => row.innerText.includes("second spam"))?.querySelector("input")`)
	bea.See("2 selected")
	bea.Screenshot("selection")
	bea.Fill("Message", "")
	for range 10 { // past the buttons of the bar, into the list
		if !webtest.Eval[bool](bea, `!!document.activeElement.closest("[data-message]")`) {
			bea.Press("Shift+Tab")
		}
	}
	bea.Press("ArrowUp")
	bea.Press(" ")
	bea.See("3 selected")
	bea.Click("Delete messages")
	bea.See("Delete 3 messages?")
	bea.ClickOn(`document.querySelector("dialog[open] [type=submit]")`)
	oskar.SeeNot("third spam")
	bea.SeeNot("selected")

	menu(bea, "The kettle is on")
	bea.Click("Remove reactions")
	bea.Click("Remove oskar's 👎")
	oskar.SeeNot("👎")
	bea.Screenshot("reactions")
	bea.Click("Remove all reactions")
	oskar.SeeNot("🤡")

	oskar.See("last spam")
	webtest.Ask[any](oskar, "DELETE", "/api/membership/leave/"+path.Base(path.Dir(general)), nil)
	bea.Go(path.Dir(general) + "/settings/bans")
	bea.Click("Ban by username")
	bea.Fill("Username", "oskar")
	bea.Press("Enter")
	bea.See("No longer a member")
	bea.Click("1 hour")
	bea.Screenshot("ban")
	bea.Click("Ban oskar")
	bea.See("Unban") // without a reload
	bea.Go(path.Dir(general) + "/settings/log")
	bea.See("Member banned: oskar")
	bea.See("Recent messages deleted: 1 hour")
	bea.See("Messages deleted: oskar")
	bea.Go(general)
	bea.See("The kettle is on")
	bea.SeeNot("last spam")
}
