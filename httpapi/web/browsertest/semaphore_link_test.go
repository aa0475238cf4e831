package browsertest

import (
	"path"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestSemaphoreLinks opens links as Semaphore Chat's apps copy them: before a login, in the address bar, and in a message.
func TestSemaphoreLinks(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	community, channel := path.Split(bea.PathOf("general"))
	question := postNumbered(bea, "/api/messages", map[string]any{"channelId": channel}, "Question", 1)
	postNumbered(bea, "/api/threads/"+question+"/replies", map[string]any{}, "Reply", 1)
	toMessage := "/#/community/" + path.Base(community) + "/channel/" + channel + "?highlight=" + question
	toThread := toMessage + "&thread=" + question

	phone := server.NewVisitor(t, webtest.Phone)
	phone.Open(toThread)
	phone.Fill("Username", "bea")
	fillAndSubmit(phone, "Password", webtest.Password)
	phone.See("Reply 1")

	bea.Open("/")
	bea.Say(server.URL + toMessage)
	bea.See("#general › Message")
	bea.SeeNot("Reply 1")
	webtest.Eval[string](bea, "location.href = '"+toThread+"'")
	bea.See("Reply 1")
}
