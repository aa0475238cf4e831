package browsertest

import (
	"fmt"
	"path"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// pressUpDuringSend presses ↑ when the page next sends a message. Press would wait for the answer.
const pressUpDuringSend = `{
	const { send } = WebSocket.prototype;
	WebSocket.prototype.send = function (data) {
		if (!data.includes?.("message.send")) return send.call(this, data);
		WebSocket.prototype.send = send;
		setTimeout(() => {
			document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { bubbles: true, key: "ArrowUp" }));
			send.call(this, data);
		});
	};
	true;
}`

func isEditing(place, text string) string {
	return fmt.Sprintf(`document.activeElement.matches("%s [data-message] textarea") && document.activeElement.value === %q`, place, text)
}

func TestEditingTheLastMessage(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Desktop, "oskar", bea.Invite())
	bea.Say("The one before")
	oskar.See("The one before")

	webtest.Eval[bool](bea, pressUpDuringSend)
	bea.Say("On its way")
	bea.Until(isEditing("main", "On its way"))
	bea.Press("Escape")

	mention(bea, "oskar", "has a new name")
	webtest.Ask[any](oskar, "PATCH", "/api/users/profile", map[string]any{"displayName": "Captain"})
	bea.See("@Captain has a new name")
	bea.Fill("Message", "")
	bea.Press("ArrowUp")
	bea.Until(isEditing("main", "@Captain has a new name"))
	bea.Press("Escape")

	server.Kill()
	bea.See("Can't reach the server.") // ↑ leaves a message alone that the server may have received
	bea.Say("Never sent")
	bea.Until(`document.querySelector("[data-outgoing] button")`)
	bea.Press("ArrowUp")
	bea.Until(`find("field", "Message").value === "Never sent" && !document.querySelector("[data-outgoing], [data-message] textarea")`)
}

func TestThreadOnPhone(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	oskar := server.Join(t, webtest.Phone, "oskar", bea.Invite())
	general := bea.PathOf("general")
	oskar.Go(bea.PathOf("announcements"))
	oskar.Go(general)
	oskar.Say("Launch day")
	for _, p := range []*webtest.Person{bea, oskar} {
		menu(p, "Launch day")
		p.Click("Reply in thread")
	}

	bea.Fill("Message in this thread", "At noon")
	oskar.Until(`document.querySelector("aside").innerText.includes("bea is typing") &&
		document.body.textContent.split("is typing").length === 2`)
	oskar.Screenshot("thread-typing")
	bea.Press("Enter")
	menu(bea, "At noon")
	bea.Click("Pin")
	oskar.See("Pinned")

	webtest.Eval[bool](oskar, `document.querySelector("aside [data-message]")
		.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true }))`)
	oskar.Click("Edit")
	oskar.Until(isEditing("aside", "Launch day"))
	oskar.Screenshot("thread-edit")
	oskar.Click("Cancel")

	// Back closes a panel, and a panel that was closed otherwise leaves nothing behind.
	showsOnlyChannel := fmt.Sprintf(`!document.querySelector("main aside") && location.href.endsWith(%q) && !history.state?.view`, general)
	back := func() { webtest.Eval[bool](oskar, "history.back(), true") }
	back()
	oskar.Until(showsOnlyChannel)
	for _, closePanel := range []func(){back, func() { oskar.Click("Close") }} {
		oskar.ClickOn(`document.querySelector("main header [aria-haspopup=menu]")`)
		oskar.Click("Pinned messages")
		oskar.See("At noon")
		closePanel()
		oskar.Until(showsOnlyChannel)
	}
	back()
	oskar.Until(`document.querySelector("main h1").innerText === "announcements"`)
}

func TestFindingOnesWayAround(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	type object = map[string]any
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	general := bea.PathOf("general")
	community := path.Base(path.Dir(general))
	code := webtest.Ask[struct{ Code string }](bea, "POST", "/api/invite/community/"+community, object{"maxUses": 1}).Code
	oskar := server.Join(t, webtest.Desktop, "oskar", code)
	oskar.Open("/join/" + code)
	oskar.Until(`location.pathname.startsWith("/c/` + community + `")`)

	oskar.Go(bea.PathOf("announcements"))
	mention(bea, "oskar", "look")
	oskar.Until(`document.title.includes("(1)")`)
	oskar.Press("Shift+Escape")
	oskar.Until(`!document.title.includes("(1)")`)

	oskar.RightClick("general")
	oskar.PointAt("Mute")
	oskar.See("For 15 minutes")
	oskar.Screenshot("submenu")
	oskar.PointAt("Copy link")
	oskar.SeeNot("For 15 minutes")
	oskar.PointAt("Mute")
	oskar.See("For 15 minutes")
	oskar.Click("Mute")
	oskar.Click("For 15 minutes")
	oskar.Until(`!document.querySelector("[role=menu]")`)

	webtest.Ask[any](bea, "POST", "/api/channels", object{"communityId": community, "name": "bridge", "type": "TEXT", "isPrivate": true})
	bea.Go(bea.PathOf("bridge"))
	bea.Until(`find("field", "Message #bridge")`)
	bea.Say("@oskar come here")
	bea.See("Not notified, because they can't read this channel: oskar")

	bea.Go("/c/" + webtest.Ask[struct{ ID string }](bea, "POST", "/api/community", object{"name": "Club", "template": "CLUB"}).ID)
	const channels = `[...document.querySelectorAll("[data-channel]")].map((row) => row.dataset.channel)`
	bea.Until(channels + `.length > 5 && ` + channels + `.some((id) => location.pathname.endsWith(id))`)
	ids := webtest.Eval[[]string](bea, channels)
	open := slices.Index(ids, path.Base(webtest.Eval[string](bea, "location.pathname")))
	for step := range ids {
		bea.Press("Alt+ArrowDown")
		bea.Until(fmt.Sprintf(`location.pathname.endsWith(%q)`, ids[(open+step+1)%len(ids)]))
	}
}
