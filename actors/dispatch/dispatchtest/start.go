package dispatchtest

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
)

// Starter is a dispatch.Dispatcher, which the tests of package validate should not have to link.
type Starter interface {
	Start(*protocol.Operation, protocol.Caller, protocol.Input, func(any, error)) (waitAndSend func())
}

// Start runs an operation to its end, and reports whether d.Start left a step to its caller.
func Start(d Starter, op *protocol.Operation, caller protocol.Caller, body string) (reply any, waited bool, err error) {
	done := make(chan struct{})
	waitAndSend := d.Start(op, caller, protocol.Input{Body: json.RawMessage(body)}, func(r any, e error) {
		reply, err = r, e
		close(done)
	})
	if waitAndSend != nil {
		waitAndSend()
	}
	<-done
	return reply, waitAndSend != nil, err
}
