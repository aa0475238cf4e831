package rookeryws

import (
	"strconv"
	"time"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol"
)

// The names of the protocol's versions in the websocket handshake.
const (
	Subprotocol   = "rookery.v1.json"
	SubprotocolV2 = "rookery.v2.json"
)

// Limits of the protocol.
const (
	// MaxFrame is the largest frame from a client, in bytes. A larger one closes the socket with CloseBadFrame.
	MaxFrame = protocol.MaxMessageRequestSize

	HelloTimeout = 10 * time.Second // without a hello in this time, the server closes the socket with CloseNoHello
	MaxFocus     = 20               // channels in focus
	MaxResumeAt  = 1000             // stream positions in the field "at" of a hello that resumes
	MaxOp        = 64               // bytes of an operation name
	MaxWindow    = 100              // members in a window
)

// Close codes of the protocol, with what the client should do.
const (
	CloseGoingAway   ws.StatusCode = 4000 // reconnect after the time in the reason, see DrainReason
	CloseNoHello     ws.StatusCode = 4001 // reconnect
	CloseBadToken    ws.StatusCode = 4003 // refresh the token, then reconnect
	CloseRevoked     ws.StatusCode = 4004 // session revoked, user banned or deleted: do not reconnect
	CloseTooMany     ws.StatusCode = 4008 // too many frames: reconnect with back-off
	CloseBadFrame    ws.StatusCode = 4009 // frame too large or not understood: correct it, then reconnect
	CloseSlowReader  ws.StatusCode = 4010 // reconnect and resume
	CloseReplaced    ws.StatusCode = 4011 // another socket has resumed the session: do not reconnect
	CloseUnavailable ws.StatusCode = 4012 // reconnect with back-off
)

var closeReasons = map[ws.StatusCode]string{
	ws.StatusGoingAway: "going away",
	CloseGoingAway:     "going away",
	CloseNoHello:       "no hello",
	CloseBadToken:      "token missing, invalid or expired",
	CloseRevoked:       "session revoked",
	CloseTooMany:       "too many frames",
	CloseBadFrame:      "frame too large or not understood",
	CloseSlowReader:    "too slow a reader",
	CloseReplaced:      "session resumed elsewhere",
	CloseUnavailable:   "cannot serve now",
}

// CloseReason returns the standard reason for a close code, and "" for codes that the server does not send.
func CloseReason(code ws.StatusCode) string { return closeReasons[code] }

// DrainReason returns a reason that says how long the client should wait before it reconnects, such as {"retryAfterMs":1200}.
// A node that is about to stop sends it with CloseGoingAway, instead of the standard reason.
func DrainReason(retryAfter time.Duration) string {
	return `{"retryAfterMs":` + strconv.FormatInt(retryAfter.Milliseconds(), 10) + `}`
}
