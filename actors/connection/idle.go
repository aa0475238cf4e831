package connection

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// heartbeatsUntilIdle without activity turn a connection idle. They take five minutes, as in the clients.
const heartbeatsUntilIdle = 11

// webClientName is in the hello of the web client. That client watches the user's input, and reports only changes. So its
// silence means that the user is still reading.
const webClientName = "rookery-web"

// isIdle reports whether the user is away from the screen, so that this connection must not hold back push notifications.
func (c *conn) isIdle() bool {
	return c.reportedIdle.Load() || c.inactiveHeartbeats.Load() >= heartbeatsUntilIdle
}

// handOverIdleState adds the idle state to a session that another connection resumes. Any goroutine may call it.
func (c *conn) handOverIdleState(taken *protocol.SocketSessionTaken) {
	taken.ReportedIdle = c.reportedIdle.Load()
	taken.ActiveHeartbeats = heartbeatsUntilIdle - c.inactiveHeartbeats.Load()
}

// resumeIdleState continues the idle state of the session that the client has asked for. If that session is lost, taken is nil
// or rebuilt, and the connection is idle until its first activity.
func (c *conn) resumeIdleState(taken *protocol.SocketSessionTaken) {
	// The web client starts over on each connection: it reports if its user is idle, and then sends its focus.
	if taken == nil || c.isWebClient {
		taken = &protocol.SocketSessionTaken{}
	}
	c.reportedIdle.Store(taken.ReportedIdle)
	if !c.caller.Bot {
		c.inactiveHeartbeats.Store(heartbeatsUntilIdle - taken.ActiveHeartbeats)
	}
	c.refreshIfIdleChanged(true /* wasIdle, see register */)
}

// setPresence records whether the user is idle: {"idle":true} means idle, and any other payload is activity.
func (c *conn) setPresence(payload json.RawMessage) {
	var m struct {
		Idle any `json:"idle"`
	}
	_ = boundedjson.Unmarshal(payload, &m) // after an error, m says active
	wasIdle := c.isIdle()
	c.reportedIdle.Store(m.Idle == true) // Idle can be any JSON value
	c.inactiveHeartbeats.Store(0)
	c.refreshIfIdleChanged(wasIdle)
}

// recordActivity does not overrule a client that has reported its user as idle.
func (c *conn) recordActivity() {
	wasIdle := c.isIdle()
	c.inactiveHeartbeats.Store(0)
	c.refreshIfIdleChanged(wasIdle)
}

// countInactiveHeartbeat makes the connection idle after too many heartbeats without activity.
func (c *conn) countInactiveHeartbeat() {
	hasSession := c.state == stateLive || c.state == stateParked
	if !hasSession || c.isIdle() || c.isWebClient || c.caller.Bot {
		return
	}
	c.inactiveHeartbeats.Add(1)
	c.refreshIfIdleChanged(false /* wasIdle */)
}

// refreshIfIdleChanged sends a change to the user actor.
func (c *conn) refreshIfIdleChanged(wasIdle bool) {
	if c.isIdle() != wasIdle {
		c.refresh()
	}
}

// isActivity reports whether an operation shows that a person is at the screen. The method can't tell: clients also use
// POST for reads in the background, and to stay in a call.
func isActivity(op *protocol.Operation) bool {
	switch op {
	case &protocol.MessageSend.Operation, &protocol.DirectSend.Operation, &protocol.ThreadReply.Operation,
		&protocol.MessageEdit.Operation, &protocol.ReactionAdd.Operation, &protocol.ReactionRemove.Operation,
		&protocol.ReceiptMark.Operation:
		return true
	default:
		return false
	}
}
