package connection_test

import (
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// The option of the hello still holds after a focus, which may arrive during the login.
func TestPassiveOption(t *testing.T) {
	env := newEnvironment(t)
	u, shown, other := newUser(), newChannel(), newChannel()
	env.join(u, shown, other)
	c := dial(t, env.nodes[0], "/ws", nil)
	c.send(fmt.Sprintf(`{"op":"hello","d":{"token":%q,"mode":"focused","passive":true}}`, token(u)))
	c.send(fmt.Sprintf(`{"op":"focus","d":{"channels":["%s"]}}`, shown))
	c.next() // ready
	reply := message(other, 1, "{}")
	reply.Name = protocol.EventNewThreadReply.Name // without the option, it would cause an event
	env.publish(reply)
	env.publish(message(other, 2, "{}"))
	c.expect(fmt.Sprintf(`{"n":1,"ev":"unread","ch":"channel:%s","d":{"lastSeq":2,"unread":1,"mentions":0}}`, other))
}
