package email

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/names"
)

// RefreshInterval is how often a node must call Sender.Refresh, to notice that email was turned on or off at another node.
const RefreshInterval = 5 * time.Second

var errSetByFlags = protocol.Conflict(protocol.ReasonEmailSetByFlags, "Email is set by --smtp-host, which only the operator can change")

// requirements explain the fields of Config.Mistake to clients.
var requirements = map[string]string{
	"host":      "must look like smtp.example.com, without a port",
	"tls":       "must not be none for a login at another machine",
	"password":  "must come with a username, and again when host, port, tls or username change",
	"from":      `must look like chat@example.com or "Chat <chat@example.com>"`,
	"publicUrl": "must look like https://chat.example.com",
}

func (s *Sender) isSetByFlags() bool { return s.Flags.Host != "" }

// Config returns the settings that apply now, or protocol.ErrEmailNotConfigured.
func (s *Sender) Config(ctx context.Context) (Config, error) {
	if s.isSetByFlags() {
		return s.Flags, nil
	}
	saved, err := s.DB.EmailSettings(ctx)
	if saved == nil {
		return Config{}, cmp.Or[error](err, protocol.ErrEmailNotConfigured)
	}
	password, err := s.DB.SMTPPassword(saved, saved.EmailSettings)
	return Config{
		Host: saved.Host, Port: saved.Port, TLS: saved.TLS, User: saved.Username, Password: password, From: saved.From,
		PublicURL: cmp.Or(s.Flags.PublicURL, saved.PublicURL), IsSaved: true,
	}, err
}

func (c *Config) withoutPassword() protocol.EmailSettings {
	return protocol.EmailSettings{Host: c.Host, Port: c.Port, TLS: c.TLS, Username: c.User, From: c.From, PublicURL: c.PublicURL}
}

// IsEnabled reports whether email was set up at the last Refresh.
func (s *Sender) IsEnabled() bool { return s.isEnabled.Load() }

// Refresh turns email on or off on this node, as the settings say.
func (s *Sender) Refresh(ctx context.Context) error {
	s.refreshing.Lock()
	defer s.refreshing.Unlock()
	config, err := s.Config(ctx)
	if err != nil && !errors.Is(err, protocol.ErrEmailNotConfigured) {
		return err
	}
	isEnabled := config.Host != ""
	if err := s.SetQueueEnabled(isEnabled); err != nil {
		return err
	}
	s.isEnabled.Store(isEnabled)
	return nil
}

// Status returns the settings that owners may see, and counts the recent emails.
func (s *Sender) Status(ctx context.Context) (protocol.EmailStatus, error) {
	status := protocol.EmailStatus{IsSetByFlags: s.isSetByFlags(), PublicURL: s.Flags.PublicURL}
	config, err := s.Config(ctx)
	switch {
	case errors.Is(err, protocol.ErrEmailNotConfigured):
		return status, nil
	case err != nil:
		return status, err
	case config.IsSaved:
		status.Settings = new(config.withoutPassword())
	}
	status.Server, status.From = config.Address(), config.From
	status.Deliveries, err = s.DB.EmailDeliveries(ctx)
	return status, err
}

// SaveSettings validates and stores the settings. It doesn't connect to the SMTP server.
func (s *Sender) SaveSettings(ctx context.Context, req protocol.SaveEmailSettings, base *protocol.Base) error {
	if s.isSetByFlags() {
		return errSetByFlags
	}
	err := s.DB.SaveEmailSettings(ctx, func(saved *persistence.SavedEmailSettings) (protocol.EmailSettings, string, error) {
		c, err := s.changedConfig(saved, req, base)
		return c.withoutPassword(), c.Password, err
	})
	if err != nil {
		return err
	}
	return s.Refresh(ctx)
}

// changedConfig returns the settings after a request, or an error if they are invalid. saved may be nil.
func (s *Sender) changedConfig(saved *persistence.SavedEmailSettings, req protocol.SaveEmailSettings, base *protocol.Base) (Config, error) {
	err := base.Merge(&req, saved)
	c := Config{Host: req.Host, Port: req.Port, TLS: req.TLS, User: req.Username, Password: req.Password, From: req.From}
	c.PublicURL, _ = names.Origin(cmp.Or(s.Flags.PublicURL, req.PublicURL)) // Mistake reports an empty one
	c.Normalize()
	if err == nil && c.Password == "" {
		c.Password, err = s.DB.SMTPPassword(saved, c.withoutPassword())
	}
	if field, _ := c.Mistake(); err == nil && field != "" {
		err = protocol.Invalid([]protocol.FieldError{{Field: field, Rule: "isEmailSetting", Message: field + " " + requirements[field]}})
	}
	return c, err
}

// DeleteSettings turns email off.
func (s *Sender) DeleteSettings(ctx context.Context) error {
	if s.isSetByFlags() {
		return errSetByFlags
	}
	if err := s.DB.DeleteEmailSettings(ctx); err != nil {
		return err
	}
	return s.Refresh(ctx)
}
