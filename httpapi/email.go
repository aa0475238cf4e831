package httpapi

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"html/template"
	"log/slog"

	"github.com/rookery-chat/rookery/protocol"
)

//go:embed email.html
var confirmEmailHTML string

var confirmEmailPage = template.Must(template.New("confirm").Parse(confirmEmailHTML))

// serveConfirmEmailPage confirms nothing yet, because mail scanners open links.
func (s *Server) serveConfirmEmailPage(x *exchange) error {
	return s.serveLinkPage(x, confirmEmailPage)
}

func (s *Server) submitConfirmEmailPage(x *exchange) error {
	return writeLinkResult(x, confirmEmailPage, s.logInAndConfirmEmail(x))
}

// logInAndConfirmEmail uses a session that lasts for this request. Without the built-in client, the browser may have none.
func (s *Server) logInAndConfirmEmail(x *exchange) error {
	ctx, service := x.r.Context(), s.cfg.Service
	session, err := service.Logins().Handler(&protocol.SessionLogin.Operation)(ctx, x.LoginRequest())
	if refusal, _ := errors.AsType[*protocol.Error](err); refusal == protocol.ErrUnauthorized {
		return protocol.Unauthorized(refusal.Reason, linkLanguage(x.r).Link().ConfirmWrongLogin())
	}
	if err != nil {
		return err
	}
	call := x.Call
	if call.Caller, err = s.authenticate(x, []string{session.AccessToken}); err != nil {
		return err
	}
	call.Input.Body, _ = json.Marshal(map[string]any{"token": x.Input.BodyFields()["token"]}) // cannot fail
	_, confirmErr := service.Perform(ctx, &call, &protocol.EmailConfirm.Operation)
	if _, err := service.Logins().Handler(&protocol.SessionLogout.Operation)(context.WithoutCancel(ctx), call.LoginRequest()); err != nil {
		x.log(slog.LevelWarn, "the session of an email confirmation could not be ended, and stays in the user's list", err)
	}
	return confirmErr
}
