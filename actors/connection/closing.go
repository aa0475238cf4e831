package connection

import (
	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// closeFrame is the content of a websocket close frame. The zero value is an empty frame.
type closeFrame struct {
	code   ws.StatusCode
	reason string
}

// abort ends the session and closes the socket without a closing handshake. The client cannot resume the session.
func (c *conn) abort() {
	c.state = stateClosing
	c.endSession()
	if c.socket != nil {
		c.socket.Abort()
	}
}

// close closes the socket with a closing handshake; with code 0 the close frame is empty. It drops the requests that
// have not been started. The client can resume the session, unless endSession is called, too.
func (c *conn) close(code ws.StatusCode, reason string) {
	c.state = stateClosing
	c.dropWaitingRequests()
	if c.socket != nil {
		c.socket.Close(code, reason)
	}
}

// onLoginRevoked ends the session and closes the connection. hasNewLogin means that the user got new tokens at the same
// time: the close code then asks a native client to reconnect with its new token.
func (c *conn) onLoginRevoked(reason string, hasNewLogin bool) {
	if c.state == stateParked {
		c.endParked()
		return
	}
	c.endSession()
	waitsForReplies := c.closeAfterRequests != nil
	switch {
	case c.state == stateClosing && !waitsForReplies: // the socket is already being closed: nothing to do
	case c.isChangingPassword():
		// This client is changing the password and needs the new tokens in the reply, so close only after the replies.
		c.state, c.closeAfterRequests = stateClosing, &closeFrame{rookeryws.CloseBadToken, reason}
	default:
		c.closeAfterRequests = nil // close now, even if requests are still running
		c.codec.closeRevoked(c, reason, hasNewLogin)
	}
}

// onNodeDraining makes the actor close the socket with frame, once all requests are answered.
// A parked session stays, for another node to take.
func (c *conn) onNodeDraining(frame closeFrame) {
	if c.state != stateClosing && c.state != stateParked {
		c.state, c.closeAfterRequests = stateClosing, &frame
	}
	if c.handshake != nil { // its requests would wait for a greeting that may never be sent
		c.dropWaitingRequests()
	}
}
