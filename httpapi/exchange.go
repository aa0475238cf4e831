package httpapi

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/netip"
	"runtime/debug"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/replybudget"
)

// exchange is one HTTP request and its response.
type exchange struct {
	operation.Call // embedded: has Caller, Input and RequestID

	route     *route     // nil for unknown paths and for upgrades to websockets
	address   netip.Addr // of the client; the zero value if unknown
	forwarded string     // see protocol.Caller.Forwarded
	s         *Server
	r         *http.Request
	w         http.ResponseWriter // always &x.response
	response  responseRecorder
	start     time.Time
	reply     *replybudget.Reply // nil unless the response counts against the budget
}

// responseRecorder passes a response on and records its status and size.
type responseRecorder struct {
	http.ResponseWriter
	beforeBegin func() // called once, before the first byte of the response
	status      int    // 0: the response has not begun
	bytes       int64
}

func (w *responseRecorder) WriteHeader(status int) {
	w.begin(status)
	w.ResponseWriter.WriteHeader(status)
}

func (w *responseRecorder) Write(b []byte) (int, error) {
	w.begin(http.StatusOK)
	n, err := w.ResponseWriter.Write(b)
	w.bytes += int64(n)
	return n, err
}

// begin calls beforeBegin and records the status. Only the first call has an effect.
func (w *responseRecorder) begin(status int) {
	if w.status == 0 {
		w.beforeBegin()
		w.status = status
	}
}

// Unwrap lets http.ResponseController reach the connection.
func (w *responseRecorder) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// fail writes an error response, unless the response has already begun.
func (x *exchange) fail(err error) {
	clientErr := x.clientError(err)
	if x.response.status != 0 { // the response has already begun
		return
	}
	if exceeded, ok := errors.AsType[*ratelimit.Error](err); ok { // a rate limit was exceeded
		setRefusalHeaders(x.w.Header(), exceeded)
	}
	writeError(x.w, clientErr)
}

// clientError logs an error that is not a *protocol.Error, and returns one that says only that the request failed.
func (x *exchange) clientError(err error) *protocol.Error {
	clientErr, isClientErr := errors.AsType[*protocol.Error](err)
	switch {
	case isClientErr: // the client may see the error as it is
	case isCanceled(err):
		// The client has disconnected, so only the log shows the status. There a 500 would look like a fault of the server.
		clientErr = protocol.ErrDeadline
	case persistence.IsUnreachable(err):
		x.log(slog.LevelWarn, "request failed because Postgres or the file storage is unreachable", err)
		clientErr = protocol.ErrUnavailable
	default:
		x.log(slog.LevelError, "request failed; the client received an internal error", err)
		clientErr = protocol.ErrInternal
	}
	return clientErr
}

// isCanceled reports whether an operation stopped because the client disconnected.
func isCanceled(err error) bool { return errors.Is(err, context.Canceled) }

// finish logs and counts the request. If the handler has panicked, the client receives status 500. finish must be
// deferred.
func (x *exchange) finish() {
	x.reply.Release()
	if p := recover(); p != nil {
		if err, ok := p.(error); ok && errors.Is(err, http.ErrAbortHandler) {
			panic(p) // net/http closes the connection
		}
		x.log(slog.LevelError, "request panicked; the client received an internal error",
			fmt.Errorf("%v\n%s", p, debug.Stack()))
		if x.response.status == 0 {
			writeError(x.w, protocol.ErrInternal)
		}
	}
	x.s.responses.count(x.response.status)
	x.logAccess()
}

func (x *exchange) log(level slog.Level, text string, err error) {
	x.s.log.LogAttrs(x.r.Context(), level, text, slog.Any("error", err),
		slog.String("method", x.r.Method), slog.String("path", loggedPath(x.r.URL.Path)),
		slog.String("user", userText(x.Caller.UserID)), slog.String("request", x.RequestID))
}

// userText formats a user id for logs. It returns "" for an anonymous caller.
func userText(u protocol.UserID) string {
	if u.IsZero() {
		return ""
	}
	return u.String()
}

// A request id that a proxy supplies is accepted if it consists of requestIDCharacters and has at most maxRequestID
// bytes.
const (
	requestIDCharacters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_."
	maxRequestID        = 64
)

// requestIDOf returns the id that a proxy gave the request, or a new one.
func requestIDOf(r *http.Request) string {
	id := r.Header.Get("X-Request-Id")
	isForbidden := func(c rune) bool { return !strings.ContainsRune(requestIDCharacters, c) }
	if id == "" || len(id) > maxRequestID || strings.ContainsFunc(id, isForbidden) {
		return protocol.NewID[protocol.AnyID]().String()
	}
	return id
}
