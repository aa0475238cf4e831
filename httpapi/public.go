package httpapi

import (
	"cmp"
	"crypto/sha256"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/rookery-chat/rookery/httpapi/operation"
	"github.com/rookery-chat/rookery/httpapi/public"
	"github.com/rookery-chat/rookery/protocol"
)

// allVisitors is the user whose download slots all visitors share.
var allVisitors = protocol.UserID{15: 1}

// networkDownloads is how many of those slots one network can take.
const networkDownloads = 8

// isForVisitors leaves another web client its own files, such as robots.txt.
func (s *Server) isForVisitors(r *http.Request) bool {
	isRead := r.Method == http.MethodGet || r.Method == http.MethodHead
	return isRead && public.Has(r.URL.Path) && (s.cfg.Web == nil || !s.cfg.Web.HasFile(r.URL.Path))
}

func (s *Server) serveVisitor(x *exchange) {
	h := x.w.Header()
	h.Set("Content-Security-Policy", public.Policy)
	if asset, exists := public.Assets()[x.r.URL.Path]; exists {
		h.Set("Cache-Control", "max-age=3600")
		writeBody(x.w, x.r, http.StatusOK, []string{asset.Type}, asset.Body)
		return
	}
	err := s.answerVisitor(x)
	if err == nil {
		return
	}
	refusal := x.clientError(err)
	if status := refusal.Status(); status != http.StatusNotFound {
		h.Set("Retry-After", strconv.Itoa(int(math.Ceil(cmp.Or(refusal.RetryAfter, time.Minute).Seconds()))))
	}
	h.Set("Cache-Control", "no-store")
	writeBody(x.w, x.r, refusal.Status(), htmlType, public.ErrorPage(refusal.Status()).Body)
}

// answerVisitor makes caches ask each time, so that nothing stays readable after it was hidden.
func (s *Server) answerVisitor(x *exchange) error {
	call, class := operation.Call{Name: "public page", Caller: x.describeClient(protocol.Caller{})}, protocol.RateVisitor
	if strings.HasPrefix(x.r.URL.Path, public.FilesPath) {
		call.Name, class = "public file", protocol.RateVisitorFile
	}
	if _, err := s.cfg.Service.Count(x.r.Context(), &call, class); err != nil {
		return err
	}
	response, err := s.public.Get(x.r.Context(), x.r.URL)
	if err == nil {
		err = x.holdReply(len(response.Body))
	}
	if err != nil {
		return err
	}
	x.w.Header().Set("Cache-Control", "no-cache")
	switch {
	case response.File != nil:
		return s.sendPublicFile(x, response.File)
	case response.Location != "":
		http.Redirect(x.w, x.r, response.Location, http.StatusFound)
	default:
		writeBody(x.w, x.r, http.StatusOK, []string{response.Type}, response.Body)
	}
	return nil
}

func (s *Server) sendPublicFile(x *exchange, grant *protocol.FileGrant) error {
	hash := sha256.Sum256([]byte(x.source().Key("download"))) // forwarded networks share the slots of the node
	release, err := s.publicDownloads.acquire(x.r.Context(), protocol.UserID(hash[:16]))
	if err != nil {
		return err
	}
	defer release()
	x.Caller.UserID = allVisitors
	defer func() { x.Caller = protocol.Caller{} }() // for the access log
	f := s.publicPictures.scaledOrOriginal(x, &grant.File, originalOf(grant))
	f.cacheControl = "no-cache"
	x.w.Header().Del("Content-Security-Policy") // files have their own
	if grant.File.FileType != "IMAGE" {
		x.w.Header().Set("X-Robots-Tag", "noindex, nofollow")
	}
	return s.sendFile(x, f)
}

// serveCopiedLink answers a member's link to a channel or message. A browser gets the web client, because only that can tell
// members from visitors: the cookie of a login isn't sent with a link from another site.
func (s *Server) serveCopiedLink(x *exchange) error {
	var card public.Response
	call := operation.Call{Name: "public page", Caller: x.describeClient(protocol.Caller{})}
	if len(s.cookieValues(x.r, refreshCookie)) == 0 {
		if _, err := s.cfg.Service.Count(x.r.Context(), &call, protocol.RateVisitor); err == nil {
			card, _ = s.public.Card(x.r.Context(), public.Linked(x.r.URL)) // the client works without it
		}
	}
	switch {
	case opensPage(x.r):
		return s.serveClientWith(x, card.Body)
	case card.Location == "":
		return unknownRoute(x.r)
	}
	x.w.Header().Set("Cache-Control", "no-store")
	http.Redirect(x.w, x.r, card.Location, http.StatusFound)
	return nil
}
