package httpapi

import (
	"bytes"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/httpapi/help"
	"github.com/rookery-chat/rookery/httpapi/license"
	"github.com/rookery-chat/rookery/httpapi/public"
	"github.com/rookery-chat/rookery/httpapi/ratelimit"
	"github.com/rookery-chat/rookery/httpapi/web"
)

//go:embed front.html
var frontHTML string

//go:embed front.css
var frontCSS string

// frontTemplate is the front page, which describes the server. It is the page at "/" if there is no web client.
var frontTemplate = template.Must(template.New("front").Parse(frontHTML))

// frontPolicy is the Content-Security-Policy of the front page. It allows only the style frontCSS.
var frontPolicy = func() string {
	sum := sha256.Sum256([]byte(frontCSS))
	return "default-src 'none'; style-src 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) +
		"'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'"
}()

// serveFront serves "/": the web client or, without one, the front page.
func (s *Server) serveFront(x *exchange) error {
	if s.cfg.Web != nil {
		return s.serveClient(x)
	}
	page, err := s.renderFront(x, "front")
	if err != nil {
		return err
	}
	return writePage(x, http.StatusOK, page, frontPolicy, "no-cache")
}

// writePage writes a page with its Content-Security-Policy and Cache-Control.
func writePage(x *exchange, status int, page []byte, policy, cacheControl string) error {
	h := x.w.Header()
	h["Content-Type"] = htmlType
	h["Content-Security-Policy"], h["Cache-Control"] = []string{policy}, []string{cacheControl}
	x.w.WriteHeader(status)
	_, err := x.w.Write(page)
	return err
}

// serveClient serves the HTML page of the web client. It inserts a description of the server, for curl and for browsers
// without scripts. The page may connect to this server and to the addresses in Config.WebConnects.
func (s *Server) serveClient(x *exchange) error { return s.serveClientWith(x, nil) }

func (s *Server) serveClientWith(x *exchange, head []byte) error {
	about, err := s.renderFront(x, "about")
	if err != nil {
		return err
	}
	s.cfg.Web.ServePage(x.w, x.r, head, about, s.cfg.WebConnects)
	return nil
}

// renderFront renders a template of front.html: "front" is the whole front page, and "about" the
// description of the server in it.
func (s *Server) renderFront(x *exchange, templateName string) ([]byte, error) {
	info := s.instance(x.r.Context()) // the name of the instance, and whether it still needs its setup
	if info.Name == "" {
		info.Name = "Rookery"
	}
	var page bytes.Buffer
	err := frontTemplate.ExecuteTemplate(&page, templateName, map[string]any{
		"Name": info.Name, "NeedsSetup": info.NeedsSetup, "GivesSetupToken": s.givesSetupToken(x.r),
		"Version": s.cfg.Version, "Origin": s.origin(x.r), "CSS": template.CSS(frontCSS), // #nosec G203 -- embedded, not input
	})
	return page.Bytes(), err
}

// serveNotices serves the licenses of what the server and its web client contain.
func serveNotices(x *exchange) error {
	writeBody(x.w, x.r, http.StatusOK, textType, license.Notices)
	return nil
}

// isServerPath reports whether a path is reserved for the server itself, such as /api/users. The web client has no
// pages at such paths.
func isServerPath(path string) bool {
	first, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	return slices.Contains(serverPaths, strings.ToLower(first))
}

// serverPaths are the first segments of the reserved paths. "rtc" is for setting up calls, and "reset" for resetting a password.
var serverPaths = []string{"api", "api-docs", "socket.io", "ws", "gateway", "rtc", "healthz", "readyz", "reset", "confirm-email", "unsubscribe"}

// serveWeb serves the web client: one of its files, or its HTML page if a browser opens any other path, such
// as /channels/123. It returns an error if the request is not for the client.
func (s *Server) serveWeb(x *exchange) error {
	path := x.r.URL.Path
	isRead := x.r.Method == http.MethodGet || x.r.Method == http.MethodHead
	switch {
	case isRead && help.Has(path) && (s.cfg.Web == nil || s.cfg.Web.IsBuiltIn()): // another client may have its own /help
		return s.serveHelp(x)
	case x.r.Method == http.MethodPost && path == "/share" && s.cfg.Web != nil && s.cfg.Web.IsBuiltIn():
		// The service worker receives what other apps share, unless the browser has deleted it. Opening the client brings it back.
		http.Redirect(x.w, x.r, "/?share=failed", http.StatusSeeOther)
		return nil
	case s.cfg.Web == nil || !isRead || isServerPath(path):
		return unknownRoute(x.r)
	case s.cfg.Web.ShowsIdentity(path):
		s.cfg.Web.ServeIdentity(x.w, x.r, s.instance(x.r.Context()).Name, s.cachedIcon.get(x.r.Context(), s.now, s.readIcon))
		return nil
	case s.cfg.Web.HasFile(path):
		s.cfg.Web.ServeFile(x.w, x.r)
		return nil
	case s.cfg.Web.IsBuiltIn() && !public.Linked(x.r.URL).IsZero():
		return s.serveCopiedLink(x)
	case opensPage(x.r):
		return s.serveClient(x)
	case web.IsPage(path): // /index.html, which service workers request without asking for text/html
		return s.serveClient(x)
	}
	return unknownRoute(x.r)
}

func (s *Server) serveHelp(x *exchange) error {
	if x.r.URL.Path == help.SearchPath {
		if _, err := s.cfg.Service.Limiter().HitFrom(x.r.Context(), "help", x.source(), ratelimit.HelpSearches); err != nil {
			return err
		}
	}
	help.Serve(x.w, x.r)
	return nil
}

func opensPage(r *http.Request) bool { return strings.Contains(r.Header.Get("Accept"), "text/html") }

func (s *Server) readIcon(ctx context.Context) web.Icon {
	if s.cfg.DB == nil {
		return web.Icon{}
	}
	png, _ := s.cfg.DB.Icon(ctx) // while Postgres is down, Rookery's icon will do
	return web.NewIcon(png)
}
