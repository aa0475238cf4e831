package service

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// TestPasswordsAreHashedAtTheEdge checks that no password reaches an actor, not even in an invalid command.
func TestPasswordsAreHashedAtTheEdge(t *testing.T) {
	s, stub := newService(t)
	do := func(body string) *protocol.Command[protocol.RegisterUser] {
		_, _ = s.dispatcher.Do(context.Background(), &protocol.UserRegister.Operation, protocol.Caller{}, protocol.Input{Body: json.RawMessage(body)})
		return stub.Msg.(*protocol.Command[protocol.RegisterUser])
	}
	if cmd := do(`{"code":"c","username":"ada","password":"longenough"}`); cmd.Req.Password != "" || cmd.Req.Hash != "hash of longenough" || cmd.Req.ID.IsZero() {
		t.Errorf("command = %+v", cmd.Req)
	}
	if cmd := do(`{"code":"c","username":"a d a","password":"longenough"}`); cmd.Req.Password != "" || cmd.Req.Hash != "" || cmd.Invalid == nil {
		t.Errorf("invalid command = %+v", cmd.Req)
	}
}
