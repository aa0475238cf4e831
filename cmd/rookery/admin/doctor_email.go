package admin

import (
	"context"

	"github.com/rookery-chat/rookery/protocol"
)

// checkEmail logs in to the SMTP server, and looks for emails that the running server couldn't send.
func (e *examination) checkEmail(ctx context.Context) {
	const subject = "email"
	if e.SMTP.Host == "" {
		e.ok(subject, "off, because --smtp-host is not set")
		return
	}
	if err := e.SMTP.Check(ctx); err != nil {
		e.problem(subject, "check --smtp-host, --smtp-port, --smtp-tls, --smtp-user and --smtp-password", "%s", firstLine(err))
		return
	}
	e.ok(subject, "%s accepts this server's connection and settings", e.SMTP.Address())
	if e.server == nil || e.server.Token == "" {
		return
	}
	status, err := call(ctx, e.server, protocol.EmailStatusGet, protocol.None{})
	if err != nil {
		e.problem(subject, "see the server's log", "%s", firstLine(err))
	} else if d := status.Deliveries; d.LastError != nil {
		e.note(subject, "send a test email from the server settings", "in the last 24 hours, %d sent, %d queued and %d failed; last error: %s",
			d.Sent, d.Queued, d.Failed, *d.LastError)
	}
}
