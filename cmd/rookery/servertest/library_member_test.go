package servertest

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/protocol"
)

// botUser is a member who uses a bot through Rookery's own API, as the web client does.
type botUser struct {
	t       *testing.T
	id      string
	channel string
	api     load.API
	socket  *nativeClient
	events  []frame // that have arrived so far
}

func newBotUser(t *testing.T, n *node, id, token, channel string) *botUser {
	t.Helper()
	socket := dialNative(t, n, token)
	socket.awaitEvent("ready") // or a bot could answer before the socket receives events
	return &botUser{t: t, id: id, channel: channel, api: n.api().WithToken(token), socket: socket}
}

func registerBotUser(t *testing.T, n *node, owner *load.Owner) *botUser {
	t.Helper()
	id, token, err := n.api().Register(within(t), unique("ada"), owner.Invite)
	if err != nil {
		t.Fatal(err)
	}
	return newBotUser(t, n, id, token, owner.General)
}

func (u *botUser) call(method, path string, body, reply any) {
	u.t.Helper()
	if err := u.api.Call(within(u.t), method, path, body, reply); err != nil {
		u.t.Fatal(err)
	}
}

// post sends a request about the user's channel.
func (u *botUser) post(path string, fields map[string]any, reply any) {
	u.t.Helper()
	request := map[string]any{"channelId": u.channel}
	maps.Copy(request, fields)
	u.call("POST", path, request, reply)
}

// seen is what tests need of an event.
type seen struct {
	ID      string // of an interaction
	Message struct{ ID, ChannelID, DirectMessageGroupID string }
}

// see returns the first event that has the text, and waits for it if none has arrived yet.
func (u *botUser) see(text string) (event seen) {
	u.t.Helper()
	hasText := func(f frame) bool { return f.Ev != "newNotification" && bytes.Contains(f.D, []byte(text)) }
	if !slices.ContainsFunc(u.events, hasText) {
		u.socket.awaitFrame(text, func(f frame) bool {
			u.events = append(u.events, f)
			return hasText(f)
		})
	}
	if err := json.Unmarshal(u.events[slices.IndexFunc(u.events, hasText)].D, &event); err != nil {
		u.t.Fatal(err)
	}
	return event
}

func plainSpans(text string) []map[string]string {
	return []map[string]string{{"type": "PLAINTEXT", "text": text}}
}

func (u *botUser) say(text string) (id string) {
	u.t.Helper()
	var message struct{ ID string }
	u.post("/api/messages", map[string]any{"spans": plainSpans(text), "attachments": []string{}}, &message)
	return message.ID
}

func (u *botUser) react(message, emoji string) {
	u.t.Helper()
	u.call("POST", "/api/messages/reactions", map[string]any{"messageId": message, "emoji": emoji}, nil)
}

// command returns a request for the only command that the user is offered. options are pairs of a name and a value.
func (u *botUser) command(options ...string) map[string]any {
	u.t.Helper()
	var usable protocol.UsableCommands
	if u.post("/api/commands/list", nil, &usable); len(usable.Commands) != 1 {
		u.t.Fatalf("the user is offered %+v", usable.Commands)
	}
	var values []map[string]string
	for pair := range slices.Chunk(options, 2) {
		values = append(values, map[string]string{"name": pair[0], "value": pair[1]})
	}
	return map[string]any{"commandId": usable.Commands[0].ID, "options": values}
}

func (u *botUser) useComponent(message, customID string, values ...string) {
	u.t.Helper()
	u.post("/api/components/use", map[string]any{"messageId": message, "customId": customID, "values": values}, nil)
}

// submitModal waits for the modal with a title, and fills in its only field.
func (u *botUser) submitModal(title, field, value string) {
	u.t.Helper()
	fields := []protocol.FieldValue{{CustomID: field, Values: []string{value}}}
	u.post("/api/modals/submit", map[string]any{"interactionId": u.see(title).ID, "fields": fields}, nil)
}
