package servertest

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// writeSelfSigned writes a certificate for 90 days, of which daysLeft remain, and its key into one file.
func writeSelfSigned(t *testing.T, path string, daysLeft int) {
	t.Helper()
	public, private, _ := ed25519.GenerateKey(nil)
	end := time.Now().AddDate(0, 0, daysLeft)
	template := &x509.Certificate{
		DNSNames: []string{"chat.example.org"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: end.AddDate(0, 0, -90), NotAfter: end,
	}
	cert, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	key, _ := x509.MarshalPKCS8PrivateKey(private)
	content := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}) // pgx expects the key first
	content = append(content, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert})...)
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
}

// Beside a running server, doctor judges the certificates that the server has loaded, and otherwise those in the files.
func TestDoctorAndCertificates(t *testing.T) {
	testenv.Part(t, "server")
	t.Parallel()
	https, cluster, database := filepath.Join(t.TempDir(), "a"), filepath.Join(t.TempDir(), "b"), filepath.Join(t.TempDir(), "c")
	writeSelfSigned(t, https, -1)
	writeSelfSigned(t, cluster, 10)
	writeSelfSigned(t, database, 10)
	databaseURL := strings.Replace(pgtest.URL(t), "sslmode=disable", "sslmode=prefer&sslcert="+database+"&sslkey="+database, 1)
	n := startNode(t, "--database-url", databaseURL, "--link-previews", "off", "--voice", "off", "--public-url", "https://localhost",
		"--https-listen", freeAddr(t), "--http-listen", "", "--tls-cert", https, "--tls-key", https,
		"--cluster-listen", freeAddr(t), "--cluster-cert", cluster, "--cluster-key", cluster, "--cluster-ca", cluster)
	expect := func(exitCode int, patterns ...string) {
		t.Helper()
		r := n.admin("doctor")
		for _, pattern := range patterns {
			if r.exitCode != exitCode || !regexp.MustCompile(`(?m)^`+pattern).MatchString(r.out) {
				t.Errorf("doctor ends with %d, want %d and %q:\n%s%s", r.exitCode, exitCode, pattern, r.out, r.errors)
			}
		}
	}
	awaitLog(t, n, "a certificate is not valid")
	awaitLog(t, n, "a certificate expires soon")
	expect(1, "problem .*--tls-cert.*expired on", "note .*--cluster-cert.*expires soon", "note .*sslcert of --database-url")

	writeSelfSigned(t, https, 80)
	writeSelfSigned(t, cluster, 80)
	expect(0, "ok .*--tls-cert", "note .*--cluster-cert", ".*restart the server")

	stopNodes(t, n)
	expect(0, "ok .*--tls-cert", "ok .*--cluster-cert")
	writeSelfSigned(t, database, -1)
	expect(1, "problem .*sslcert of --database-url.*expired on")
	withoutTLS := strings.Replace(databaseURL, "=prefer", "=disable", 1)
	if r := n.admin("doctor", "--database-url", withoutTLS); strings.Contains(r.out, "sslcert") {
		t.Errorf("doctor judges a certificate that isn't used:\n%s", r.out)
	}
	writeSelfSigned(t, database, 80)
	writeSelfSigned(t, https, -1)
	expect(1, "problem .*--tls-cert.*expired on")
}
