package dispatch

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch/validate"
	"github.com/rookery-chat/rookery/protocol"
)

// Deadlines of operations. Writes to channels and groups have longDeadline, because they wait out outages of Postgres.
const (
	longDeadline    = 60 * time.Second
	defaultDeadline = 10 * time.Second
)

// slowOperations also have the longDeadline: they store gigabytes, move all clients of a node, or read all messages.
var slowOperations = map[string]bool{
	protocol.ReplayCapture.Name: true, protocol.NodeDrain.Name: true,
	protocol.InstanceStatsGet.Name: true, protocol.StorageInstance.Name: true,
	protocol.AuditUndo.Name: true, // runs other operations
	protocol.DoctorRun.Name: true, // waits for other servers
	// These wait for an identity provider.
	protocol.SSOStart.Name: true, protocol.SSOLogin.Name: true, protocol.SSOStartOwn.Name: true, protocol.SSOFinishOwn.Name: true,
	protocol.SSOProviderCheck.Name: true,
}

// route is what the dispatcher knows about one operation.
type route struct {
	op       *protocol.Operation
	deadline time.Duration
	decoder  *validate.Decoder

	beforeActor CommandHandler // nil: the command goes to the actor as it was decoded
	handler     Handler        // nil: the caller gets the actor's reply
}

func newRoute(op *protocol.Operation) *route {
	r := &route{op: op, deadline: defaultDeadline, decoder: validate.NewDecoder(op)}
	writesToPlace := (op.Home == protocol.KindChannel || op.Home == protocol.KindDM) && op.Method != "GET"
	if writesToPlace || slowOperations[op.Name] {
		r.deadline = longDeadline
	}
	return r
}

// Handler returns the reply for the caller, in one of the forms that Do returns. cmd is a *protocol.Command[Req].
// actorReply is nil for an edge operation. A Handler does not run if the actor replies with an error or a *protocol.Message.
type Handler func(ctx context.Context, cmd, actorReply any) (any, error)

// CommandHandler changes or refuses a *protocol.Command[Req] before its actor gets it. It also runs for invalid requests.
type CommandHandler func(ctx context.Context, cmd any) error

// ReplyFilter removes from a reply what the caller may not see. ctx has no deadline.
type ReplyFilter func(ctx context.Context, caller protocol.Caller, reply any) error

// Handle sets the Handler of an operation. It panics if the operation already has one.
func (d *Dispatcher) Handle(op *protocol.Operation, h Handler) {
	r := d.routes[op.Name]
	if r.handler != nil {
		panic("dispatch: " + op.Name + " has two handlers")
	}
	r.handler = h
}

// BeforeActor sets the CommandHandler of an operation. It panics if the operation already has one.
func (d *Dispatcher) BeforeActor(op *protocol.Operation, h CommandHandler) {
	r := d.routes[op.Name]
	if r.beforeActor != nil {
		panic("dispatch: " + op.Name + " has two command handlers")
	}
	r.beforeActor = h
}

// FilterReplies sets the filter for the replies of all operations. A *protocol.Message from an actor bypasses it.
func (d *Dispatcher) FilterReplies(f ReplyFilter) { d.filterReply = f }
