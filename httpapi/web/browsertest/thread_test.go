package browsertest

import (
	"fmt"
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestWaysIntoThread reaches a reply from a mention and from a link, and loses the thread while writing in it.
func TestWaysIntoThread(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	type created struct{ ID string }
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	oskarID := webtest.Ask[created](oskar, "GET", "/api/users/profile", nil).ID
	general := bea.PathOf("general")
	oskar.Go(bea.PathOf("announcements"))
	oskar.Until(`document.querySelector("main h1")?.innerText === "announcements"`)

	plain := func(text string) object { return object{"type": "PLAINTEXT", "text": text} }
	parent := webtest.Ask[created](bea, "POST", "/api/messages",
		object{"channelId": path.Base(general), "spans": []any{plain("Launch day")}, "attachments": []string{}}).ID
	reply := func(span object) string {
		return webtest.Ask[created](bea, "POST", "/api/threads/"+parent+"/replies", object{"spans": []any{span}}).ID
	}
	first := reply(plain("The first step"))
	for n := range 55 { // more than a page
		reply(plain(fmt.Sprint("Step ", n)))
	}
	reply(object{"type": "USER_MENTION", "text": "@oskar", "userId": oskarID})

	oskar.Until(`document.title.includes("(1)")`)
	oskar.Go(general)
	oskar.See("A thread has a mention or reply for you.")
	oskar.Open(general) // also after a reload
	oskar.See("A thread has a mention or reply for you.")
	oskar.Until(`document.title.includes("(1)")`)
	oskar.Screenshot("thread-mention")
	oskar.Click("Open thread")
	oskar.See("Step 54")
	oskar.SeeNot("A thread has a mention or reply for you.")
	oskar.Until(`!document.title.includes("(1)")`)

	oskar.Open(general + "/" + first)
	oskar.Until(`((row) => row && row.getBoundingClientRect().top > 0 && row.getBoundingClientRect().bottom < innerHeight)(
		document.querySelector('aside [data-message="` + first + `"]'))`)

	oskar.Fill("Message in this thread", "I'll bring the rope")
	oskar.Until(`localStorage.getItem("draft:` + parent + `")`)
	webtest.Ask[any](bea, "DELETE", "/api/messages/"+parent, nil)
	oskar.See("This thread was deleted")
	oskar.See("I'll bring the rope")
	oskar.Screenshot("thread-deleted")
}
