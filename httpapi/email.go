package httpapi

import (
	_ "embed"
	"html/template"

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
	return s.submitLinkPage(x, confirmEmailPage, &protocol.EmailConfirm.Operation)
}
