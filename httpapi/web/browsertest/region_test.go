package browsertest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestWithoutMouseOrEyes crosses the page with keys, listens like a screen reader, and zooms in.
func TestWithoutMouseOrEyes(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	proxy := server.NewProxy(t, func(*http.Request) {})
	oskar := proxy.Front.Join(t, webtest.Desktop, "oskar", bea.Invite())
	channel := bea.PathOf("announcements")
	webtest.Ask[any](bea, "POST", "/api/forums",
		object{"communityId": strings.Split(channel, "/")[2], "name": "help", "type": "TEXT", "isPrivate": false})
	oskar.Open(channel)

	const announcement = `document.querySelector("[data-messages] ~ [aria-live] > span")`
	for range 2 {
		bea.Post(channel, "Ahoy")
		oskar.Until(announcement + ` !== globalThis.heard && ` + announcement + `.textContent === "bea: Ahoy"`)
		oskar.Until(`globalThis.heard = ` + announcement + `, true`)
	}

	hasFocus := func(selector string) { oskar.Until(fmt.Sprintf(`document.activeElement.matches(%q)`, selector)) }
	for _, step := range [][2]string{
		{"F6", "[data-community]"}, {"Shift+Tab", "#app > button"}, {"Enter", "textarea"},
		{"Shift+F6", "[data-message]"}, {"Shift+F6", "main > header button"}, {"Shift+F6", "a[title=announcements]"},
		{"Tab", "[data-channel] [aria-haspopup]"}, {"Tab", "footer button"}, {"Shift+Tab", "[data-channel] button"},
		{"Home", "a[href$=events]"}, {"ArrowDown", "h3 button"}, {"ArrowDown", "a[title=general]"},
	} {
		oskar.Press(step[0])
		hasFocus(step[1])
	}
	oskar.Fill("Message", "A draft")
	oskar.Press("Shift+F6")
	deleted := webtest.Eval[string](oskar, `document.activeElement.dataset.message`)
	webtest.Ask[any](bea, "DELETE", "/api/messages/"+deleted, nil)
	hasFocus("[data-message]:not([data-message='" + deleted + "'])")
	for _, screen := range []string{oskar.PathOf("help"), "/settings/profile", "/inbox", "/friends"} {
		oskar.Go(screen)
		hasFocus("main, main *")
	}

	oskar.Go(oskar.PathOf("help"))
	proxy.Stop()
	oskar.See("Retry now")
	oskar.Until(`document.querySelector("main > header button").focus(), true`)
	for _, step := range [][2]string{
		{"F6", "[type=search]"}, {"F6", "[data-region] + [data-region]"}, {"Shift+F6", "[type=search]"}, {"Shift+F6", "main > header *"},
	} {
		oskar.Press(step[0])
		hasFocus(step[1])
	}
	proxy.Start()
	oskar.SeeNot("Retry now")

	oskar.Go(channel)
	undoJump := func(apiPath string, body object, word string) (originalID string) {
		originalID = postNumbered(bea, apiPath, body, word, 160)
		body["replyToId"] = originalID
		postNumbered(bea, apiPath, body, "Quoting "+word, 1)
		oskar.Until(inView("Quoting " + word + " 1"))
		oskar.ClickOn(fmt.Sprintf(`document.querySelector("[data-message] a[href$='%s']")`, originalID))
		oskar.Until(inView(word + " 2"))
		oskar.Until(`history.back(), true`)
		oskar.Until(inView("Quoting " + word + " 1"))
		return originalID
	}
	parent := undoJump("/api/messages", object{"channelId": path.Base(channel)}, "Notice")
	oskar.Go(channel + "?thread=" + parent)
	undoJump("/api/threads/"+parent+"/replies", object{}, "Reply")

	for _, size := range []webtest.Window{{Width: 320, Height: 256}, {Width: 320, Height: 180}, {Width: 844, Height: 390}, webtest.Phone} {
		oskar.Resize(size)
		for list, address := range map[string]string{"Messages": channel, "Replies": channel + "?thread=" + parent} {
			oskar.Open(address)
			oskar.Screenshot(fmt.Sprintf("low-%d-%s", size.Height, list))
			height := webtest.Eval[int64](oskar, `document.querySelector("[aria-label=`+list+`]").clientHeight`)
			if height < size.Height/2 {
				t.Errorf("%s get %d of %d px, want at least half", list, height, size.Height)
			}
		}
	}
}

// TestTextBoxInSmallWindows checks that nothing around the text box squeezes it or pushes it off the screen.
func TestTextBoxInSmallWindows(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.AddBot("Ferryman").Call("command.set", json.RawMessage(ferryCommands))
	channel := bea.PathOf("general")
	parent := postNumbered(bea, "/api/messages", map[string]any{"channelId": path.Base(channel)}, "Notice", 1)
	proxy := server.NewProxy(t, func(*http.Request) {})
	oskar := proxy.Front.Join(t, webtest.Desktop, "oskar", bea.Invite())
	oskar.Open(channel)
	check := func(state string) {
		for _, size := range []webtest.Window{{Width: 1200, Height: 380}, {Width: 320, Height: 256}, {Width: 360, Height: 700}} {
			oskar.Resize(size)
			oskar.Screenshot(fmt.Sprintf("box-%d-%s", size.Width, state))
			box := webtest.Eval[struct{ Width, Bottom float64 }](oskar,
				`document.querySelector("textarea").getBoundingClientRect().toJSON()`)
			if box.Width < 160 || box.Bottom > float64(size.Height) {
				t.Errorf("%s in %+v: the text box has %+v", state, size, box)
			}
		}
	}
	for state, draft := range map[string]string{"commands": "/", "command": "/ferry book ", "oversize": strings.Repeat("Ahoy ", 14000)} {
		oskar.Fill("Message", draft)
		check(state)
	}
	oskar.Fill("Message", "Ahoy")
	oskar.Click("More tools")
	oskar.Click("Voice message")
	oskar.Until(`document.querySelector("[data-composer] time")?.textContent > "0:00"`)
	check("recording")
	oskar.Click("Finish recording")
	oskar.Until(`!!document.querySelector("[data-composer] li")`)
	check("memo")
	for _, name := range []string{"tide.png", "chart.png"} {
		oskar.Attach("Attach files", name, picture(t))
	}
	oskar.Fill("Message", "Ahoy")
	oskar.Press("Shift+F6")
	oskar.Press("r")
	check("files")
	oskar.ClickOn(`document.querySelector("[data-composer] button[aria-label*='tide.png']")`)
	oskar.Until(`globalThis.button = document.querySelector("dialog [type=submit]"), !!button`)
	if webtest.Eval[bool](oskar, `button.append(" with a long translation"), button.scrollWidth > button.clientWidth`) {
		t.Error("a long label overflows a dialog's button")
	}
	oskar.Screenshot("box-360-dialog")
	oskar.Press("Escape")
	oskar.Until(stores("Notice 1"))
	oskar.Until(`caches.match("/offline").then(Boolean)`)
	proxy.Stop()
	oskar.See("Retry now")
	check("offline")

	oskar.Open(channel + "?thread=" + parent)
	oskar.Until(`/Retry now.*once you're reconnected/s.test(document.querySelector("main aside")?.innerText)`)
	oskar.Screenshot("box-360-thread")
	proxy.Start()
	oskar.Until(`!!document.querySelector("aside textarea") && !sees("reconnected")`)
}
