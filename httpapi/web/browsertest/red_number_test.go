package browsertest

import (
	"path"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestRedNumbers follows the number in the title, on a laptop and a phone, through replies, threads and posts.
func TestRedNumbers(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	type created struct{ ID string }
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	laptop := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	phone := laptop.SecondTab(webtest.Phone)
	phone.Open("/inbox")
	general, elsewhere := bea.PathOf("general"), bea.PathOf("announcements")
	expect := func(number string) {
		t.Helper()
		for _, p := range []*webtest.Person{laptop, phone} {
			p.Until(`(document.title.match(/\((\d+)\)/)?.[1] ?? "none") === "` + number + `"`)
		}
	}
	post := func(by *webtest.Person, route string, body object, span object) string {
		body["spans"] = []any{span}
		return webtest.Ask[created](by, "POST", route, body).ID
	}
	plain := func(text string) object { return object{"type": "PLAINTEXT", "text": text} }
	laptop.Go(elsewhere)

	inGeneral := object{"channelId": path.Base(general), "attachments": []string{}}
	question := post(laptop, "/api/messages", inGeneral, plain("When is high tide?"))
	inGeneral["replyToId"] = question
	answer := post(bea, "/api/messages", inGeneral, plain("At eleven."))
	expect("1")
	phone.See("bea replied to you")
	phone.Click("Mark all as read")
	expect("none")
	webtest.Ask[any](laptop, "POST", "/api/read-receipts/mark-unread", object{"channelId": path.Base(general), "messageId": answer})
	expect("1")
	phone.Click("Mark as read")
	expect("none")

	markRead := func(menuOf string) {
		laptop.RightClick(menuOf)
		laptop.Click("Mark as read")
		expect("none")
	}
	markRead("general")
	for _, menuOf := range []string{"general", "Heron & Hull"} { // only a followed thread is unread
		post(bea, "/api/threads/"+question+"/replies", object{}, plain("Bring the rope."))
		expect("1")
		markRead(menuOf)
	}

	forum := webtest.Ask[created](bea, "POST", "/api/forums",
		object{"communityId": path.Base(path.Dir(general)), "name": "questions", "type": "TEXT", "isPrivate": false}).ID
	first := post(bea, "/api/messages", object{"channelId": forum, "attachments": []string{}}, plain("Which glue?"))
	oskarID := webtest.Ask[created](laptop, "GET", "/api/users/profile", nil).ID
	post(bea, "/api/threads/"+first+"/replies", object{}, object{"type": "USER_MENTION", "text": "@oskar", "userId": oskarID})
	phone.Go(path.Dir(general) + "/" + forum)
	phone.See("A thread has a mention or reply for you.")
	expect("1")
	phone.Screenshot("forum-mention")
	phone.Click("Open thread")
	expect("none")
}

func TestEarlierMention(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	type created struct{ ID string }
	const bar = "An earlier message mentions you."
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	channel := bea.PathOf("announcements") // not the one that is open, whose delayed read mark would clear the mention
	oskarID := webtest.Ask[created](oskar, "GET", "/api/users/profile", nil).ID
	post := func(text string) string {
		return webtest.Ask[created](bea, "POST", "/api/messages", object{
			"channelId": path.Base(channel), "attachments": []string{}, "spans": []any{object{"type": "PLAINTEXT", "text": text}},
		}).ID
	}
	addMention := func(id, text string) {
		webtest.Ask[any](bea, "PATCH", "/api/messages/"+id, object{"spans": []any{
			object{"type": "PLAINTEXT", "text": text}, object{"type": "USER_MENTION", "text": "@oskar", "userId": oskarID},
		}})
	}
	expectJump := func(id string) {
		t.Helper()
		oskar.See(bar)
		oskar.Until(`ask("GET", "/api/notifications/unread-count").then(({ count }) => count === 0)`)
		oskar.Screenshot("earlier-mention")
		oskar.Click("Jump to message")
		oskar.Until(`document.querySelector('[data-message="` + id + `"]').getBoundingClientRect().top > 0`)
		oskar.SeeNot(bar)
	}
	missed, watched := post("Who has the key?"), post("Who has the rope?")
	for range 12 {
		post(strings.Repeat("Tide\n", 8))
	}
	last := post("Who has the map?")
	webtest.Ask[any](oskar, "POST", "/api/read-receipts/mark-read", object{"channelId": path.Base(channel), "lastReadMessageId": last})

	addMention(missed, "The key, ")
	oskar.Until(`document.title.includes("(1)")`)
	oskar.Open(channel)
	expectJump(missed)

	oskar.Open(channel + "/" + last)
	oskar.See("Who has the map?")
	addMention(watched, "The rope, ")
	oskar.See(bar)
	addMention(last, "The map, ") // in view, so it neither replaces the bar nor gets its own
	oskar.See("The map, @oskar")
	expectJump(watched)
}
