package httpapi

import (
	"archive/zip"
	"compress/flate"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
	"github.com/rookery-chat/rookery/protocol"
)

// An export has two parts. The rows hold a database connection for as long as the client downloads them, so they have
// the limits below. The files that follow can take hours, and count as an ordinary download.
const (
	exportTimeout = 10 * time.Minute
	// maxExports is how many exports a node runs at the same time. Others wait, and get errManyExports after 30 s.
	maxExports = 2
)

var (
	errExportRunning = protocol.Conflict(protocol.ReasonExportRunning, "An export of your data is already running")
	errManyExports   = protocol.Unavailable(protocol.ReasonServerBusy, "Too many exports at the moment, please retry")
)

// exportAccount sends the caller's data and files as a ZIP archive. It streams the archive while it reads the data,
// so after an error the client receives only a part of the archive.
func (s *Server) exportAccount(x *exchange) error {
	endRows, err := s.beginExport(x)
	if err != nil {
		return err
	}
	defer endRows()
	endDownload, err := s.downloads.acquire(x.r.Context(), x.Caller.UserID)
	if err != nil {
		return err
	}
	defer endDownload()
	h := x.w.Header()
	h["Content-Type"] = []string{"application/zip"}
	h["Content-Disposition"] = []string{`attachment; filename="rookery-export.zip"`}
	h["Cache-Control"] = []string{"no-store"}
	x.w.WriteHeader(http.StatusOK)
	if x.r.Method == http.MethodHead {
		return nil
	}
	archive := zip.NewWriter(&pacedWriter{w: x.w, rc: http.NewResponseController(x.w)}) // fails if the client is too slow
	files, err := s.exportRows(x, archive)
	endRows()
	if err == nil {
		err = s.exportFiles(x, archive, files)
	}
	if err == nil {
		err = archive.Close()
	}
	if err != nil {
		x.log(slog.LevelWarn, "an export failed and the client received only a part of it", err)
		abortResponse()
	}
	return nil
}

// beginExport waits until the caller may export rows. Call end afterwards; further calls of it do nothing.
func (s *Server) beginExport(x *exchange) (end func(), err error) {
	user := x.Caller.UserID
	release, err := s.exports.acquire(x.r.Context(), user) // waits until this node runs fewer than maxExports
	if err != nil {
		return nil, err
	}
	exportID := protocol.NewRandomID[protocol.AnyID]()
	// A user may run only one export at a time in the whole cluster. A claim in Postgres enforces that.
	claimed, err := s.cfg.DB.ClaimExport(x.r.Context(), user, exportID, protocol.InstantOf(s.now()), exportTimeout)
	if err == nil && !claimed { // the user's previous export is still running, perhaps on another node
		err = errExportRunning
	}
	if err != nil {
		release()
		return nil, err
	}
	return sync.OnceFunc(func() {
		defer release()
		if err := s.cfg.DB.ReleaseExport(context.WithoutCancel(x.r.Context()), user, exportID); err != nil {
			x.log(slog.LevelWarn, "the end of an export could not be stored; the next one must wait up to 10 minutes", err)
		}
	}), nil
}

// abortResponse closes the connection, so that the client does not take a partial body for a complete one.
func abortResponse() { panic(http.ErrAbortHandler) }

// addToExport begins an entry of the archive. It is never of the method Store, because programs that read an archive
// as a stream cannot find the end of such an entry.
func addToExport(archive *zip.Writer, name string, modified time.Time) (io.Writer, error) {
	return archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: modified.UTC()})
}

// exportRows writes the caller's data from Postgres, and returns the files that belong to it.
func (s *Server) exportRows(x *exchange, archive *zip.Writer) ([]persistence.ExportedFile, error) {
	ctx, cancel := context.WithTimeout(x.r.Context(), exportTimeout)
	defer cancel()
	create := func(name string) (io.Writer, error) { return addToExport(archive, name, s.now()) }
	if err := s.cfg.DB.ExportAccount(ctx, x.Caller.UserID, create); err != nil {
		return nil, err
	}
	return s.cfg.DB.ExportedFiles(ctx, x.Caller.UserID)
}

// exportFiles writes the content of files, and then missingFiles.jsonl with those that the storage does not have. So
// one lost file does not keep a user from getting the others.
func (s *Server) exportFiles(x *exchange, archive *zip.Writer, files []persistence.ExportedFile) error {
	// Most uploads are compressed already, so trying again would only cost CPU time.
	uncompressed, err := flate.NewWriter(nil, flate.NoCompression)
	if err != nil {
		return err
	}
	archive.RegisterCompressor(zip.Deflate, func(w io.Writer) (io.WriteCloser, error) {
		uncompressed.Reset(w)
		return uncompressed, nil
	})
	var missing []persistence.ExportedFile
	for _, f := range files {
		switch err := s.exportFile(x.r.Context(), archive, f); {
		case errors.Is(err, blob.ErrNotFound), errors.Is(err, protocol.ErrFileUnsupported):
			missing = append(missing, f)
		case err != nil:
			return err
		}
	}
	list, err := addToExport(archive, "missingFiles.jsonl", s.now())
	for i := 0; i < len(missing) && err == nil; i++ {
		err = json.NewEncoder(list).Encode(map[string]any{"id": missing[i].ID, "path": missing[i].Path})
	}
	return err
}

func (s *Server) exportFile(ctx context.Context, archive *zip.Writer, f persistence.ExportedFile) error {
	content, err := s.cfg.Blobs.Open(ctx, f.StorageType, f.StoragePath, 0, f.Size)
	if err != nil {
		return err
	}
	defer content.Close()
	w, err := addToExport(archive, f.Path, f.UploadedAt.Time())
	if err == nil {
		_, err = io.CopyN(w, content, f.Size)
	}
	return err
}
