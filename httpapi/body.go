package httpapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/boundedjson"
)

// Limits of request bodies.
const (
	maxFormFields = 1000
	bodyTimeout   = 30 * time.Second
)

// readBody reads a body that is JSON or a form, and returns it as JSON. It returns nil for bodies of
// other types, and if there is no body. limit is the largest size in bytes.
func readBody(w http.ResponseWriter, r *http.Request, limit int64) (json.RawMessage, error) {
	if r.Body == nil || r.Body == http.NoBody || r.ContentLength == 0 {
		return nil, nil
	}
	kind, params := mediaType(r)
	isForm := kind == "application/x-www-form-urlencoded"
	if !isForm && kind != "application/json" {
		return nil, nil
	}
	charset := params["charset"] // it has no meaning for forms
	if !isForm && charset != "" && !strings.EqualFold(charset, "utf-8") {
		return nil, protocol.BadRequest(protocol.ReasonMalformedBody, fmt.Sprintf("unsupported charset %q", charset))
	}
	if e := r.Header.Get("Content-Encoding"); e != "" && !strings.EqualFold(e, "identity") {
		return nil, protocol.BadRequest(protocol.ReasonMalformedBody, fmt.Sprintf("unsupported content encoding %q", e))
	}
	body, err := readLimited(w, r, limit)
	if err != nil {
		return nil, err
	}
	if isForm {
		return formToJSON(body)
	}
	return validateJSON(body)
}

// mediaType returns the media type of a request body, or "" if the header is malformed.
func mediaType(r *http.Request) (kind string, params map[string]string) {
	kind, params, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if err != nil {
		return "", nil
	}
	return kind, params
}

// readLimited reads a body of at most limit bytes within bodyTimeout.
func readLimited(w http.ResponseWriter, r *http.Request, limit int64) ([]byte, error) {
	if r.ContentLength > limit {
		w.Header()["Connection"] = []string{"close"} // otherwise net/http would wait for a short body before it responds
		return nil, protocol.ErrBodyTooLarge(limit)
	}
	// After the body, net/http keeps reading to detect a disconnect. A timeout there would cancel all requests on the
	// connection. This deadline is safe, because net/http clears it at the end of the body.
	_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(bodyTimeout)) // fails in tests without a connection
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	_, isTooLarge := errors.AsType[*http.MaxBytesError](err)
	switch {
	case isTooLarge:
		return nil, protocol.ErrBodyTooLarge(limit)
	case errors.Is(err, io.ErrUnexpectedEOF):
		return nil, protocol.BadRequest(protocol.ReasonRequestAborted, "request aborted")
	case err != nil:
		return nil, protocol.BadRequest(protocol.ReasonMalformedBody, "request body could not be read")
	}
	return body, nil
}

// After a handler returns, net/http discards up to discardedByServer unread bytes of the body. If more remain, it closes
// the connection.
const discardedByServer = 256 << 10

// discardBody must be called after an error response was written. It flushes the response, and then reads the rest of
// the request's body for at most bodyTimeout. Without this, net/http would reset the connection after a long body. Many
// clients and proxies would then report the reset instead of the response. For example, a client would miss the 401
// that makes it refresh its token.
func discardBody(x *exchange) {
	isLengthKnown := x.r.ContentLength >= 0
	if isLengthKnown && x.r.ContentLength <= discardedByServer {
		return // net/http does it
	}
	rc := http.NewResponseController(x.w)
	canReachEnd := x.r.ContentLength <= maxUploadForm
	if rc.Flush() == nil && canReachEnd && rc.SetReadDeadline(time.Now().Add(bodyTimeout)) == nil {
		_, _ = io.CopyN(io.Discard, x.r.Body, maxUploadForm)
	}
}

// validateJSON checks that body is one JSON object or array, and returns it without surrounding white space. It returns
// nil for an empty body.
func validateJSON(body []byte) (json.RawMessage, error) {
	const byteOrderMark = "\xef\xbb\xbf"
	body = bytes.TrimSpace(bytes.TrimPrefix(body, []byte(byteOrderMark)))
	if len(body) == 0 {
		return nil, nil
	}
	if body[0] != '{' && body[0] != '[' {
		first, _ := utf8.DecodeRune(body)
		return nil, malformedBody(fmt.Sprintf("Unexpected token %q, the body must be a JSON object or array", string(first)))
	}
	if err := boundedjson.Check(body, nil); err != nil {
		return nil, malformedBody(err.Error())
	}
	if !json.Valid(body) {
		syntaxErr := json.Unmarshal(body, new(any)) // json.Valid does not say what is wrong
		return nil, malformedBody(describeJSONError(syntaxErr))
	}
	return body, nil
}

func malformedBody(text string) error {
	return &protocol.Error{Code: protocol.CodeMalformed, Reason: protocol.ReasonMalformedBody, Message: text}
}

// describeJSONError describes a syntax error and its position for the client. A truncated body gets a fixed text
// without a position.
func describeJSONError(err error) string {
	syntax, ok := errors.AsType[*json.SyntaxError](err)
	if ok && syntax.Error() != "unexpected end of JSON input" {
		return fmt.Sprintf("%s in JSON at position %d", syntax.Error(), syntax.Offset)
	}
	return "Unexpected end of JSON input"
}

// formToJSON converts a form to a JSON object. A value becomes a string, or an array of strings if the
// field occurs several times or its name ends with "[]".
func formToJSON(body []byte) (json.RawMessage, error) {
	if bytes.Count(body, []byte("&")) >= maxFormFields {
		return nil, &protocol.Error{Code: protocol.CodeTooLarge, Reason: protocol.ReasonPayloadTooLarge, Message: fmt.Sprintf("a form can have at most %d fields", maxFormFields)}
	}
	form, err := url.ParseQuery(string(body))
	if err != nil {
		return nil, protocol.BadRequest(protocol.ReasonMalformedBody, "form is not well-formed")
	}
	fields := make(map[string]any, len(form))
	for name, values := range form {
		name, isArray := strings.CutSuffix(name, "[]")
		if len(values) == 1 && !isArray {
			fields[name] = values[0]
		} else {
			fields[name] = values
		}
	}
	return json.Marshal(fields)
}
