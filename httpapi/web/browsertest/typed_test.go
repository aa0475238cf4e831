package browsertest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

const composerText = `find("field", "Message").value`

// TestTypedAndPastedText isn't parallel, because all tabs of a browser share the clipboard.
func TestTypedAndPastedText(t *testing.T) {
	testenv.Part(t, "browser")
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	pasteDocuments(t, bea)

	bea.Say("9. **oars**\n10. rope\n  - long")
	bea.See("long")
	bea.Settle()
	// A headless browser has no mouse, and on touch screens a long press opens the menu instead of selecting.
	bea.Until(`document.querySelector("[data-marker]").closest("div").style.userSelect = "text"`)
	const selectList = `document.activeElement.blur(),
		getSelection().selectAllChildren(document.querySelector("[data-marker]").closest("div")), String(getSelection()).trim()`
	if got := webtest.Eval[string](bea, "("+selectList+")"); got != "9. oars\n10. rope\n• long" {
		t.Errorf("the list is copied as %q", got)
	}
	bea.Press("Ctrl+C")
	bea.Fill("Message", "")
	expectAfterKey(t, bea, "Ctrl+V", "9. **oars**\n10. rope\n  - long")

	bea.Say("\tQ1\tQ2\nOars\t1\t2")
	bea.Say("שלום `rope()` עולם")
	bea.Until(`((code) => {
		const leftOf = (index) => { const range = new Range(); range.setStart(code, index); range.setEnd(code, index + 1);
			return range.getBoundingClientRect().left; };
		return code && leftOf(0) < leftOf(5);
	})(document.querySelector("main code")?.firstChild)`)
	bea.Say("Minecraft لعبة رائعة")
	bea.Until(`((text) => {
		const leftOf = (index) => { const range = new Range(); range.setStart(text, index); range.setEnd(text, index + 1);
			return range.getBoundingClientRect().left; };
		return text && leftOf(1) > leftOf(text.length - 1);
	})([...document.querySelectorAll("main p")].find((p) => p.innerText.includes("Minecraft"))?.firstChild)`)
	bea.Say("@silent /me waves")
	bea.Until(`document.querySelector("main p:has(+ small) em")?.innerText === "waves"`)
	bea.Until(`[...document.querySelectorAll("main p")].some((p) => p.innerText.startsWith("\tQ1"))`)
	bea.Say("+:fire:")
	bea.Until(`document.querySelector("main em").closest("li").innerText.includes("🔥")`)
	bea.Say("+:nonesuch:")
	bea.See("Couldn't find the emoji :nonesuch:")
	bea.Until(composerText + ` === "+:nonesuch:"`)
	bea.Screenshot("typed")
}

func pasteDocuments(t *testing.T, p *webtest.Person) {
	t.Helper()
	const list = `<ul> <li><a href="https://e.example/a(1)">Oars</a></li> <li><p>Rope</p><ol start=3><li>long</ol></ul>`
	const markdown = "- [Oars](https://e.example/a%281%29)\n- Rope\n  3. long"
	for _, c := range []struct{ before, html, want string }{
		{"", `<h2>Kit</h2><p>a <b>b</b><b>c </b><code>d*</code> *e* f_g</p><blockquote>h<br>i</blockquote><pre>j` + "\n  k</pre>",
			"## Kit\na **bc** `d*` \\*e\\* f_g\n> h\n> i\n```\nj\n  k\n```"},
		{"", `<b style="font-weight:normal"><ul><li style="white-space:pre"><p><span style="font-weight:700">Docs</span></p></li>` +
			`<ul><li>b</li></ul></ul></b>`, "- **Docs**\n  - b"},
		{"", `<style>p{}</style><p style="mso-list:l0 level1"><span style="mso-list:Ignore">1.</span>Word<p style="mso-list:l0 level2">` +
			`<span style="font-family:Courier New"><span style="mso-list:Ignore">o</span></span>b`, "1. Word\n  - b"},
		{"", `<div style="white-space: pre;"><div><span style="font-weight: bold">an</span> editor</div></div>`, "plain"},
		{"", `<pre><b>a</b> <a href="https://e.example">terminal</a></pre>`, "plain"},
		{"", `<table><tr><td><td><b>Q1</b><tr><td>Oars<td>1</table>`, "plain"},
		{"", `<table><tr><td>` + list + `</table>`, markdown},
		{"", `it <span data-spoiler>sinks</span>`, "it ||sinks||"},
		{"", `<span data-spoiler>sinks</span>`, "||sinks||"},
		{"", `<b>a</b> __init__.py un<i>believ</i>able <i>b</i> 10<sup>2</sup>`, `**a** \_\_init\_\_.py unbelievable *b* 10^2`},
		{"", `<h1>A title</h1>`, "plain"},
		{"", `<a href="file:///a">a</a> <a href="https://e.example/">https://e.example</a>`, "plain"},
		{"```\n", list, "```\nplain"},
		{"run `", list, "run `plain"},
		{"Kit:", list, "Kit:\n" + markdown},
		{"", list, markdown},
	} {
		p.Fill("Message", c.before)
		p.Until(fmt.Sprintf(`!addEventListener("copy", (event) => {
			event.preventDefault(); event.clipboardData.setData("text/plain", "plain"); event.clipboardData.setData("text/html", %q);
		}, { once: true })`, c.html))
		p.Press("Ctrl+C")
		expectAfterKey(t, p, "Ctrl+V", c.want)
	}
	expectAfterKey(t, p, "Ctrl+Z", "")
	expectAfterKey(t, p, "Ctrl+Shift+V", "plain")
	p.Type(":")
	expectAfterKey(t, p, "Ctrl+V", "plain:\n"+markdown)
	expectAfterKey(t, p, "Ctrl+Z", "plain:")
}

func expectAfterKey(t *testing.T, p *webtest.Person, key, want string) {
	t.Helper()
	p.Press(key)
	p.Settle()
	if got := webtest.Eval[string](p, composerText); got != want {
		t.Errorf("after %s, the text box has %q, want %q", key, got, want)
	}
}

func TestSearchCombinesFilters(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	community := strings.Split(bea.PathOf("general"), "/")[2]
	for name, text := range map[string]string{"talk": "kiwi Lémon", "dock": "kiwi lemonade", "yard": "kiwi the pie"} {
		webtest.Ask[any](bea, "POST", "/api/channels",
			map[string]any{"name": name, "communityId": community, "type": "TEXT", "isPrivate": false})
		bea.Post(bea.PathOf(name), text)
	}
	bea.Until(`ask("GET", "/api/search/messages?q=kiwi&communityId=` + community + `").then((page) => page.messages.length === 3)`)
	bea.Press("Ctrl+F")
	for _, step := range []struct{ typed, shown string }{
		{"in:talk in:dock kiwi", "2 messages"},
		{"has:image has:video kiwi", "Can't combine has:video"},
		{"kiwi -lemon", "2 messages"},
		{`kiwi -lemon -"the pie"`, "1 message"},
		{"-from:bea kiwi", "Can't exclude from:bea"},
		{"in:talk in:dock in:yard -has:link -the", "2 messages"},
	} {
		bea.Fill("Search messages", step.typed)
		bea.See(step.shown)
	}
}
