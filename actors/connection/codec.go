package connection

import (
	"context"
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol"
)

// codec is one of the three protocols. It knows what the client supports; all other state is in conn.
type codec interface {
	isNative() bool
	// usesFlags returns Caller.UsesFlags for the connection.
	usesFlags(tokenSaysSo bool) bool
	// canResume reports whether the client can resume its session on another socket.
	canResume() bool
	// handleFrame handles a frame of the client. It returns the request to run, or nil if there is none.
	handleFrame(c *conn, data []byte) *request
	// greeting returns the greeting of a session. It runs outside the connection's actor.
	greeting(ctx context.Context, l *loginAttempt) ([]byte, error)
	// loginFailed informs the client. It closes the connection if the client may not try again on the same socket.
	loginFailed(c *conn, err error)
	loginTimedOut(c *conn) // closes the connection
	// sendResult and sendError answer a request, if the client wants an answer.
	sendResult(c *conn, r *request, result any)
	sendError(c *conn, r *request, e *protocol.Error)
	// closeRevoked closes a connection whose login was revoked. hasNewLogin means that the user got new tokens at the
	// same time, as after a change of the password. Then a native client is asked to reconnect with its new token.
	closeRevoked(c *conn, reason string, hasNewLogin bool)
	// closeReplaced closes a connection whose session was resumed on another socket.
	closeReplaced(c *conn)
	// drainFrame returns the close frame of a node that shuts down. A random jitter from 0 to 1 spreads the reconnects.
	drainFrame(jitter float64) closeFrame
}

// encodeResult encodes the result of an operation as JSON. It returns nil for an operation without a result.
func encodeResult(result any) (json.RawMessage, error) {
	switch v := result.(type) {
	case nil, *protocol.None, *protocol.Done:
		return nil, nil
	case json.RawMessage:
		return v, nil
	case *json.RawMessage:
		return *v, nil
	}
	return json.Marshal(result)
}
