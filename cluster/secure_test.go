package cluster_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"math/big"
	"net"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/cluster"
	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

// authority is a certificate authority for nodes on the loopback address.
type authority struct {
	cert *x509.Certificate
	key  *ecdsa.PrivateKey
	pool *x509.CertPool
}

func newAuthority(t *testing.T) *authority {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "test authority"}, NotAfter: time.Now().Add(time.Hour),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AddCert(cert)
	return &authority{cert, key, pool}
}

// config returns TLS settings with a new certificate.
func (a *authority) config(t *testing.T) *tls.Config {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(2), NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth},
	}
	der, err := x509.CreateCertificate(rand.Reader, template, a.cert, &key.PublicKey, a.key)
	if err != nil {
		t.Fatal(err)
	}
	return &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}, RootCAs: a.pool}
}

// A node without the right secret and certificate does not become a member and gets no answers.
func TestSecretAndCertificates(t *testing.T) {
	testenv.Part(t, "packages")
	ca := newAuthority(t)
	secret := []byte("0123456789abcdef0123456789abcdef")
	a := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: secret, TLS: ca.config(t), Prepare: spawnEcho})
	b := startNode(t, cluster.Config{Listen: "127.0.0.1:0", Secret: secret, TLS: ca.config(t), Prepare: spawnEcho, Join: []string{a.GossipAddr()}})
	checkAsks(t, a, b)

	outsiders := map[string]struct {
		secret []byte
		conf   *tls.Config
	}{
		"wrong secret":        {[]byte("another secret.."), ca.config(t)}, // 16 bytes, so it is valid
		"no secret":           {nil, ca.config(t)},
		"no certificate":      {secret, &tls.Config{RootCAs: ca.pool}},
		"foreign certificate": {secret, newAuthority(t).config(t)},
		"derived key":         {secret, nil},
	}
	referee := refereeOf(t)
	t.Run("outsiders", func(t *testing.T) {
		for name, o := range outsiders {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				n := startNode(t, cluster.Config{
					Listen: "127.0.0.1:0", Join: []string{a.GossipAddr()}, Secret: o.secret, TLS: o.conf, Referee: referee,
				})
				if got := len(n.View().Members); got != 1 || n.IsServing() {
					t.Errorf("the outsider sees %d members; it serves: %t", got, n.IsServing())
				}
				if v, err := n.AskNode(t.Context(), a.ID(), "echo", add{1}); err == nil {
					t.Errorf("the outsider got an answer: %v", v)
				}
				awaitMembers(t, a, b)
			})
		}
	})
	checkAsks(t, a, b)
}
