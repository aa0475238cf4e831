package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/mail"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/actors/service"
	"github.com/rookery-chat/rookery/actors/service/email"
	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// smtpPorts are the usual ports, by the value of --smtp-tls.
var smtpPorts = map[string]int{email.StartTLS: 587, email.ImplicitTLS: 465, email.NoTLS: 25}

func (c *config) defineEmail(s *settings.Set) {
	s.Text(&c.smtp.Host, "smtp-host", "ROOKERY_SMTP_HOST", "", "`host` of the SMTP server that sends email (default: no email)")
	s.Int(&c.smtp.Port, "smtp-port", "ROOKERY_SMTP_PORT", 0, "`port` of the SMTP server; 0 means 587 for starttls, 465 for tls and 25 for none")
	s.Text(&c.smtp.TLS, "smtp-tls", "ROOKERY_SMTP_TLS", "", "encryption `mode` for SMTP: starttls, tls or none (default: tls on port 465, otherwise starttls)")
	s.Text(&c.smtp.User, "smtp-user", "ROOKERY_SMTP_USER", "", "`username` for the SMTP server (default: no login)")
	s.Secret(&c.smtp.Password, "smtp-password", "ROOKERY_SMTP_PASSWORD", "`password` for --smtp-user")
	s.Text(&c.smtp.From, "smtp-from", "ROOKERY_SMTP_FROM", "", "sender's `address`, with or without a name (default: --smtp-user)")
}

// emailConfig returns the SMTP settings with the defaults that depend on other settings.
func (c *config) emailConfig() email.Config {
	e := c.smtp
	e.Host = names.ASCIIHost(e.Host)
	if e.TLS == "" && e.Port == smtpPorts[email.ImplicitTLS] {
		e.TLS = email.ImplicitTLS
	}
	e.TLS = cmp.Or(strings.ToLower(e.TLS), email.StartTLS)
	e.Port, e.From, e.PublicURL = cmp.Or(e.Port, smtpPorts[e.TLS]), cmp.Or(e.From, e.User), c.publicURL
	return e
}

func (c *config) checkEmail() error {
	if c.smtp == (email.Config{}) {
		return nil
	}
	e := c.emailConfig()
	_, fromErr := mail.ParseAddress(e.From)
	switch {
	case e.Host == "":
		return errors.New("the SMTP settings need --smtp-host")
	case strings.ContainsAny(e.Host, ":/@ ") && net.ParseIP(e.Host) == nil:
		return errors.New("--smtp-host must look like smtp.example.com; the port goes in --smtp-port")
	case smtpPorts[e.TLS] == 0:
		return fmt.Errorf("--smtp-tls is %q, must be starttls, tls or none", e.TLS)
	case e.Port < 1 || e.Port > 65535:
		return errors.New("--smtp-port must be from 1 to 65535")
	case (e.User == "") != (e.Password == ""):
		return errors.New("--smtp-user and --smtp-password must be set together")
	case e.User != "" && e.TLS == email.NoTLS && !slices.Contains([]string{"localhost", "127.0.0.1", "::1"}, e.Host):
		return errors.New("--smtp-tls none would send --smtp-password to another machine unencrypted")
	case fromErr != nil:
		return errors.New(`--smtp-from must look like chat@example.com or "Chat <chat@example.com>"`)
	case e.PublicURL == "":
		return errors.New("--smtp-host needs --public-url or --domain, for the links in emails")
	}
	return nil
}

// newMailer returns what handlers and jobs send email with, or nil twice if the operator has set no SMTP server.
func (s *server) newMailer() (_ service.Mailer, sendQueued func(context.Context, protocol.AnyID) error) {
	if s.cfg.smtp.Host == "" {
		return nil, nil
	}
	sender := &email.Sender{Config: s.cfg.emailConfig(), DB: s.db, Log: s.log}
	return sender, sender.Send
}
