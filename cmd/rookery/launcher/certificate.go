package launcher

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"net"
	"slices"
	"time"
)

func newCertificate(public publicAddress) (tls.Certificate, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return tls.Certificate{}, fmt.Errorf("create a key: %w", err)
	}
	// It has no KeyUsage: older versions of OpenSSL would not recognize it as self-signed.
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: "Rookery bot launcher " + rand.Text()}, DNSNames: discordHosts,
		NotBefore: time.Now().AddDate(0, 0, -1), NotAfter: time.Now().AddDate(20, 0, 0), // must outlast the process
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}, BasicConstraintsValid: true,
	}
	if ip := net.ParseIP(public.Host); ip != nil {
		template.IPAddresses = []net.IP{ip}
	} else if public.Host != "" {
		template.DNSNames = slices.Concat(discordHosts, []string{public.Host})
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return tls.Certificate{}, fmt.Errorf("create a certificate: %w", err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, nil
}
