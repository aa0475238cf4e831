package protocol

import (
	"cmp"
	"encoding/json"
	"errors"
	"strconv"
	"time"
)

// Code is the class of an error, which native clients see. REST clients see the HTTP status instead.
type Code string

// The codes. Code.Status returns the HTTP status of each.
const (
	CodeUnauthorized   Code = "unauthorized" // the token is missing, invalid or expired, or the login failed
	CodeForbidden      Code = "forbidden"    // the caller lacks a permission, or must not know whether something exists
	CodeInvalid        Code = "invalid"      // a field breaks a rule, see Error.Fields
	CodeBadRequest     Code = "bad_request"  // any other mistake in the request
	CodeNotFound       Code = "not_found"
	CodeConflict       Code = "conflict"  // the name is taken, or the current state does not allow the change
	CodeGone           Code = "gone"      // the message that an earlier request with the same nonce sent was deleted
	CodeTooLarge       Code = "too_large" // the body or the websocket frame exceeds its limit
	CodeRateLimited    Code = "rate_limited"
	CodeSlowMode       Code = "slow_mode"       // the user must wait for Error.RetryAfter before writing here again
	CodeTimedOut       Code = "timed_out"       // a moderator forbids the user to write; Error.RetryAfter says how long
	CodeUnavailable    Code = "unavailable"     // an actor moves to another node, Postgres is down or a queue is full: retry
	CodeDeadline       Code = "deadline"        // no answer in time: retry; SendMessage.Nonce prevents a duplicate message
	CodeInternal       Code = "internal"        // a fault of the server
	CodeUnknownRoute   Code = "unknown_route"   // no such path
	CodeMalformed      Code = "malformed"       // the body is not JSON
	CodeMethodNotFound Code = "unknown_op"      // native websocket: no such operation
	CodeSessionExpired Code = "session_expired" // native websocket: the server refused the token that the client logs in with
	CodeFileTooLarge   Code = "file_too_large"  // the file exceeds a size limit or the user's quota
	CodeUnprocessable  Code = "unprocessable"   // the file has a wrong type or is damaged
	CodeUnsupported    Code = "unsupported"     // this server cannot do that
)

var statuses = map[Code]int{
	CodeUnauthorized: 401, CodeForbidden: 403, CodeInvalid: 400, CodeBadRequest: 400,
	CodeNotFound: 404, CodeConflict: 409, CodeTooLarge: 413, CodeRateLimited: 429,
	CodeSlowMode: 403, CodeTimedOut: 403, CodeUnavailable: 503, CodeDeadline: 503,
	CodeInternal: 500, CodeUnknownRoute: 404, CodeMalformed: 400, CodeMethodNotFound: 404,
	CodeSessionExpired: 401, CodeFileTooLarge: 413, CodeUnprocessable: 422, CodeUnsupported: 501, CodeGone: 410,
}

// Status returns the HTTP status of the code.
func (c Code) Status() int {
	if s, ok := statuses[c]; ok {
		return s
	}
	return 500
}

// Error is an error that clients may see. Nodes exchange it unchanged. Clients see any other error as ErrInternal.
type Error struct {
	Code         Code          `json:"code"`
	Reason       Reason        `json:"reason,omitempty"`
	Message      string        `json:"message"`
	OmitErrorKey bool          `json:"plain,omitempty"`      // leave "error" out of the HTTP body; existing clients expect that for some 401s
	Fields       []FieldError  `json:"fields,omitempty"`     // only for CodeInvalid, in the order in which clients expect them
	RetryAfter   time.Duration `json:"retryAfter,omitempty"` // 0: not known
	Limit        int64         `json:"limit,omitempty"`      // only for CodeTooLarge: the allowed size in bytes
	Details      *ErrorDetails `json:"details,omitempty"`    // see ShownDetails
}

// FieldError describes a field that breaks a rule.
type FieldError struct {
	Field   string `json:"field"`
	Rule    string `json:"rule"` // the name that Socket.IO clients see, such as isUuid or arrayMinLength
	Message string `json:"message"`
	Limit   int    `json:"limit,omitempty"` // of the rules min, max, minLength and maxLength
}

func (e *Error) Error() string { return string(e.Code) + ": " + e.Message }

// Is makes errors.Is compare codes and reasons, but not texts. If one of the errors has no reason, the codes decide.
func (e *Error) Is(target error) bool {
	t, ok := target.(*Error)
	return ok && t.Code == e.Code && (t.Reason == e.Reason || t.Reason == "" || e.Reason == "")
}

// HasCode reports whether err is an Error with this code, whatever its reason.
func HasCode(err error, code Code) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == code
}

// ErrorCode returns the reason that clients see. For an error without a reason, it is the general one of the code.
func (e *Error) ErrorCode() Reason {
	return cmp.Or(e.Reason, reasonsByCode[e.Code], reasonsByStatus[e.Status()], ReasonUnknown)
}

var (
	reasonsByCode = map[Code]Reason{
		CodeInvalid: ReasonValidationFailed, CodeSlowMode: ReasonSlowmode, CodeTimedOut: ReasonTimedOut,
	}
	reasonsByStatus = map[int]Reason{
		400: ReasonBadRequest, 401: ReasonUnauthenticated, 403: ReasonForbidden, 404: ReasonNotFound, 409: ReasonConflict,
		413: ReasonPayloadTooLarge, 422: ReasonUnprocessable, 429: ReasonRateLimited, 500: ReasonInternal, 503: ReasonUnavailable,
	}
)

// Status returns the HTTP status of the error.
func (e *Error) Status() int { return e.Code.Status() }

// Retryable reports whether the request failed because of a temporary problem, so that a retry may succeed. It is false
// for CodeSlowMode and CodeTimedOut: these are deliberate refusals, even though they expire.
func (e *Error) Retryable() bool {
	return e.Code == CodeUnavailable || e.Code == CodeDeadline || e.Code == CodeRateLimited
}

// Common errors. Do not change their fields.
var (
	ErrUnauthorized = &Error{Code: CodeUnauthorized, Reason: ReasonUnauthenticated, Message: "Unauthorized", OmitErrorKey: true}
	ErrForbidden    = &Error{Code: CodeForbidden, Reason: ReasonForbidden, Message: "Forbidden resource"}
	ErrUnavailable  = &Error{Code: CodeUnavailable, Reason: ReasonUnavailable, Message: "Service temporarily unavailable, please retry"}
	ErrDeadline     = &Error{Code: CodeDeadline, Reason: ReasonDeadlineExceeded, Message: "No answer in time, please retry"}
	ErrNotConfirmed = &Error{Code: CodeUnavailable, Reason: ReasonNotConfirmed, Message: "The change is stored, but not confirmed everywhere yet, please retry"}
	ErrInternal     = &Error{Code: CodeInternal, Reason: ReasonInternal, Message: "Internal server error"}
	ErrTooLarge     = &Error{Code: CodeTooLarge, Reason: ReasonPayloadTooLarge, Message: "request entity too large"}
	ErrRateLimited  = &Error{Code: CodeRateLimited, Reason: ReasonRateLimited, Message: "ThrottlerException: Too Many Requests"}
	ErrBadPathUUID  = &Error{Code: CodeBadRequest, Reason: ReasonValidationFailed, Message: "Validation failed (uuid is expected)"}
	ErrBadQueryInt  = &Error{Code: CodeBadRequest, Reason: ReasonValidationFailed, Message: "Validation failed (numeric string is expected)"}
)

// Unauthorized returns a 401 with a message.
func Unauthorized(reason Reason, text string) *Error {
	return &Error{Code: CodeUnauthorized, Reason: reason, Message: text}
}

// Forbidden returns a 403 with a message.
func Forbidden(reason Reason, text string) *Error {
	return &Error{Code: CodeForbidden, Reason: reason, Message: text}
}

// NotFound returns a 404 with a message.
func NotFound(reason Reason, text string) *Error {
	return &Error{Code: CodeNotFound, Reason: reason, Message: text}
}

// Conflict returns a 409 with a message.
func Conflict(reason Reason, text string) *Error {
	return &Error{Code: CodeConflict, Reason: reason, Message: text}
}

// BadRequest returns a 400 with a message.
func BadRequest(reason Reason, text string) *Error {
	return &Error{Code: CodeBadRequest, Reason: reason, Message: text}
}

// Unavailable returns a 503 with a message. Clients retry.
func Unavailable(reason Reason, text string) *Error {
	return &Error{Code: CodeUnavailable, Reason: reason, Message: text}
}

// Invalid returns a 400 that lists the fields that break a rule. It returns nil when there are none.
func Invalid(fields []FieldError) *Error {
	if len(fields) == 0 {
		return nil
	}
	return &Error{Code: CodeInvalid, Reason: ReasonValidationFailed, Message: fields[0].Message, Fields: fields}
}

var statusNames = map[int]string{
	400: "Bad Request", 401: "Unauthorized", 403: "Forbidden", 404: "Not Found", 409: "Conflict",
	410: "Gone", 413: "Payload Too Large", 422: "Unprocessable Entity", 501: "Not Implemented", 503: "Service Unavailable",
}

// HTTPBody returns the body of a REST response.
func (e *Error) HTTPBody() []byte {
	type response struct {
		Message    any    `json:"message"`
		Error      string `json:"error,omitempty"`
		StatusCode int    `json:"statusCode"`
		Limit      int64  `json:"limit,omitempty"`
		ErrorFields
		Details *ErrorDetails `json:"details,omitempty"`
	}
	status := e.Status()
	b := response{Message: e.Message, StatusCode: status, Limit: e.Limit, ErrorFields: e.ShownFields(), Details: e.ShownDetails()}
	omitErrorKey := e.OmitErrorKey || e.Code == CodeTooLarge || status == 429 || status == 500 // as existing clients expect
	if !omitErrorKey {
		b.Error = statusNames[status]
	}
	if len(e.Fields) > 0 {
		texts := make([]string, len(e.Fields))
		for i, f := range e.Fields {
			texts[i] = f.Message
		}
		b.Message = texts
	}
	out, err := json.Marshal(b)
	if err != nil { // strings and ints only: cannot happen
		return []byte(`{"statusCode":` + strconv.Itoa(status) + `}`)
	}
	return out
}

// maxEchoed is the largest payload that Exception sends back, in bytes.
const maxEchoed = 4 << 10

// Exception returns the payload of Socket.IO's "exception" event, which reports that an event of the client
// has failed. event is the name of the failed event, and data is its payload, or nil.
func (e *Error) Exception(event string, data json.RawMessage) []byte {
	if e.Code == CodeInvalid && len(e.Fields) > 0 {
		return e.fieldsException()
	}
	type cause struct {
		Pattern string          `json:"pattern"`
		Data    json.RawMessage `json:"data,omitempty"`
	}
	if len(data) > maxEchoed {
		data = nil
	}
	out, err := json.Marshal(struct {
		Status  string `json:"status"`
		Message string `json:"message"`
		Cause   cause  `json:"cause"`
		ErrorFields
	}{"error", e.exceptionMessage(event), cause{Pattern: event, Data: data}, e.ShownFields()})
	if err != nil { // data was not JSON
		return []byte(`{"status":"error","message":"Internal server error","cause":{"pattern":` + strconv.Quote(event) + `}}`)
	}
	return out
}

// exceptionMessage returns the text that Socket.IO clients see when the given event fails. Existing clients expect
// "Internal server error" also for some mistakes in the request.
func (e *Error) exceptionMessage(event string) string {
	isBadThreadReply := e.Code == CodeBadRequest && event == "sendThreadReply"
	if e.Code == CodeInternal || e.Code == CodeNotFound || e.Code == CodeConflict || isBadThreadReply {
		return ErrInternal.Message
	}
	return e.Message
}

// fieldsException returns the payload for CodeInvalid: one object for each field, with the rules that it breaks.
func (e *Error) fieldsException() []byte {
	type property struct {
		Property    string            `json:"property"`
		Children    []struct{}        `json:"children"` // always []
		Constraints map[string]string `json:"constraints"`
	}
	var list []property
	for _, f := range e.Fields {
		if last := len(list) - 1; last >= 0 && list[last].Property == f.Field { // the errors of one field are adjacent
			list[last].Constraints[f.Rule] = f.Message
			continue
		}
		list = append(list, property{
			Property: f.Field, Children: []struct{}{}, Constraints: map[string]string{f.Rule: f.Message},
		})
	}
	out, err := json.Marshal(list)
	if err != nil { // strings only: cannot happen
		return []byte(`[]`)
	}
	return out
}

// HasReason reports whether err is an *Error with this reason.
func HasReason(err error, reason Reason) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Reason == reason
}
