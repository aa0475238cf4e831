package connection

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"

	"github.com/rookery-chat/rookery/actors/socket"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
	"github.com/rookery-chat/rookery/protocol/socketio"
)

const authFailed = "AUTH_FAILED" // clients compare this text

var errRateLimited = &protocol.Error{Code: protocol.CodeRateLimited, Reason: protocol.ReasonRateLimited, Message: "Rate limit exceeded. Please slow down."}

// maxFailedLogins is how often a client may fail to log in before its socket is closed.
const maxFailedLogins = 3

// socketIO is the codec for Socket.IO.
type socketIO struct {
	supportsRecovery bool // the client can resume a session, which Socket.IO calls connection state recovery
	isProtocol2      bool // see socketio_protocol2.go
}

func (socketIO) isNative() bool { return false }

func (k socketIO) usesFlags(tokenSaysSo bool) bool { return k.isProtocol2 || tokenSaysSo }

func (k socketIO) canResume() bool { return k.supportsRecovery }

// handleFrame decodes and handles a frame, and returns a request if the frame asks for an operation. If the frame is
// malformed or not allowed in the current state, handleFrame aborts the connection.
func (k socketIO) handleFrame(c *conn, data []byte) *request {
	packet, err := socketio.Decode(data)
	if err != nil {
		c.abort()
		return nil
	}
	switch packet.Kind {
	case socketio.Pong: // the socket handles pongs
	case socketio.Connect:
		k.onConnect(c, &packet)
	case socketio.Event:
		if c.state == stateLive && packet.Namespace == "" { // "": the main namespace
			return c.onEvent(&packet)
		}
		c.abort()
	case socketio.Close, socketio.Disconnect:
		c.closedByClient = true
		c.abort()
	default: // a ping, which only the server may send
		c.abort()
	}
	return nil
}

// onConnect logs the client in, with the token of the packet or of the HTTP request.
func (k socketIO) onConnect(c *conn, packet *socketio.Packet) {
	if packet.Namespace != "" {
		c.socket.Send(socketio.AppendConnectError(nil, packet.Namespace, "Invalid namespace"))
		return
	}
	auth, err := socketio.DecodeAuth(packet.Auth)
	if err != nil || c.state != stateAwaitingLogin {
		c.abort()
		return
	}
	k.isProtocol2 = auth.Protocol >= 2
	c.codec = k
	token := cmp.Or(auth.Token, c.handshake.authorization) // handshake is the HTTP request that opened the socket
	c.logIn(token, socketIOResumeRequest(auth.PID, auth.Offset))
}

// socketIOResumeRequest returns the session that a client wants to resume, or nil for a new one. pid is Socket.IO's
// name for the session token. offset identifies the last event that the client received.
func socketIOResumeRequest(pid, offset string) *resumeRequest {
	if pid == "" {
		return nil
	}
	r := &resumeRequest{token: pid, offset: offset}
	r.key, r.validKey = parseResumeToken(pid) // the key is the secret part of the token
	return r
}

// greeting returns the answer to CONNECT. A client that gets its own pid back knows that its session has resumed.
func (k socketIO) greeting(_ context.Context, l *loginAttempt) ([]byte, error) {
	if l.resumed != nil { // the session that the client asked for in l.toResume was found
		return socketio.AppendConnect(nil, l.resumed.SocketID, l.toResume.token), nil
	}
	pid := ""
	if l.server.keepsSessions() && k.supportsRecovery {
		pid = resumeToken(l.resumeKey)
	}
	return socketio.AppendConnect(nil, socketID(l.caller.Conn), pid), nil
}

// socketID returns the id of a Socket.IO socket, which has 20 characters: 15 bytes in base64.
func socketID(id protocol.ConnID) string { return base64.RawURLEncoding.EncodeToString(id[:15]) }

// loginFailed aborts the connection after a temporary error, so that the client reconnects. It sends AUTH_FAILED only for a
// wrong token, because clients then log out.
func (socketIO) loginFailed(c *conn, err error) {
	if retryable(err) {
		c.abort()
		return
	}
	c.socket.Send(socketio.AppendConnectError(nil, "" /* the main namespace */, authFailed))
	if c.failedLogins >= maxFailedLogins { // the count already includes this failure
		c.close(0, "") // code 0 sends an empty close frame
	}
}

func (socketIO) loginTimedOut(c *conn) { c.abort() }

// onEvent handles an event of a client that is logged in. If it requests an operation, onEvent returns the request.
func (c *conn) onEvent(packet *socketio.Packet) *request {
	switch packet.Name {
	case "subscribeAll":
		isAllowed := c.allowEvent(protocol.TopicEvents, packet)
		if isAllowed {
			c.refresh() // joins new topics
		}
		c.acknowledgeSubscription(packet, isAllowed)
	case "presenceOnline":
		if !c.allowEvent(protocol.PresenceEvents, packet) {
			return nil
		}
		c.setPresence(packet.Payload)
		if packet.HasAck {
			c.socket.Send(socketio.AppendAck(nil, packet.AckID, []byte(`"ACK"`)))
		}
	case "reauthenticate":
		if c.allowEvent(protocol.TopicEvents, packet) && packet.HasAck {
			c.reauthenticate(packet)
		}
	case "typingStart", "typingStop":
		if !c.allowEvent(protocol.MessageEvents, packet) {
			return nil
		}
		if err := checkTextFields(packet.Payload, "channelId", "directMessageGroupId"); err != nil {
			c.sendException(err, packet.Name, packet.Payload)
			return nil
		}
		c.publishTyping(packet.Payload, packet.Name == "typingStart")
	default:
		return c.eventRequest(packet)
	}
	return nil
}

// eventRequest returns the request for the operation of an event, or nil after refusing or ignoring the event.
func (c *conn) eventRequest(packet *socketio.Packet) *request {
	op := c.server.operationsByEvent[packet.Name]
	switch {
	case op == nil: // an unknown event is ignored
		return nil
	case !c.allowEvent(op.EventGroup, packet): // over the rate limit; allowEvent has notified the client
		return nil
	case op == &protocol.MessageSend.Operation && isForGroup(packet.Payload): // groups have the event sendDirectMessage
		c.refuseEvent(op, packet, protocol.ErrForbidden)
		return nil
	case len(packet.Payload) == 0 && op.Permission != protocol.ActionNone:
		// A permission is checked in the channel or community that the payload names, and there is no payload.
		c.refuseEvent(op, packet, protocol.ErrInternal) // existing clients expect this error
		return nil
	}
	return &request{op: op, body: packet.Payload, id: packet.AckID, wantsReply: packet.HasAck}
}

// isForGroup reports whether a message names a direct message group and no channel.
func isForGroup(payload json.RawMessage) bool {
	if !bytes.Contains(payload, []byte(`"directMessageGroupId"`)) {
		return false
	}
	var m struct {
		Channel any `json:"channelId"`
		Group   any `json:"directMessageGroupId"`
	}
	return boundedjson.Unmarshal(payload, &m) == nil && m.Channel == nil && m.Group != nil
}

// checkTextFields returns an error that lists the fields with a value that is not a string, or nil if there are none.
func checkTextFields(payload json.RawMessage, names ...string) *protocol.Error {
	var fields map[string]any
	_ = boundedjson.Unmarshal(payload, &fields) // anything but an object has no fields
	var invalid []protocol.FieldError
	for _, name := range names {
		if _, isString := fields[name].(string); fields[name] != nil && !isString {
			invalid = append(invalid, protocol.FieldError{Field: name, Rule: "isString", Message: name + " must be a string"})
		}
	}
	return protocol.Invalid(invalid) // nil for an empty list
}

// allowEvent counts an event for the user's rate limit. Beyond the limit it refuses the event and reports false.
func (c *conn) allowEvent(group protocol.EventGroup, packet *socketio.Packet) bool {
	if c.server.quotas.allow(c.eventQuota, group, socket.Now()) {
		return true
	}
	c.refuseEvent(c.server.operationsByEvent[packet.Name], packet, errRateLimited)
	return false
}

// refuseEvent informs the client that an event had no effect. op is nil if the event has no operation.
func (c *conn) refuseEvent(op *protocol.Operation, packet *socketio.Packet, e *protocol.Error) {
	if op == nil {
		c.sendException(e, packet.Name, packet.Payload)
		return
	}
	c.codec.sendError(c, &request{op: op, body: packet.Payload, id: packet.AckID, wantsReply: packet.HasAck}, e)
}

// sendException notifies the client that its event with this name and payload has failed.
func (c *conn) sendException(e *protocol.Error, event string, payload json.RawMessage) {
	c.socket.Send(socketio.AppendEvent(nil, "exception", e.Exception(event, payload)))
}

// sendResult acknowledges a request if its operation has a reply in Socket.IO. A chat message is reduced to its id.
func (k socketIO) sendResult(c *conn, r *request, result any) {
	if !r.wantsReply || !r.op.AckHasReply {
		return
	}
	if m, ok := result.(*protocol.Message); ok && k.hasSendAck(r.op) {
		result = sendAck{OK: true, MessageID: &m.ID}
	} else if ok {
		result = m.ID
	}
	value, err := encodeResult(result)
	if err != nil {
		c.server.cfg.Log.Error("cannot encode a result; the client gets no answer", "op", r.op.Name, "error", err)
		return
	}
	c.sendReply(r, socketio.AppendAck(nil, r.id, value), c.socket.SendReply)
}

func (k socketIO) sendError(c *conn, r *request, e *protocol.Error) {
	c.sendException(e, r.op.Event, r.body)
	switch {
	case !r.wantsReply:
	case k.hasSendAck(r.op):
		c.acknowledge(r.id, sendAck{Error: &sendRefusal{Message: e.Message, ErrorFields: e.ShownFields()}})
	case r.op.AckHasError:
		c.acknowledge(r.id, map[string]string{"error": e.Message})
	}
}

// closeRevoked sends DISCONNECT when a login is revoked. Clients reconnect once, get AUTH_FAILED, and renew the token or log out.
func (k socketIO) closeRevoked(c *conn, reason string, _ /* hasNewLogin */ bool) {
	if c.caller != nil { // nil: the client is not logged in and does not expect a DISCONNECT
		if k.isProtocol2 {
			c.sendSessionTerminated(reason)
		}
		c.socket.Send([]byte(socketio.DisconnectPacket))
	}
	c.close(0, "") // code 0 sends an empty close frame
}

// closeReplaced closes the old socket of a client that has resumed its session on a new one. It sends no DISCONNECT,
// which would make the client reconnect.
func (socketIO) closeReplaced(c *conn) { c.close(0, "") } // code 0 sends an empty close frame

// drainFrame returns the close frame for a node that shuts down. It is empty: clients choose when to reconnect.
func (socketIO) drainFrame(_ /* jitter */ float64) closeFrame { return closeFrame{} }
