package rookeryws

import (
	"encoding/json"
	"strconv"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/internal/rawjson"
)

// PongFrame is the answer to the operation ping.
const PongFrame = `{"ev":"pong"}`

// AppendOK appends the reply to a successful request. The value must be valid JSON; nil becomes null.
func AppendOK(dst []byte, id int64, value json.RawMessage) []byte {
	dst = append(dst, `{"id":`...)
	dst = strconv.AppendInt(dst, id, 10)
	dst = append(dst, `,"ok":`...)
	dst = appendRaw(dst, value)
	return append(dst, '}')
}

// AppendErr appends the reply to a failed request.
func AppendErr(dst []byte, id int64, e *protocol.Error) []byte {
	dst = append(dst, `{"id":`...)
	dst = strconv.AppendInt(dst, id, 10)
	dst = append(dst, `,"err":{"code":`...)
	dst = rawjson.AppendString(dst, string(e.Code))
	dst = append(dst, `,"status":`...)
	dst = strconv.AppendInt(dst, int64(e.Status()), 10)
	dst = append(dst, `,"message":`...)
	dst = rawjson.AppendString(dst, e.Message)
	dst = append(dst, `,"errorCode":`...)
	dst = rawjson.AppendString(dst, string(e.ErrorCode()))
	if e.RetryAfter > 0 {
		dst = append(dst, `,"retryAfterMs":`...)
		dst = strconv.AppendInt(dst, max(1, e.RetryAfter.Milliseconds()), 10) // 0 would ask the client to retry at once
	}
	if len(e.Fields) > 0 {
		dst = appendFields(dst, e.Fields)
	}
	if details := e.ShownDetails(); details != nil {
		if encoded, err := json.Marshal(details); err == nil { // strings and ints only: it cannot fail
			dst = append(append(dst, `,"details":`...), encoded...)
		}
	}
	return append(dst, "}}"...)
}

// appendFields appends the member "fields", which groups the error messages by field. The fields have the order in
// which they first occur:
//
//	,"fields":{"name":["too short","not lower case"],"email":["missing"]}
func appendFields(dst []byte, fields []protocol.FieldError) []byte {
	dst = append(dst, `,"fields":{`...)
	written := make(map[string]bool, len(fields))
	for i, f := range fields {
		if written[f.Field] {
			continue
		}
		if len(written) > 0 {
			dst = append(dst, ',')
		}
		written[f.Field] = true
		dst = rawjson.AppendString(dst, f.Field)
		dst = append(dst, ":["...)
		dst = rawjson.AppendString(dst, f.Message)
		for _, later := range fields[i+1:] {
			if later.Field == f.Field {
				dst = append(dst, ',')
				dst = rawjson.AppendString(dst, later.Message)
			}
		}
		dst = append(dst, ']')
	}
	return append(dst, '}')
}

// Event is an event of a session. If Stream is empty, the frame has none of "ch", "ep", "seq" and "rev". If the event
// has a Stream but neither Seq nor Rev, the frame has only "ch".
type Event struct {
	Name   string
	Stream string          // empty for none
	Epoch  int64           // the epoch in which Seq and Rev were assigned
	Seq    int64           // negative for none
	Rev    int64           // 0 for none
	D      json.RawMessage // valid JSON; nil omits "d"
}

// AppendEventHead appends the start of an event frame. n is the number of the event in the receiver's session.
// The rest of the frame is the same for all receivers.
func AppendEventHead(dst []byte, n int64) []byte {
	dst = append(dst, `{"n":`...)
	dst = strconv.AppendInt(dst, n, 10)
	return append(dst, ',')
}

// AppendEventTail appends the rest of an event frame after AppendEventHead. All receivers can share it.
func AppendEventTail(dst []byte, e Event) []byte {
	dst = append(dst, `"ev":`...)
	dst = rawjson.AppendString(dst, e.Name)
	if e.Stream != "" {
		dst = append(dst, `,"ch":`...)
		dst = rawjson.AppendString(dst, e.Stream)
	}
	hasSeq, hasRev := e.Seq >= 0, e.Rev > 0
	if e.Stream != "" && (hasSeq || hasRev) {
		dst = append(dst, `,"ep":`...)
		dst = strconv.AppendInt(dst, e.Epoch, 10)
		if hasSeq {
			dst = append(dst, `,"seq":`...)
			dst = strconv.AppendInt(dst, e.Seq, 10)
		}
		if hasRev {
			dst = append(dst, `,"rev":`...)
			dst = strconv.AppendInt(dst, e.Rev, 10)
		}
	}
	if len(e.D) > 0 {
		dst = append(dst, `,"d":`...)
		dst = append(dst, e.D...)
	}
	return append(dst, '}')
}

// AppendResumed appends the frame that continues a session. It announces how many missed events will be replayed.
func AppendResumed(dst []byte, session string, replayed int) []byte {
	dst = append(dst, `{"ev":"resumed","d":{"session":`...)
	dst = rawjson.AppendString(dst, session)
	dst = append(dst, `,"replayed":`...)
	dst = strconv.AppendInt(dst, int64(replayed), 10)
	return append(dst, "}}"...)
}

// AppendUnnumbered appends an event without a number, such as "ready". It is not repeated when the session resumes.
func AppendUnnumbered(dst []byte, name string, d json.RawMessage) []byte {
	dst = append(dst, `{"ev":`...)
	dst = rawjson.AppendString(dst, name)
	dst = append(dst, `,"d":`...)
	dst = appendRaw(dst, d)
	return append(dst, '}')
}

// ResetReason says why a session cannot resume.
type ResetReason string

// The reasons for a reset.
const (
	ResetExpired  ResetReason = "expired"  // the client returned too late
	ResetOverflow ResetReason = "overflow" // the client has missed too many events
	ResetUnknown  ResetReason = "unknown"  // no node has the session
)

// AppendReset appends the frame that starts a new session instead of the one that the client
// wanted to resume. A ready frame must follow.
func AppendReset(dst []byte, reason ResetReason) []byte {
	dst = append(dst, `{"ev":"reset","d":{"reason":`...)
	dst = rawjson.AppendString(dst, string(reason))
	return append(dst, "}}"...)
}

// appendRaw appends a JSON value, or null for an empty one.
func appendRaw(dst []byte, raw json.RawMessage) []byte {
	if len(raw) == 0 {
		return append(dst, "null"...)
	}
	return append(dst, raw...)
}
