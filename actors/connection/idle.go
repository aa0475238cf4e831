package connection

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// maxInactiveHeartbeats is how long a connection stays active without activity: five minutes, as in the clients.
const maxInactiveHeartbeats = 10

// webClientName is in the hello of the web client. That client watches the user's input, and reports only changes. So its
// silence means that the user is still reading.
const webClientName = "rookery-web"

// isIdle reports whether the user is away from the screen, so that this connection must not hold back push notifications.
func (c *conn) isIdle() bool { return c.reportedIdle || c.inactiveHeartbeats > maxInactiveHeartbeats }

// setPresence records whether the user is idle: {"idle":true} means idle, and any other payload is activity.
func (c *conn) setPresence(payload json.RawMessage) {
	var m struct {
		Idle any `json:"idle"`
	}
	_ = boundedjson.Unmarshal(payload, &m) // after an error, m says active
	wasIdle := c.isIdle()
	c.reportedIdle = m.Idle == true // Idle can be any JSON value
	c.inactiveHeartbeats = 0
	c.refreshIfIdleChanged(wasIdle)
}

// recordActivity does not overrule a client that has reported its user as idle.
func (c *conn) recordActivity() {
	wasIdle := c.isIdle()
	c.inactiveHeartbeats = 0
	c.refreshIfIdleChanged(wasIdle)
}

// countInactiveHeartbeat makes the connection idle after too many heartbeats without activity.
func (c *conn) countInactiveHeartbeat() {
	if c.state != stateLive || c.isIdle() || c.isWebClient || c.caller.Bot {
		return
	}
	c.inactiveHeartbeats++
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
