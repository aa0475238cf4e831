package webtest

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/rookery-chat/rookery/deploy/dev/netns"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// PublicAddress is where browsers reach a server of StartBehindFirewall. As on a cloud machine or in a container, it
// is on none of the server's interfaces, and the server itself can't reach it.
const PublicAddress = "203.0.113.5"

const (
	privateAddress = "10.0.0.2"     // of the server
	browserAddress = "198.51.100.7" // of all its users
)

// Firewall is between a server and its browsers.
type Firewall struct{ server netns.Namespace }

// StartBehindFirewall starts a server with calls and built-in HTTPS, and a browser for its users. Each runs in a
// network namespace that reaches only the other. At first, the firewall allows the ports that the manual lists.
func StartBehindFirewall(t testing.TB, args ...string) (*Server, *Firewall) {
	t.Helper()
	inside, outside := netns.New(t), netns.New(t)
	netns.Connect(t, "wire", inside, privateAddress, outside, browserAddress)
	outside.Run(t, "route add default via "+privateAddress, "ip", "-batch", "-")
	firewall := &Firewall{inside}
	firewall.Allow(t, "tcp 443", "tcp 7881", "udp 7882")

	database, certificate := pgtest.URL(t), writeCertificate(t)
	s := newServer(t, database, append([]string{
		"--database-url", inside.ServeDatabase(t, "127.0.0.1", pgtest.FewConnections(database)), "--setup-access", "anyone",
		"--domain", insecureHost, "--tls-cert", certificate, "--tls-key", certificate,
		"--voice", "on", "--media-address", PublicAddress,
	}, args...))
	s.URL, s.browser = "https://"+insecureHost, browserIn(t, outside, PublicAddress)
	var names DNS
	names.Answer(PublicAddress)
	names.launch(t, s, inside)
	return s, firewall
}

// browserIn starts a browser in a namespace, from which it reaches the server at this address.
func browserIn(t testing.TB, n netns.Namespace, serverAddress string) func(testing.TB) context.Context {
	t.Helper()
	browser := startBrowser(n.Wrap(t, testenv.Chromium(t)), chromedp.Flag("ignore-certificate-errors", true),
		chromedp.Flag("host-resolver-rules", "MAP "+insecureHost+"* "+serverAddress)) // WebRTC looks names up with a final dot
	t.Cleanup(func() { _ = chromedp.Cancel(browser) })
	return func(testing.TB) context.Context { return browser }
}

// Allow opens these ports of the server, such as "udp 7882". The firewall silently drops all other packets, in both
// directions, including those of open connections.
func (f *Firewall) Allow(t testing.TB, ports ...string) {
	t.Helper()
	allowed := strings.ReplaceAll(strings.Join(ports, ","), " ", " . ")
	f.server.Run(t, fmt.Sprintf(`flush ruleset
		table inet firewall {
			chain to_private { type nat hook prerouting priority -100; iif wire ip daddr %[1]s dnat ip to %[2]s; }
			chain to_public { type nat hook postrouting priority 100; oif wire snat ip to %[1]s; }
			chain inbound { type filter hook input priority 0; iif wire meta l4proto . th dport != { %[3]s } drop; }
			chain outbound { type filter hook output priority 0; oif wire meta l4proto . th sport != { %[3]s } drop; }
		}`, PublicAddress, privateAddress, allowed), "nft", "-f", "-")
}

// writeCertificate returns the path of a file with a self-signed certificate and its key.
func writeCertificate(t testing.TB) string {
	t.Helper()
	source := httptest.NewTLSServer(nil)
	source.Close()
	key, err := x509.MarshalPKCS8PrivateKey(source.TLS.Certificates[0].PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "certificate.pem")
	content := append(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: source.Certificate().Raw}),
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}
