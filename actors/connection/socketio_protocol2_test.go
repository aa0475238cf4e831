package connection_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// loginAsApp connects like an app of Semaphore Chat, which gets no session to resume.
func loginAsApp(t *testing.T, node *testNode, u protocol.UserID) *client {
	c := dial(t, node, socketIOPath, http.Header{"User-Agent": {"Semaphore-Native/0.19.1"}})
	c.next()
	c.send(`40{"token":"` + token(u) + `","protocol":2}`)
	if answer := c.next(); !strings.HasPrefix(answer, `40{"sid"`) || strings.Contains(answer, `"pid"`) {
		t.Fatalf("connect: %s", answer)
	}
	return c
}

func TestSubscribeAllIsAcknowledged(t *testing.T) {
	env := newEnvironment(t)
	u, channel := newUser(), newChannel()
	env.join(u, channel)
	c := loginAsApp(t, env.nodes[0], u)
	c.send(`427["subscribeAll"]`)
	c.expect(`437[{"ok":true}]`)
	env.publish(protocol.Fanout{Name: "messagePinned", Topics: []protocol.Topic{protocol.ChannelTopic(channel)}, Payload: []byte(`{}`)})
	c.expect(`42["messagePinned",{}]`)
}

func TestEachClientGetsOnlyItsOwnEvents(t *testing.T) {
	env := newEnvironment(t)
	u := newUser()
	app, earlier := loginAsApp(t, env.nodes[0], u), dial(t, env.nodes[0], socketIOPath+"&recovery=0", nil)
	earlier.login(u)
	native, _ := hello(t, env.nodes[0], u)
	for _, name := range []string{"friendRemoved", "friendshipUpdated", "notificationLevelUpdated"} {
		env.publish(protocol.Fanout{Name: name, Topics: []protocol.Topic{protocol.UserTopic(u)}, Payload: []byte(`{}`)})
	}
	app.expect(`42["friendRemoved",{}]`)
	app.expect(`42["channelNotificationLevelUpdated",{}]`)
	earlier.expect(`42["friendshipUpdated",{}]`)
	earlier.expect(`42["notificationLevelUpdated",{}]`)
	native.expect(`{"n":1,"ev":"friendshipUpdated","d":{}}`)
	native.expect(`{"n":2,"ev":"notificationLevelUpdated","d":{}}`)
}
