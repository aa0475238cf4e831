package socket

import (
	"errors"
	"net"
	"testing"

	"github.com/rookery-chat/rookery/protocol/panics"
)

func TestPanicClosesOnlyItsSocket(t *testing.T) {
	transports(t, func(t *testing.T, wrap func(net.Conn) net.Conn) {
		p := newPoller(t, Config{})
		faulty := newRecorder()
		faulty.onMessage = func(*Socket, []byte) { panic("a defect") }
		broken, other := openOn(t, p, Native, wrap, faulty), openOn(t, p, Native, wrap, newRecorder())
		broken.peer.text("boom")
		err := faulty.closeError(t)
		if _, ok := errors.AsType[*panics.Error](err); !ok {
			t.Errorf("closed with %v", err)
		}
		other.peer.text("fine")
		if got := other.handler.next(t); got != "fine" {
			t.Errorf("the other socket got %q", got)
		}
	})
}
