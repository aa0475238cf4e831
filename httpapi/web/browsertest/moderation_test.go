package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestModerateMessages has a moderator delete selected messages, remove reactions, shorten a timeout, ban a user who has
// left, and find that ban among many.
func TestModerateMessages(t *testing.T) {
	testenv.Part(t, "browser")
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
	bea.Click("Moderate")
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
	bea.Click("More")
	bea.Click("Remove reactions")
	bea.Click("Remove oskar's 👎")
	oskar.SeeNot("👎")
	bea.Screenshot("reactions")
	bea.Click("Remove all reactions")
	oskar.SeeNot("🤡")

	const mark = `document.querySelector('[data-message] [aria-label^="Timed out until"]')`
	community := path.Base(path.Dir(general))
	oskarID := webtest.Ask[struct{ ID string }](oskar, "GET", "/api/users/profile", nil).ID
	timeout := "/api/moderation/timeout/" + community + "/" + oskarID
	webtest.Ask[any](bea, "POST", timeout, map[string]int{"durationSeconds": 7 * 86400})
	bea.Until("!!" + mark)
	bea.Open(general)
	bea.Until("!!" + mark)
	menu(bea, "last spam")
	bea.Click("Moderate")
	bea.Click("Time out")
	bea.See("oskar is already timed out until")
	bea.Screenshot("second-timeout")
	bea.Click("Shorten timeout")
	bea.SeeNot("already timed out")
	webtest.Ask[any](bea, "DELETE", timeout, nil)
	bea.Until("!" + mark)

	oskar.See("last spam")
	webtest.Ask[any](oskar, "DELETE", "/api/membership/leave/"+community, nil)
	bea.Go(path.Dir(general) + "/settings/bans")
	bea.Click("Ban by username")
	bea.Fill("Username", "oskar")
	bea.Press("Enter")
	bea.See("Not a member")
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

	server.ExecSQL(t, `WITH made AS (
			INSERT INTO app_user (id, username, password_hash) SELECT gen_random_uuid(), 'raider' || n, 'x' FROM generate_series(1, 1100) AS n RETURNING id)
		INSERT INTO community_ban (id, community_id, user_id) SELECT gen_random_uuid(), c.id, made.id FROM made, community c`)
	const listed = `[...document.querySelectorAll("button")].filter((button) => button.innerText === "Unban").length`
	bea.Go(path.Dir(general) + "/settings/bans")
	bea.Click("Show more")
	bea.Until(listed + " === 100")
	bea.Fill("Search by name or reason", "osk")
	bea.Until(listed + " === 1")
	bea.Screenshot("ban-search")
	bea.Click("Unban")
	bea.Until(listed + " === 0")
}
