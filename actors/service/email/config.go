package email

import (
	"cmp"
	"fmt"
	"net"
	"net/mail"
	"slices"
	"strconv"
	"strings"

	"github.com/rookery-chat/rookery/protocol/names"
)

// Values of Config.TLS. None of them falls back to another.
const (
	StartTLS    = "starttls"
	ImplicitTLS = "tls"
	NoTLS       = "none"
)

var usualPorts = map[string]int{StartTLS: 587, ImplicitTLS: 465, NoTLS: 25}

// Config says how to send email.
type Config struct {
	Host      string // empty: the server sends no email
	Port      int
	TLS       string
	User      string // empty: no login
	Password  string
	From      string // an address, with or without a name
	PublicURL string
	IsSaved   bool // by an owner, rather than set by flags
}

// Address returns the host and port of the SMTP server.
func (c *Config) Address() string { return net.JoinHostPort(c.Host, strconv.Itoa(c.Port)) }

// Normalize fills in the defaults that depend on other fields.
func (c *Config) Normalize() {
	c.Host = names.ASCIIHost(c.Host)
	if c.TLS == "" && c.Port == usualPorts[ImplicitTLS] {
		c.TLS = ImplicitTLS
	}
	c.TLS = cmp.Or(strings.ToLower(c.TLS), StartTLS)
	c.Port, c.From = cmp.Or(c.Port, usualPorts[c.TLS]), cmp.Or(c.From, c.User)
}

// Mistake returns the first wrong field of a normalized Config, by its name in protocol.SaveEmailSettings, and an
// explanation in terms of flags. Both are empty if the Config is valid.
func (c *Config) Mistake() (field, explanation string) {
	_, fromErr := mail.ParseAddress(c.From)
	switch {
	case c.Host == "":
		return "host", "the SMTP settings need --smtp-host"
	case strings.ContainsAny(c.Host, ":/@ ") && net.ParseIP(c.Host) == nil:
		return "host", "--smtp-host must look like smtp.example.com; the port goes in --smtp-port"
	case usualPorts[c.TLS] == 0:
		return "tls", fmt.Sprintf("--smtp-tls is %q, must be starttls, tls or none", c.TLS)
	case c.Port < 1 || c.Port > 65535:
		return "port", "--smtp-port must be from 1 to 65535"
	case (c.User == "") != (c.Password == ""):
		return "password", "--smtp-user and --smtp-password must be set together"
	case c.User != "" && c.TLS == NoTLS && !slices.Contains([]string{"localhost", "127.0.0.1", "::1"}, c.Host):
		return "tls", "--smtp-tls none would send --smtp-password to another machine unencrypted"
	case fromErr != nil:
		return "from", `--smtp-from must look like chat@example.com or "Chat <chat@example.com>"`
	case c.PublicURL == "":
		return "publicUrl", "--smtp-host needs --public-url or --domain, for the links in emails"
	}
	return "", ""
}
