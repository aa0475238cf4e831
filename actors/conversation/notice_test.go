package conversation

import (
	"testing"
)

// The author's other devices get his receipt only for stored messages. The seq of a refused one may go to
// another message.
func TestLastReadOfRefusedMessage(t *testing.T) {
	t.Parallel()
	env := newEnvironment(t)
	conv := env.newChannel(t)
	conv.refuseNext = true
	if _, err := do(conv, (*State).sendMessage, by(env.users[0]), conv.sendRequest("refused")); err == nil || len(conv.messages) != 0 {
		t.Errorf("refused message: %v, messages to actors %+v", err, conv.messages)
	}
	conv.flush()
	if conv.send(env.users[0], "stored"); len(conv.messages) != 1 {
		t.Errorf("stored message: messages to actors %+v", conv.messages)
	}
}
