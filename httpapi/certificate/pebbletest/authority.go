package pebbletest

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/rookery-chat/rookery/deploy/dev/freeport"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// Domain is the only name that an Authority resolves.
const Domain = "chat.example.org"

// Authority is a running certificate authority.
type Authority struct {
	Directory string // URL of the ACME directory
	HTTPAddr  string // where the server under test must listen for the HTTP challenge
	HTTPSAddr string // where it must listen for the TLS-ALPN challenge
	APIRoot   []byte // PEM certificate that a client must trust to call the authority's API

	client     *http.Client
	management string // URL of pebble's management API, which serves the root certificate
	log        output // what pebble has printed
}

// Start starts an authority whose certificates have the given validity. If pebble is not built, it skips the test.
func Start(t *testing.T, validity time.Duration) *Authority {
	t.Helper()
	program := testenv.File(t, "bin/pebble")
	cert, key := newAPICertificate(t)
	api, management := freeAddr(t), freeAddr(t)
	a := &Authority{
		Directory: "https://" + api + "/dir", HTTPAddr: freeAddr(t), HTTPSAddr: freeAddr(t), APIRoot: cert,
		management: "https://" + management,
		client:     &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: NewPool(t, cert)}}},
	}
	dir := t.TempDir()
	write := func(name string, content []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	settings, err := json.Marshal(map[string]any{"pebble": map[string]any{
		"listenAddress": api, "managementListenAddress": management,
		"certificate": write("api.pem", cert), "privateKey": write("api.key", key),
		"httpPort": portOf(a.HTTPAddr), "tlsPort": portOf(a.HTTPSAddr),
		"retryAfter":   map[string]int{"authz": 1, "order": 1}, // seconds until a client polls an authorization or order again
		"keyAlgorithm": "ecdsa",
		"profiles": map[string]any{
			"default": map[string]any{"description": "test", "validityPeriod": int(validity.Seconds())},
		},
	}})
	if err != nil {
		t.Fatal(err)
	}
	// The test's context does not stop pebble. The clean-up below does.
	cmd := exec.CommandContext(context.WithoutCancel(t.Context()), program,
		"-config", write("pebble.json", settings), "-dnsserver", startDNS(t))
	cmd.Env = append(os.Environ(), "PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0") // no random delays and errors
	cmd.Stdout, cmd.Stderr = &a.log, &a.log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("log of the authority:\n%s", a.log.String())
		}
	})
	pgtest.Eventually(t, "the authority answers", func() bool { // polls until the function returns true
		_, err := a.get(t, a.Directory)
		return err == nil
	})
	return a
}

// newAPICertificate returns a certificate for 127.0.0.1 and its key, both in PEM. It borrows them from package httptest.
func newAPICertificate(t *testing.T) (cert, key []byte) {
	t.Helper()
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	pair := server.TLS.Certificates[0]
	private, err := x509.MarshalPKCS8PrivateKey(pair.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: pair.Certificate[0]}),
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})
}

// startDNS starts a DNS server that knows only Domain, and returns its address.
func startDNS(t *testing.T) string {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0") // the authority asks over TCP
	if err != nil {
		t.Fatal(err)
	}
	server := &dns.Server{Listener: listener, Handler: dns.HandlerFunc(func(w dns.ResponseWriter, request *dns.Msg) {
		answer := new(dns.Msg).SetReply(request)
		q := request.Question[0]
		switch {
		case q.Name != Domain+".":
			answer.Rcode = dns.RcodeNameError
		case q.Qtype == dns.TypeA:
			header := dns.RR_Header{Name: q.Name, Rrtype: dns.TypeA, Class: dns.ClassINET}
			answer.Answer = []dns.RR{&dns.A{Hdr: header, A: net.IPv4(127, 0, 0, 1)}}
		}
		_ = w.WriteMsg(answer)
	})}
	go func() { _ = server.ActivateAndServe() }()
	t.Cleanup(func() { _ = server.Shutdown() })
	return listener.Addr().String()
}

func (a *Authority) get(t *testing.T, url string) (body []byte, err error) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	res, err := a.client.Do(req)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	return io.ReadAll(res.Body)
}

// Trust returns the configuration of a client that trusts the certificates of the authority.
func (a *Authority) Trust(t *testing.T) *tls.Config {
	t.Helper()
	root, err := a.get(t, a.management+"/roots/0")
	if err != nil {
		t.Fatal(err)
	}
	return &tls.Config{RootCAs: NewPool(t, root), ServerName: Domain}
}

// Issued returns how many certificates the authority has issued.
func (a *Authority) Issued() int { return strings.Count(a.log.String(), "Issued certificate serial") }

// output keeps what a process writes. It can be read while the process runs.
type output struct {
	mu   sync.Mutex
	text []byte
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.text = append(o.text, p...)
	return len(p), nil
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return string(o.text)
}

// NewPool returns a pool that contains the given PEM certificate.
func NewPool(t *testing.T, certPEM []byte) *x509.CertPool {
	t.Helper()
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(certPEM) {
		t.Fatalf("no certificate: %s", certPEM)
	}
	return pool
}

func freeAddr(t *testing.T) string {
	t.Helper()
	addr, err := freeport.Addr()
	if err != nil {
		t.Fatal(err)
	}
	return addr
}

func portOf(addr string) uint16 { return netip.MustParseAddrPort(addr).Port() }
