package turn

import (
	"cmp"
	"fmt"
	"reflect"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cluster/trace"
	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

// maxWaiting limits each queue of requests that wait.
const maxWaiting = 4096

var errQueueFull = protocol.Unavailable(protocol.ReasonServerBusy, "Too many requests are waiting, please retry")

// serveWhenLoaded serves a request, or queues it until the state is loaded. A repeated command gets the answer of the
// first one instead, and a stopping activation refuses requests.
func (a *activation[S]) serveWhenLoaded(r request) {
	switch {
	case a.answerIfRepeated(r): // nothing more to do
	case a.stopping.Load():
		r.reply(nil, cluster.ErrMoving)
	case a.state == nil:
		a.waitingForLoad = enqueueOrRefuse(a.waitingForLoad, r)
	default:
		a.serve(r)
	}
}

func enqueueOrRefuse(queue []request, r request) []request {
	if len(queue) >= maxWaiting {
		r.reply(nil, errQueueFull)
		return queue
	}
	return append(queue, r)
}

// serve runs the turn of a request: permission, validity, handler, outcome. If the request has to wait, serve queues
// it, and runs again from the beginning later.
func (a *activation[S]) serve(r request) {
	h := a.kind.handlers[reflect.TypeOf(r.msg)]
	if h == nil {
		a.log().Error("request refused: this kind of actor has no handler for it", "type", fmt.Sprintf("%T", r.msg))
		r.reply(nil, protocol.ErrInternal)
		return
	}
	t := a.newTurn()
	if cmd, ok := r.msg.(protocol.AnyCommand); ok { // only commands of clients need a permission, messages of actors do not
		parts := cmd.Parts()
		t.Caller = parts.Caller
		t.Base = parts.Base
		if a.kind.BeforeCommand != nil {
			a.kind.BeforeCommand(a.state, t)
		}
		repliesOnlySuccess := h.successReply() != nil // the handler is structural, and its reply says only "success"
		if h.has(RunsOnce) || repliesOnlySuccess {
			// t.Lease identifies the writer to Postgres. The handler's transaction stores this id, so that repeats are detected.
			t.Lease.Command = int64(parts.ID)
		}
		// A command can remove its own caller's permission, so authorize may refuse the repeat of a successful command.
		// successIfStored turns that refusal into success if it finds the command in Postgres.
		replyUnlessStored := a.successIfStored(h, t.Lease, r.reply)
		if !a.authorize(t, h.op, request{msg: r.msg, reply: replyUnlessStored}) {
			return
		}
		if parts.Invalid != nil {
			r.reply(nil, parts.Invalid)
			return
		}
	}
	switch {
	case h.has(Structural) && a.structuralRunning:
		a.waitingForStructural = enqueueOrRefuse(a.waitingForStructural, r)
	case h.has(WritesRows) && a.env.Writer.Full():
		r.reply(nil, protocol.Unavailable(protocol.ReasonServerBusy, "The server can't store more at the moment, please retry"))
	case h.has(Structural):
		a.handleStructural(h, t, r)
	default:
		span, reply := a.startSpan(r.msg, r.reply)
		out, err := a.kind.runHandler(h, a.state, t, r.msg)
		out.span = span
		a.perform(out, err, hot, reply)
	}
}

func (a *activation[S]) handleStructural(h *handler[S], t Turn, r request) {
	if h.has(NeedsAcknowledgement) {
		a.changeCount++
		t.Lease.Change = a.epoch<<32 | int64(a.changeCount) // the epoch in the high bits makes this id unique across activations
	}
	replyToAllRepeats := a.rememberCommand(r)
	span, reply := a.startSpan(r.msg, a.successIfStored(h, t.Lease, replyToAllRepeats))
	out, err := a.kind.runHandler(h, a.state, t, r.msg)
	out.span = span
	if h.has(NeedsAcknowledgement) && out.Task != nil { // after the reply: mark the change as acknowledged, or resend it
		out.Task, reply = a.finishDeliveryAfterReply(t.Lease.Change, out.Task, reply)
	}
	a.perform(out, err, structural, reply)
}

// startSpan begins the tracing span of a request. The reply function that it returns ends the span.
func (a *activation[S]) startSpan(msg any, reply replyFunc) (trace.Span, replyFunc) {
	cmd, ok := msg.(protocol.AnyCommand)
	if !ok || *cmd.Parts().Trace == "" {
		return trace.Span{}, reply
	}
	span := trace.Continue(*cmd.Parts().Trace, string(a.kind.Name))
	return span, func(value any, err error) {
		span.End(err)
		reply(value, err)
	}
}

// authorize reports whether the caller may use the operation. If not, it has refused the request, or has queued it
// until another actor answers what the caller may do.
func (a *activation[S]) authorize(t Turn, op *protocol.Operation, r request) bool {
	if op.Permission == protocol.ActionNone {
		if t.Caller.Anonymous() && !op.Public {
			r.reply(nil, protocol.ErrUnauthorized)
			return false
		}
		return true
	}
	var verdict Verdict // denies, unless a case below allows
	switch {
	case t.Caller.Anonymous(): // denied; package dispatch normally refuses such callers earlier
	case op.Resource == protocol.ResourceInstance:
		verdict.Allowed = t.Caller.Owner || t.Caller.Actions.Has(op.Permission) // Owner: the caller owns the instance
	case a.kind.Authorize != nil:
		verdict = a.kind.Authorize(a.state, t, op)
	}
	switch {
	case verdict.Ask != nil:
		a.waitForVerdict(verdict, r)
		return false
	case !verdict.Allowed:
		r.reply(nil, cmp.Or(verdict.Err, protocol.ErrForbidden))
		return false
	}
	return true
}

// waitForVerdict queues a request, asks the actor that knows what the caller may do, and serves the request again after
// the answer. Requests that need the same answer share one Ask and keep their order.
func (a *activation[S]) waitForVerdict(v Verdict, r request) {
	if a.waitingForVerdict == nil {
		a.waitingForVerdict = map[any][]request{}
	}
	queue, isAsked := a.waitingForVerdict[v.Key]
	a.waitingForVerdict[v.Key] = enqueueOrRefuse(queue, r)
	if isAsked {
		return
	}
	a.ask(*v.Ask, func(a *activation[S], answer Answer) {
		queue := a.waitingForVerdict[v.Key]
		delete(a.waitingForVerdict, v.Key)
		if answer.Err != nil {
			for _, r := range queue {
				r.reply(nil, answer.Err)
			}
			return
		}
		v.StoreAnswer(a.newTurn(), answer)
		for _, r := range queue {
			a.serveWhenLoaded(r)
		}
	})
}

// ask sends a request to another actor. onAnswer runs on this actor's goroutine, with the answer or the error.
func (a *activation[S]) ask(q Ask, onAnswer func(*activation[S], Answer)) {
	a.env.Node.AskAsync(string(q.Kind), q.ID, q.Msg, cmp.Or(q.Timeout, askTimeout), func(reply any, err error) {
		deliver := func(err error) { a.post(func(a *activation[S]) { onAnswer(a, Answer{reply, err}) }) }
		if err != nil || q.Prepare == nil {
			deliver(err)
			return
		}
		workers.Go(func() { deliver(panics.Catch(func() { q.Prepare(reply) })) })
	})
}
