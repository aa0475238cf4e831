package socket

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/gobwas/ws"

	"github.com/rookery-chat/rookery/protocol/rookeryws"
)

// Config configures a Poller, which reads and writes many sockets and checks their deadlines. The zero value works.
type Config struct {
	Tick            time.Duration // how long a socket collects events for one write; default 4 ms, negative: no delay
	ImmediateWrites int           // undelayed writes per second, of all sockets together; default 25,000, negative: no limit
	SendBuffer      int           // SO_SNDBUF in bytes; default 256 KiB, negative: the system's default
	NoIOUring       bool          // write to each socket with a system call of its own, as systems without io_uring do

	// Limits of the frames that wait for one socket. Beyond them, the poller closes the socket.
	MaxQueueBytes int           // default 1 MiB
	MaxReplyBytes int           // extra room for replies to requests, on top of MaxQueueBytes; default 64 MiB, as in package replybudget
	SlowAfter     time.Duration // how long the peer may read nothing while frames wait; default 15 s

	MessageTimeout     time.Duration // how long a peer may take to complete a message; default 20 s
	MaxIncompleteBytes int64         // memory limit for the incomplete messages of all sockets; default 256 MiB

	Linger       time.Duration // how long a closing socket waits until the peer closes the connection; default 2 s
	PingInterval time.Duration // default 25 s, which the server announces to Socket.IO clients
	PongTimeout  time.Duration // how long the peer may take to answer a ping; default 60 s
}

// maxSocketsPerCall is the number of sockets that one system call writes to, if the system has io_uring.
const maxSocketsPerCall = 64

// Largest inbound messages in bytes.
const (
	MaxSocketIOMessage = 1_000_000
	maxNativeMessage   = rookeryws.MaxFrame
	maxGatewayMessage  = 16 << 10
)

func (c Config) withDefaults() Config {
	c.Tick = cmp.Or(c.Tick, 4*time.Millisecond)
	c.ImmediateWrites = cmp.Or(c.ImmediateWrites, 25_000)
	c.SendBuffer = cmp.Or(c.SendBuffer, 256<<10)
	c.MaxQueueBytes = cmp.Or(c.MaxQueueBytes, 1<<20)
	c.MaxReplyBytes = cmp.Or(c.MaxReplyBytes, 64<<20)
	c.SlowAfter = cmp.Or(c.SlowAfter, 15*time.Second)
	c.MessageTimeout = cmp.Or(c.MessageTimeout, 20*time.Second)
	c.MaxIncompleteBytes = cmp.Or(c.MaxIncompleteBytes, 256<<20)
	c.Linger = cmp.Or(c.Linger, 2*time.Second)
	c.PingInterval = cmp.Or(c.PingInterval, 25*time.Second)
	c.PongTimeout = cmp.Or(c.PongTimeout, 60*time.Second)
	return c
}

// deadlineInterval is the time between two checks of deadlines: half the shortest timeout, but from 1 ms to 1 s.
func (c Config) deadlineInterval() time.Duration {
	shortest := min(c.SlowAfter, c.MessageTimeout, c.Linger, c.PingInterval, c.PongTimeout)
	return min(max(shortest/2, time.Millisecond), time.Second)
}

// Options describe one connection to Poller.Add.
type Options struct {
	Framing   Framing
	Handler   Handler
	Sink      Sink   // required for the framing Gateway, and only for it
	Buffered  []byte // bytes after the upgrade request that the caller has already read from the connection
	NoOffsets bool   // for Socket.IO clients that cannot resume a session: omit Event.Offset, the point to resume from

	CompressEvents bool // for version 2 of the native protocol
}

// Handler receives the messages of a socket. Its methods run one after the other for each socket, and must not block.
type Handler interface {
	// OnMessage receives a complete text message. The handler may change data, but must not keep it after the call.
	OnMessage(s *Socket, data []byte)
	// OnClose runs exactly once, after the last OnMessage. Its argument err is
	//   - ErrClosed after Close and Abort
	//   - a *CloseError if the peer sent a close frame
	//   - io.EOF or a network error if the connection broke
	//   - another error of this package if the poller closed the socket.
	OnClose(s *Socket, err error)
}

// Reasons for which a socket is closed.
var (
	ErrClosed       = errors.New("socket: closed by its owner")
	ErrSlowReader   = errors.New("socket: peer reads too slowly")
	ErrSlowSender   = errors.New("socket: peer did not complete a message in time")
	ErrNoPong       = errors.New("socket: no answer to a ping")
	ErrTooLarge     = errors.New("socket: message too large")
	ErrProtocol     = errors.New("socket: websocket protocol violated")
	ErrUTF8         = errors.New("socket: text is not UTF-8")
	ErrOverloaded   = errors.New("socket: too many incomplete messages")
	ErrPollerClosed = errors.New("socket: poller closed")
)

// CloseError is the close frame of the peer. Code is 0 for an empty close frame.
type CloseError struct {
	Code   ws.StatusCode
	Reason string
}

func (e *CloseError) Error() string {
	return fmt.Sprintf("socket: closed by the peer: code %d %q", e.Code, e.Reason)
}

var clockStart = time.Now() // when Now was 0

// Now returns the nanoseconds on a monotonic clock.
func Now() int64 { return int64(time.Since(clockStart)) }
