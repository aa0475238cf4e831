package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"golang.org/x/net/idna"

	"github.com/rookery-chat/rookery/cmd/rookery/settings"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/httpapi/certificate"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/protocol/names"
)

// redirectTimeout is the read, write and idle timeout of the HTTP server that redirects to HTTPS.
const redirectTimeout = 10 * time.Second

// httpsConfig holds the settings with which the server serves HTTPS itself, without a reverse proxy. The certificate comes
// either from files, or from a certificate authority such as Let's Encrypt by the ACME protocol.
type httpsConfig struct {
	domain        string
	httpsListen   string
	httpListen    string // redirects to HTTPS
	tlsCert       string // path
	tlsKey        string // path
	acmeDirectory string // URL
}

// define adds the HTTPS settings to s.
func (c *httpsConfig) define(s *settings.Set) {
	s.Text(&c.domain, "domain", "ROOKERY_DOMAIN", "",
		"domain `name`, such as chat.example.com, to serve HTTPS with a Let's Encrypt certificate; "+
			"setting it accepts the terms at https://letsencrypt.org/repository")
	s.Text(&c.tlsCert, "tls-cert", "ROOKERY_TLS_CERT", "",
		"PEM `file` with your own HTTPS certificate and its intermediate certificates; reloaded when it changes")
	s.Text(&c.tlsKey, "tls-key", "ROOKERY_TLS_KEY", "", "PEM `file` with the private key for --tls-cert")
	s.Text(&c.httpsListen, "https-listen", "ROOKERY_HTTPS_LISTEN", ":443",
		"`host:port` for HTTPS, with --domain or --tls-cert")
	s.Text(&c.httpListen, "http-listen", "ROOKERY_HTTP_LISTEN", ":80",
		"`host:port` that redirects to HTTPS and answers ACME challenges; empty disables")
	s.Text(&c.acmeDirectory, "acme-directory", "ROOKERY_ACME_DIRECTORY", certificate.LetsEncrypt,
		"ACME directory `URL` of another certificate authority (CA); setting it accepts that CA's terms")
}

func (c *httpsConfig) enabled() bool { return c.domain != "" || c.tlsCert != "" || c.tlsKey != "" }

// applyPublicURL checks --public-url, or derives it from --domain. From that URL it derives --cors-origin and
// --secure-cookies, unless the operator has set them. isSet reports whether the operator has set a flag.
func (c *config) applyPublicURL(isSet func(name string) bool) error {
	if err := c.applyDomain(); err != nil {
		return err
	}
	if c.publicURL == "" {
		return nil
	}
	origin, err := names.Origin(c.publicURL)
	if err != nil {
		return fmt.Errorf("--public-url %w", err)
	}
	c.publicURL = origin
	if !isSet("cors-origin") {
		c.corsOrigin = origin
	}
	if !isSet("secure-cookies") {
		c.secureCookies = strings.HasPrefix(origin, "https:")
	}
	return nil
}

// applyDomain checks --domain and derives the public URL from it, unless the operator has set --public-url, too.
func (c *config) applyDomain() error {
	h := &c.https
	if h.domain == "" {
		return nil
	}
	name, err := idna.Lookup.ToASCII(h.domain)
	if err != nil || name == "" || net.ParseIP(name) != nil {
		return fmt.Errorf("--domain %q must be a name like chat.example.com", h.domain)
	}
	h.domain = name
	if c.publicURL != "" {
		return nil
	}
	_, port, splitErr := net.SplitHostPort(h.httpsListen)
	portNumber, parseErr := strconv.ParseUint(port, 10, 16)
	// Port 0 is refused: the system would choose a port only when the server listens, but the URL is needed now.
	if splitErr != nil || parseErr != nil || portNumber == 0 {
		return fmt.Errorf("--https-listen %q is not host:port", h.httpsListen)
	}
	c.publicURL = "https://" + net.JoinHostPort(name, port)
	return nil
}

// checkHTTPS returns an error if HTTPS is on and its settings are incomplete or contradict each other.
func (c *config) checkHTTPS() error {
	h := &c.https
	if !h.enabled() {
		return nil
	}
	if (h.tlsCert == "") != (h.tlsKey == "") {
		return errors.New("--tls-cert and --tls-key must be set together")
	}
	public, err := url.Parse(c.publicURL)
	if err != nil || public.Scheme != "https" {
		return errors.New("HTTPS needs --domain, or a --public-url that begins with https://")
	}
	if h.domain != "" && h.domain != public.Hostname() {
		return fmt.Errorf("--public-url %s has a different host than --domain %s", c.publicURL, h.domain)
	}
	if h.tlsCert == "" { // an authority must issue the certificate
		if err := certificate.Check(h.domain, h.acmeDirectory); err != nil {
			return fmt.Errorf("--domain: %w", err)
		}
	}
	return nil
}

// httpsPorts holds the listeners and the certificate with which the server serves HTTPS itself.
type httpsPorts struct {
	cfg           *config
	log           *slog.Logger
	httpsListener net.Listener       // nil: HTTPS is off
	httpListener  net.Listener       // redirects to HTTPS; nil: there is none
	files         *certificate.Files // nil: an authority issues the certificate

	// Set by start.
	order    *certificate.Order // gets and renews the certificate; nil: the certificate comes from files
	redirect *http.Server       // serves httpListener; nil if that is nil
}

// openHTTPS opens the ports, if HTTPS is on. Connections are not accepted until start has been called.
func openHTTPS(ctx context.Context, cfg *config, log *slog.Logger) (_ *httpsPorts, err error) {
	p := &httpsPorts{cfg: cfg, log: log}
	if !cfg.https.enabled() {
		return p, nil
	}
	defer func() {
		if err != nil {
			p.close()
		}
	}()
	if cfg.https.tlsCert != "" {
		if p.files, err = certificate.OpenFiles(cfg.https.tlsCert, cfg.https.tlsKey, log); err != nil {
			return nil, err
		}
	}
	if p.httpsListener, err = listen(ctx, "--https-listen", cfg.https.httpsListen); err != nil {
		return nil, err
	}
	if cfg.https.httpListen != "" {
		p.httpListener, err = listen(ctx, "--http-listen", cfg.https.httpListen)
	}
	return p, err
}

// close closes the ports. It works even if start was never called.
func (p *httpsPorts) close() {
	for _, l := range []net.Listener{p.httpsListener, p.httpListener} {
		if l != nil {
			_ = l.Close()
		}
	}
}

// start begins to redirect clients to HTTPS and to renew the certificate. It returns the listeners on which the caller
// must accept clients: one with TLS, or none if HTTPS is off.
func (p *httpsPorts) start(db *persistence.DB, edge *httpapi.Server) ([]net.Listener, error) {
	if p.httpsListener == nil {
		return nil, nil
	}
	handler := http.Handler(http.HandlerFunc(p.redirectToHTTPS))
	var tlsConfig *tls.Config
	if p.files != nil {
		tlsConfig = p.files.TLS()
	} else {
		p.order = certificate.NewOrder(certificate.OrderConfig{
			Domain: p.cfg.https.domain, Directory: p.cfg.https.acmeDirectory, Storage: db.Certificates(), Log: p.log,
			HTTPSAddress: p.httpsListener.Addr().String(), HTTPAddress: addressOf(p.httpListener),
		})
		// The authority verifies the domain by sending a challenge to one of the two ports, so both must answer challenges.
		tlsConfig, handler = p.order.TLS(), p.order.Challenges(handler)
	}
	if p.httpListener != nil {
		p.redirect = &http.Server{
			Handler: handler, ReadTimeout: redirectTimeout, WriteTimeout: redirectTimeout, IdleTimeout: redirectTimeout,
			MaxHeaderBytes: 16 << 10, ErrorLog: slog.NewLogLogger(p.log.Handler(), slog.LevelDebug),
		}
		go func() { _ = p.redirect.Serve(p.httpListener) }() // until stop closes the server
	}
	if p.order != nil {
		if err := p.order.Start(); err != nil {
			p.stop()
			return nil, err
		}
	}
	p.log.Info("listening for HTTPS", "https", p.httpsListener.Addr().String(), "http", addressOf(p.httpListener))
	return []net.Listener{edge.ListenTLS(p.httpsListener, tlsConfig)}, nil
}

// stop ends what start has begun. The database must still be open.
func (p *httpsPorts) stop() {
	if p.redirect != nil {
		_ = p.redirect.Close()
	}
	if p.order != nil {
		p.order.Close()
	}
}

func (p *httpsPorts) redirectToHTTPS(w http.ResponseWriter, r *http.Request) {
	http.Redirect(w, r, p.cfg.publicURL+r.URL.RequestURI(), http.StatusPermanentRedirect)
}

// addressOf returns the address of a listener, or "" if the listener is nil.
func addressOf(l net.Listener) string {
	if l == nil {
		return ""
	}
	return l.Addr().String()
}
