package web

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"

	"github.com/andybalholm/brotli"

	"github.com/rookery-chat/rookery/httpapi/web/linker"
)

// file is a file in the content codings that browsers get. Its functions do their work once, when a browser needs it.
type file struct {
	brotli []byte // nil unless the file is stored like this
	plain  func() ([]byte, error)
	gzip   func() []byte // the result of compress
	tag    string        // entity tag without quotes
}

func newFile(content []byte) *file {
	return &file{
		plain: func() ([]byte, error) { return content, nil },
		gzip:  sync.OnceValue(func() []byte { return compress(content) }),
		tag:   entityTag(content),
	}
}

func newBrotliFile(compressed []byte) *file {
	plain := sync.OnceValues(func() ([]byte, error) { return io.ReadAll(brotli.NewReader(bytes.NewReader(compressed))) })
	return &file{brotli: compressed, plain: plain, tag: entityTag(compressed), gzip: sync.OnceValue(func() []byte {
		content, _ := plain() // contentFor has checked the error
		return compress(content)
	})}
}

func entityTag(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:8])
}

// compress returns content in the gzip format, or nil unless that saves more than 10%.
func compress(content []byte) []byte {
	var compressed bytes.Buffer
	z, _ := gzip.NewWriterLevel(&compressed, gzip.BestCompression) // fails only for unknown levels
	_, _ = z.Write(content)                                        // writing to a buffer never fails
	_ = z.Close()
	if compressed.Len() >= len(content)*9/10 {
		return nil
	}
	return compressed.Bytes()
}

// contentFor returns the smallest form of the file that a request accepts, and its content coding, if any.
func (f *file) contentFor(r *http.Request) (content []byte, coding string, err error) {
	if f.brotli != nil && AcceptsEncoding(r, "br") {
		return f.brotli, "br", nil
	}
	content, err = f.plain()
	if err == nil && AcceptsEncoding(r, "gzip") && f.gzip() != nil {
		return f.gzip(), "gzip", nil
	}
	return content, "", err
}

// send sends a file, compressed if the browser supports it. Each coding has its own entity tag, because ranges count
// the bytes as they are sent.
func send(w http.ResponseWriter, r *http.Request, name string, f *file) {
	h := w.Header()
	h.Add("Vary", "Accept-Encoding")
	content, coding, err := f.contentFor(r)
	if err != nil {
		http.Error(w, "decompress "+name+linker.BrotliSuffix+": "+err.Error(), http.StatusInternalServerError)
		return
	}
	tag := f.tag
	if coding != "" {
		h.Set("Content-Encoding", coding)
		tag += "-" + coding
	}
	h.Set("Content-Type", typeOf(name))
	h.Set("Etag", `"`+tag+`"`)
	http.ServeContent(w, r, "", noTime, bytes.NewReader(content))
}

// AcceptsEncoding reports whether the client accepts a content coding, such as "gzip" (RFC 9110, 12.5.3).
func AcceptsEncoding(r *http.Request, coding string) bool {
	for _, field := range r.Header.Values("Accept-Encoding") {
		for item := range strings.SplitSeq(field, ",") {
			name, params, _ := strings.Cut(item, ";")
			if strings.EqualFold(strings.TrimSpace(name), coding) {
				weight, hasWeight := strings.CutPrefix(strings.ReplaceAll(params, " ", ""), "q=")
				if !hasWeight {
					return true
				}
				q, err := strconv.ParseFloat(weight, 64)
				return err == nil && q > 0 // "gzip;q=0" means that the client refuses gzip
			}
		}
	}
	return false
}
