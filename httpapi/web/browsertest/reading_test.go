package browsertest

import (
	"fmt"
	"net/http"
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// inView returns an expression: whether a list shows a row with this line of text, without scrolling.
func inView(line string) string {
	return fmt.Sprintf(`[...document.querySelectorAll("[data-messages] li")].some((row) => {
		const box = row.getBoundingClientRect(), view = row.closest("[data-messages]").getBoundingClientRect();
		return row.innerText.toLowerCase().split("\n").includes(%q.toLowerCase()) && box.bottom > view.top && box.top < view.bottom;
	})`, line)
}

// postNumbered sends the messages "<word> 1" to "<word> <count>" to an API path, and returns the ID of the first.
func postNumbered(p *webtest.Person, apiPath string, body map[string]any, word string, count int) (firstID string) {
	for n := 1; n <= count; n++ {
		body["spans"] = []map[string]any{{"type": "PLAINTEXT", "text": fmt.Sprintf("%s %d", word, n)}}
		body["attachments"] = []string{}
		if id := webtest.Ask[struct{ ID string }](p, "POST", apiPath, body).ID; n == 1 {
			firstID = id
		}
	}
	return firstID
}

// TestNothingIsReadUnseen lets more than a page of messages arrive while the user can't see them.
func TestNothingIsReadUnseen(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.Start(t)
	proxy := server.NewProxy(t, func(*http.Request) {})
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := proxy.Front.Join(t, webtest.Phone, "oskar", bea.Invite())
	general := bea.PathOf("general")
	inGeneral := object{"channelId": path.Base(general)}
	oskar.See("Welcome to Heron & Hull")

	const hasBadge = `document.title.startsWith("(")`
	run := func(script string) func() { return func() { oskar.Until(script) } }
	click := func(name string) func() { return func() { oskar.Click(name) } }
	hide, show := run(fmt.Sprintf(setHiddenScript, true)), run(fmt.Sprintf(setHiddenScript, false))
	reconnect := func() {
		proxy.Start()
		oskar.Until(`dispatchEvent(new Event("online"))`)
	}
	expireSession := run(`((send) => WebSocket.prototype.send = function (frame) {
		send.call(this, JSON.stringify(JSON.parse(frame), (key, value) => key === "resume" ? undefined : value));
	})(WebSocket.prototype.send), true`)
	staysAt := func(first, button string) {
		t.Helper()
		oskar.See(button)
		oskar.Settle()
		oskar.Until(inView(first) + "&&" + inView("New") + "&&" + hasBadge)
		oskar.Screenshot("unread-" + first)
		oskar.Click(button)
		oskar.Until("!" + hasBadge)
	}
	for _, away := range []struct {
		name        string
		leave, back func()
	}{
		{"Hidden", hide, show},
		{"Unfocused", run(`document.hasFocus = () => false, dispatchEvent(new Event("blur"))`),
			run(`delete document.hasFocus, dispatchEvent(new Event("focus"))`)},
		{"Drawer", click("Show channels"), func() { oskar.Press("Escape") }},
		{"Panel", func() { oskar.Press("Ctrl+F"); oskar.Settle() }, func() { oskar.Press("Escape") }},
		{"Resumed", proxy.Stop, reconnect},
		{"Expired", func() { expireSession(); proxy.Stop() }, reconnect},
		{"Writing", func() {
			proxy.Stop()
			oskar.See("Messages will send")
			oskar.Say("From the tunnel")
			oskar.Press("Escape")
		}, reconnect},
	} {
		away.leave()
		mention(bea, "oskar", "look")
		postNumbered(bea, "/api/messages", inGeneral, away.name, 70)
		away.back()
		staysAt(away.name+" 1", "71 new messages")
	}

	hide()
	mention(bea, "oskar", "look")
	postNumbered(bea, "/api/messages", inGeneral, "Elsewhere", 160)
	oskar.Until(hasBadge)
	tab := oskar.SecondTab(webtest.Desktop)
	tab.Open(general)
	tab.Click("new messages")
	oskar.Until("!" + hasBadge)
	tab.Open("/friends")
	postNumbered(bea, "/api/messages", inGeneral, "Afterward", 70)
	mention(bea, "oskar", "look")
	show()
	staysAt("Afterward 1", "71 new messages")

	parent := postNumbered(oskar, "/api/messages", inGeneral, "Question", 1)
	oskar.Go(general + "?thread=" + parent)
	hide()
	postNumbered(bea, "/api/threads/"+parent+"/replies", object{}, "Reply", 70)
	show()
	staysAt("Reply 1", "Jump to present")

	beaID := webtest.Ask[struct{ ID string }](bea, "GET", "/api/users/profile", nil).ID
	dm := webtest.Ask[struct{ ID string }](oskar, "POST", "/api/direct-messages", object{"userIds": []string{beaID}}).ID
	postNumbered(bea, "/api/messages", object{"directMessageGroupId": dm}, "Direct", 70)
	oskar.Open("/dm/" + dm)
	staysAt("Direct 1", "70 new messages")
}
