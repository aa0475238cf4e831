package servertest

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cmd/load"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/httpapi/certificate/pebbletest"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

const domain = pebbletest.Domain

// authority is a certificate authority for servers that the tests start.
type authority struct {
	*pebbletest.Authority
	roots string // PEM file with the certificate of its own API
}

func startAuthority(t *testing.T, validity time.Duration) *authority {
	t.Helper()
	a := &authority{pebbletest.Start(t, validity), filepath.Join(t.TempDir(), "roots.pem")}
	if err := os.WriteFile(a.roots, a.APIRoot, 0o600); err != nil {
		t.Fatal(err)
	}
	return a
}

// args returns the flags with which a server gets its certificate from the authority.
func (a *authority) args(databaseURL, domain string) []string {
	return []string{"--database-url", databaseURL, "--domain", domain, "--acme-directory", a.Directory,
		"--https-listen", a.HTTPSAddr, "--http-listen", a.HTTPAddr, variablePrefix + "SSL_CERT_FILE=" + a.roots}
}

// awaitCertificate waits until a server has got its first certificate, and returns the serial number.
func (a *authority) awaitCertificate(t *testing.T, trust *tls.Config) string {
	t.Helper()
	pgtest.Eventually(t, "the server has a certificate", func() bool {
		conn, err := tls.Dial("tcp", a.HTTPSAddr, trust)
		return err == nil && conn.Close() == nil
	})
	return serial(t, a.HTTPSAddr, trust)
}

// serial returns the serial number of the certificate at an address. It fails the test if a browser would refuse it.
func serial(t *testing.T, addr string, trust *tls.Config) string {
	t.Helper()
	conn, err := tls.Dial("tcp", addr, trust)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	return conn.ConnectionState().PeerCertificates[0].SerialNumber.String()
}

// awaitLog waits until a node has logged a text, and returns the lines that have it.
func awaitLog(t *testing.T, n *node, text string) (found []string) {
	t.Helper()
	pgtest.Eventually(t, "the log has "+text, func() bool {
		n.mu.Lock()
		defer n.mu.Unlock()
		found = nil
		for _, line := range n.logs {
			if strings.Contains(line, text) {
				found = append(found, line)
			}
		}
		return len(found) > 0
	})
	return found
}

// TestDomain: a server gets a certificate, serves browsers and websockets with it, and needs no other one after a
// restart, nor does a second node.
func TestDomain(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	a := startAuthority(t, 90*24*time.Hour)
	database := pgtest.URL(t)
	n := startNode(t, a.args(database, domain)...)
	trust := a.Trust(t)
	first := a.awaitCertificate(t, trust)

	owner, err := n.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	direct := &http.Transport{TLSClientConfig: trust, ForceAttemptHTTP2: true, DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return (&net.Dialer{}).DialContext(ctx, network, a.HTTPSAddr)
	}}
	secure := load.API{Base: "https://" + domain, HTTP: &http.Client{Transport: direct}, Token: owner.Token}
	events := make(chan string, 100)
	socket, err := load.Dial(within(t), a.HTTPSAddr, load.Options{Token: owner.Token, TLS: trust, OnEvent: func(name string, _ json.RawMessage) { events <- name }})
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	if err := socket.Emit("subscribeAll", nil); err != nil {
		t.Fatal(err)
	}
	text := strings.Repeat("long ", 3000)
	if _, err := socket.SendMessage(within(t), owner.General, text); err != nil {
		t.Fatal(err)
	}
	for name := range events {
		if name == "newMessage" {
			break
		}
	}
	if history, err := secure.History(within(t), owner.General); err != nil || len(history) == 0 || history[0].Text() != text {
		t.Errorf("%d messages over HTTPS, the newest is not the one that was sent; %v", len(history), err)
	}
	checkSecureCookies(t, secure)
	checkRedirect(t, a)

	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	n.gossip = freeAddr(t)
	n.args = append(n.args, "--cluster-listen", n.gossip)
	n.start()
	if again := serial(t, a.HTTPSAddr, trust); again != first {
		t.Errorf("after a restart the certificate is %s instead of %s", again, first)
	}
	secondAddr := freeAddr(t)
	joinCluster(t, database, []*node{n}, append(a.args(database, domain), "--https-listen", secondAddr, "--http-listen", "")...)
	if other := serial(t, secondAddr, trust); other != first {
		t.Errorf("the second node has the certificate %s instead of %s", other, first)
	}
	if issued := a.Issued(); issued != 1 {
		t.Errorf("the authority has issued %d certificates, want 1", issued)
	}
	expectCleanLogs(t, n)
}

// checkSecureCookies: browsers send the cookies of a login over HTTPS only.
func checkSecureCookies(t *testing.T, api load.API) {
	t.Helper()
	body := strings.NewReader(`{"username":"owner","password":"` + load.Password + `"}`)
	res, err := api.HTTP.Post(api.Base+"/api/auth/login", "application/json", body)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	if res.ProtoMajor != 2 || len(res.Cookies()) == 0 {
		t.Errorf("%s, %d cookies", res.Proto, len(res.Cookies()))
	}
	for _, c := range res.Cookies() {
		if !c.Secure {
			t.Errorf("the cookie %s is not Secure", c.Name)
		}
	}
}

func checkRedirect(t *testing.T, a *authority) {
	t.Helper()
	client := &http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	res, err := client.Get("http://" + a.HTTPAddr + "/invite/x?y=z")
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	_, port, _ := net.SplitHostPort(a.HTTPSAddr)
	if want := "https://" + domain + ":" + port + "/invite/x?y=z"; res.StatusCode != http.StatusPermanentRedirect || res.Header.Get("Location") != want {
		t.Errorf("%s to %q, want %q", res.Status, res.Header.Get("Location"), want)
	}
}

// TestCertificateRenewal: a certificate that expires soon is replaced when the server starts.
func TestCertificateRenewal(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	a := startAuthority(t, 20*time.Minute)
	n := startNode(t, a.args(pgtest.URL(t), domain)...)
	trust := a.Trust(t)
	first := a.awaitCertificate(t, trust)
	if err := n.stop(); err != nil {
		t.Fatal(err)
	}
	n.start()
	pgtest.Eventually(t, "the server has another certificate", func() bool { return serial(t, a.HTTPSAddr, trust) != first })
	expectCleanLogs(t, n)
}

// TestWrongDomain: one line says why there is no certificate, and the server runs on.
func TestWrongDomain(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	a := startAuthority(t, 90*24*time.Hour)
	n := startNode(t, a.args(pgtest.URL(t), "caht.example.org")...)
	lines := awaitLog(t, n, "no certificate")
	if len(lines) != 1 || !strings.Contains(lines[0], "caht.example.org") || !strings.Contains(lines[0], "the domain must lead to this server") {
		t.Errorf("the log has %q", lines)
	}
	if problems := n.problems(); len(problems) != 1 {
		t.Errorf("the log has %d errors: %q", len(problems), problems)
	}
	if status := getStatus(within(t), t, n.url()+"/readyz"); status != 200 {
		t.Errorf("/readyz: %d", status)
	}
}
