package connection_test

import (
	"testing"

	"github.com/rookery-chat/rookery/actors/relay"
	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
)

// recordingRelay records the requests that took a session.
type recordingRelay struct {
	*relay.Relay
	requests chan<- protocol.TakeSocketSession
}

func (r recordingRelay) TakeSocketSession(s *socket.Socket, caller *protocol.Caller, m *protocol.TakeSocketSession, done func(*protocol.SocketSessionTaken)) {
	r.requests <- *m
	r.Relay.TakeSocketSession(s, caller, m, done)
}

// A request goes to all nodes. When it reaches one of them late, the session may have moved there already
// and must stay with its client.
func TestLateTakeSession(t *testing.T) {
	env := newEnvironment(t, func(s *settings) { s.nodes, s.takeRequests = 2, make(chan protocol.TakeSocketSession, 100) })
	u, ch := newUser(), newChannel()
	env.join(u, ch)
	c := login(t, env.nodes[0], u)
	var requests []protocol.TakeSocketSession
	for i, at := range []*testNode{env.nodes[1], env.nodes[0], env.nodes[1]} {
		var recovered bool
		if c, recovered = c.reconnect(at, u); !recovered {
			t.Fatalf("return %d: the session did not continue", i)
		}
		requests = append(requests, <-env.takeRequests)
		for late := range requests {
			reply, err := env.nodes[0].node.AskNode(t.Context(), at.node.ID(), "sessions", &requests[late])
			if err != nil || reply.(*protocol.SocketSessionTaken).Fate != protocol.ResumeUnknown {
				t.Errorf("return %d: the late request %d got %+v, %v", i, late, reply, err)
			}
		}
		env.publish(message(ch, int64(i)+1, `1`))
		c.expect(`42["newMessage",1]`)
	}
}
