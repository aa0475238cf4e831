package connection

import (
	"encoding/json"
	"slices"
	"sync/atomic"

	"github.com/rookery-chat/rookery/protocol"
)

// request is an operation that a client has requested.
type request struct {
	op         *protocol.Operation
	body       json.RawMessage // nil: the client sent none
	id         int64           // number that the client chose, repeated in the answer
	wantsReply bool
	weight     int32         // how much the request adds to the backlog until it is done; more for a large frame
	window     *memberWindow // the window whose rows the request reads; nil for most requests
	internal   bool          // the connection itself made the request, and sends no answer

	running   bool
	delivered atomic.Bool // the request is in the mailbox of its actor

	// Set when the request starts. While it runs, only its goroutine uses these fields.
	conn            *conn            // the goroutine may use only conn.post and conn.requests.hasWaiting
	caller          *protocol.Caller // the logged-in user, whose rights the operation uses
	accountRevision uint32           // the account revision that caller reflects
	accountChanged  bool             // the goroutine has updated caller and accountRevision, which were outdated
	result          any
	err             error
}

// actorKind returns the kind of actor that executes the request, or "" if the request need not wait for earlier ones.
func (r *request) actorKind() protocol.Kind {
	switch {
	case r.op.Home == protocol.KindEdge, r.op.Key == protocol.KeyNew: // needs no actor, or creates a new one
		return ""
	case r.op.Home == protocol.KindDM: // counts as KindChannel, because some channel operations also serve direct messages
		return protocol.KindChannel
	default:
		return r.op.Home
	}
}

// requests are the unanswered requests of a connection, in the order in which the client sent them.
type requests struct {
	list []*request // used only by the connection's actor
	// While hasWaiting is set, each delivery of a request wakes the connection's actor, which starts the waiting requests.
	hasWaiting atomic.Bool
}

// add appends a request. Call startRunnable afterwards.
func (q *requests) add(r *request) {
	q.list = append(q.list, r)
	if len(q.list) > 1 {
		q.hasWaiting.Store(true) // before startRunnable checks r, so that no delivery after the check is missed
	}
}

func (q *requests) remove(r *request) {
	q.list = slices.DeleteFunc(q.list, func(other *request) bool { return other == r })
}

// startRunnable calls start for each request that may run now, and marks it as running.
func (q *requests) startRunnable(start func(*request)) {
	hasWaiting := false
	for i, r := range q.list {
		switch {
		case r.running:
		case q.mayRun(i):
			r.running = true
			start(r)
		default:
			hasWaiting = true
		}
	}
	if !hasWaiting {
		q.hasWaiting.Store(false)
	}
}

// mayRun reports whether all requests before list[i] for the same kind of actor are delivered.
func (q *requests) mayRun(i int) bool {
	kind := q.list[i].actorKind()
	return kind == "" || !slices.ContainsFunc(q.list[:i], func(earlier *request) bool {
		return earlier.actorKind() == kind && !earlier.delivered.Load()
	})
}

// dropWaiting removes and returns the requests that are not running.
func (q *requests) dropWaiting() (dropped []*request) {
	q.list = slices.DeleteFunc(q.list, func(r *request) bool {
		if !r.running {
			dropped = append(dropped, r)
		}
		return !r.running
	})
	return dropped
}

func (q *requests) isRunning(op *protocol.Operation) bool {
	return slices.ContainsFunc(q.list, func(r *request) bool { return r.op == op && r.running })
}
