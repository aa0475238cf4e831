package connection_test

import (
	"encoding/json"
	"testing"
)

func TestPanicInBackgroundClosesOnlyItsConnection(t *testing.T) {
	env := newEnvironment(t)
	env.beforeSend = func(json.RawMessage) func() { return func() { panic("a defect") } }
	broken, _ := hello(t, env.nodes[0], newUser())
	other, _ := hello(t, env.nodes[0], newUser())
	broken.sendNamed(1, "message.send", "boom")
	if frame, err := broken.read(); err == nil {
		t.Errorf("the connection is open and got %s", frame)
	}
	if logged := env.panics.Swap(0); logged != 1 {
		t.Errorf("%d panics were logged, want 1", logged)
	}
	other.ping()
}
