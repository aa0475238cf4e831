package cluster

import (
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
)

// mutualTLS returns the TLS configuration of remoting, which serves for both ends of a connection.
func (n *Node) mutualTLS() *tls.Config {
	if n.cfg.TLS == nil {
		return n.keys.currentTLS()
	}
	config := n.cfg.TLS.Clone()
	config.ClientAuth = tls.RequireAndVerifyClientCert
	if config.ClientCAs == nil {
		config.ClientCAs = config.RootCAs
	}
	config.MinVersion = max(config.MinVersion, tls.VersionTLS12)
	return config
}

// keyPurpose must never change, because nodes of different releases must derive the same key.
const keyPurpose = "rookery remoting"

// deriveTLS returns a configuration in which both ends prove that they know the secret. All nodes derive the same key
// pair from it, and accept only that public key. Names and dates in the certificate don't matter, so it never expires,
// and neither NAT nor a wrong clock can break it.
func deriveTLS(secret []byte) (*tls.Config, error) {
	seed, err := hkdf.Key(sha256.New, secret, nil /* salt */, keyPurpose, ed25519.SeedSize)
	if err != nil {
		return nil, fmt.Errorf("cluster: derive the key of remoting: %w", err)
	}
	key := ed25519.NewKeyFromSeed(seed)
	public := key.Public().(ed25519.PublicKey)
	template := &x509.Certificate{}
	certificate, err := x509.CreateCertificate(rand.Reader, template, template, public, key)
	if err != nil {
		return nil, fmt.Errorf("cluster: create the certificate of remoting: %w", err)
	}
	return &tls.Config{
		MinVersion:             tls.VersionTLS13,
		Certificates:           []tls.Certificate{{Certificate: [][]byte{certificate}, PrivateKey: key}},
		SessionTicketsDisabled: true,
		// VerifyConnection replaces the checks of names and authorities. TLS itself checks that the peer has the private key.
		ClientAuth:         tls.RequireAnyClientCert,
		InsecureSkipVerify: true,
		VerifyConnection: func(state tls.ConnectionState) error {
			if len(state.PeerCertificates) == 0 || !public.Equal(state.PeerCertificates[0].PublicKey) {
				return errors.New("the other node has another cluster secret, or certificates of its own")
			}
			return nil
		},
	}, nil
}
