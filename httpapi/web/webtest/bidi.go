package webtest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
)

// FirefoxPerson is a user with a Firefox of their own. It has the most basic methods of Person, which are described
// there. Firefox lacks the DevTools protocol, so these use WebDriver BiDi.
type FirefoxPerson struct {
	t      testing.TB
	server *Server
	socket *websocket.Conn
	lastID int
	tab    string
}

// NewFirefoxVisitor starts Firefox for a new user. The test fails if the browser reports an error.
func (s *Server) NewFirefoxVisitor(t testing.TB) *FirefoxPerson {
	t.Helper()
	socket, response, err := new(websocket.Dialer).DialContext(t.Context(), startFirefox(t)+"/session", nil)
	if err != nil {
		t.Fatal(err)
	}
	_ = response.Body.Close()
	t.Cleanup(func() { _ = socket.Close() })
	p := &FirefoxPerson{t: t, server: s, socket: socket}
	p.do("session.new", object{"capabilities": object{}})
	p.do("session.subscribe", object{"events": []string{"log.entryAdded"}})
	p.do("script.addPreloadScript", object{"functionDeclaration": "() => {" + findScript + askScript + "}"})
	p.tab = p.do("browsingContext.create", object{"type": "tab"}).Context
	return p
}

// bidiResult has the fields that tests need from the results of all commands.
type bidiResult struct {
	Context          string
	Result           struct{ Value string }
	ExceptionDetails *struct{ Text string }
}

// do sends a command and waits for its result. It reports the errors that pages have logged until then.
func (p *FirefoxPerson) do(method string, params object) bidiResult {
	p.t.Helper()
	p.lastID++
	_ = p.socket.SetReadDeadline(time.Now().Add(waitTimeout))
	err := p.socket.WriteJSON(object{"id": p.lastID, "method": method, "params": params})
	for err == nil {
		var reply struct {
			ID             int
			Error, Message string
			Result         bidiResult
			Params         struct{ Level, Text string } // of the event log.entryAdded
		}
		switch err = p.socket.ReadJSON(&reply); {
		case reply.Params.Level == "error":
			p.t.Errorf("Firefox reported an error: %s", reply.Params.Text)
		case reply.Error != "":
			err = fmt.Errorf("%s: %s", reply.Error, reply.Message)
		case err == nil && reply.ID == p.lastID:
			return reply.Result
		}
	}
	p.t.Fatalf("%s %.300v: %v", method, params, err)
	return bidiResult{}
}

// Until waits until an expression is true in the page, and returns its value as JSON.
func (p *FirefoxPerson) Until(expression string) []byte {
	p.t.Helper()
	wait := fmt.Sprintf(`(async () => {
		for (const end = Date.now() + %d; Date.now() < end; await new Promise((r) => setTimeout(r, 100))) {
			const value = await (%s);
			if (value) return JSON.stringify(value);
		}
		throw new Error("the page shows:\n" + document.body.innerText);
	})()`, (waitTimeout * 9 / 10).Milliseconds(), expression)
	result := p.do("script.evaluate", object{"expression": wait, "target": object{"context": p.tab}, "awaitPromise": true})
	if result.ExceptionDetails != nil {
		p.t.Fatalf("%s was never true in Firefox: %.5000s", expression, result.ExceptionDetails.Text)
	}
	return []byte(result.Result.Value)
}

// Open loads a path of the server.
func (p *FirefoxPerson) Open(path string) {
	p.t.Helper()
	p.do("browsingContext.navigate", object{"context": p.tab, "url": p.server.URL + path, "wait": "complete"})
}

// See waits until the page shows a text.
func (p *FirefoxPerson) See(text string) {
	p.t.Helper()
	p.Until("sees(" + quoted(text) + ")")
}

// Click clicks on the button, link, tab or menu item with this name.
func (p *FirefoxPerson) Click(name string) {
	p.t.Helper()
	var center struct{ X, Y float64 }
	if err := json.Unmarshal(p.Until(`centerOf("control", `+quoted(name)+")"), &center); err != nil {
		p.t.Fatal(err)
	}
	p.perform("pointer", []object{
		{"type": "pointerMove", "x": int(center.X), "y": int(center.Y)},
		{"type": "pointerDown", "button": 0}, {"type": "pointerUp", "button": 0},
	})
}

// Fill replaces the content of the field with this label.
func (p *FirefoxPerson) Fill(label, value string) {
	p.t.Helper()
	p.Until("select(" + element("field", label) + ")")
	p.Type(value)
}

// Type types a text into the field that has the focus.
func (p *FirefoxPerson) Type(text string) {
	p.t.Helper()
	var actions []object
	for _, key := range strings.Split(text, "") {
		actions = append(actions, object{"type": "keyDown", "value": key}, object{"type": "keyUp", "value": key})
	}
	p.perform("key", actions)
}

// webDriverKeys are the keys that Press knows by name.
var webDriverKeys = map[string]string{"Enter": "\uE006", "Shift": "\uE008", "Ctrl": "\uE009", "Escape": "\uE00C"}

// Press presses a key or a key combination, such as "Enter" or "Ctrl+K".
func (p *FirefoxPerson) Press(combination string) {
	p.t.Helper()
	var down, up []object
	for name := range strings.SplitSeq(combination, "+") {
		key := cmp.Or(webDriverKeys[name], strings.ToLower(name))
		down = append(down, object{"type": "keyDown", "value": key})
		up = append([]object{{"type": "keyUp", "value": key}}, up...)
	}
	p.perform("key", append(down, up...))
}

func (p *FirefoxPerson) perform(device string, actions []object) {
	p.t.Helper()
	p.do("input.performActions", object{"context": p.tab, "actions": []object{{"type": device, "id": device, "actions": actions}}})
}
