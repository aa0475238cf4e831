package turn_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/rookery-chat/rookery/protocol"
)

// A Task that panics may have stored its change, so the actor reads its state again.
func TestPanicInCommit(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.onCommit = func() {
		if _, err := w.db.Pool().Exec(t.Context(), `INSERT INTO line (book, text) VALUES ('a', 'stored')`); err != nil {
			t.Error(err)
		}
		panic("a defect")
	}
	if _, err := w.ask("a", &shelve{"box"}); !errors.Is(err, protocol.ErrInternal) {
		t.Errorf("error %v", err)
	}
	if got := fmt.Sprint(w.lines("a")); got != "[stored left with []]" {
		t.Errorf("the state is %s", got)
	}
}

func TestPanicInLoad(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if _, err := w.ask("panics", &listLines{}); !protocol.HasCode(err, protocol.CodeUnavailable) {
		t.Errorf("error %v", err)
	}
}
