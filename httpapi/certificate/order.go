package certificate

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/caddyserver/certmagic"
	"go.uber.org/zap"
)

// httpProtocols are the protocols that the server offers to clients in the TLS handshake (ALPN).
var httpProtocols = []string{"h2", "http/1.1"}

// LetsEncrypt is the URL of the default authority's ACME directory, which lists the addresses of its API.
const LetsEncrypt = certmagic.LetsEncryptProductionCA

// loadTimeout is how long Start waits for a stored certificate to be loaded.
const loadTimeout = 30 * time.Second

// OrderConfig describes a certificate to order. All fields but HTTPAddress and CheckInterval are required.
type OrderConfig struct {
	Domain       string // at which the authority must reach this server
	Directory    string // URL of the authority's ACME directory, such as LetsEncrypt
	HTTPSAddress string // host:port on which this server listens
	HTTPAddress  string // the same for HTTP; empty: the authority can check only the HTTPS port
	Storage      certmagic.Storage
	Log          *slog.Logger
	// CheckInterval is how often the Order checks whether the certificate must be renewed; 0: every 10 minutes.
	CheckInterval time.Duration
}

// Order gets a certificate from an authority and renews it.
type Order struct {
	cfg    OrderConfig
	magic  *certmagic.Config
	cache  *certmagic.Cache
	issuer *certmagic.ACMEIssuer
	cancel context.CancelFunc

	usable     chan struct{} // closed when the certificate is loaded, so that clients can connect
	markUsable func()        // closes usable
}

// Check returns an error if the authority is certain to refuse the domain. directory is the URL of the authority's ACME
// directory. Check knows only the rules of Let's Encrypt, and accepts every domain for other authorities.
func Check(domain, directory string) error {
	if directory != LetsEncrypt {
		return nil
	}
	isPublic := strings.Contains(domain, ".") && certmagic.SubjectQualifiesForPublicCert(domain)
	if !isPublic {
		return fmt.Errorf("%q is no public name, so Let's Encrypt gives no certificate for it", domain)
	}
	return nil
}

// NewOrder prepares an order. Start begins it.
func NewOrder(cfg OrderConfig) *Order {
	usable := make(chan struct{})
	o := &Order{cfg: cfg, usable: usable, markUsable: sync.OnceFunc(func() { close(usable) })}
	nopLogger := zap.NewNop() // onEvent logs what matters to operators
	o.cache = certmagic.NewCache(certmagic.CacheOptions{
		GetConfigForCert: func(certmagic.Certificate) (*certmagic.Config, error) { return o.magic, nil }, Logger: nopLogger,
		RenewCheckInterval: cfg.CheckInterval,
	})
	o.magic = certmagic.New(o.cache, certmagic.Config{
		Storage: cfg.Storage, Logger: nopLogger, OnEvent: o.onEvent,
		DefaultServerName: cfg.Domain,                                  // for clients that send no server name (SNI)
		OCSP:              certmagic.OCSPConfig{DisableStapling: true}, // Let's Encrypt no longer supports OCSP
	})
	host, httpsPort := splitAddress(cfg.HTTPSAddress)
	_, httpPort := splitAddress(cfg.HTTPAddress)
	o.issuer = certmagic.NewACMEIssuer(o.magic, certmagic.ACMEIssuer{
		CA: cfg.Directory, Agreed: true /* to the terms of the authority */, Logger: nopLogger,
		DisableHTTPChallenge: cfg.HTTPAddress == "", ListenHost: host,
		AltHTTPPort: httpPort, AltTLSALPNPort: httpsPort, // the local ports for the challenges, instead of 80 and 443
	})
	o.magic.Issuers = []certmagic.Issuer{o.issuer}
	return o
}

// splitAddress returns the parts of host:port; the port is 0 if there is none.
func splitAddress(address string) (host string, port int) {
	host, text, _ := net.SplitHostPort(address)
	port, _ = strconv.Atoi(text)
	return host, port
}

// TLS returns the configuration of the HTTPS port. It also answers the authority's TLS-ALPN challenge.
func (o *Order) TLS() *tls.Config {
	c := o.magic.TLSConfig() // its NextProtos contains the protocol of that challenge, which must be kept
	c.MinVersion, c.NextProtos = tls.VersionTLS12, slices.Concat(httpProtocols, c.NextProtos)
	return c
}

// Challenges returns a handler for the HTTP port. It answers the authority's challenge, and passes other requests to next.
func (o *Order) Challenges(next http.Handler) http.Handler {
	return o.issuer.HTTPChallengeHandler(next)
}

// Start uses the stored certificate, or orders one in the background. It renews the certificate until Close. The
// server must already listen at both addresses, because the authority checks them.
func (o *Order) Start() error {
	ctx, cancel := context.WithCancel(context.Background())
	o.cancel = cancel
	certificateName := certmagic.StorageKeys.SiteCert(o.issuer.IssuerKey(), o.cfg.Domain)
	isStored := o.cfg.Storage.Exists(ctx, certificateName)
	if err := o.magic.ManageAsync(ctx, []string{o.cfg.Domain}); err != nil {
		return fmt.Errorf("manage the certificate of %s: %w", o.cfg.Domain, err)
	}
	if !isStored {
		return nil
	}
	// certmagic loads the stored certificate in the background, and refuses clients until then. Many clients connect again
	// just after a restart, so wait for the certificate.
	select {
	case <-o.usable:
		return nil
	case <-time.After(loadTimeout):
		return fmt.Errorf("the certificate of %s could not be read from the database", o.cfg.Domain)
	}
}

// Close stops ordering and renewing, so that another node can take over. Call it after Start and before closing the storage.
func (o *Order) Close() {
	o.cancel()
	certmagic.CleanUpOwnLocks(context.Background(), zap.NewNop()) // otherwise another node would wait until our locks expire
	o.cache.Stop()
}

// onEvent receives the events of certmagic. It logs the outcome of each order, and wakes Start once a certificate is loaded.
func (o *Order) onEvent(_ context.Context, event string, data map[string]any) error {
	switch event {
	case "cached_managed_cert":
		o.markUsable()
	case "cert_obtained":
		o.cfg.Log.Info("certificate obtained", "domain", o.cfg.Domain, "renewal", data["renewal"])
	case "cert_failed":
		reason := strings.Join(strings.Fields(fmt.Sprint(data["error"])), " ") // as one line
		o.cfg.Log.Error("no certificate: the domain must lead to this server, at port 80 or 443 from the internet; "+
			"it tries again by itself", "domain", o.cfg.Domain, "renewal", data["renewal"], "error", reason)
	}
	return nil
}
