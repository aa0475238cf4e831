package botvoice

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"net"
	"time"

	"github.com/gorilla/websocket"
	"golang.org/x/time/rate"

	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	opIdentify           = 0
	opSelectProtocol     = 1
	opReady              = 2
	opHeartbeat          = 3
	opSessionDescription = 4
	opHeartbeatAck       = 6
	opResume             = 7
	opHello              = 8
	opResumed            = 9
)

const (
	heartbeatInterval = 10 * time.Second
	heartbeatTimeout  = 3 * heartbeatInterval
	writeTimeout      = 5 * time.Second
	// moveDelay lets a moved bot learn of its next call before it loses this one. Many bots give up when they are disconnected.
	moveDelay = 2 * time.Second

	maxMessageBytes   = 4096
	messagesPerSecond = 20
	messageBurst      = 100
)

// The reasons to close a connection, with Discord's codes. Libraries ask to join again after most, but not after errRemoved.
var (
	errMalformed     = &websocket.CloseError{Code: 4002, Text: "A message must be a JSON object with a number in op."}
	errNotIdentified = &websocket.CloseError{Code: 4003, Text: "Identify first."}
	errToken         = &websocket.CloseError{Code: 4004, Text: "The token is invalid or has expired."}
	errIdentified    = &websocket.CloseError{Code: 4005, Text: "Already identified."}
	errSessionEnded  = &websocket.CloseError{Code: 4006, Text: "The session has ended. Join the call again."}
	errRemoved       = &websocket.CloseError{Code: 4014, Text: "The bot was removed from the call."}
	errUnavailable   = &websocket.CloseError{Code: 4014, Text: "The call is not available. The server's log says why."}
	errInterrupted   = &websocket.CloseError{Code: 4015, Text: "The connection was interrupted. Resume the session."}
	errMode          = &websocket.CloseError{Code: 4016, Text: "Unknown encryption mode. Update the library."}
	errRateLimited   = &websocket.CloseError{Code: 4021, Text: "Too many messages."}
)

type object map[string]any

// connection is one WebSocket of a bot.
type connection struct {
	server   *Server
	conn     *websocket.Conn
	clientIP net.IP
	session  *session // nil until the bot has identified or resumed
	end      context.CancelCauseFunc
}

func (c *connection) run(ctx context.Context) {
	defer panics.Log(c.server.cfg.Log, "serve the voice connection of a bot")
	ctx, c.end = context.WithCancelCause(ctx)
	context.AfterFunc(ctx, func() { c.close(context.Cause(ctx)) })
	var reason error = errSessionEnded // after a panic
	defer func() {
		if c.session != nil {
			c.session.detach(c, reason)
		}
		c.end(reason)
	}()
	reason = c.read(ctx)
}

func (c *connection) close(cause error) {
	reason, ok := errors.AsType[*websocket.CloseError](cause)
	if !ok {
		reason = errSessionEnded
	}
	_ = c.conn.WriteControl(websocket.CloseMessage, websocket.FormatCloseMessage(reason.Code, reason.Text), time.Now().Add(writeTimeout))
	_ = c.conn.Close()
}

func (c *connection) read(ctx context.Context) error {
	c.conn.SetReadLimit(maxMessageBytes)
	_ = c.conn.SetReadDeadline(time.Now().Add(heartbeatTimeout))
	err := c.send(opHello, object{"heartbeat_interval": heartbeatInterval.Milliseconds()})
	for limiter := rate.NewLimiter(messagesPerSecond, messageBurst); err == nil; {
		switch kind, message, readErr := c.conn.ReadMessage(); {
		case websocket.IsCloseError(readErr, websocket.CloseNormalClosure): // not "going away", which proxies send when they reload
			return errSessionEnded
		case readErr != nil:
			return errInterrupted
		case !limiter.Allow():
			return errRateLimited
		case kind == websocket.TextMessage: // binary messages are for end-to-end encryption
			err = c.handle(ctx, message)
		}
	}
	return err
}

func (c *connection) send(op int, data any) error {
	_ = c.conn.SetWriteDeadline(time.Now().Add(writeTimeout))
	if c.conn.WriteJSON(object{"op": op, "d": data}) != nil {
		return errInterrupted
	}
	return nil
}

// handle ignores unknown opcodes, because libraries also send undocumented ones.
func (c *connection) handle(ctx context.Context, message []byte) error {
	var m struct {
		Op   *int            `json:"op"`
		Data json.RawMessage `json:"d"`
	}
	if json.Unmarshal(message, &m) != nil || m.Op == nil {
		return errMalformed
	}
	switch *m.Op {
	case opIdentify:
		return c.identify(m.Data)
	case opSelectProtocol:
		return c.selectProtocol(m.Data)
	case opResume:
		return c.resume(ctx, m.Data)
	case opHeartbeat:
		if c.session != nil {
			_ = c.conn.SetReadDeadline(time.Now().Add(heartbeatTimeout))
		}
		return c.send(opHeartbeatAck, m.Data) // a number before version 8, and an object since
	}
	return nil
}

func tokenOf(data []byte) string {
	var m struct{ Token string }
	_ = json.Unmarshal(data, &m) // leaves an invalid token
	return m.Token
}

// identify joins the call before it answers, so that the bot doesn't start to play too early.
func (c *connection) identify(data []byte) error {
	token := tokenOf(data)
	grant, isValid := c.server.verify(token)
	switch {
	case c.session != nil:
		return errIdentified
	case !isValid:
		return errToken
	}
	c.session = c.server.newSession(grant.Bot)
	c.session.attach(c)
	public := c.server.cfg.Address()
	ssrc, port, err := c.session.join(grant, public)
	if err != nil {
		return err
	}
	c.server.keep(token, c.session)
	_ = c.conn.SetReadDeadline(time.Now().Add(heartbeatTimeout))
	interfaces, _ := net.InterfaceAddrs() // without them, the bot gets the public address
	address := addressFor(c.clientIP, public, interfaces)
	return c.send(opReady, object{"ssrc": ssrc, "ip": address, "port": port, "modes": []string{modeAES, modeXChaCha}})
}

// resume continues the session that has identified with the same token, which may have expired since.
func (c *connection) resume(ctx context.Context, data []byte) error {
	if c.session != nil {
		return errIdentified
	}
	var refusal error = errSessionEnded
	if s := c.server.find(tokenOf(data)); s != nil {
		if s.attach(c) {
			c.session = s
			_ = c.conn.SetReadDeadline(time.Now().Add(heartbeatTimeout))
			return c.send(opResumed, nil)
		}
		refusal = context.Cause(s.ctx)
	}
	select { // the bot needs its main gateway to join again or to learn of a move, and that may have been cut too
	case <-time.After(moveDelay):
	case <-ctx.Done():
	}
	return refusal
}

func (c *connection) selectProtocol(data []byte) error {
	if c.session == nil {
		return errNotIdentified
	}
	var m struct{ Data struct{ Mode string } }
	_ = json.Unmarshal(data, &m) // leaves an unknown mode
	var key [32]byte             // unlike a slice, it is a list of numbers in JSON
	_, _ = rand.Read(key[:])
	aead, err := newCipher(m.Data.Mode, key)
	if err != nil {
		return err
	}
	c.session.stream.cipher.Store(&aead)
	return c.send(opSessionDescription, object{"mode": m.Data.Mode, "secret_key": key, "audio_codec": "opus", "dave_protocol_version": 0})
}
