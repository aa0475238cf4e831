package servertest

import (
	"testing"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestLogicalReplication runs all migrations, an edit and a deletion while Postgres publishes all tables.
func TestLogicalReplication(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	n := startNode(t, "--database-url", pgtest.NewPublisher(t).URL())
	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	var message struct{ ID string }
	call := func(method, path string, body, reply any) {
		t.Helper()
		if err := n.api().WithToken(owner.Token).Call(within(t), method, path, body, reply); err != nil {
			t.Fatalf("%s %s: %v", method, path, err)
		}
	}
	mention := map[string]any{"type": "USER_MENTION", "text": "@owner", "userId": owner.UserID}
	call("POST", "/api/messages", load.MessageBody(owner.General, "hello"), &message)
	call("PATCH", "/api/messages/"+message.ID, map[string]any{"spans": []any{mention}}, nil)
	call("DELETE", "/api/messages/"+message.ID, nil, nil)
	expectCleanLogs(t, n)
}
