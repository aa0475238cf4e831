package overload

import (
	"context"
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/actors/dispatch"
	"github.com/rookery-chat/rookery/protocol"
)

// Dispatcher is a dispatcher behind a Gate, for the requests of clients.
type Dispatcher struct {
	Gate *Gate
	Next *dispatch.Dispatcher
}

func priorityOf(op *protocol.Operation) Priority {
	switch op {
	case &protocol.TypingShow.Operation, &protocol.ReceiptMark.Operation, &protocol.ReceiptMarkCommunity.Operation,
		&protocol.ReceiptMarkChannels.Operation, &protocol.MemberRoster.Operation, &protocol.MemberList.Operation,
		&protocol.MemberOnline.Operation, &protocol.MemberViewers.Operation:
		return Low
	case &protocol.MessageSend.Operation, &protocol.DirectSend.Operation, &protocol.ThreadReply.Operation, &protocol.PostCreate.Operation:
		return High
	}
	// Moderators may end the overload with slow mode. Clients repeat neither the download of an image nor what they say about a call.
	if op.Audit != nil || op.RESTOnly || strings.HasPrefix(op.Name, "voice.") {
		return High
	}
	return Normal
}

// isPaidFor reports whether a refusal would waste a finished upload, or one of the few attempts that a visitor has to register.
func isPaidFor(op *protocol.Operation) bool {
	return op == &protocol.FileUpload.Operation || op.Public && op.Method != http.MethodGet
}

// admit counts a request as unanswered, unless it is refused. Owners must be able to see what is going on.
func (g *Gate) admit(op *protocol.Operation, caller protocol.Caller) error {
	if !caller.Owner && !caller.Operator && !isPaidFor(op) {
		if err := g.Check(priorityOf(op)); err != nil {
			return err
		}
	}
	g.unanswered.Add(1)
	return nil
}

// Do is dispatch.Dispatcher.Do.
func (d Dispatcher) Do(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error) {
	if err := d.Gate.admit(op, caller); err != nil {
		return nil, err
	}
	defer d.Gate.unanswered.Add(-1)
	return d.Next.Do(ctx, op, caller, in)
}

// Start is dispatch.Dispatcher.Start.
func (d Dispatcher) Start(op *protocol.Operation, caller protocol.Caller, in protocol.Input, onDone func(any, error)) func() {
	if err := d.Gate.admit(op, caller); err != nil {
		onDone(nil, err)
		return nil
	}
	return d.Next.Start(op, caller, in, func(reply any, err error) {
		d.Gate.unanswered.Add(-1)
		onDone(reply, err)
	})
}
