package browsertest

import (
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestHelpForum has the author of an imported question publish it and accept an answer. A visitor follows a copied link.
func TestHelpForum(t *testing.T) {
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
	ask := func(method, path string, body object) string {
		return webtest.Ask[struct{ ID string }](bea, method, path, body).ID
	}
	spans := func(text string) []object { return []object{{"type": "PLAINTEXT", "text": text}} }
	community := webtest.Eval[string](bea, `location.pathname.split("/")[2]`)
	forum := ask("POST", "/api/forums", object{"communityId": community, "name": "help", "type": "TEXT", "isPrivate": false})
	ask("PATCH", "/api/instance/settings", object{"allowsPublishing": true})
	ask("PATCH", "/api/forums/"+forum, object{"guidelines": "Search first."})
	ask("PUT", "/api/channels/"+forum+"/publication", object{})
	post := ask("POST", "/api/forums/"+forum+"/posts", object{"name": "Which glue?", "spans": spans("The larch is oily.")})
	var answer string
	for _, text := range []string{
		"See " + webtest.Eval[string](bea, "location.origin") + "/public/posts/" + post,
		"Use epoxy:\n```py\nif oily: # always\n  mix(\"resin\", 2)\n```",
	} {
		answer = ask("POST", "/api/threads/"+post+"/replies", object{"parentMessageId": post, "spans": spans(text)})
	}
	server.ExecSQL(t, `INSERT INTO import_row (kind, id, run_id)
		VALUES ('message', $1, 0), ('channel', (SELECT channel_id FROM message WHERE id = $1), 0)`, post)

	channel := "/c/" + community + "/" + forum
	bea.Open(channel)
	bea.Click("Forum settings")
	bea.Click("Web")
	bea.See("0 of 1 post published. 1 is waiting for the author's consent.")
	bea.Screenshot("help-status")
	bea.Click("Close")
	bea.Resize(webtest.Phone)
	inspect(bea, "help-consent")
	bea.Click("Publish messages")
	bea.SeeNot("Keep hidden")
	bea.Resize(webtest.Desktop)

	link := channel + "?thread=" + post
	bea.Open(link)
	bea.See("#help › Which glue?")
	bea.ClickOn(`document.querySelector("[data-message='` + answer + `']")`)
	bea.Click("Accept answer")
	bea.See("Accepted answer by bea")
	bea.Screenshot("help-answer")
	bea.Resize(webtest.Phone)
	inspect(bea, "help-answer-phone")
	bea.Until(`fetch("/public/posts/` + post + `").then((r) => r.text()).then((page) => page.includes("QAPage"))`)

	visitor := server.NewVisitor(t, webtest.Phone)
	visitor.StartOpening(channel)
	visitor.Until(`location.pathname === "/public/channels/` + forum + `"`)
	visitor.StartOpening(link)
	visitor.See("Accepted answer")
	inspect(visitor, "help-public")
	visitor.Fill("Search posts", "epoxy")
	visitor.Click("Search")
	visitor.See("2 replies")
	inspect(visitor, "help-search")
	visitor.Click("Which glue?")
	visitor.See("Log in to reply")
	visitor.Click("Log in to reply")
	visitor.See("Username")

	invite := webtest.Ask[struct{ Code string }](bea, "POST", "/api/invite", object{"communityIds": []string{}})
	visitor.Register("oskar", invite.Code)
	visitor.Fill("Username", "oskar")
	visitor.Fill("Password", webtest.Password)
	visitor.Press("Enter")
	visitor.SeeNot("Username")
	visitor.StartOpening(channel + "/" + answer)
	visitor.See("Members may see more replies.")
}
