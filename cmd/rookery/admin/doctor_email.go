package admin

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/protocol"
)

const smtpTimeout = 15 * time.Second // leaves the other checks time within reportTimeout

// checkEmail logs in to the SMTP server, and looks for emails that the running server couldn't send.
func (e *examination) checkEmail(ctx context.Context) {
	const subject = "email"
	switch {
	case e.SMTP.Host != "":
	case e.server == nil || e.server.OutReason != "":
		e.ok(subject, "--smtp-host is not set; settings from the web client are checked while the server is running")
		return
	default:
		e.ok(subject, "off; set it up in This server → Settings → Email, or with --smtp-host")
		return
	}
	loginCtx, cancel := context.WithTimeout(ctx, smtpTimeout)
	defer cancel()
	if err := e.SMTP.Check(loginCtx); err != nil {
		remedy := "check --smtp-host, --smtp-port, --smtp-tls, --smtp-user and --smtp-password"
		if e.SMTP.IsSaved {
			remedy = "check This server → Settings → Email"
		}
		e.problem(subject, remedy, "%s", firstLine(err))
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
