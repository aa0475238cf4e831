package turn_test

import (
	"errors"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// A command that a previous activation has stored succeeds when it is repeated. A new command with the same
// content gets the error that the changed state leads to.
func TestRepeatedCommandAfterFailover(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	remove := func(command uint64) error {
		_, err := w.ask("a", &protocol.Command[protocol.DeleteChannel]{ID: command, Caller: protocol.Caller{UserID: protocol.UserID{1}}})
		return err
	}
	for range 3 {
		if err := remove(1); err != nil {
			t.Errorf("repeated command: %v", err)
		}
		w.release("a")
	}
	if err := remove(2); !errors.Is(err, protocol.NotFound(protocol.ReasonNotFound, "deleted before")) {
		t.Errorf("new command: %v", err)
	}
}
