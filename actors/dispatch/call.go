package dispatch

import (
	"context"
	"errors"
	"time"

	"github.com/rookery-chat/rookery/actors/dispatch/validate"
	"github.com/rookery-chat/rookery/cluster/trace"
	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

var (
	errUnknownOperation = &protocol.Error{Code: protocol.CodeMethodNotFound, Reason: protocol.ReasonUnknownOperation, Message: "No such operation"}
	errMustWait         = errors.New("the call must wait for Postgres or for a BeforeActor handler")
)

// call is one use of an operation. Do and Start both run its steps: prepare, ask the actor, finish and end.
type call struct {
	d        *Dispatcher
	ctx      context.Context // has the span, but not the deadline
	deadline time.Time
	span     trace.Span
	route    *route
	caller   protocol.Caller
	input    protocol.Input

	// Set by prepare.
	command any           // a *protocol.Command[Req]
	kind    protocol.Kind // of the actor that gets the command; KindEdge: none does
	actorID string

	// Set by prepareMessage.
	clientNonce string
	parent      protocol.MessageID
}

func (d *Dispatcher) newCall(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) *call {
	c := &call{d: d, ctx: ctx, route: d.routes[op.Name], caller: caller, input: in}
	c.deadline = time.Now().Add(c.route.deadline)
	if isClient := caller != (protocol.Caller{}); isClient { // calls of the server itself, as in health checks, are not traced
		c.ctx, c.span = trace.Start(ctx, op.Name)
	}
	return c
}

// Do carries out an operation for a caller. The reply is a pointer to the reply type of the operation, a
// json.RawMessage that is already encoded, or nil when the operation has no reply. Every error is a *protocol.Error.
func (d *Dispatcher) Do(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (any, error) {
	return d.newCall(ctx, op, caller, in).do()
}

// DoWith is Do for an edge operation whose handler is run, because it needs more of the request than the
// *protocol.Command that it gets, such as the cookies.
func (d *Dispatcher) DoWith(
	ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input, run func(context.Context, any) error,
) error {
	c := d.newCall(ctx, op, caller, in)
	own := *c.route
	own.handler = func(ctx context.Context, command, _ any) (any, error) { return nil, run(ctx, command) }
	c.route = &own
	_, err := c.do()
	return err
}

func (c *call) do() (any, error) {
	ctx, cancel := context.WithDeadline(c.ctx, c.deadline)
	defer cancel()
	reply, err := c.prepareAndAsk(ctx)
	if err != nil {
		return c.end(nil, err)
	}
	return c.end(c.finish(ctx, reply))
}

// Authorize runs an operation only for its permission check: it asks the actor, and returns its reply without running a
// handler on it. So op must change nothing. Unlike Do, it returns internal errors as they are.
func (d *Dispatcher) Authorize(ctx context.Context, op *protocol.Operation, caller protocol.Caller, in protocol.Input) (grant any, err error) {
	return (&call{d: d, route: d.routes[op.Name], caller: caller, input: in}).prepareAndAsk(ctx)
}

// prepareAndAsk returns the actor's reply, or nil for an edge operation.
func (c *call) prepareAndAsk(ctx context.Context) (any, error) {
	if err := c.prepare(ctx, true /* may wait */); err != nil || c.kind == protocol.KindEdge {
		return nil, err
	}
	return c.d.cfg.Cluster.Ask(ctx, string(c.kind), c.actorID, c.command)
}

// Start is Do for connection actors, which must not wait. It passes the results to onDone, which may run on any
// goroutine and must not block.
//
// Usually Start sends the command at once and returns nil. If it would have to wait first, for example to read from
// Postgres which actor gets the command, it returns a function that waits and sends. The caller must run that function.
func (d *Dispatcher) Start(op *protocol.Operation, caller protocol.Caller, in protocol.Input, onDone func(any, error)) (waitAndSend func()) {
	c := d.newCall(context.Background(), op, caller, in)
	if err := c.prepare(c.ctx, false /* may not wait */); !errors.Is(err, errMustWait) {
		return c.askAsync(err, onDone)
	}
	return func() {
		ctx, cancel := context.WithDeadline(c.ctx, c.deadline)
		defer cancel()
		if awaitSent := c.askAsync(c.prepare(ctx, true /* may wait */), onDone); awaitSent != nil {
			awaitSent()
		}
	}
}

// prepare builds the command and finds its actor. It returns errMustWait if it would have to wait and may not.
func (c *call) prepare(ctx context.Context, mayWait bool) (err error) {
	defer panics.Recover(&err)
	op, caller := c.route.op, c.caller
	switch {
	case op.Debug && !c.d.cfg.Debug:
		return errUnknownOperation
	case op.RESTOnly && !caller.Conn.IsZero(): // the caller uses a socket
		return errUnknownOperation
	case caller.Anonymous() && !op.Public:
		return protocol.ErrUnauthorized
	case caller.Bot && !op.Public && !op.AllowsBots():
		return protocol.ErrNotForBots
	case caller.MustAwaitApproval(op.Name) && !op.Public:
		return protocol.ErrAwaitingApproval
	case caller.LacksFactor && op.NeedsFactor():
		return protocol.ErrFactorSetupRequired
	case op.Debug && !caller.Owner:
		return protocol.ErrDebugOwners
	case op.OwnersOnly && !caller.Owner, op.BotsOnly && !caller.Bot, caller.Webhook != nil && !op.AllowsWebhooks():
		return protocol.ErrForbidden
	case (c.route.beforeActor != nil || op.Reauth) && !mayWait:
		return errMustWait
	}
	req := c.route.decoder.Decode(caller, c.input)
	c.command, c.kind = req.Command, op.Home
	if c.mustWaitForUpgrade() {
		return protocol.ErrUpgrading
	}
	if err = c.checkReauthenticated(ctx, req.Invalid == nil); err != nil {
		return err
	}
	if op.Home == protocol.KindEdge {
		return c.checkEdgeOperation(req)
	}
	if c.kind, c.actorID, err = c.locate(ctx, req, mayWait); err != nil {
		return err
	}
	if err = c.prepareMessage(ctx, mayWait); err != nil {
		return err
	}
	if parent := trace.ParentOf(ctx); parent != "" { // the request is traced, see package trace
		*c.command.(protocol.AnyCommand).Parts().Trace = parent
	}
	if c.route.beforeActor != nil {
		return c.route.beforeActor(ctx, c.command)
	}
	return nil
}

func (c *call) mustWaitForUpgrade() bool {
	needed := max(c.route.op.Revision, protocol.RevisionNeededBy(c.command))
	return needed > protocol.OldestRevision && c.d.cfg.LowestRevision != nil && needed > c.d.cfg.LowestRevision()
}

// checkReauthenticated enforces Operation.Reauth. It doesn't make users confirm a request that will be refused anyway.
func (c *call) checkReauthenticated(ctx context.Context, isValid bool) error {
	switch op := c.route.op; {
	case !op.Reauth || !isValid:
		return nil
	case op.Resource == protocol.ResourceInstance && !permitted(op, c.caller):
		return protocol.ErrForbidden
	case op.WaitsForProbation():
		if isOnProbation, err := c.d.cfg.DB.IsOnProbation(ctx, c.caller); err != nil {
			return err
		} else if isOnProbation {
			return protocol.ErrOnProbation
		}
	}
	return c.d.cfg.DB.CheckReauthenticated(ctx, c.caller, protocol.InstantOf(time.Now()))
}

// checkEdgeOperation checks what an actor would check, in the same order: first the permission, then the request.
func (c *call) checkEdgeOperation(req validate.Result) error {
	switch {
	case c.route.handler == nil: // a login operation, see package httpapi/login
		return errUnknownOperation
	case !permitted(c.route.op, c.caller):
		return protocol.ErrForbidden
	case req.Invalid != nil:
		return req.Invalid
	}
	return nil
}

// askAsync runs the steps that follow prepare, without waiting for them. awaitSent is nil unless the send is delayed.
func (c *call) askAsync(prepareErr error, onDone func(any, error)) (awaitSent func()) {
	onReply := func(reply any, err error) {
		if _, isMessage := reply.(*protocol.Message); isMessage { // the most frequent reply; finish needs no Postgres for it
			onDone(c.end(c.finish(c.ctx, reply)))
		} else if err != nil {
			onDone(c.end(nil, err))
		} else {
			workers.Go(func() {
				ctx, cancel := context.WithDeadline(c.ctx, c.deadline)
				defer cancel()
				onDone(c.end(c.finish(ctx, reply)))
			})
		}
	}
	if prepareErr != nil || c.kind == protocol.KindEdge {
		onReply(nil, prepareErr)
		return nil
	}
	if mark := c.collectableMark(); mark != nil {
		key := batchKey{c.actorID, c.kindOf(mark)}
		if key.kind == markOneWay {
			onReply = func(any, error) { onDone(c.end(nil, nil)) }
		}
		c.d.marks.add(key, mark, onReply)
		return nil
	}
	if c.kind == protocol.KindChannel {
		c.d.marks.flush(c.actorID)
	}
	return c.d.cfg.Cluster.AskAsync(string(c.kind), c.actorID, c.command, time.Until(c.deadline), onReply)
}

// finish turns the actor's reply into the reply for the caller, or carries out an edge operation. Both may read Postgres.
func (c *call) finish(ctx context.Context, reply any) (_ any, err error) {
	defer panics.Recover(&err)
	handle := c.route.handler
	switch m := reply.(type) {
	case *protocol.Message: // complete. Later requests, such as reactions, name only the message, so cache its place.
		c.d.messages.Add(m.ID, m.Place())
		c.rememberNonce()
		return m, nil
	case *protocol.PageGrant: // the handler may keep the page for seconds, while it reads the details
		if expect := c.input.ExpectReply; expect != nil {
			if err = expect(len(m.Page)); err != nil {
				return nil, err
			}
		}
	case *protocol.Done, *protocol.None: // both mean success without data
		if handle == nil {
			return nil, nil
		}
	}
	if handle != nil {
		reply, err = c.runHandler(ctx, reply)
		if c.clientNonce != "" && protocol.HasCode(err, protocol.CodeNotFound) { // the handler has looked for the first message
			return nil, protocol.ErrSentAndDeleted
		}
		if err != nil {
			return nil, err
		}
	}
	if c.d.filterReply != nil {
		err = c.d.filterReply(c.ctx, c.caller, reply)
	}
	return reply, err
}

// end ends the span, and replaces an error by the one that the caller may see.
func (c *call) end(reply any, err error) (any, error) {
	if err != nil {
		reply, err = nil, c.publicError(err)
	}
	c.span.End(err)
	return reply, err
}

// publicError converts an error into the error that the caller gets. It logs internal errors and hides their text.
func (c *call) publicError(err error) *protocol.Error {
	op, log := c.route.op, c.d.cfg.Log
	known, isKnown := errors.AsType[*protocol.Error](err)
	switch {
	case isKnown && known.Code == protocol.CodeForbidden && op.Name == protocol.ReceiptPeers.Name:
		return protocol.ErrNotInGroup // existing clients expect this error when they ask what a group's members have read
	case isKnown:
		return known
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return protocol.ErrDeadline
	case persistence.IsUnreachable(err):
		log.Warn("operation failed because Postgres is not available", "op", op.Name, "error", err)
		return protocol.ErrUnavailable
	}
	log.Error("operation failed with an internal error",
		"op", op.Name, "user", c.caller.UserID, "request", protocol.RequestID(c.ctx), "error", err)
	return protocol.ErrInternal
}
