package httpapi

import (
	"bytes"
	"compress/gzip"
	"net/http"
	"strconv"
	"sync"
)

// minBytesToCompress is the size in bytes from which responses are compressed. Smaller ones fit into one packet anyway.
const minBytesToCompress = 1 << 10

// gzipWriters are reused, because a new one allocates about a megabyte.
var gzipWriters = sync.Pool{New: func() any {
	w, _ := gzip.NewWriterLevel(nil, gzip.BestSpeed) // fails only for unknown levels
	return w
}}

// writeCompressed writes a body with gzip. It does not change the header ETag. So the caller may only set a weak
// one (W/"..."), which the compressed and the uncompressed response can share.
func writeCompressed(w http.ResponseWriter, status int, body []byte) {
	buf := buffers.Get().(*bytes.Buffer)
	buf.Reset()
	defer releaseBuffer(buf)
	z := gzipWriters.Get().(*gzip.Writer)
	z.Reset(buf)
	_, _ = z.Write(body) // writing to a buffer never fails
	_ = z.Close()
	gzipWriters.Put(z)
	h := w.Header()
	h["Content-Encoding"] = []string{"gzip"}
	h["Content-Length"] = []string{strconv.Itoa(buf.Len())}
	w.WriteHeader(status)
	_, _ = w.Write(buf.Bytes()) // if it fails, the client has disconnected
}
