package cluster

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"

	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
)

// mutualTLS returns the TLS configuration of remoting, which serves for both ends of a connection.
func (c *Config) mutualTLS() (*tls.Config, error) {
	if c.TLS == nil {
		return deriveTLS(c.Secret)
	}
	config := c.TLS.Clone()
	config.ClientAuth = tls.RequireAndVerifyClientCert
	if config.ClientCAs == nil {
		config.ClientCAs = config.RootCAs
	}
	config.MinVersion = max(config.MinVersion, tls.VersionTLS12)
	return config, nil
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

// peerCredentials secure each connection of remoting with TLS, except those of plaintextPeers.
type peerCredentials struct {
	credentials.TransportCredentials // TLS
	plaintextPeers                   *plaintextPeers
}

func (c peerCredentials) Clone() credentials.TransportCredentials {
	return peerCredentials{c.TransportCredentials.Clone(), c.plaintextPeers}
}

// ClientHandshake never falls back to plaintext after a failure, which anyone on the network could cause.
func (c peerCredentials) ClientHandshake(ctx context.Context, address string, conn net.Conn) (net.Conn, credentials.AuthInfo, error) {
	if c.plaintextPeers.has(address) {
		return insecure.NewCredentials().ClientHandshake(ctx, address, conn)
	}
	return c.TransportCredentials.ClientHandshake(ctx, address, conn)
}

// tlsHandshakeRecord is the first byte of every TLS connection (RFC 8446, section 5.1).
const tlsHandshakeRecord = 22

// ServerHandshake leaves it to plaintextPeers.checkInbound to find out who has opened a plaintext connection.
func (c peerCredentials) ServerHandshake(conn net.Conn) (net.Conn, credentials.AuthInfo, error) {
	first := make([]byte, 1)
	if _, err := io.ReadFull(conn, first); err != nil {
		return nil, nil, err
	}
	conn = peekedConn{conn, io.MultiReader(bytes.NewReader(first), conn)}
	switch {
	case first[0] == tlsHandshakeRecord:
		return c.TransportCredentials.ServerHandshake(conn)
	case c.plaintextPeers.awaitAny():
		return insecure.NewCredentials().ServerHandshake(conn)
	}
	return nil, nil, errPlaintext
}

// peekedConn is a connection that returns the bytes again that were already read from it.
type peekedConn struct {
	net.Conn
	fromStart io.Reader
}

func (c peekedConn) Read(b []byte) (int, error) { return c.fromStart.Read(b) }
