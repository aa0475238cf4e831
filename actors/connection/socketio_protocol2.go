package connection

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
	"github.com/rookery-chat/rookery/protocol/socketio"
)

// Since version 0.9, clients of Semaphore Chat connect with "protocol": 2. Earlier ones take any acknowledgement of a
// message for its id, so they must never get the forms in this file.

// sendAck is the acknowledgement of a message in protocol 2.
type sendAck struct {
	OK        bool                `json:"ok"`
	MessageID *protocol.MessageID `json:"messageId,omitempty"`
	Error     *sendRefusal        `json:"error,omitempty"`
}

type sendRefusal struct {
	Message string `json:"message"`
	protocol.ErrorFields
}

// hasSendAck reports whether an operation is acknowledged with a sendAck.
func (k socketIO) hasSendAck(op *protocol.Operation) bool {
	return k.isProtocol2 &&
		(op == &protocol.MessageSend.Operation || op == &protocol.DirectSend.Operation || op == &protocol.ThreadReply.Operation)
}

func (c *conn) acknowledge(id int64, value any) {
	encoded, _ := json.Marshal(value) // cannot fail
	c.socket.Send(socketio.AppendAck(nil, id, encoded))
}

// acknowledgeSubscription answers subscribeAll, after which the client reads what it has missed. It needn't wait for the
// refresh: the socket has joined its topics during the login, and the relay has moved it with each change since.
func (c *conn) acknowledgeSubscription(packet *socketio.Packet, ok bool) {
	if packet.HasAck && c.caller.UsesFlags {
		c.acknowledge(packet.AckID, map[string]bool{"ok": ok})
	}
}

const maxTokenBytes = 8192

// reauthenticate tells a client whether its new access token is valid for the user of the socket. It changes nothing,
// because a socket stays open until its login ends, also after its token has expired.
func (c *conn) reauthenticate(packet *socketio.Packet) {
	var request struct {
		Token string `json:"token"`
	}
	_ = boundedjson.Unmarshal(packet.Payload, &request) // otherwise the token is empty
	token, user, ackID, cfg := strings.TrimPrefix(request.Token, "Bearer "), c.caller.UserID, packet.AckID, &c.server.cfg
	var answer any = map[string]any{"ok": false, "error": authFailed}
	c.runInBackground(func() {
		if len(token) > maxTokenBytes {
			return
		}
		ctx, cancel := context.WithTimeout(context.Background(), loginTimeout)
		defer cancel()
		if caller, err := cfg.Auth(ctx, token); err == nil && caller.UserID == user {
			expires, _ := cfg.Issued(token)
			answer = map[string]any{"ok": true, "expiresAt": protocol.InstantOf(expires)}
		}
	}, func() {
		if !c.socketClosed {
			c.acknowledge(ackID, answer)
		}
	})
}

var terminationReasons = map[string]string{
	protocol.EndLoggedOut:       "LOGGED_OUT",
	protocol.EndPasswordChanged: "PASSWORD_CHANGED",
	protocol.EndPasswordReset:   "PASSWORD_CHANGED",
	protocol.EndAccountBanned:   "ACCOUNT_BANNED",
	protocol.EndAccountDeleted:  "ACCOUNT_DELETED",
}

// sendSessionTerminated tells the client why its socket is about to be closed.
func (c *conn) sendSessionTerminated(reason string) {
	payload := `{"reason":"` + cmp.Or(terminationReasons[reason], "SESSION_REVOKED") + `"}`
	c.socket.Send(socketio.AppendEvent(nil, "sessionTerminated", []byte(payload)))
}
