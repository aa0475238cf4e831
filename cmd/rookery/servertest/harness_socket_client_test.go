package servertest

import (
	"encoding/json"
	"slices"
	"sync"
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
)

// socketClient is a Socket.IO client that records the events it receives.
type socketClient struct {
	t      *testing.T
	name   string
	id     string
	api    load.API
	socket *load.Socket

	mu       sync.Mutex
	received []receivedEvent
}

// newSocketClient connects a client of a user to a node.
func newSocketClient(t *testing.T, name, id, token string, n *node) *socketClient {
	t.Helper()
	return newClientOfProtocol(t, name, id, token, n, 0 /* names no protocol */)
}

func newClientOfProtocol(t *testing.T, name, id, token string, n *node, version int) *socketClient {
	t.Helper()
	client := &socketClient{t: t, name: name, id: id, api: n.api().WithToken(token)}
	var err error
	record := func(name string, payload json.RawMessage) {
		client.mu.Lock()
		defer client.mu.Unlock()
		client.received = append(client.received, receivedEvent{name, slices.Clone(payload)})
	}
	client.socket, err = load.Dial(within(t), n.addr, load.Options{Token: token, Protocol: version, OnEvent: record})
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	t.Cleanup(client.socket.Close)
	return client
}

// awaitEvent waits for an event whose payload contains a string. It removes all events up to this one from the
// record and returns their names.
func (c *socketClient) awaitEvent(event, text string) (names []string) {
	c.t.Helper()
	await(c.t, c.name+" receives "+event+" with "+text, func() bool {
		c.mu.Lock()
		defer c.mu.Unlock()
		for i, got := range c.received {
			if got.name != event || !containsText(got.payload, text) {
				continue
			}
			for _, got := range c.received[:i+1] {
				names = append(names, got.name)
			}
			c.received = c.received[i+1:]
			return true
		}
		return false
	})
	return names
}

// containsText reports whether one of the strings in a payload equals text, or text is empty.
func containsText(payload json.RawMessage, text string) bool {
	return text == "" || len(payload) > 0 && slices.Contains(jsonStrings(string(payload)), text)
}

// jsonStrings returns all strings of a JSON text, keys included. It does not handle escaped quotes.
func jsonStrings(text string) (list []string) {
	start := -1
	for i := range len(text) {
		switch {
		case text[i] != '"':
		case start < 0:
			start = i + 1
		default:
			list = append(list, text[start:i])
			start = -1
		}
	}
	return list
}

// call performs a REST request as the user. It fails the test if the request fails.
func (c *socketClient) call(method, path string, body any, reply any) {
	c.t.Helper()
	if err := c.api.Call(within(c.t), method, path, body, reply); err != nil {
		c.t.Fatalf("%s: %v", c.name, err)
	}
}

// sendText posts a text to a channel.
func (c *socketClient) sendText(channel, text string) {
	c.t.Helper()
	c.call("POST", "/api/messages", load.MessageBody(channel, text), nil)
}

// awaitNotification waits for the newNotification event of a message with that text, and returns its payload.
func (c *socketClient) awaitNotification(text string) (n struct {
	NotificationID, Type, MessageID, ChannelID, CommunityID, ChannelName, DirectMessageGroupID, AuthorID string
	Author                                                                                               struct{ Username string }
	Message                                                                                              load.Message
	Read                                                                                                 *bool
}) {
	c.t.Helper()
	await(c.t, c.name+" receives a notification of "+text, func() bool {
		c.mu.Lock()
		defer c.mu.Unlock()
		for i, got := range c.received {
			if got.name == "newNotification" && containsText(got.payload, text) {
				if err := json.Unmarshal(got.payload, &n); err != nil {
					c.t.Fatal(err)
				}
				c.received = slices.Delete(c.received, i, i+1)
				return true
			}
		}
		return false
	})
	return n
}

// hasReceived reports whether the record contains an event with that text in its payload.
func (c *socketClient) hasReceived(event, text string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.received, func(got receivedEvent) bool { return got.name == event && containsText(got.payload, text) })
}

// mustNotHaveReceived fails the test if the record contains an event with that text in its payload.
func (c *socketClient) mustNotHaveReceived(event, text string) {
	c.t.Helper()
	if c.hasReceived(event, text) {
		c.t.Errorf("%s received %s with %q, want none", c.name, event, text)
	}
}

type unreadCount struct {
	ChannelID, DirectMessageGroupID string
	UnreadCount, MentionCount       int
	LastReadMessageID               string
}

// unreadCounts fetches the user's unread counts, by id of the channel or direct message group.
func (c *socketClient) unreadCounts() map[string]unreadCount {
	c.t.Helper()
	var list []unreadCount
	c.call("GET", "/api/read-receipts/unread-counts", nil, &list)
	m := map[string]unreadCount{}
	for _, u := range list {
		m[u.ChannelID+u.DirectMessageGroupID] = u
	}
	return m
}

// send posts a message and returns its id.
func (c *socketClient) send(body map[string]any) string {
	c.t.Helper()
	var m load.Message
	c.call("POST", "/api/messages", body, &m)
	return m.ID
}

// mention is the span that mentions the user.
func (c *socketClient) mention() map[string]any { return userMention(c.name, c.id) }
