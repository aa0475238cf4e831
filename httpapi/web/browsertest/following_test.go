package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestFollowingOwnPost changes a subscription from outside of the page, as another device does.
func TestFollowingOwnPost(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.Start(t)
	anna := server.NewVisitor(t, webtest.Desktop)
	anna.SetUp("anna", "Heron & Hull")
	ben := server.Join(t, webtest.Phone, "ben", anna.Invite())
	community := webtest.Eval[string](anna, `location.pathname.split("/")[2]`)
	forum := "/c/" + community + "/" + webtest.Ask[struct{ ID string }](anna, "POST", "/api/forums",
		object{"communityId": community, "name": "questions", "type": "TEXT", "isPrivate": false}).ID
	anna.Go(forum)
	anna.Click("New post")
	anna.Fill("Title", "Which glue?")
	anna.Fill("First message", "The larch is oily.")
	anna.Click("Post")
	const listed = `document.querySelector('a[title="Which glue?"][href*="?thread="]')`
	anna.Until(listed)
	post := webtest.Eval[string](anna, `new URLSearchParams(location.search).get("thread")`)
	subscription := "/api/threads/" + post + "/subscribe"

	webtest.Ask[any](anna, "DELETE", subscription, nil)
	anna.Until(`!` + listed)
	ben.Go(forum + "?thread=" + post)
	ben.Fill("Message in this thread", "Epoxy.")
	ben.Click("Send")
	anna.See("Epoxy.")
	anna.Until(`!` + listed + ` && document.querySelector('[aria-label="Follow thread"]')`)

	anna.Go(anna.PathOf("general"))
	webtest.Ask[any](anna, "POST", subscription, nil)
	anna.Until(listed)
	ben.Fill("Message in this thread", "@anna try this")
	ben.Click("Send")
	anna.Until(`document.querySelector('a[href="` + forum + `"]').innerText.includes("1")`)
	anna.Screenshot("mention-in-own-post")
}
