package httpapi

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	_ "embed"
	"errors"
	"html/template"
	"net/http"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/locales"
)

//go:embed reset.html
var resetHTML string

var resetPage = template.Must(template.New("reset").Parse(resetHTML))

// linkView is the data of a page to which a link with a token leads, such as reset.html.
type linkView struct {
	CSS     template.CSS
	Token   string // from the link; empty: the link no longer works
	Problem string // why the last attempt failed; empty: no attempt
	Done    bool   // the link was used

	Language *locales.Language
}

// Words returns the texts of the page.
func (v linkView) Words() locales.Link { return v.Language.Link() }

// linkLanguage returns the language that the link names, or else the browser's.
func linkLanguage(r *http.Request) *locales.Language {
	if tag := r.URL.Query().Get("language"); tag != "" {
		return locales.Match(tag)
	}
	return locales.MatchHeader(r.Header.Get("Accept-Language"))
}

// serveResetPage serves the page to which a reset link leads. A used or expired link redirects to
// the page without a token, which says that the link no longer works.
func (s *Server) serveResetPage(x *exchange) error {
	if token := x.r.URL.Query().Get("token"); token != "" && s.isResetLinkStale(x, token) {
		x.w.Header().Set("Cache-Control", "no-store")
		http.Redirect(x.w, x.r, "/reset", http.StatusSeeOther)
		return nil
	}
	return s.serveLinkPage(x, resetPage)
}

// serveLinkPage prefers the built-in web client. If the server has another web client or
// none, it serves the template.
func (s *Server) serveLinkPage(x *exchange, layout *template.Template) error {
	view := linkView{Token: x.r.URL.Query().Get("token"), Language: linkLanguage(x.r)}
	if s.cfg.Web == nil || !s.cfg.Web.IsBuiltIn() {
		return writeLinkPage(x, layout, http.StatusOK, view)
	}
	var form bytes.Buffer
	if err := layout.ExecuteTemplate(&form, "form", view); err != nil {
		return err
	}
	noScriptHTML := form.Bytes()          // browsers without scripts show the form of the template instead
	allowedAddresses := s.cfg.WebConnects // other servers to which the web client may connect
	s.cfg.Web.ServePage(x.w, x.r, nil /* head */, noScriptHTML, allowedAddresses)
	return nil
}

// isResetLinkStale reports whether a link is unknown, used or expired. It reports false if the database fails, because
// submitting the form checks the link again.
func (s *Server) isResetLinkStale(x *exchange, token string) bool {
	hash := sha256.Sum256([]byte(strings.TrimSpace(token)))
	isCurrent, err := s.cfg.DB.ResetCurrent(x.r.Context(), hash, protocol.InstantOf(s.now()))
	return err == nil && !isCurrent
}

// submitResetPage sets the new password from the form of reset.html, and shows the page with the result.
func (s *Server) submitResetPage(x *exchange) error {
	_, err := s.performHTTP(x, &protocol.AccountReset.Operation) // with the fields of the form
	return writeLinkResult(x, resetPage, err)
}

func writeLinkResult(x *exchange, layout *template.Template, err error) error {
	x.s.cfg.Service.Finish(x.r.Context(), &x.Call, err) // the handler returns nil for a refusal too
	if err == nil {
		return writeLinkPage(x, layout, http.StatusOK, linkView{Done: true})
	}
	clientErr, ok := errors.AsType[*protocol.Error](err)
	if !ok {
		return err
	}
	words := linkLanguage(x.r).Link()
	translated := map[protocol.Reason]string{
		protocol.ReasonResetLinkInvalid:  words.ResetInvalid(),
		protocol.ReasonPasswordGuessable: words.ResetGuessable(),
		protocol.ReasonEmailLinkInvalid:  words.ConfirmExpired(),
		protocol.ReasonEmailOtherAccount: words.ConfirmOtherAccount(),
	}
	problems := []string{cmp.Or(translated[clientErr.Reason], clientErr.Message)}
	if len(clientErr.Fields) > 0 {
		problems = nil
		for _, f := range clientErr.Fields {
			problems = append(problems, f.Message)
		}
	}
	token, _ := x.Input.BodyFields()["token"].(string)
	return writeLinkPage(x, layout, clientErr.Status(), linkView{Token: token, Problem: strings.Join(problems, ", ")})
}

func writeLinkPage(x *exchange, layout *template.Template, status int, view linkView) error {
	// The page has the style of the front page, which is the page at "/" of a server without a web client.
	view.CSS = template.CSS(frontCSS) // #nosec G203 -- embedded, not input
	view.Language = linkLanguage(x.r)
	var page bytes.Buffer
	if err := layout.Execute(&page, view); err != nil {
		return err
	}
	// Use the Content-Security-Policy of the front page, but allow the form to be submitted to this server.
	policy := strings.Replace(frontPolicy, "form-action 'none'", "form-action 'self'", 1)
	const cacheControl = "no-store"
	return writePage(x, status, page.Bytes(), policy, cacheControl)
}

// makeResetLink makes a link with which a user can set a new password. The operation returns only the
// path of the link, so this handler prepends the address at which browsers reach the server.
func (s *Server) makeResetLink(x *exchange) error {
	op := &protocol.AccountResetLink.Operation
	link, err := performAs[protocol.ResetLink](x, op)
	if err != nil {
		return err
	}
	link.URL = s.origin(x.r) + link.URL
	x.w.Header()["Cache-Control"] = []string{"no-store"}
	return writeReply(x.w, x.r, op.SuccessStatus(), link)
}
