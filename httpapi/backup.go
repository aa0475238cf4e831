package httpapi

import (
	"log/slog"
	"net/http"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

// maxBackupDownloads is how many backups a node sends at the same time. Each has its own database connection.
const maxBackupDownloads = 2

// downloadBackup streams an archive while it's being made, so it needs no disk space.
func (s *Server) downloadBackup(x *exchange) error {
	if site := x.r.Header.Get("Sec-Fetch-Site"); (site == "cross-site" || site == "same-site") && bearerToken(x.r) == "" {
		return errCrossOrigin // checkCrossOrigin allows every GET, but a foreign link must not start a backup
	}
	if _, err := s.performHTTP(x, &protocol.BackupDownload.Operation); err != nil {
		return err
	}
	release, err := s.backups.acquire(x.r.Context(), x.Caller.UserID)
	if err != nil {
		return err
	}
	defer release()
	h := x.w.Header()
	h.Set("Content-Type", protocol.BackupDownload.Serves)
	h.Set("Content-Disposition", `attachment; filename="rookery-`+s.now().UTC().Format(time.DateOnly)+`.tar.zst"`)
	h.Set("Cache-Control", "no-store")
	x.w.WriteHeader(http.StatusOK)
	if x.r.Method == http.MethodHead {
		return nil
	}
	if err := s.cfg.WriteBackup(x.r.Context(), &pacedWriter{w: x.w, rc: http.NewResponseController(x.w)}); err != nil {
		x.log(slog.LevelWarn, "the download of a backup has ended before it was complete", err)
		abortResponse()
	}
	return nil
}
