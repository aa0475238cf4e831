package httpapi

import (
	"crypto/sha256"
	"fmt"
	"net/http"

	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/protocol"
)

// serveCalendar limits each feed by itself. The limit per network must be high, because a calendar provider reads the feeds of
// all its users.
func (s *Server) serveCalendar(x *exchange) error {
	key := fmt.Sprintf("calendar feed|%x", sha256.Sum256([]byte(x.Input.Path["secret"])))
	if _, err := s.cfg.Service.Limiter().Hit(x.r.Context(), key, ratelimit.ByClass[protocol.RateCalendarFeed]); err != nil {
		return err
	}
	file, err := performAs[protocol.CalendarFile](x, &protocol.CalendarFeedDownload.Operation)
	if err != nil {
		return err
	}
	x.w.Header().Set("Cache-Control", "private, no-cache")
	x.w.Header().Set("X-Robots-Tag", "noindex")
	writeBody(x.w, x.r, http.StatusOK, []string{protocol.CalendarFeedDownload.Serves + "; charset=utf-8"}, []byte(file.Text))
	return nil
}
