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

// The reasons to close a session, with Discord's codes. Libraries ask to join again after most, but not after errRemoved.
var (
	errMalformed     = &websocket.CloseError{Code: 4002, Text: "A message must be a JSON object with a number in op."}
	errNotIdentified = &websocket.CloseError{Code: 4003, Text: "Identify first."}
	errToken         = &websocket.CloseError{Code: 4004, Text: "The token is invalid or has expired."}
	errIdentified    = &websocket.CloseError{Code: 4005, Text: "Already identified."}
	errSessionEnded  = &websocket.CloseError{Code: 4006, Text: "The session has ended. Join the call again."}
	errRemoved       = &websocket.CloseError{Code: 4014, Text: "The bot was removed from the call."}
	errUnavailable   = &websocket.CloseError{Code: 4014, Text: "The call is not available. The server's log says why."}
	errMode          = &websocket.CloseError{Code: 4016, Text: "Unknown encryption mode. Update the library."}
	errRateLimited   = &websocket.CloseError{Code: 4021, Text: "Too many messages."}
)

type object map[string]any

// session is the WebSocket of one bot in one call.
type session struct {
	server   *Server
	conn     *websocket.Conn
	clientIP net.IP
	stream   *stream // nil until the bot has identified
	end      context.CancelCauseFunc
}

func (s *session) run(ctx context.Context) {
	defer panics.Log(s.server.cfg.Log, "serve the voice connection of a bot")
	ctx, s.end = context.WithCancelCause(ctx)
	defer s.end(nil) // after a panic
	context.AfterFunc(ctx, func() { s.close(context.Cause(ctx)) })
	s.end(s.read(ctx))
}

func (s *session) close(cause error) {
	reason, ok := errors.AsType[*websocket.CloseError](cause)
	if !ok {
		reason = errSessionEnded
	}
	_ = s.conn.WriteControl(websocket.CloseMessage, websocket.FormatCloseMessage(reason.Code, reason.Text), time.Now().Add(writeTimeout))
	_ = s.conn.Close()
}

func (s *session) read(ctx context.Context) error {
	s.conn.SetReadLimit(maxMessageBytes)
	_ = s.conn.SetReadDeadline(time.Now().Add(heartbeatTimeout))
	err := s.send(opHello, object{"heartbeat_interval": heartbeatInterval.Milliseconds()})
	for limiter := rate.NewLimiter(messagesPerSecond, messageBurst); err == nil; {
		switch kind, message, readErr := s.conn.ReadMessage(); {
		case readErr != nil:
			return errSessionEnded
		case !limiter.Allow():
			return errRateLimited
		case kind == websocket.TextMessage: // binary messages are for end-to-end encryption
			err = s.handle(ctx, message)
		}
	}
	return err
}

func (s *session) send(op int, data any) error {
	_ = s.conn.SetWriteDeadline(time.Now().Add(writeTimeout))
	return s.conn.WriteJSON(object{"op": op, "d": data})
}

// handle ignores unknown opcodes, because libraries also send undocumented ones.
func (s *session) handle(ctx context.Context, message []byte) error {
	var m struct {
		Op   *int            `json:"op"`
		Data json.RawMessage `json:"d"`
	}
	if json.Unmarshal(message, &m) != nil || m.Op == nil {
		return errMalformed
	}
	switch *m.Op {
	case opIdentify:
		return s.identify(ctx, m.Data)
	case opSelectProtocol:
		return s.selectProtocol(m.Data)
	case opResume:
		return errSessionEnded
	case opHeartbeat:
		if s.stream != nil {
			_ = s.conn.SetReadDeadline(time.Now().Add(heartbeatTimeout))
		}
		return s.send(opHeartbeatAck, m.Data) // a number before version 8, and an object since
	}
	return nil
}

// identify joins the call before it answers, so that the bot doesn't start to play too early.
func (s *session) identify(ctx context.Context, data []byte) error {
	var m struct{ Token string }
	_ = json.Unmarshal(data, &m) // leaves an invalid token
	token, isValid := s.server.verify(m.Token)
	switch {
	case s.stream != nil:
		return errIdentified
	case !isValid:
		return errToken
	}
	s.stream = newStream(token.Bot)
	public := s.server.cfg.Address()
	ssrc, port, err := s.server.port.add(s.stream, public)
	if err != nil {
		return s.closeReason(err)
	}
	context.AfterFunc(ctx, func() { s.server.port.remove(ssrc) })
	p := &publisher{calls: s.server.cfg.Calls, token: token}
	if err := p.join(ctx); err != nil {
		return s.closeReason(err)
	}
	go s.publish(ctx, p)
	_ = s.conn.SetReadDeadline(time.Now().Add(heartbeatTimeout))
	interfaces, _ := net.InterfaceAddrs() // without them, the bot gets the public address
	address := addressFor(s.clientIP, public, interfaces)
	return s.send(opReady, object{"ssrc": ssrc, "ip": address, "port": port, "modes": []string{modeAES, modeXChaCha}})
}

func (s *session) publish(ctx context.Context, p *publisher) {
	reason := s.closeReason(p.run(ctx, s.stream.frames))
	time.AfterFunc(moveDelay, func() { s.end(reason) })
}

// closeReason logs a failure of the server, and hides its details from the bot.
func (s *session) closeReason(err error) error {
	if errors.Is(err, errRemoved) || errors.Is(err, context.Canceled) {
		return err
	}
	s.server.cfg.Log.Warn("a bot can't play in a call", "bot", s.stream.bot.String(), "error", err)
	return errUnavailable
}

func (s *session) selectProtocol(data []byte) error {
	if s.stream == nil {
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
	s.stream.cipher.Store(&aead)
	return s.send(opSessionDescription, object{"mode": m.Data.Mode, "secret_key": key, "audio_codec": "opus", "dave_protocol_version": 0})
}
