package connection

import (
	"context"
	"encoding/json"
	"fmt"
	"runtime/debug"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/cluster/workers"
	"github.com/rookery-chat/rookery/protocol"
)

// runAfterGreeting runs a request now, or after the greeting if that has not been sent yet.
func (c *conn) runAfterGreeting(r *request) {
	if c.handshake != nil { // the handshake ends with the greeting
		c.handshake.earlyRequests = append(c.handshake.earlyRequests, r)
		return
	}
	c.enqueueRequest(r)
}

// enqueueRequest runs a request as soon as the requests before it are delivered.
func (c *conn) enqueueRequest(r *request) {
	c.requests.add(r)
	c.startRunnableRequests()
}

// startRunnableRequests starts a goroutine for each request that need not wait for an earlier one any more.
func (c *conn) startRunnableRequests() {
	c.requests.startRunnable(func(r *request) {
		c.goroutines++ // the actor does not stop until this goroutine has posted its result
		r.conn, r.caller, r.accountRevision = c, c.caller, c.accountRevision
		workers.Go(func() { c.server.runRequest(r) })
	})
}

// runRequest rechecks the login, runs the operation, and posts the result to the connection. It has its own goroutine.
func (s *Server) runRequest(r *request) {
	// Not canceled when the client disconnects: the operation may have changed something already.
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	ctx = cluster.WithDelivered(ctx, func() { // runs when the request is in the mailbox of its actor
		r.delivered.Store(true)
		if r.conn.requests.hasWaiting.Load() { // a later request may be waiting for this delivery
			r.conn.post((*conn).startRunnableRequests)
		}
	})
	caller, revision, err := s.cfg.Accounts.Recheck(ctx, *r.caller, r.accountRevision) // caller has the current rights
	if err != nil {
		r.err = err
	} else {
		if revision != r.accountRevision {
			r.caller, r.accountRevision, r.accountChanged = new(caller), revision, true // &caller would always allocate
		}
		r.result, r.err = s.runOperation(ctx, r, caller)
	}
	r.conn.post(func(c *conn) { c.onRequestDone(r) })
}

// runOperation calls Config.Do. A panic becomes an internal error.
func (s *Server) runOperation(ctx context.Context, r *request, caller protocol.Caller) (result any, err error) {
	defer func() {
		if p := recover(); p != nil {
			s.cfg.Log.Error("operation panicked",
				"op", r.op.Name, "user", caller.UserID.String(), "panic", fmt.Sprint(p), "stack", string(debug.Stack()))
			result, err = nil, protocol.ErrInternal
		}
	}()
	body := r.body
	if len(body) == 0 {
		body = json.RawMessage("{}")
	}
	return s.cfg.Do(ctx, r.op, caller, body)
}

// onRequestDone applies the result of a request, answers the client, and starts the requests that waited for this one.
func (c *conn) onRequestDone(r *request) {
	c.goroutines--
	if r.accountChanged {
		c.caller, c.accountRevision = r.caller, r.accountRevision
	}
	if r.window != nil { // the request has read the members in a window, so update that window
		c.onWindowRead(r.window, r.result, r.err)
	}
	switch {
	case c.socketClosed || r.internal: // the client has left, or the connection itself made the request
	case r.err != nil:
		c.codec.sendError(c, r, c.server.clientError(r))
	default:
		c.codec.sendResult(c, r)
	}
	c.requests.remove(r)
	c.startRunnableRequests()
	c.reduceBacklog(r.weight) // what the request had added to the backlog
}

// setPresence records whether the user is idle: {"idle":true} means idle, and any other payload means active. Clients
// resend the same value as a heartbeat. Such repeats are ignored, because the server refreshes connections itself.
func (c *conn) setPresence(payload json.RawMessage) {
	var m struct {
		Idle any `json:"idle"`
	}
	_ = json.Unmarshal(payload, &m) // after an error, m says active
	idle := m.Idle == true          // Idle can be any JSON value
	if idle != c.idle {
		c.idle = idle
		c.refresh() // sends c.idle to the user actor
	}
}

// publishTyping informs a room that the user is typing, or has stopped. A payload that names no room is ignored.
// The relay checks that the user is in the room.
func (c *conn) publishTyping(payload json.RawMessage, active bool) {
	var m struct {
		Channel *string `json:"channelId"`
		Group   *string `json:"directMessageGroupId"`
	}
	if json.Unmarshal(payload, &m) != nil {
		return
	}
	kind, idText := protocol.TopicKindChannel, m.Channel
	if m.Group != nil {
		kind, idText = protocol.TopicKindGroup, m.Group
	}
	if idText == nil {
		return
	}
	if id, err := protocol.ParseID[struct{}](*idText); err == nil {
		c.server.cfg.Relay.Typing(c.socket, c.caller, protocol.Topic{Kind: kind, ID: id}, active)
	}
}
