package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestPushInFirefox has an applicant turn on push notifications and leave. Firefox then decrypts and shows what happens.
func TestPushInFirefox(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server, pushes := webtest.StartWithPush(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	community := webtest.Eval[string](bea, `localStorage.getItem("community")`)
	bea.Go("/c/" + community + "/settings/joining")
	bea.Click("By approval")
	bea.Click("Save")
	bea.SeeNot("unsaved change")

	oskar := server.NewFirefoxVisitor(t)
	oskar.Open("/join/" + webtest.Ask[struct{ Code string }](bea, "POST", "/api/invite/community/"+community, object{}).Code)
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Create account")
	oskar.Click("Send application")
	oskar.Click("Push notifications on this device")
	oskar.See("On for this browser")
	oskar.Leave()
	expectNotification := func(want string) {
		t.Helper()
		pushes.AwaitDelivery()
		oskar.Open("/help") // a page without the client, which could show a notification itself
		oskar.Until(fmt.Sprintf(`navigator.serviceWorker.getRegistration().then((worker) => worker.getNotifications())
			.then((shown) => shown.some(({ title, body }) => title + ": " + body === %q))`, want))
		oskar.Leave()
	}

	bea.Go("/c/" + community + "/settings/reports")
	bea.Click("Approve")
	expectNotification("Heron & Hull: Your application was approved")

	bea.Go(general)
	mention(bea, "oskar", "ahoy")
	expectNotification("#general: bea: @oskar ahoy")

	oskarID := webtest.Ask[struct{ ID string }](bea, "GET", "/api/users/username/oskar", nil).ID
	dm := "/dm/" + webtest.Ask[struct{ ID string }](bea, "POST", "/api/direct-messages", object{"userIds": []string{oskarID}}).ID
	sendFiles(bea, dm, "", uploadPhoto(t, bea, "boat.jpg"))
	expectNotification("Message from bea: Image")

	bea.Go(dm)
	bea.ClickOn(`document.querySelector("main button[aria-label=Call]")`)
	expectNotification("Call from bea: Open the conversation to answer")
}
