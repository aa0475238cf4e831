package socketio

import (
	"encoding/json"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// Packets without content.
const (
	PingPacket       = "2"
	DisconnectPacket = "41"
)

// Open is the content of the Engine.IO OPEN packet.
type Open struct {
	SID          string // id of the Engine.IO session; the Socket.IO socket has a different id
	PingInterval time.Duration
	PingTimeout  time.Duration
	MaxPayload   int // bytes
}

// AppendOpen appends the Engine.IO OPEN packet, which the server sends first.
func AppendOpen(dst []byte, o Open) []byte {
	dst = append(dst, `0{"sid":`...)
	dst = rawjson.AppendString(dst, o.SID)
	dst = append(dst, `,"upgrades":[],"pingInterval":`...)
	dst = strconv.AppendInt(dst, o.PingInterval.Milliseconds(), 10)
	dst = append(dst, `,"pingTimeout":`...)
	dst = strconv.AppendInt(dst, o.PingTimeout.Milliseconds(), 10)
	dst = append(dst, `,"maxPayload":`...)
	dst = strconv.AppendInt(dst, int64(o.MaxPayload), 10)
	return append(dst, '}')
}

// AppendConnect appends the packet that accepts a CONNECT to the main namespace, which a client uses unless it names
// another. sid is the id of the Socket.IO socket, and pid is the secret id of the session. An empty pid is left out,
// which turns off connection state recovery for this client.
func AppendConnect(dst []byte, sid, pid string) []byte {
	dst = append(dst, `40{"sid":`...)
	dst = rawjson.AppendString(dst, sid)
	if pid != "" {
		dst = append(dst, `,"pid":`...)
		dst = rawjson.AppendString(dst, pid)
	}
	return append(dst, '}')
}

// AppendConnectError appends the packet that refuses a CONNECT. The main namespace is "".
func AppendConnectError(dst []byte, namespace, message string) []byte {
	dst = append(dst, "44"...)
	if namespace != "" {
		dst = append(dst, namespace...)
		dst = append(dst, ',')
	}
	dst = append(dst, `{"message":`...)
	dst = rawjson.AppendString(dst, message)
	return append(dst, '}')
}

// AppendEvent appends an EVENT packet. The payload must be valid JSON; without one the event has no argument.
func AppendEvent(dst []byte, name string, payload json.RawMessage) []byte {
	return AppendEventOffset(dst, name, payload, "")
}

// AppendEventOffset is AppendEvent with an offset for connection state recovery, unless offset is
// empty. The offset becomes the last argument of the event.
func AppendEventOffset(dst []byte, name string, payload json.RawMessage, offset string) []byte {
	dst = append(dst, "42["...)
	dst = rawjson.AppendString(dst, name)
	if len(payload) > 0 {
		dst = append(dst, ',')
		dst = append(dst, payload...)
	}
	if offset != "" {
		dst = append(dst, ',')
		dst = rawjson.AppendString(dst, offset)
	}
	return append(dst, ']')
}

// AppendAck appends the ACK packet that acknowledges a client's event. id is the id that the client has sent with the
// event. The value must be valid JSON; nil becomes null.
func AppendAck(dst []byte, id int64, value json.RawMessage) []byte {
	dst = append(dst, "43"...)
	dst = strconv.AppendInt(dst, id, 10)
	dst = append(dst, '[')
	if len(value) == 0 {
		dst = append(dst, "null"...)
	} else {
		dst = append(dst, value...)
	}
	return append(dst, ']')
}
