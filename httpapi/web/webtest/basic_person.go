package webtest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// BasicPerson is a user with a Firefox or a WebKit of their own. These browsers lack the DevTools protocol, so it has
// only the most basic methods of Person, which are described there.
type BasicPerson struct {
	t      testing.TB
	url    string // where the browser reaches the server
	driver driver
}

// driver controls a browser's tab with a variant of the WebDriver protocol.
type driver interface {
	navigate(url string)
	// evaluate waits for a JavaScript promise of a string.
	evaluate(promise string) (string, error)
	// perform performs the actions of an input source.
	perform(source object)
}

// Until waits until an expression is true in the page, and returns its value as JSON.
func (p *BasicPerson) Until(expression string) []byte {
	p.t.Helper()
	wait := fmt.Sprintf(`(async () => {
		for (const end = Date.now() + %d; Date.now() < end; await new Promise((r) => setTimeout(r, 50))) {
			const value = await (%s);
			if (value) return JSON.stringify(value);
		}
		throw new Error(describePage());
	})()`, (waitTimeout * 9 / 10).Milliseconds(), expression)
	value, err := p.driver.evaluate(wait)
	if err != nil {
		p.t.Fatalf("%s was never true: %.5000v", expression, err)
	}
	return []byte(value)
}

// Open loads a path of the server, and waits until the page has settled.
func (p *BasicPerson) Open(path string) {
	p.t.Helper()
	p.driver.navigate(p.url + path)
	p.Until("settled()")
}

// See waits until the page shows a text.
func (p *BasicPerson) See(text string) {
	p.t.Helper()
	p.Until("sees(" + quoted(text) + ")")
}

// Click clicks on the button, link, tab or menu item with this name.
func (p *BasicPerson) Click(name string) {
	p.t.Helper()
	for range maxMisses {
		p.pointAt(aimAtControl(name), object{"type": "pointerDown", "button": 0}, object{"type": "pointerUp", "button": 0})
		if string(p.Until("String(hasMissed())")) == `"false"` {
			return
		}
	}
	p.t.Fatalf("%s keeps moving", name)
}

// Hover moves the mouse to the element that a JavaScript expression yields, until it is over that element.
func (p *BasicPerson) Hover(element string) {
	p.t.Helper()
	for range maxMisses {
		p.pointAt(whenSettled(`((box) => box && { x: box.x + box.width / 2, y: box.y + box.height / 2 })(` + element + `?.getBoundingClientRect())`))
		if string(p.Until(whenSettled(`String(`+element+`?.matches(":hover"))`))) == `"true"` {
			return
		}
	}
	p.t.Fatalf("%s keeps moving", element)
}

// pointAt moves the mouse to the point that an expression yields, and then performs the actions.
func (p *BasicPerson) pointAt(expression string, actions ...object) {
	p.t.Helper()
	var at point
	if err := json.Unmarshal(p.Until(expression), &at); err != nil {
		p.t.Fatal(err)
	}
	p.perform("pointer", append([]object{{"type": "pointerMove", "x": int(at.X), "y": int(at.Y)}}, actions...))
}

// Fill replaces the content of the field with this label.
func (p *BasicPerson) Fill(label, value string) {
	p.t.Helper()
	p.Until(selectField(label))
	p.Type(value)
}

// Type types a text into the field that has the focus.
func (p *BasicPerson) Type(text string) {
	p.t.Helper()
	var actions []object
	for _, key := range strings.Split(text, "") {
		actions = append(actions, object{"type": "keyDown", "value": key}, object{"type": "keyUp", "value": key})
	}
	p.Until("settled()")
	p.perform("key", actions)
}

// webDriverKeys are the keys that Press knows by name.
var webDriverKeys = map[string]string{"Enter": "\uE006", "Shift": "\uE008", "Ctrl": "\uE009", "Escape": "\uE00C"}

// Press presses a key or a key combination, such as "Enter" or "Ctrl+K".
func (p *BasicPerson) Press(combination string) {
	p.t.Helper()
	var down, up []object
	for name := range strings.SplitSeq(combination, "+") {
		key := cmp.Or(webDriverKeys[name], strings.ToLower(name))
		down = append(down, object{"type": "keyDown", "value": key})
		up = append([]object{{"type": "keyUp", "value": key}}, up...)
	}
	p.Until("settled()")
	p.perform("key", append(down, up...))
}

// Say writes a message in the open conversation and sends it.
func (p *BasicPerson) Say(text string) {
	p.t.Helper()
	p.Fill("Message", text)
	p.Press("Enter")
}

func (p *BasicPerson) perform(device string, actions []object) {
	p.t.Helper()
	p.driver.perform(object{"type": device, "id": device, "actions": actions})
}

// Leave goes to an empty page, so that no page of the server is open.
func (p *BasicPerson) Leave() {
	p.t.Helper()
	p.driver.navigate("about:blank")
}
