package browsertest

import (
	"path"
	"strconv"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestKeyboardNavigation uses only the keyboard to log in, to open a channel, to find an old message and to
// answer it.
func TestKeyboardNavigation(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Say("Who has the slipway key?")
	bea.Register("oskar", bea.Invite())

	oskar := server.NewVisitor(t, webtest.Desktop)
	oskar.Open("/login")
	oskar.See("Log in")
	tabTo(oskar, "Username or email")
	typeText(oskar, "oskar")
	tabTo(oskar, "Password")
	typeText(oskar, webtest.Password)
	oskar.Press("Enter")
	oskar.See("Jump to")

	oskar.Press("Ctrl+K")
	oskar.Until(`document.activeElement.role === "combobox"`)
	typeText(oskar, "annou")
	oskar.Until(`document.querySelector("[role=option][aria-selected=true]")?.textContent.includes("announcements")`)
	oskar.Press("Enter")
	oskar.Until(`document.activeElement.placeholder === "Message #announcements"`)

	oskar.Press("Ctrl+K")
	oskar.Until(`document.activeElement.role === "combobox"`)
	// As fast as keys can follow each other: the browser reports a moment later that the first dialog has closed.
	webtest.Eval[bool](oskar, `new Promise((done) => {
		const dialog = document.querySelector("dialog[open]");
		dialog.addEventListener("close", () => setTimeout(done, 0, true));
		dialog.close();
		document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "/", ctrlKey: true, bubbles: true }));
	})`)
	oskar.See("Next channel")
	oskar.Press("Escape")
	oskar.SeeNot("Next channel")

	oskar.Press("Ctrl+Shift+F")
	oskar.Until(`document.activeElement.placeholder === "Search messages"`)
	typeText(oskar, "slipway")
	oskar.See("1 message")
	oskar.Press("ArrowDown")
	oskar.Press("Enter")
	oskar.Until(`document.querySelector("main h1").textContent === "general"`)
	oskar.Press("Escape")
	tabTo(oskar, "Message #general")
	typeText(oskar, "i have it")
	oskar.Press("Enter")
	bea.See("i have it")
}

// TestKeysAfterCtrlFGoToSearch: otherwise a fast typist sends the search as a message.
func TestKeysAfterCtrlFGoToSearch(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	// Type would wait until the page has settled. A real key can arrive in the browser's next task.
	webtest.Eval[any](bea, `addEventListener("keydown", () => {
		globalThis.nextTarget = new Promise((done) => setTimeout(() => done(document.activeElement.placeholder ?? "")));
	}, { capture: true, once: true })`)
	bea.Press("Ctrl+F")
	if got := webtest.Eval[string](bea, `nextTarget`); got != "Search messages" {
		t.Errorf("the next key goes to %q, want the search field", got)
	}
}

// TestSearchWithFilters finds a file by its name, and messages by filters alone.
func TestSearchWithFilters(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	webtest.Ask[any](bea, "POST", "/api/messages", map[string]any{
		"channelId": path.Base(bea.PathOf("general")), "spans": []any{map[string]string{"type": "PLAINTEXT", "text": ""}},
		"attachments": []string{bea.Upload("slipway-plan.png", "image/png", picture(t))},
	})
	// Messages are written behind, and a search finds only what is stored.
	bea.Until(`ask("GET", "/api/messages/search/channel/` + path.Base(bea.PathOf("general")) + `?q=slipway").then((found) => found.length)`)

	bea.Register("oskar", bea.Invite())
	bea.Press("Ctrl+F")
	for _, step := range []struct{ typed, shown string }{
		{"slipway", "1 message"},
		{"from:nobody", "Couldn't tell who “nobody” is"},
		{"from:@Bea in:general after:2020", "2 messages"},
		{"from:oskar", "No results match these filters"},
		{"from:bea", "2 messages"},
		{"before:2020", "No results match these filters"},
		{"has:image", "1 message"},
	} {
		// All at once, so that no search for a part of the text runs.
		bea.Until(`((field) => field && Object.assign(field, { value: ` + strconv.Quote(step.typed) + ` })
			.dispatchEvent(new Event("input")))(find("field", "Search messages"))`)
		bea.See(step.shown)
	}
	bea.Until(thumbnailOf("slipway-plan.png"))

	// Beside the panel, the text box shows its hint about new lines only if all of it fits.
	const hintIsShown = `((hint) => hint.getBoundingClientRect().top < hint.parentElement.getBoundingClientRect().bottom)
		(find("field", "Message").form.querySelector("span:has(> bdi > kbd)"))`
	bea.Until(hintIsShown)
	bea.Resize(webtest.Window{Width: 1024, Height: 768})
	bea.Until("!" + hintIsShown)
}

// TestSearchOlderMessages continues a search that stops at the server's limit of rows: all messages have the words of the
// phrase, but only the oldest has them in the right order.
func TestSearchOlderMessages(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	server := webtest.Start(t)
	bea := server.NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	server.ExecSQL(t, `
		INSERT INTO message (id, channel_id, seq, sent_at, search_text)
		SELECT gen_random_uuid(), (SELECT id FROM channel WHERE name = 'announcements'), 100 + n,
			'2020-01-01'::timestamptz + n * interval '1 second', CASE n WHEN 1 THEN 'slipway key' ELSE 'key slipway' END
		FROM generate_series(1, 33000) AS n`)
	server.IndexMessages(t)

	bea.Press("Ctrl+Shift+F")
	bea.Until(`document.activeElement.placeholder === "Search messages"`)
	// All at once, so that no search for a part of the phrase runs.
	webtest.Eval[bool](bea, `Object.assign(document.activeElement, { value: '"slipway key"' }).dispatchEvent(new Event("input"))`)
	bea.See("No results yet")
	bea.See("Searched back to")
	bea.Resize(webtest.Phone)
	bea.Screenshot("search-older")
	for !bea.Sees("1 message") { // each click must get further back
		reached := webtest.Eval[string](bea, `document.body.innerText.match(/Searched back to.*/)[0]`)
		bea.Click("Search older messages")
		bea.Until(`!document.body.innerText.includes(` + strconv.Quote(reached) + `)`)
	}
	bea.SeeNot("Searched back to")
}

// tabTo presses Tab until an element with this name has the focus.
func tabTo(p *webtest.Person, name string) {
	const focused = `(({ labels, ariaLabel, innerText }) => ariaLabel ?? labels?.[0]?.textContent ?? innerText)(document.activeElement)`
	for range 100 {
		if webtest.Eval[string](p, focused) == name {
			return
		}
		p.Press("Tab")
	}
	p.Until(focused + ` === "` + name + `"`)
}

// typeText presses one key for each character.
func typeText(p *webtest.Person, text string) {
	for _, letter := range text {
		p.Press(string(letter))
	}
}
