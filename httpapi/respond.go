package httpapi

import (
	"bytes"
	"encoding/json"
	"math"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"github.com/cespare/xxhash/v2"

	"github.com/rookery-chat/rookery/httpapi/web"
	"github.com/rookery-chat/rookery/protocol"
)

// buffers are reused for encoded responses.
var buffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

const maxPooledBuffer = 64 << 10 // bytes

// releaseBuffer returns a buffer to the pool, unless it has grown too large.
func releaseBuffer(buf *bytes.Buffer) {
	if buf.Cap() <= maxPooledBuffer {
		buffers.Put(buf)
	}
}

// writeReply writes the reply of an operation as JSON. A nil reply has no body.
func writeReply(w http.ResponseWriter, r *http.Request, status int, reply any) error {
	if reply == nil || status == http.StatusNoContent {
		w.WriteHeader(status)
		return nil
	}
	buf := buffers.Get().(*bytes.Buffer)
	buf.Reset()
	defer releaseBuffer(buf)
	body, err := encodeReply(buf, reply)
	if err == nil {
		writeJSON(w, r, status, body)
	}
	return err
}

// encodeReply returns the JSON of a reply. buf must be empty. The result is not a copy: it points into buf or, if the
// reply is already a json.RawMessage, into the reply.
func encodeReply(buf *bytes.Buffer, reply any) ([]byte, error) {
	if encoded, ok := reply.(json.RawMessage); ok {
		return encoded, nil
	}
	encoder := json.NewEncoder(buf)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(reply)
	return bytes.TrimSuffix(buf.Bytes(), []byte("\n")), err // the encoder appends a line break
}

// writeJSON writes a JSON body, as writeBody does.
func writeJSON(w http.ResponseWriter, r *http.Request, status int, body []byte) {
	writeBody(w, r, status, jsonType, body)
}

// writeBody writes a body, compressed if possible. If the client of a GET already has the same body, it responds with 304.
func writeBody(w http.ResponseWriter, r *http.Request, status int, contentType []string, body []byte) {
	h := w.Header()
	mayCompress := len(body) >= minBytesToCompress && r.Method != http.MethodHead // smaller bodies are not worth it
	if mayCompress {
		h.Add("Vary", "Accept-Encoding") // also in a 304 response
	}
	if status == http.StatusOK && (r.Method == http.MethodGet || r.Method == http.MethodHead) {
		tag := entityTag(body)
		h["Etag"] = []string{tag}
		if isCachedByClient(r, tag) {
			w.WriteHeader(http.StatusNotModified)
			return
		}
	}
	h["Content-Type"] = contentType
	if mayCompress && web.AcceptsEncoding(r, "gzip") {
		writeCompressed(w, status, body)
		return
	}
	h["Content-Length"] = []string{strconv.Itoa(len(body))}
	w.WriteHeader(status)
	if r.Method != http.MethodHead {
		_, _ = w.Write(body) // if it fails, the client has disconnected
	}
}

// entityTag returns the ETag header for a body, made of its length and a hash. The prefix W/ marks the tag as weak:
// responses with this tag may differ in their bytes, for example if one is compressed.
func entityTag(body []byte) string {
	const lengthBase, hashBase = 16, 36 // large bases keep the tag short
	b := make([]byte, 0, 40)
	b = append(b, `W/"`...)
	b = strconv.AppendInt(b, int64(len(body)), lengthBase)
	b = append(b, '-')
	b = strconv.AppendUint(b, xxhash.Sum64(body), hashBase)
	return string(append(b, '"'))
}

// isCachedByClient reports whether the client says that it has the content with this entity tag, so that the response
// can be a 304. It ignores the prefix W/ (RFC 9110, 13.1.2). A client that sends no-cache wants the content again.
func isCachedByClient(r *http.Request, tag string) bool {
	tags := r.Header.Get("If-None-Match")
	if tags == "" || strings.Contains(r.Header.Get("Cache-Control"), "no-cache") {
		return false
	}
	tag = strings.TrimPrefix(tag, "W/")
	for item := range strings.SplitSeq(tags, ",") {
		item = strings.TrimSpace(item)
		if item == "*" || strings.TrimPrefix(item, "W/") == tag {
			return true
		}
	}
	return false
}

func writeError(w http.ResponseWriter, e *protocol.Error) {
	h := w.Header()
	body := e.HTTPBody()
	if e.RetryAfter > 0 {
		h["Retry-After"] = []string{strconv.Itoa(int(math.Ceil(e.RetryAfter.Seconds())))}
	}
	h["Content-Type"] = jsonType
	h["Content-Length"] = []string{strconv.Itoa(len(body))}
	w.WriteHeader(e.Status())
	_, _ = w.Write(body) // if it fails, the client has disconnected
}
