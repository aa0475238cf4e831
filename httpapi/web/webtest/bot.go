package webtest

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"github.com/rookery-chat/rookery/protocol"
)

// Bot is a bot on the native websocket that does only what its test says.
type Bot struct {
	t            testing.TB
	socket       *websocket.Conn
	lastID       int
	interactions []protocol.Interaction // received, and not yet returned by Next
}

type botFrame struct {
	ID      int
	Ev      string
	D       json.RawMessage
	OK, Err json.RawMessage
}

// AddBot creates a bot, adds it to the user's first community, and connects it.
func (p *Person) AddBot(name string) *Bot {
	p.t.Helper()
	created := Ask[struct {
		Bot   struct{ User struct{ ID string } }
		Token string
	}](p, "POST", "/api/bots", object{"name": name})
	Ask[any](p, "POST", "/api/community/"+p.firstCommunity()+"/bots", object{"botId": created.Bot.User.ID})
	socket, response, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(p.server.URL, "http")+"/ws", nil)
	if err != nil {
		p.t.Fatal(err)
	}
	_ = response.Body.Close()
	p.t.Cleanup(func() { _ = socket.Close() })
	b := &Bot{t: p.t, socket: socket}
	b.write(object{"op": "hello", "d": object{"token": created.Token, "mode": "all"}})
	for b.read().Ev != "ready" {
		continue
	}
	return b
}

// Call runs an operation, and fails the test if the server refuses it.
func (b *Bot) Call(operation string, request any) {
	b.t.Helper()
	b.lastID++
	b.write(object{"id": b.lastID, "op": operation, "d": request})
	for {
		if frame := b.read(); frame.ID == b.lastID {
			if frame.Err != nil {
				b.t.Fatalf("%s: %s", operation, frame.Err)
			}
			return
		}
	}
}

// Next waits for the next interaction of a type, and drops those before it.
func (b *Bot) Next(interactionType string) protocol.Interaction {
	b.t.Helper()
	for {
		for len(b.interactions) == 0 {
			b.read()
		}
		next := b.interactions[0]
		b.interactions = b.interactions[1:]
		if next.Type == interactionType {
			return next
		}
	}
}

func (b *Bot) write(frame object) {
	b.t.Helper()
	if err := b.socket.WriteJSON(frame); err != nil {
		b.t.Fatal(err)
	}
}

func (b *Bot) read() (frame botFrame) {
	b.t.Helper()
	_ = b.socket.SetReadDeadline(time.Now().Add(waitTimeout))
	if err := b.socket.ReadJSON(&frame); err != nil {
		b.t.Fatal(err)
	}
	if frame.Ev == "interactionCreated" {
		var interaction protocol.Interaction
		if err := json.Unmarshal(frame.D, &interaction); err != nil {
			b.t.Fatal(err)
		}
		b.interactions = append(b.interactions, interaction)
	}
	return frame
}
