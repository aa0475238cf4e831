package rookeryws

import (
	"encoding/json"

	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// Operations of the session. Package protocol defines all other operations.
const (
	OpHello = "hello"
	OpPing  = "ping"
	OpAck   = "ack"
	OpFocus = "focus"

	OpTypingStart = "typing.start"
	OpTypingStop  = "typing.stop"
	OpPresence    = "presence.online"
	OpWindow      = "member.window"
)

// Request is one frame from a client.
type Request struct {
	Op string
	ID int64           // 1 to 2^53-1, or 0 when the client wants no reply
	N  int64           // only for OpAck: number of the last event that the client has processed
	D  json.RawMessage // an object or nil; shares memory with the frame
}

// Error is the reason for refusing a frame. The caller closes the socket with CloseBadFrame.
type Error struct{ Reason string }

func (e *Error) Error() string { return "frame refused: " + e.Reason }

// The reasons for refusing a frame. Clients see their text.
var (
	ErrTooLarge = &Error{"too large"}
	ErrJSON     = &Error{"undecodable JSON"}
	ErrShape    = &Error{"not an object"}
	ErrOp       = &Error{"op missing, empty or too long"}
	ErrID       = &Error{"id is not an integer from 1 to 2^53-1"}
	ErrN        = &Error{"n is not an integer from 0 to 2^53-1"}
	ErrContent  = &Error{"d is not an object or misses the form of its op"} // d is no object, or its fields do not fit the op
	ErrMode     = &Error{`mode is neither "all" nor "focused"`}
	ErrFocus    = &Error{"focus names what is no channel"} // the focus of a hello has an invalid channel id
	ErrLimit    = &Error{"too many channels"}              // in a focus, or in the field "at" of a resume
	ErrAgain    = &Error{"hello was said before"}          // a second hello on the same socket
)

// DecodeRequest decodes a text frame. An error is always an *Error. Only the name of the operation needs an allocation.
func DecodeRequest(b []byte) (Request, error) {
	if len(b) > MaxFrame {
		return Request{}, ErrTooLarge
	}
	if !json.Valid(b) {
		return Request{}, ErrJSON
	}
	// The JSON is valid, so the indexes below stay within b. Each Skip function returns the index after what it skips.
	pos := rawjson.SkipSpace(b, 0)
	if b[pos] != '{' {
		return Request{}, ErrShape
	}
	var r Request
	pos = rawjson.SkipSpace(b, pos+1)
	for b[pos] != '}' {
		keyEnd := rawjson.SkipValue(b, pos) // a key is a JSON string
		key := b[pos:keyEnd]
		colon := rawjson.SkipSpace(b, keyEnd)
		valueStart := rawjson.SkipSpace(b, colon+1)
		valueEnd := rawjson.SkipValue(b, valueStart)
		if err := r.setField(key, b[valueStart:valueEnd]); err != nil {
			return Request{}, err
		}
		if pos = rawjson.SkipSpace(b, valueEnd); b[pos] == ',' {
			pos = rawjson.SkipSpace(b, pos+1)
		}
	}
	if r.Op == "" {
		return Request{}, ErrOp
	}
	return r, nil
}

// setField sets the field for a key of the frame. It ignores unknown keys. Both arguments are raw JSON, so key
// includes its quotes.
func (r *Request) setField(key, value []byte) error {
	var ok bool
	switch string(key) {
	case `"op"`:
		if r.Op, ok = rawjson.Unquote(value); !ok || r.Op == "" || len(r.Op) > MaxOp {
			return ErrOp
		}
	case `"id"`:
		if r.ID, ok = rawjson.Integer(value); !ok || r.ID == 0 { // Integer accepts only the numbers from 0 to 2^53-1
			return ErrID
		}
	case `"n"`:
		if r.N, ok = rawjson.Integer(value); !ok {
			return ErrN
		}
	case `"d"`:
		switch {
		case value[0] == '{':
			r.D = json.RawMessage(value)
		case string(value) == "null":
			r.D = nil
		default:
			return ErrContent
		}
	}
	return nil
}
