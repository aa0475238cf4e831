package connection_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// Pages hang while Postgres is down. Those that wait for their turn must not keep the user from sending.
func TestMessagePassesWaitingPages(t *testing.T) {
	env := newEnvironment(t)
	answer := make(chan struct{})
	env.runOperation = func(op *protocol.Operation, _ protocol.Caller, _ json.RawMessage) (any, error) {
		if op.IsRead() {
			<-answer
		}
		return json.RawMessage("1"), nil
	}
	c, _ := hello(t, env.nodes[0], newUser())
	for i, name := range []string{"a", "b", "c", "waits"} {
		c.sendNamed(i+1, "message.list", name)
	}
	c.sendNamed(5, "message.delete", "deletion")
	c.sendNamed(6, "message.send", "message")
	c.expectAnyOrder(`{"id":5,"ok":1}`, `{"id":6,"ok":1}`)
	env.expectSent("a", "b", "c", "deletion", "message")
	close(answer)
	c.expectAnyOrder(`{"id":1,"ok":1}`, `{"id":2,"ok":1}`, `{"id":3,"ok":1}`, `{"id":4,"ok":1}`)
	env.expectSent("a", "b", "c", "deletion", "message", "waits")
}

func TestRepliesThatDoNotFit(t *testing.T) {
	budget, user := replybudget.New(), newUser()
	env := newEnvironment(t, func(s *settings) { s.replies = budget })
	env.runOperation = func(*protocol.Operation, protocol.Caller, json.RawMessage) (any, error) {
		return json.RawMessage(`"` + strings.Repeat("x", replybudget.SmallBytes) + `"`), nil
	}
	if err := must(budget.Begin(&protocol.Caller{UserID: user}, replybudget.NoTurn)).Hold(32 << 20); err != nil {
		t.Fatal(err)
	}
	c, _ := hello(t, env.nodes[0], user)
	c.sendNamed(1, "message.get", "read")
	if got := c.next(); !strings.Contains(got, "SERVER_BUSY") {
		t.Errorf("a read got %.200s", got)
	}
	c.sendNamed(2, "message.edit", "change")
	c.expectClose(rookeryws.CloseSlowReader)

	socketIO := login(t, env.nodes[0], user)
	socketIO.send(`421["sendMessage",{}]`)
	socketIO.expectClose(rookeryws.CloseSlowReader)
}
