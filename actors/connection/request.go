package connection

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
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
	started    bool          // the wait for a turn, the check of the login, or the operation has begun
	isSent     bool          // the command is on its way to its actor, so later requests need not wait
	awaitsTurn bool          // a read that could not start at once, see startInTurn

	reply *replybudget.Reply // nil if the reply is not counted, and after the socket has taken it
}

func (r *request) sendsMessage() bool {
	return r.op == &protocol.MessageSend.Operation || r.op == &protocol.DirectSend.Operation || r.op == &protocol.ThreadReply.Operation
}

// orderGroup names the requests that keep their order: those for one kind of actor. It is "" if the order is free.
func (r *request) orderGroup() protocol.Kind {
	switch {
	case r.op.Home == protocol.KindEdge, r.op.Key == protocol.KeyNew: // needs no actor, or creates a new one
		return ""
	case r.op.Home == protocol.KindDM: // counts as KindChannel, because some channel operations also serve direct messages
		return protocol.KindChannel
	default:
		return r.op.Home
	}
}

// enqueueRequest starts a request after those that the client has sent before.
func (c *conn) enqueueRequest(r *request) {
	c.requests = append(c.requests, r)
	c.startRequests()
}

// startRequests starts each request, unless an earlier one of its orderGroup is not sent yet.
func (c *conn) startRequests() {
	if c.handshake != nil || c.pendingFocuses > 0 { // requests wait for the greeting
		return
	}
	var blockedGroups []protocol.Kind
	for _, r := range c.requests {
		group := r.orderGroup()
		if slices.Contains(blockedGroups, group) {
			continue
		}
		if !r.started {
			r.started = true
			c.unfinishedTasks++ // until onRequestDone
			c.startInTurn(r)
		}
		// A read waits for its turn as long as others hang with Postgres, and users must still be able to send.
		if !r.isSent && !r.awaitsTurn && group != "" {
			blockedGroups = append(blockedGroups, group)
		}
	}
}

// startWithCurrentRights starts a request, after checking the login again if the account may have changed.
func (c *conn) startWithCurrentRights(r *request) {
	isCurrent := c.server.cfg.Accounts.Generation(c.caller.UserID) == c.accountGeneration && !c.caller.Applicant
	if isCurrent && c.server.cfg.Node.IsServing() {
		c.startOperation(r)
	} else {
		c.recheckLoginAndStart(r)
	}
}

// startOperation sends a request on to its actor. The result comes back as a message to the connection.
func (c *conn) startOperation(r *request) {
	body := r.body
	if len(body) == 0 {
		body = json.RawMessage("{}")
	}
	caller := *c.caller
	caller.CountsReactions = c.wantsReactionCounts || !r.wantsReply
	caller.AcceptsCompressedPages = c.wantsCompression
	caller.EndsTyping = c.takeHeldTyping(r)
	in := protocol.Input{Body: body, WantsNoReply: !r.wantsReply}
	if r.reply != nil {
		in.ExpectReply = r.reply.Expect
	}
	waitAndSend := c.starterOf(r)(r.op, caller, in, func(result any, err error) {
		c.post(func(c *conn) { c.onRequestDone(r, result, err) })
	})
	if waitAndSend == nil {
		r.isSent = true
		return
	}
	c.runInBackground(waitAndSend, func() {
		r.isSent = true
		c.startRequests()
	})
}

// recheckLoginAndStart reads the user's rights, which may have changed. It refuses the request if the login was revoked.
func (c *conn) recheckLoginAndStart(r *request) {
	caller, generation := *c.caller, c.accountGeneration
	var err error
	recheck := func() {
		ctx, cancel := context.WithTimeout(context.Background(), loginTimeout)
		defer cancel()
		caller, generation, err = c.server.cfg.Accounts.Recheck(ctx, caller, generation)
	}
	c.runInBackground(recheck, func() {
		if err != nil {
			c.onRequestDone(r, nil, err)
		} else {
			c.caller = &caller
			c.accountGeneration = generation
			c.startOperation(r)
		}
		c.startRequests()
	})
}

// onRequestDone answers the client.
func (c *conn) onRequestDone(r *request, result any, err error) {
	defer func() { r.reply.Release() }() // also after a panic
	c.unfinishedTasks--
	c.requests = slices.DeleteFunc(c.requests, func(other *request) bool { return other == r })
	if r.window != nil { // the request has read the members in a window, so update that window
		c.onWindowRead(r.window, result, err)
	}
	switch {
	case c.socketClosed || r.internal: // the client has left, or the connection itself made the request
	case err != nil:
		c.codec.sendError(c, r, c.clientError(r, err))
	default:
		c.codec.sendResult(c, r, result)
	}
	c.reduceBacklog(r.weight)
}

// clientError returns err if it is a *protocol.Error. It logs any other error, and returns ErrInternal instead.
func (c *conn) clientError(r *request, err error) *protocol.Error {
	if e, ok := errors.AsType[*protocol.Error](err); ok {
		return e
	}
	c.server.cfg.Log.Error("operation failed; the client received an internal error",
		"op", r.op.Name, "user", c.caller.UserID.String(), "error", err)
	return protocol.ErrInternal
}

// dropWaitingRequests removes the requests that have not started. They get no answer, because the socket closes.
func (c *conn) dropWaitingRequests() {
	c.stopAwaitingFocus()
	c.requests = slices.DeleteFunc(c.requests, func(r *request) bool {
		if !r.started {
			c.reduceBacklog(r.weight)
		}
		return !r.started
	})
}

func (c *conn) isChangingPassword() bool {
	return slices.ContainsFunc(c.requests, func(r *request) bool { return r.started && r.op == &protocol.AccountPassword.Operation })
}
