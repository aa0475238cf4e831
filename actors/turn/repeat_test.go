package turn_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// A command that arrives several times runs once, and all its callers get the same answer. The test repeats it
// at every stage: during the commit, between commit and reply, and after the reply.
func TestRepeatedCommand(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	committing, commit := make(chan struct{}, 10), make(chan struct{})
	w.onCommit = func() { committing <- struct{}{}; <-commit }
	invalidating, invalidated := make(chan struct{}, 10), make(chan struct{})
	w.onInvalidate = func() { invalidating <- struct{}{}; <-invalidated }

	answers := map[uint64][]chan string{} // by command
	move := func(id uint64) {             // returns when the actor has received the command
		answer := make(chan string, 1)
		answers[id] = append(answers[id], answer)
		command := &protocol.Command[protocol.MoveChannelUp]{ID: id, Caller: protocol.Caller{UserID: protocol.UserID{1}}}
		w.node.AskAsync(string(protocol.KindChannel), "a", command, time.Minute, func(reply any, err error) {
			if err != nil {
				answer <- err.Error()
				return
			}
			answer <- fmt.Sprint((*reply.(*[]protocol.Channel))[0].Position)
		})
	}
	move(1)
	<-committing
	move(1)
	move(2) // waits for command 1
	move(2)
	close(commit)
	<-invalidating
	move(1)
	close(invalidated)
	for id := range answers {
		move(id)
		for i, answer := range answers[id] {
			if got := <-answer; got != fmt.Sprint(id) { // the number of commands that have run
				t.Errorf("answer %d to command %d is %s", i, id, got)
			}
		}
	}
	if got := w.lines("a"); len(got) != 2 {
		t.Errorf("two commands ran as %v", got)
	}
}
