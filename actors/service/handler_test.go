package service

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rookery-chat/rookery/httpapi/login"
	"github.com/rookery-chat/rookery/protocol"
)

// TestEveryRowHasOneHandler compares the handlers of this package and of package login with the table of operations.
// A test of package turn does the same for the handlers in actors.
func TestEveryRowHasOneHandler(t *testing.T) {
	t.Parallel()
	handlers := map[string]map[stage]int{}
	for _, op := range protocol.Operations() {
		handlers[op.Name] = map[stage]int{}
	}
	for _, r := range registrations {
		handlers[r.op.Name][r.stage]++
	}
	logins := login.New(login.Config{})
	for _, op := range protocol.Operations() {
		edge, before, after := handlers[op.Name][stageEdge], handlers[op.Name][stageBeforeActor], handlers[op.Name][stageAfterActor]
		if op.Home == protocol.KindEdge {
			if logins.Handler(op) != nil || op.Name == protocol.AccountExport.Name { // package httpapi streams the export
				edge++
			}
			if edge != 1 || before+after > 0 {
				t.Errorf("%s has no actor, and needs exactly one atEdge handler; it has %d, and %d others", op.Name, edge, before+after)
			}
			continue
		}
		switch {
		case edge > 0:
			t.Errorf("%s has an actor and an atEdge handler", op.Name)
		case before > 1 || after > 1:
			t.Errorf("%s has %d beforeActor and %d afterActor handlers", op.Name, before, after)
		case op.ClientReply != nil && after == 0:
			t.Errorf("%s needs an afterActor handler, or clients get the actor's grant", op.Name)
		case hasPassword(op) && before == 0:
			t.Errorf("%s needs a beforeActor handler, or the actor gets a plaintext password", op.Name)
		}
	}
}

func hasPassword(op *protocol.Operation) bool {
	for f := range op.Request().Fields() {
		if strings.HasSuffix(f.Name, "Password") {
			return true
		}
	}
	return false
}

// TestReplies converts results of handlers. An operation without a result must have no body, and not "null".
func TestReplies(t *testing.T) {
	t.Parallel()
	reply := func(v any, err error) any {
		t.Helper()
		if err != nil {
			t.Error(err)
		}
		return v
	}
	row := &protocol.Count{Count: 2}
	for name, tt := range map[string]struct {
		got  any
		want string // JSON; empty: no reply
	}{
		"a row":             {reply(toReply(*row, nil)), `{"count":2}`},
		"a pointer":         {reply(toReply(row, nil)), `{"count":2}`},
		"a nil pointer":     {reply(toReply[*protocol.Count](nil, nil)), ""},
		"a reply of any":    {reply(toReply[any](row, nil)), `{"count":2}`},
		"no reply":          {reply(toReply[any](nil, nil)), ""},
		"an empty list":     {reply(toReply[[]protocol.Count](nil, nil)), `[]`},
		"encoded JSON":      {reply(toReply(json.RawMessage(`{"count":2}`), nil)), `{"count":2}`},
		"a list with a row": {reply(toReply([]protocol.Count{*row}, nil)), `[{"count":2}]`},
	} {
		if tt.got == nil {
			if tt.want != "" {
				t.Errorf("%s: no reply", name)
			}
			continue
		}
		if text, err := json.Marshal(tt.got); err != nil || string(text) != tt.want {
			t.Errorf("%s: %s, %v, want %q", name, text, err, tt.want)
		}
		if _, nested := tt.got.(*any); nested {
			t.Errorf("%s: the reply is a pointer to an interface", name)
		}
	}
}
