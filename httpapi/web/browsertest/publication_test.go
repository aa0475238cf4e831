package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestPublication publishes a forum on a laptop. A visitor reads a post on a phone, joins, answers, and hides their name.
func TestPublication(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.StartWithPublicURL(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	inspect := func(p *webtest.Person, name string) {
		p.Screenshot(name)
		checkAccessibility(t, p, screen{name: name})
	}
	community := webtest.Eval[string](bea, `location.pathname.split("/")[2]`)
	id := webtest.Ask[struct{ ID string }](bea, "POST", "/api/forums",
		object{"communityId": community, "name": "questions", "type": "TEXT", "isPrivate": false}).ID
	webtest.Ask[object](bea, "PATCH", "/api/forums/"+id, object{"tags": []object{{"name": "Planking"}, {"name": "Sails"}}})

	bea.Go("/instance/settings")
	bea.Click("Allow publishing on the web")
	bea.Fill("Abuse contact", "abuse@example.com")
	bea.Click("Save")
	bea.SeeNot("unsaved change")
	bea.Go("/c/" + community + "/" + id)
	bea.Click("Forum settings")
	bea.Click("Web")
	bea.Click("Publish on the web")
	bea.Click("Let visitors join")
	bea.Click("Include earlier messages")
	bea.Click("Cancel")
	bea.Until(`!document.querySelector("[aria-label='Include earlier messages']").checked`)
	bea.Resize(webtest.Phone)
	inspect(bea, "publication-settings")
	bea.Resize(webtest.Desktop)
	bea.Click("Close")
	bea.Click("New post")
	bea.See("Anyone on the web can read this channel.")
	bea.Fill("Title", "Which glue for the planks?")
	bea.Fill("First message", "The **larch** is oily. I tried `PVA` and ||chewing gum||.\nשלום!\n> תודה")
	bea.Click("Planking")
	bea.Click("Post")
	awaitPublic := func(path, text string) {
		bea.Until(fmt.Sprintf(`fetch(%q).then((r) => r.text()).then((page) => page.includes(%q))`, path, text))
	}
	awaitPublic("/public/channels/"+id, "Which glue")

	oskar := server.NewVisitor(t, webtest.Phone)
	oskar.Open("/public/channels/" + id)
	oskar.See("abuse@example.com")
	inspect(oskar, "public-list")
	oskar.Click("Which glue for the planks?")
	oskar.See("Join to reply")
	post := webtest.Eval[string](oskar, "location.pathname")
	oskar.Click("Join to reply")
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", "correct horse battery")
	oskar.Click("Join Heron & Hull")
	oskar.Fill("Message in this thread", "Wipe it with acetone first.")
	oskar.Screenshot("public-note")
	oskar.Click("Send")
	awaitPublic(post, "oskar")
	oskar.Click("Hide your name or messages")
	choose(oskar, "In channels published on the web", "Hide my name")
	awaitPublic(post, "Anonymous")

	bea.Open(post)
	inspect(bea, "public-post")
	bea.Click("Join to reply") // a member goes straight to the post
	bea.Fill("Message in this thread", "Thanks")

	bea.Go("/c/" + community + "/" + id)
	bea.Click("Forum settings")
	bea.Click("Permissions")
	bea.Click("These roles and members")
	bea.Click("Save")
	bea.See("The public pages of #questions will go offline.")
	awaitPublic(post, "Which glue")
	bea.Click("Take pages offline")
	bea.SeeNot("unsaved change")
	bea.Click("Web")
	bea.See("The pages are offline")
	bea.Click("Close")

	bea.Go("/instance/settings")
	bea.Click("Allow publishing on the web")
	bea.Click("Save")
	bea.Click("Take pages offline")
	bea.SeeNot("unsaved change")
}
