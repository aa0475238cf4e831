package main

import (
	"context"
	"errors"

	"github.com/rookery-chat/rookery/actors/service/email"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
)

func (c *config) defineEmail(s *settings.Set) {
	s.Text(&c.smtp.Host, "smtp-host", "ROOKERY_SMTP_HOST", "", "`host` of the SMTP server that sends email (default: owners set it)")
	s.Int(&c.smtp.Port, "smtp-port", "ROOKERY_SMTP_PORT", 0, "`port` of the SMTP server; 0 means 587 for starttls, 465 for tls and 25 for none")
	s.Text(&c.smtp.TLS, "smtp-tls", "ROOKERY_SMTP_TLS", "", "encryption `mode` for SMTP: starttls, tls or none (default: tls on port 465, otherwise starttls)")
	s.Text(&c.smtp.User, "smtp-user", "ROOKERY_SMTP_USER", "", "`username` for the SMTP server (default: no login)")
	s.Secret(&c.smtp.Password, "smtp-password", "ROOKERY_SMTP_PASSWORD", "`password` for --smtp-user")
	s.Text(&c.smtp.From, "smtp-from", "ROOKERY_SMTP_FROM", "", "sender's `address`, with or without a name (default: --smtp-user)")
}

// emailConfig returns the SMTP settings with the defaults that depend on other settings.
func (c *config) emailConfig() email.Config {
	e := c.smtp
	e.PublicURL = c.publicURL
	e.Normalize()
	return e
}

func (c *config) checkEmail() error {
	if c.smtp == (email.Config{}) {
		return nil
	}
	e := c.emailConfig()
	if _, explanation := e.Mistake(); explanation != "" {
		return errors.New(explanation)
	}
	return nil
}

func (s *server) newMailer() *email.Sender {
	return &email.Sender{
		Flags: s.cfg.emailConfig(), DB: s.db, Log: s.log,
		SetQueueEnabled: func(isEnabled bool) error { return s.jobs.SetEmailEnabled(isEnabled) }, // s.jobs is set later
	}
}

// followEmailSettings needs the job runner.
func (s *server) followEmailSettings(ctx context.Context) error {
	s.periodic = append(s.periodic, repeat(email.RefreshInterval, s.db.UnlessIdle(func(ctx context.Context) {
		_ = s.mailer.Refresh(ctx) // checkDatabase reports an outage
	})))
	return s.mailer.Refresh(ctx)
}
