package browsertest

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/web/webtest"
)

// TestTypingRunsNoCommands types words with the letters of commands after each way in which the focus comes back to a
// message. Only after Tab has entered the list, a letter is a command.
func TestTypingRunsNoCommands(t *testing.T) {
	testenv.Part(t, "browser")
	t.Parallel()
	bea := webtest.Start(t).NewVisitor(t, webtest.Desktop)
	bea.SetUp("bea", "Heron & Hull")
	bea.Say("The keel is laid")
	bea.Until(lastRow + `?.innerText.includes("The keel is laid")`)

	clickLastRow := func() {
		bea.ClickOn(lastRow)
		bea.Until(`find("control", "Reply in thread")`)
	}
	clickLastRow()
	bea.Click("Add reaction")
	bea.See("Smileys")
	bea.Until(`select(document.querySelector(":popover-open input") ?? undefined)`)
	compose(bea, "Escape")
	compose(bea, "Enter")
	bea.Type("sailboat")
	bea.Until(`document.querySelector(":popover-open [aria-selected=true]")?.textContent.includes("⛵")`)
	keyDown(bea, `key: "Enter"`) // Press would type a new line even after the page has handled the key
	typeIntoTextBox(bea, "perfect")

	clickLastRow()
	bea.Click("Reply in thread")
	bea.Fill("Message in this thread", "Oak")
	compose(bea, "Escape")
	bea.Fill("Message in this thread", "Oak?")
	bea.Press("Escape")
	typeIntoTextBox(bea, "until Tuesday")

	// Shift+Tab reaches the list. Its commands work with Caps Lock and a Russian layout.
	bea.Press("Shift+Tab")
	bea.Until(`document.activeElement.matches("[data-message]")`)
	keyDown(bea, `key: "Е", code: "KeyT"`)
	bea.Fill("Message in this thread", "Elm?")
	bea.Press("Escape")
	typeIntoTextBox(bea, "please")

	bea.Click("Pinned messages")
	bea.See("No pins yet")
}

const (
	lastRow = `[...document.querySelectorAll("main [data-message]")].at(-1)`
	textBox = `find("field", "Message #general")`
)

// keyDown sends a key event with these fields to the element that has the focus.
func keyDown(p *webtest.Person, fields string) {
	webtest.Eval[bool](p, `document.activeElement.dispatchEvent(
		new KeyboardEvent("keydown", { bubbles: true, cancelable: true, `+fields+` }))`)
}

// compose presses a key while an input method is open.
func compose(p *webtest.Person, key string) {
	keyDown(p, fmt.Sprintf("key: %q, isComposing: true", key))
}

// typeIntoTextBox expects the focus to return to the text box, types there, and empties the box again.
func typeIntoTextBox(p *webtest.Person, text string) {
	p.Until(`document.activeElement === ` + textBox)
	p.Type(text)
	p.Until(fmt.Sprintf(`%s.value === %q`, textBox, text))
	p.Fill("Message #general", "")
}
