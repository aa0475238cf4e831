package servertest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"io"
	"math/big"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
	"github.com/rookery-chat/rookery/persistence/pgtest"
)

// TestClusterTLS starts two nodes that authenticate each other with the operator's certificates and secret. One
// is of the previous release. A third node with a wrong secret can't join them.
func TestClusterTLS(t *testing.T) {
	testenv.Part(t, "network")
	t.Parallel()
	database := pgtest.URL(t)
	cert, key, ca := certificates(t)
	start := func(program, secret string, join ...string) *node {
		gossip := freeAddr(t)
		args := []string{programPrefix + program, "--database-url", database, "--cluster-listen", gossip,
			"--cluster-secret", strings.Repeat(secret, 3), // a new one needs 32 characters
			"--cluster-cert", cert, "--cluster-key", key, "--cluster-ca", ca}
		if len(join) > 0 {
			args = append(args, "--join", strings.Join(join, ","))
		}
		n := startNode(t, args...)
		n.gossip = gossip
		return n
	}
	first := start(testenv.Server(t), "the right secret")
	second := start(previousProgram(t), "the right secret", first.gossip)
	awaitMembers(t, first, 2)
	awaitMembers(t, second, 2)
	owner, err := first.api().Setup(within(t))
	if err != nil {
		t.Fatal(err)
	}
	// One of the nodes owns the channel, the other forwards the request.
	for _, n := range []*node{first, second} {
		if _, err := n.api().WithToken(owner.Token).History(within(t), owner.General); err != nil {
			t.Error(err)
		}
	}
	if answersPlaintext(t, first) {
		t.Error("a node with certificates answers in plaintext")
	}
	outsider := start(testenv.Server(t), "a wrong secret", first.gossip)
	if status := getStatus(within(t), t, outsider.url()+"/readyz"); status != 503 {
		t.Errorf("/readyz of a node that could not join: got %d, want 503", status)
	}
	awaitMembers(t, outsider, 1)
	awaitMembers(t, first, 2)
}

// answersPlaintext reports whether the node's remoting answers the beginning of HTTP/2 without TLS.
func answersPlaintext(t *testing.T, n *node) bool {
	t.Helper()
	gossip := netip.MustParseAddrPort(n.gossip)
	conn, err := net.Dial("tcp", netip.AddrPortFrom(gossip.Addr(), gossip.Port()+1).String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	answered, _ := conn.Read(make([]byte, 1))
	return answered > 0
}

// certificates creates a certificate authority and a certificate for 127.0.0.1, and returns the paths of
// the files.
func certificates(t *testing.T) (cert, key, ca string) {
	t.Helper()
	dir := t.TempDir()
	write := func(name, kind string, der []byte) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	newKey := func() *ecdsa.PrivateKey {
		k, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		return k
	}
	caKey, nodeKey := newKey(), newKey()
	authority := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "test authority"}, NotAfter: time.Now().Add(time.Hour),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	leaf := &x509.Certificate{
		SerialNumber: big.NewInt(2), Subject: pkix.Name{CommonName: "node"}, NotAfter: time.Now().Add(time.Hour),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, KeyUsage: x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
	caDER, err := x509.CreateCertificate(rand.Reader, authority, authority, &caKey.PublicKey, caKey)
	if err != nil {
		t.Fatal(err)
	}
	leafDER, err := x509.CreateCertificate(rand.Reader, leaf, authority, &nodeKey.PublicKey, caKey)
	if err != nil {
		t.Fatal(err)
	}
	keyDER, err := x509.MarshalECPrivateKey(nodeKey)
	if err != nil {
		t.Fatal(err)
	}
	return write("node.pem", "CERTIFICATE", leafDER), write("node.key", "EC PRIVATE KEY", keyDER), write("ca.pem", "CERTIFICATE", caDER)
}
