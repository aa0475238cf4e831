package webtest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/gorilla/websocket"
)

// bidi drives Firefox with WebDriver BiDi.
type bidi struct {
	t      testing.TB
	socket *websocket.Conn
	lastID int
	tab    string
}

// NewFirefoxVisitor starts Firefox for a new user. The test fails if the browser reports an error.
func (s *Server) NewFirefoxVisitor(t testing.TB) *BasicPerson {
	t.Helper()
	socket, response, err := new(websocket.Dialer).DialContext(t.Context(), startFirefox(t, s.pushPreferences)+"/session", nil)
	if err != nil {
		t.Fatal(err)
	}
	_ = response.Body.Close()
	t.Cleanup(func() { _ = socket.Close() })
	b := &bidi{t: t, socket: socket}
	b.do("session.new", object{"capabilities": object{}})
	b.do("session.subscribe", object{"events": []string{"log.entryAdded"}})
	b.do("script.addPreloadScript", object{"functionDeclaration": "() => {" + findScript + askScript + "}"})
	b.tab = b.do("browsingContext.create", object{"type": "tab"}).Context
	return &BasicPerson{t: t, url: s.URL, driver: b}
}

// bidiResult has the fields that tests need from the results of all commands.
type bidiResult struct {
	Context          string
	Result           struct{ Value string }
	ExceptionDetails *struct{ Text string }
}

// do sends a command and waits for its result. It reports the errors that pages have logged until then.
func (b *bidi) do(method string, params object) bidiResult {
	b.t.Helper()
	b.lastID++
	_ = b.socket.SetReadDeadline(time.Now().Add(waitTimeout))
	err := b.socket.WriteJSON(object{"id": b.lastID, "method": method, "params": params})
	for err == nil {
		var reply struct {
			ID             int
			Error, Message string
			Result         bidiResult
			Params         struct{ Level, Text string } // of the event log.entryAdded
		}
		switch err = b.socket.ReadJSON(&reply); {
		case reply.Params.Level == "error":
			b.t.Errorf("Firefox reported an error: %s", reply.Params.Text)
		case reply.Error != "":
			err = fmt.Errorf("%s: %s", reply.Error, reply.Message)
		case err == nil && reply.ID == b.lastID:
			return reply.Result
		}
	}
	b.t.Fatalf("%s %.300v: %v", method, params, err)
	return bidiResult{}
}

func (b *bidi) navigate(url string) {
	b.t.Helper()
	b.do("browsingContext.navigate", object{"context": b.tab, "url": url, "wait": "complete"})
}

func (b *bidi) evaluate(promise string) (string, error) {
	b.t.Helper()
	result := b.do("script.evaluate", object{"expression": promise, "target": object{"context": b.tab}, "awaitPromise": true})
	if result.ExceptionDetails != nil {
		return "", errors.New(result.ExceptionDetails.Text)
	}
	return result.Result.Value, nil
}

func (b *bidi) perform(source object) {
	b.t.Helper()
	b.do("input.performActions", object{"context": b.tab, "actions": []object{source}})
}
