package httpapi

import (
	"archive/zip"
	"context"
	"io"
	"log/slog"
	"net/http"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const (
	// exportTimeout limits an export, because it holds a database connection for as long as the client downloads.
	exportTimeout = 10 * time.Minute
	// maxExports is how many exports a node runs at the same time. Others wait, and get errManyExports after 30 s.
	maxExports = 2
)

var (
	errExportRunning = protocol.Conflict("An export of your data is already running")
	errManyExports   = protocol.Unavailable("Too many exports at the moment, please retry")
)

// exportAccount sends all stored data of the caller as a ZIP archive. It streams the archive while it reads the data,
// so after an error the client receives only a part of the archive.
func (s *Server) exportAccount(x *exchange) error {
	user := x.Caller.UserID
	release, err := s.exports.acquire(x.r.Context(), user) // waits until this node runs fewer than maxExports
	if err != nil {
		return err
	}
	defer release()
	exportID := protocol.AnyID(protocol.NewRandomID[struct{}]())
	// A user may run only one export at a time in the whole cluster. A claim in Postgres enforces that.
	claimed, err := s.cfg.DB.ClaimExport(x.r.Context(), user, exportID, protocol.InstantOf(s.now()), exportTimeout)
	switch {
	case err != nil:
		return err
	case !claimed: // the user's previous export is still running, perhaps on another node
		return errExportRunning
	}
	defer func() {
		if err := s.cfg.DB.ReleaseExport(context.WithoutCancel(x.r.Context()), user, exportID); err != nil {
			x.log(slog.LevelWarn, "the end of an export could not be stored; the next one must wait up to 10 minutes", err)
		}
	}()
	h := x.w.Header()
	h["Content-Type"] = []string{"application/zip"}
	h["Content-Disposition"] = []string{`attachment; filename="rookery-export.zip"`}
	h["Cache-Control"] = []string{"no-store"}
	x.w.WriteHeader(http.StatusOK)
	if x.r.Method == http.MethodHead {
		return nil
	}
	if err := s.writeExport(x, user); err != nil {
		x.log(slog.LevelWarn, "an export failed and the client received only a part of it", err)
		abortResponse()
	}
	return nil
}

// abortResponse closes the connection, so that the client does not take a partial body for a complete one.
func abortResponse() { panic(http.ErrAbortHandler) }

// writeExport writes the ZIP archive to the response. It fails if the client downloads too slowly.
func (s *Server) writeExport(x *exchange, user protocol.UserID) error {
	ctx, cancel := context.WithTimeout(x.r.Context(), exportTimeout)
	defer cancel()
	response := &pacedWriter{w: x.w, rc: http.NewResponseController(x.w)} // its writes fail if the client is too slow
	archive := zip.NewWriter(response)
	create := func(file string) (io.Writer, error) {
		return archive.CreateHeader(&zip.FileHeader{Name: file, Method: zip.Deflate, Modified: s.now().UTC()})
	}
	if err := s.cfg.DB.ExportAccount(ctx, user, create); err != nil {
		return err
	}
	return archive.Close()
}
