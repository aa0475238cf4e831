package httpapi

import (
	"errors"
	"io"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/persistence/filecheck"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/panics"
)

const (
	// userDownloads and nodeDownloads are how many downloads can run at the same time on a node, per user and in total.
	// Further downloads wait for a free slot, because a page with many pictures requests all of them at once.
	userDownloads = 64
	nodeDownloads = 8192

	fileCacheControl      = "private, max-age=31536000, immutable"
	thumbnailCacheControl = "private, max-age=86400" // a day, as existing clients expect
)

// errManyDownloads refuses a download that has waited too long for a slot.
var errManyDownloads = tooManyTransfers("Too many downloads at once, please retry")

// storedFile describes where a file's content is stored, and the response headers to send with it.
type storedFile struct {
	storage, path string // the type of the storage, such as protocol.StorageLocal, and the path in it
	size          int64
	mimeType      string
	tag           string // strong entity tag
	cacheControl  string
	disposition   string // Content-Disposition; empty: none
	isHEIC        bool
	errMissing    error // the error for the client if the storage has no content

	mayHaveMetadata bool // see protocol.FileGrant
}

// serveFile sends the content of a file, scaled if the request asks for it.
func (s *Server) serveFile(x *exchange) error {
	grant, err := performAs[protocol.FileGrant](x, &protocol.FileGet.Operation) // runs the operation and returns its reply
	if err != nil {
		return err
	}
	return s.sendGranted(x, grant)
}

func (s *Server) sendGranted(x *exchange, grant *protocol.FileGrant) error {
	return s.sendFile(x, s.pictures.scaledOrOriginal(x, &grant.File, originalOf(grant)))
}

func originalOf(grant *protocol.FileGrant) storedFile {
	f := &grant.File
	disposition := "attachment"
	mimeType, inline := protocol.SentType(f.MimeType) // a safe type, and whether browsers may display the file
	if inline {
		disposition = "inline"
	}
	return storedFile{
		storage: f.StorageType, path: grant.Path, size: f.Size, errMissing: protocol.ErrFileNotFound,
		mimeType: mimeType, tag: `"` + f.Checksum + `"`, cacheControl: fileCacheControl,
		disposition: contentDisposition(disposition, f.Filename), isHEIC: filecheck.IsHEIC(f.FileType, f.MimeType),
		mayHaveMetadata: grant.MayHaveMetadata,
	}
}

// serveThumbnail sends a stored thumbnail, or else the scaled picture. The entity tag of a stored one includes its size,
// because a job can replace it.
func (s *Server) serveThumbnail(x *exchange) error {
	grant, err := performAs[protocol.FileGrant](x, &protocol.FileThumbnail.Operation)
	if err != nil {
		return err
	}
	if grant.Thumbnail == "" {
		original := originalOf(grant)
		original.cacheControl = thumbnailCacheControl // this URL stays the same when protocol.PreviewVersion changes
		return s.sendFile(x, s.pictures.atWidth(x, &grant.File, original, protocol.ThumbnailWidth))
	}
	f := storedFile{
		storage: grant.File.StorageType, path: grant.Thumbnail, errMissing: protocol.ErrNoThumbnail,
		mimeType: "image/jpeg", cacheControl: thumbnailCacheControl,
	}
	if f.size, err = s.cfg.Blobs.Size(x.r.Context(), f.storage, f.path); err != nil {
		return f.storageError(err)
	}
	f.tag = `"` + grant.File.Checksum + "-thumbnail-" + strconv.FormatInt(f.size, 10) + `"`
	return s.sendFile(x, f)
}

// sendFile sends a file or the ranges that the client requests. http.ServeContent does most of the work,
// but existing clients expect other headers and errors.
func (s *Server) sendFile(x *exchange, f storedFile) error {
	h := x.w.Header()
	allowEmbedding(h)             // pages of other origins may show the file
	r := x.r.Clone(x.r.Context()) // because its headers change below
	if f.mayHaveMetadata {
		f.tag = strings.TrimSuffix(f.tag, `"`) + `-clean"` // so that no client resumes or keeps a download of the stored bytes
	}
	if isCachedByClient(r, f.tag) {
		h["Etag"], h["Cache-Control"] = []string{f.tag}, []string{f.cacheControl}
		x.w.WriteHeader(http.StatusNotModified)
		return nil
	}
	release, err := s.downloads.acquire(r.Context(), x.Caller.UserID)
	if err != nil {
		return err
	}
	defer release()
	if f.mayHaveMetadata && strings.HasPrefix(f.mimeType, "image/") && strings.Contains(r.Header.Get("Range"), ",") {
		r.Header.Del("Range") // each range could mean cleaning the picture from its start
	}
	start := normalizeRange(r, f.size) // cleans up the Range header, and returns where its first range begins
	content, err := s.openFile(x, &f, start)
	if err != nil {
		return err
	}
	defer func() { _ = content.close() }() // in case of a panic; normally it is closed below
	cleaned, err := s.masks.clean(r.Context(), &f, content, x.Caller.UserID == allVisitors)
	if err != nil {
		return f.storageError(err)
	}
	if err := f.declareCharset(cleaned); err != nil {
		return f.storageError(err)
	}
	h["Content-Type"], h["Etag"], h["Cache-Control"] = []string{f.mimeType}, []string{f.tag}, []string{f.cacheControl}
	if f.mimeType != "application/pdf" { // Safari shows an empty page instead of a PDF in a sandbox
		h["Content-Security-Policy"] = []string{"sandbox"} // no scripts
	}
	if f.disposition != "" {
		h["Content-Disposition"] = []string{f.disposition}
	}
	r.Header.Del("If-None-Match")     // isCachedByClient has checked it
	r.Header.Del("If-Modified-Since") // files have no modification times here
	r.Header.Del("If-Unmodified-Since")
	http.ServeContent(newFileWriter(x, f.size), r, "" /* no name */, time.Time{} /* no modification time */, cleaned)
	readErr := content.close()
	isClientConnected := x.r.Context().Err() == nil
	if readErr != nil && isClientConnected {
		x.log(slog.LevelWarn, "the storage failed and the client received only a part of a file", readErr)
		abortResponse() // closes the connection, so that the client does not take the part for the whole file
	}
	return nil
}

// openFile opens the content of a file at the offset start.
// start is only a hint: if it is wrong, http.ServeContent seeks to the right offset.
func (s *Server) openFile(x *exchange, f *storedFile, start int64) (*fileContent, error) {
	ctx := x.r.Context()
	// A bucket cannot open a file after its end; http.ServeContent will refuse that range with 416.
	if start >= f.size || f.mayHaveMetadata || f.isText() {
		start = 0
	}
	reader, err := s.cfg.Blobs.Open(ctx, f.storage, f.path, start, f.size)
	if err != nil {
		return nil, f.storageError(err)
	}
	return &fileContent{blob: reader}, nil
}

// storageError translates an error of the storage for the client.
func (f *storedFile) storageError(err error) error {
	if errors.Is(err, blob.ErrNotFound) || isUncleanable(err) {
		return f.errMissing
	}
	return err
}

// fileContent passes stored content to http.ServeContent. It records read errors, because
// http.ServeContent does not return them. It has a mutex, because for a request with several ranges, http.ServeContent
// reads in another goroutine, which can still be running after ServeContent has returned.
type fileContent struct {
	mu   sync.Mutex
	blob *blob.Reader // nil: closed
	err  error        // of the last failed read
}

func (c *fileContent) Read(p []byte) (n int, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.blob == nil {
		return 0, io.ErrClosedPipe
	}
	if panicked := panics.Catch(func() { n, err = c.blob.Read(p) }); panicked != nil {
		err = panicked
	}
	if err != nil && !errors.Is(err, io.EOF) {
		c.err = err
	}
	return n, err
}

func (c *fileContent) Seek(offset int64, whence int) (int64, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.blob == nil {
		return 0, io.ErrClosedPipe
	}
	return c.blob.Seek(offset, whence)
}

// close closes the content and returns the error of the last failed read.
func (c *fileContent) close() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.blob != nil {
		c.blob.Close()
		c.blob = nil
	}
	return c.err
}

// fileWriter receives the response of http.ServeContent. If the response is an error, fileWriter drops its body and
// the headers that describe the file.
type fileWriter struct {
	pacedWriter // fails a write if the client is too slow
	response    http.ResponseWriter
	size        int64 // of the file
	isError     bool  // the response is an error
}

func newFileWriter(x *exchange, size int64) *fileWriter {
	return &fileWriter{w: x.w, rc: http.NewResponseController(x.w), response: x.w, size: size}
}

func (w *fileWriter) Header() http.Header { return w.response.Header() }

// WriteHeader changes the headers of errors, because http.ServeContent would describe the file in them.
func (w *fileWriter) WriteHeader(status int) {
	h := w.Header()
	if status == http.StatusRequestedRangeNotSatisfiable {
		h["Content-Range"] = []string{"bytes */" + strconv.FormatInt(w.size, 10)}
	}
	if status >= http.StatusBadRequest {
		w.isError = true
		h["Content-Length"] = []string{"0"}
		for _, name := range []string{"Content-Type", "Content-Disposition", "Etag"} {
			h.Del(name)
		}
		h.Set("Cache-Control", "no-store")
	}
	w.response.WriteHeader(status)
}

func (w *fileWriter) Write(b []byte) (int, error) {
	if w.isError {
		return len(b), nil
	}
	return w.pacedWriter.Write(b)
}
