package socketio

import (
	"bytes"
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// Decode decodes a text frame from a client. An error is always an *Error, and the caller must
// close the connection. Only the event name and the namespace need an allocation.
func Decode(b []byte) (Packet, error) {
	if len(b) == 0 {
		return Packet{}, ErrEmpty
	}
	switch b[0] {
	case '1':
		return Packet{Kind: Close}, nil
	case '2':
		return Packet{Kind: Ping}, nil
	case '3':
		return Packet{Kind: Pong}, nil
	case '4': // message
		return decodeMessage(b[1:])
	default:
		return Packet{}, ErrEngineType
	}
}

// decodeMessage decodes the Socket.IO packet in an Engine.IO message.
func decodeMessage(b []byte) (Packet, error) {
	if len(b) == 0 {
		return Packet{}, ErrPacketType
	}
	packetType := b[0]
	namespace, b := cutNamespace(b[1:])
	switch packetType {
	case '0': // CONNECT
		return decodeConnect(namespace, b)
	case '1': // DISCONNECT
		if len(b) != 0 {
			return Packet{}, ErrDisconnect
		}
		return Packet{Kind: Disconnect, Namespace: namespace}, nil
	case '2': // EVENT
		return decodeEvent(namespace, b)
	default:
		return Packet{}, ErrPacketType
	}
}

// cutNamespace splits b into the namespace and the rest. A namespace starts with a slash and
// ends at a comma or at the end of b. The main namespace "/" becomes "".
func cutNamespace(b []byte) (namespace string, rest []byte) {
	if len(b) == 0 || b[0] != '/' {
		return "", b
	}
	name, rest, _ := bytes.Cut(b, []byte{','})
	if string(name) == "/" {
		return "", rest
	}
	return string(name), rest
}

// decodeConnect decodes the rest of a CONNECT packet: nothing, or a JSON object with the client's credentials.
func decodeConnect(namespace string, b []byte) (Packet, error) {
	p := Packet{Kind: Connect, Namespace: namespace}
	if len(b) == 0 {
		return p, nil
	}
	if isDigit(b[0]) { // an acknowledgement id, which only events may have
		return Packet{}, ErrAckID
	}
	if !json.Valid(b) {
		return Packet{}, ErrJSON
	}
	if b[rawjson.SkipSpace(b, 0)] != '{' {
		return Packet{}, ErrAuth
	}
	p.Auth = json.RawMessage(b)
	return p, nil
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// decodeEvent decodes an optional acknowledgement id, and the JSON array after it.
func decodeEvent(namespace string, b []byte) (Packet, error) {
	p := Packet{Kind: Event, Namespace: namespace}
	digits := 0
	for digits < len(b) && isDigit(b[digits]) {
		digits++
	}
	if digits > 0 {
		id, ok := rawjson.Integer(b[:digits])
		if !ok {
			return Packet{}, ErrAckID
		}
		p.HasAck, p.AckID = true, id
		b = b[digits:]
	}
	if !json.Valid(b) {
		return Packet{}, ErrJSON
	}
	var err error
	p.Name, p.Payload, err = splitEvent(b)
	if err != nil {
		return Packet{}, err
	}
	return p, nil
}

// splitEvent returns the name and the argument of the event ["name",argument] or ["name"]. b must be valid JSON.
func splitEvent(b []byte) (name string, argument json.RawMessage, err error) {
	bracket := rawjson.SkipSpace(b, 0)
	if b[bracket] != '[' {
		return "", nil, ErrEventShape
	}
	nameStart := rawjson.SkipSpace(b, bracket+1)
	nameEnd := rawjson.SkipValue(b, nameStart)
	name, ok := rawjson.Unquote(b[nameStart:nameEnd]) // also fails if the array is empty
	if !ok {
		return "", nil, ErrEventShape
	}
	if isReserved(name) {
		return "", nil, ErrEventReserved
	}
	afterName := rawjson.SkipSpace(b, nameEnd) // the index of a comma or of the closing bracket
	if b[afterName] == ']' {
		return name, nil, nil
	}
	argumentStart := rawjson.SkipSpace(b, afterName+1)
	argumentEnd := rawjson.SkipValue(b, argumentStart)
	if b[rawjson.SkipSpace(b, argumentEnd)] != ']' {
		return "", nil, ErrEventArgs
	}
	return name, json.RawMessage(b[argumentStart:argumentEnd]), nil
}

// isReserved reports whether clients must not use an event name. The list is RESERVED_EVENTS of socket.io-parser.
func isReserved(name string) bool {
	switch name {
	case "connect", "connect_error", "disconnect", "disconnecting", "newListener", "removeListener":
		return true
	}
	return false
}
