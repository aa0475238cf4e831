package httpapi

import (
	_ "embed"
	"html/template"
	"net/http"

	"github.com/rookery-chat/rookery/protocol"
)

//go:embed unsubscribe.html
var unsubscribeHTML string

var unsubscribePage = template.Must(template.New("unsubscribe").Parse(unsubscribeHTML))

// serveUnsubscribePage ends a user's email summaries on a POST, which mail apps send for one click (RFC 8058). A GET only
// shows a button, because mail scanners open links.
func (s *Server) serveUnsubscribePage(x *exchange) error {
	token, err := protocol.ParseID[protocol.AnyID](x.r.URL.Query().Get("token"))
	if err != nil {
		return writeLinkPage(x, unsubscribePage, http.StatusBadRequest, linkView{})
	}
	view := linkView{Token: token.String(), Done: x.r.Method == http.MethodPost}
	if view.Done {
		if err := s.cfg.DB.Unsubscribe(x.r.Context(), token); err != nil {
			return err
		}
	}
	return writeLinkPage(x, unsubscribePage, http.StatusOK, view)
}
