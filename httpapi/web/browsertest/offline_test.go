package browsertest

import (
	"fmt"
	"net/http"
	"path"
	"sync/atomic"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// stores is an expression that says whether the browser's database contains a text.
func stores(text string) string {
	return fmt.Sprintf(`new Promise((resolve) => indexedDB.open("rookery").onsuccess = ({ target: { result: db } }) =>
		db.transaction("files").objectStore("files").getAll().onsuccess = ({ target }) =>
			resolve(JSON.stringify(target.result).includes(%q), db.close()))`, text)
}

func storesNo(text string) string { return stores(text) + ".then((found) => !found)" }

// sharePhoto posts what the operating system would post for another app.
const sharePhoto = `(async () => {
	const { action, method, enctype, params } = shareTarget, canvas = new OffscreenCanvas(80, 60), chosen = new DataTransfer();
	canvas.getContext("2d").fillRect(0, 0, 80, 60);
	chosen.items.add(new File([await canvas.convertToBlob()], "heron.png", { type: "image/png" }));
	const make = (tag, fields) => Object.assign(document.createElement(tag), fields);
	const form = document.body.appendChild(make("form", { action, method, enctype }));
	form.append(make("input", { name: params.text, value: "From the gallery" }),
		make("input", { name: params.files[0].name, type: "file", files: chosen.files }));
	setTimeout(() => form.submit());
	return true;
})()`

// TestReadingOffline has oskar read, write and share in a tunnel, while bea sends, deletes and hides messages.
func TestReadingOffline(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	var isStalled, lacksImages atomic.Bool
	server := webtest.Start(t)
	proxy := server.NewProxy(t, func(r *http.Request) {
		if isStalled.Load() {
			<-r.Context().Done()
		} else if lacksImages.Load() && path.Dir(r.URL.Path) == "/api/file" {
			panic(http.ErrAbortHandler)
		}
	})
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general, news := bea.PathOf("general"), bea.PathOf("announcements")
	type created struct{ ID string }
	crew := path.Join(path.Dir(general), webtest.Ask[created](bea, "POST", "/api/channels", map[string]any{
		"communityId": path.Base(path.Dir(general)), "name": "crew", "type": "TEXT", "isPrivate": false,
	}).ID)
	send := func(to, text string, files ...string) string {
		return webtest.Ask[created](bea, "POST", "/api/messages", map[string]any{
			"channelId": path.Base(to), "attachments": append([]string{}, files...),
			"spans": []map[string]string{{"type": "PLAINTEXT", "text": text}},
		}).ID
	}
	neverOpened := bea.PathOf("voice-chat")
	lacksImages.Store(true)
	oskar := proxy.Front.Join(t, webtest.Phone, "oskar", bea.Invite())
	mistake := send(news, "Sent by mistake")
	send(crew, "For the crew")
	send(general, "High tide at six", bea.Upload("tide.png", "image/png", picture(t)))
	dm := "/dm/" + webtest.Ask[created](oskar, "POST", "/api/direct-messages", map[string]any{
		"userIds": []string{webtest.Ask[created](bea, "GET", "/api/users/profile", nil).ID},
	}).ID
	bea.Open(dm)
	bea.Say("Between us")
	bea.Go(general)
	for _, opened := range [][2]string{
		{dm, "Between us"}, {news, "Sent by mistake"}, {crew, "For the crew"}, {general, "High tide at six"},
	} {
		oskar.Go(opened[0])
		oskar.Until(stores(opened[1]))
	}
	oskar.Until(`caches.match("/offline").then(Boolean)`)
	oskar.RunOnLoad("globalThis.shareTarget = " + webtest.Eval[string](oskar,
		`fetch("/manifest.webmanifest").then((r) => r.json()).then((manifest) => JSON.stringify(manifest.share_target))`))

	oskar.Until(`!!document.querySelector("a[download='tide.png']")`)
	proxy.Stop()
	lacksImages.Store(false)
	proxy.Start()
	oskar.Until(`document.querySelector("img[alt='tide.png']")?.naturalWidth > 0`)

	isStalled.Store(true)
	oskar.StartOpening(news)
	oskar.See("Sent by mistake")
	proxy.Stop()
	isStalled.Store(false)
	oskar.Until(`localStorage.language = "de"`) // whose texts aren't stored
	oskar.Open(dm)
	oskar.Until(`delete localStorage.language`)
	oskar.See("Between us")
	oskar.Go(crew)
	oskar.Say("Too late")
	oskar.Go(neverOpened)
	oskar.See("This page will load once you're reconnected.")
	oskar.Screenshot("offline-missing")
	oskar.Go(general)
	oskar.See("High tide at six")
	oskar.Click("Show channels")
	oskar.See("announcements")
	oskar.Screenshot("offline-sidebar")

	webtest.Eval[bool](oskar, sharePhoto)
	oskar.See("From the gallery, heron.png")
	oskar.Fill("Channel or DM", "general")
	oskar.Screenshot("offline-share")
	oskar.Click("Add to draft")
	oskar.Until(`document.querySelector("textarea")?.value === "From the gallery"`)
	oskar.Click("Send")
	oskar.See("2 messages will send")
	oskar.Screenshot("offline-chat")

	webtest.Ask[any](bea, "DELETE", "/api/messages/"+mistake, nil)
	webtest.Ask[any](bea, "PATCH", "/api/channels/"+path.Base(crew), map[string]any{"isPrivate": true})
	for i := range 25 {
		send(general, fmt.Sprintf("Missed %d\nin\nthe\ntunnel", i))
	}
	proxy.Start()
	bea.Until(`sees("From the gallery") && !!document.querySelector("img[alt='heron.png']")`)
	oskar.Until(storesNo("Sent by mistake"))
	oskar.Until(storesNo("crew"))
	oskar.Until(`[...document.querySelectorAll("button")].some((button) => button.innerText === "25 new messages")`)
	oskar.Screenshot("offline-back")

	second := oskar.SecondTab(webtest.Desktop)
	second.Open("/settings/profile")
	second.Click("Log out")
	second.See("1 unsent message will be deleted.")
	second.Press("Escape")
	oskar.See("1 message wasn't sent.")
	oskar.Click("Review")
	oskar.See("Too late")
	oskar.Screenshot("offline-unsent")
	oskar.Click("Discard")
	oskar.SeeNot("wasn't sent")
	second.Until(`!JSON.stringify(localStorage).includes("Too late")`)
	second.Click("Log out")
	second.See("Username")
	second.Until(storesNo("oskar"))

	// What is shared waits for a login. A login that the server ends erases the copy too.
	oskar.Open("/")
	webtest.Eval[bool](oskar, "globalThis.isOld = "+sharePhoto)
	oskar.Until(`!globalThis.isOld`)
	oskar.Fill("Username", "oskar")
	oskar.Fill("Password", webtest.Password)
	oskar.Click("Log in")
	oskar.See("From the gallery, heron.png")
	oskar.Until(stores("oskar"))
	oskar.LogOut()
	oskar.Until(storesNo("oskar"))
}
