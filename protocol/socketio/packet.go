package socketio

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// Kind is the type of an inbound packet.
type Kind uint8

// The kinds. Each comment shows the text that such a packet begins with. Only servers are allowed to send Ping. Decode
// accepts it anyway, so its caller must refuse it.
const (
	Close      Kind = iota + 1 // "1"   Engine.IO close
	Ping                       // "2"   Engine.IO ping
	Pong                       // "3"   Engine.IO pong
	Connect                    // "40"  Socket.IO CONNECT
	Disconnect                 // "41"  Socket.IO DISCONNECT
	Event                      // "42"  Socket.IO EVENT
)

// Packet is a decoded inbound packet. Auth and Payload share memory with the frame.
type Packet struct {
	Kind      Kind
	Namespace string          // "" for the main namespace; others start with a slash
	Auth      json.RawMessage // Connect: the auth object, or nil
	Name      string          // Event: its name
	Payload   json.RawMessage // Event: the argument, or nil
	HasAck    bool            // Event: the client expects an ACK with AckID
	AckID     int64           // 0 to 2^53-1
}

// Error is the reason for refusing a packet. The caller must close the connection.
type Error struct{ Reason string }

func (e *Error) Error() string { return "socket.io packet refused: " + e.Reason }

// The errors of Decode.
var (
	ErrEmpty         = &Error{"empty frame"}
	ErrEngineType    = &Error{"unknown Engine.IO packet type"}
	ErrPacketType    = &Error{"unknown or unexpected Socket.IO packet type"}
	ErrJSON          = &Error{"undecodable JSON"}
	ErrAuth          = &Error{"auth is not an object"}
	ErrDisconnect    = &Error{"DISCONNECT with data"}
	ErrAckID         = &Error{"ack id out of range or out of place"}
	ErrEventShape    = &Error{"EVENT is not an array that starts with a name"}
	ErrEventReserved = &Error{"EVENT with a reserved name"}
	ErrEventArgs     = &Error{"EVENT with more than one argument"}
)

// Auth contains the members of a CONNECT's auth object that Rookery uses.
type Auth struct {
	Token  string // "token": access token, usually with the prefix "Bearer "
	PID    string // "pid": secret id of the session, for connection state recovery
	Offset string // "offset": the offset of the last event that the client has received

	Protocol float64 // "protocol": the version of the application's events; 0: not stated
}

// DecodeAuth decodes the auth object of a CONNECT packet. If raw is empty, it returns a zero Auth.
// Like the official server, it ignores members of the wrong type.
func DecodeAuth(raw json.RawMessage) (Auth, error) {
	if len(raw) == 0 {
		return Auth{}, nil
	}
	var members struct {
		Token    any `json:"token"`
		PID      any `json:"pid"`
		Offset   any `json:"offset"`
		Protocol any `json:"protocol"`
	}
	if err := boundedjson.Unmarshal(raw, &members); err != nil {
		return Auth{}, ErrAuth
	}
	var a Auth
	a.Token, _ = members.Token.(string)
	a.PID, _ = members.PID.(string)
	a.Offset, _ = members.Offset.(string)
	a.Protocol, _ = members.Protocol.(float64)
	return a, nil
}
